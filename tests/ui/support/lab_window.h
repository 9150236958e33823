// LabWindow: the whole window on a real server, and a second client that looks at what the window did. For
// tests of what a person changes.
//
// The server is one of ours, which the window starts on a free port. Where the environment names another
// (VIV_SERVER=host:port), the window is connected to that one instead and finds it empty, whoever has written
// it. In that way, tests/interop/console_test.py repeats every test of this fixture on Apache's server, and
// skips all others. A test that needs the console's lab uses OwnLabWindow or ZK_REQUIRE_OWN_LAB().
#pragma once

#include "tests/ui/support/patience.h"
#include "vivarium/console.h"

#include "examine/examination.h"
#include "local/lab.h"
#include "monitor/service.h"
#include "net/dialer.h"
#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/views/notice_bar.h"
#include "ui/connections/models/connections.h"
#include "ui/monitoring/models/ensemble_health.h"
#include "ui/operate/views/operate_page.h"
#include "ui/tree/views/node_tree.h"
#include "ui/znode/views/node_page.h"

#include <gtest/gtest.h>

#include <QAbstractButton>
#include <QTemporaryDir>
#include <QTest>
#include <QTreeView>

// Skips the current test if it would run on another server than the console's lab.
#define ZK_REQUIRE_OWN_LAB() \
    if (qEnvironmentVariableIsSet("VIV_SERVER")) GTEST_SKIP() << "This test needs the console's own lab."

namespace viv::test {

class LabWindow : public testing::Test {
  protected:
    LabWindow();
    static void SetUpTestSuite();
    void SetUp() override;
    void TearDown() override;

    void openConsole();
    // To the server, in the first tab.
    void connect();
    bool connected() {
        return wait([this] { return console->session() != nullptr && console->session()->connected(); });
    }
    std::string whyNot() const; // there is no connection
    // A second connection in a tab of its own, in front.
    void connectAgain(bool readOnly);
    // Likewise, one on which deleting wants the name typed.
    void connectToProduction();
    std::string connectString();
    zk::client::Options options();

    static bool wait(const std::function<bool()>& condition) {
        return QTest::qWaitFor(condition, kPatienceMs);
    }
    // The second client's questions.
    template <class T>
    zk::Result<T> ask(const std::function<void(zk::client::Client&, zk::client::Callback<T>)>& question) {
        if (!second) second = std::make_unique<zk::net::BlockingSession>(options());
        return second->ask<T>(question, kPatience);
    }
    std::string bytesOf(const std::string& path);
    bool exists(const std::string& path);
    zk::client::AclAndStat aclOf(const std::string& path);
    void make(const std::string& path, const std::string& bytes = "",
              zk::jute::CreateMode mode = zk::jute::CreateMode::Persistent,
              const std::vector<zk::jute::Acl>& acl = zk::jute::openAcl());
    void setByOther(const std::string& path, const std::string& bytes);

    // Opens the znode, and waits until all of it is shown.
    bool go(const std::string& path);
    // Of the connection in front, or else of the window.
    template <class T>
    T* child(const char* name, QWidget* of = nullptr) {
        const QString wanted = QString::fromLatin1(name);
        if (of != nullptr) return of->findChild<T*>(wanted);
        T* const there = console->window().connections().current().findChild<T*>(wanted);
        return there != nullptr ? there : console->window().findChild<T*>(wanted);
    }
    void press(const char* name);
    // The dialog of that kind that is open, or opens now.
    template <class Dialog>
    Dialog* shown() {
        Dialog* found = nullptr;
        EXPECT_TRUE(wait([&] {
            for (auto* each : console->window().findChildren<Dialog*>())
                if (each->isVisible()) found = each;
            return found != nullptr;
        })) << notice().toStdString();
        return found;
    }
    QString notice() { return console->window().notices().sentence(); }
    NodeTree& tree() { return console->window().tree(); }
    NodePage& page() { return console->window().page(); }
    ValueEditor& editor() { return page().editor(); }

    // Returns the monitoring state of the connection in front, and starts monitoring it.
    EnsembleHealth& health();
    // Shows a page of the Operate workspace for the connection in front, and returns it:
    // operate<SpacePage>(OperatePage::Space).
    template <class Page>
    Page& operate(OperatePage which) {
        return dynamic_cast<Page&>(showOperatePage(which));
    }
    QWidget& showOperatePage(OperatePage which);

    QTemporaryDir folder;
    zk::ensemble::LabOptions ours; // that is started
    std::unique_ptr<zk::ensemble::Dialer> dialer = zk::net::makeDialer();
    std::unique_ptr<zk::ensemble::Examiner> examiner = zk::examine::makeExaminer();
    std::unique_ptr<zk::health::MonitorService> monitors = zk::monitor::makeService();
    std::unique_ptr<zk::ensemble::Stage> stage = zk::local::makeStage();
    std::unique_ptr<zk::net::BlockingSession> second;
    std::unique_ptr<Console> console;
};

// The fixture for suites about labs. They are not repeated on another server.
class OwnLabWindow : public LabWindow {
  protected:
    static void SetUpTestSuite() {}
};

} // namespace viv::test
