// Tour: the console on a lab of its own, with something to look at everywhere, led from one screen to the
// next.
//
// screens() is the one list of what a person can see: the walk, which looks for what is wrong with it, and
// the pictures both follow it. A new window, dialog or menu gets a line there; a new panel is found by
// itself.
#pragma once

#include "tests/ui/support/patience.h"
#include "vivarium/console.h"

#include "examine/examination.h"
#include "local/lab.h"
#include "net/dialer.h"
#include "sim/sim_ensemble.h"
#include "tests/ui/support/fake_keychain.h"
#include "tests/ui/support/fake_monitor.h"
#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/classroom/views/classroom_page.h"
#include "ui/tree/views/node_tree.h"
#include "ui/znode/views/node_page.h"

#include <gtest/gtest.h>

#include <QAbstractButton>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>
#include <QTreeView>

#include <functional>
#include <stdexcept>
#include <string>

namespace viv::test {

class Tour {
  public:
    // In which letters the tour writes its own data: names, values, hosts.
    enum class Letters { Latin, Cyrillic };
    using Look = std::function<void(const QString& name, QWidget& widget)>;

    // The language as the settings name it.
    Tour(const QString& theme, Letters letters, Look look,
         const QString& language = QStringLiteral("system"));
    ~Tour();

    // Three servers, znodes of every kind, and a connection.
    void startLab();
    void create(const char* path, const char* value = "",
                zk::jute::CreateMode mode = zk::jute::CreateMode::Persistent);
    // For somebody who looks at the charts: load, and a leader that crashes.
    void makeHistory(int samples);

    // A datum in the tour's letters: everything that the tour makes up goes through here.
    std::string word(std::string_view latin) const;
    QString text(const char* latin) const { return QString::fromStdString(word(latin)); }

    // What is to be looked at: shown, and painted once.
    void look(const char* name, QWidget& widget);
    // With every menu in it.
    void look(const char* name, QMenu& menu);
    // What the menu key opens there.
    void lookAtContextMenu(const char* name, QWidget& widget);
    // The dialog that has just been asked for.
    template <class Dialog>
    Dialog* dialog(const char* name = nullptr) {
        Dialog* found = nullptr;
        wait([&] {
            for (Dialog* each : window().findChildren<Dialog*>(QString::fromLatin1(name)))
                if (each->isVisible()) found = each;
            return found != nullptr;
        });
        if (found == nullptr)
            throw std::runtime_error(std::string(Dialog::staticMetaObject.className()) + " does not open");
        return found;
    }
    void closeDialogs();

    bool wait(const std::function<bool()>& condition) { return QTest::qWaitFor(condition, kPatienceMs); }
    // Makes the znode current and waits for its value.
    bool go(const char* path);
    template <class T>
    T* child(const char* name, QWidget* in = nullptr) {
        QWidget& place = in != nullptr ? *in : static_cast<QWidget&>(window().connections().current());
        return place.findChild<T*>(QString::fromLatin1(name));
    }
    void press(const char* name, QWidget* in = nullptr);
    zk::Sid leader() const;
    // A panel in front of the others.
    void raise(const char* panel);

    ConsoleWindow& window() { return console->window(); }
    NodeTree& tree() { return window().tree(); }
    NodePage& page() { return window().page(); }
    Session& session() { return *console->session(); }
    zk::ensemble::Stage& stage() { return *stage_; }
    std::unique_ptr<Console> console;
    FakeMonitorService monitors;
    std::unique_ptr<zk::ensemble::Examiner> examiner = zk::examine::makeExaminer();

  private:
    const Letters letters_;
    const Look look_;
    QTemporaryDir folder_;
    FakeKeychain keychain_;
    std::unique_ptr<zk::ensemble::Dialer> dialer_ = zk::net::makeDialer();
    std::unique_ptr<zk::ensemble::Stage> stage_ = zk::local::makeStage(zk::sim::openSimulation);
};

struct Screen {
    const char* name;
    void (*show)(Tour& tour); // looks at one widget or more
};

// In the order of a walk: each begins where the one before it has ended, with no dialog open.
std::vector<Screen> screens();
// Those among them that are dialogs on a connection.
std::vector<Screen> screensOfDialogs();
// Shows the Operate workspace. It needs the saved connections "payments" and "staging".
void operateScreens(Tour& tour);
// Opens a data directory, and the dialogs for restoring from it. It needs an open connection.
void directoryScreens(Tour& tour);
// Shows the check of a damaged data directory.
void checkScreens(Tour& tour);

// Shows the History page of a data directory in a window of its own.
void historyScreens(Tour& tour);

// Shows the dialogs that inject faults, and active faults. It needs a lab in front.
void faultScreens(Tour& tour);

// Shows the start page with saved connections, and their import and export. No tab may be open.
void connectionListScreens(Tour& tour);

// Goes through all of them.
void goRound(Tour& tour);

} // namespace viv::test
