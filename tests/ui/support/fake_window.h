// FakeWindow: the whole window on fakes, and a hand in the ZooKeeper that they share. For tests of what the
// window does, and not of how a server answers.
#pragma once

#include "tests/ui/support/fakes.h"
#include "tests/ui/support/patience.h"
#include "tests/ui/support/shown_child.h"
#include "vivarium/console.h"

#include "ui/bridge/text.h"
#include "ui/connections/models/connections.h"
#include "ui/tree/views/node_tree.h"
#include "ui/znode/views/node_page.h"
#include "ui/znode/views/value_editor.h"

#include <gtest/gtest.h>

#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

namespace viv::test {

inline Connection production() {
    Connection made;
    made.id = made.name = QStringLiteral("payments");
    made.hosts = QStringLiteral("10.0.0.1:2181");
    made.kind = Connection::Kind::Production;
    return made;
}

class FakeWindow : public testing::Test {
  protected:
    explicit FakeWindow(Connector::Ports given = {}) : ports_(given) {
        Console::Choices choices;
        choices.theme = QStringLiteral("light");
        choices.settingsFile = folder.filePath(QStringLiteral("vivarium.ini"));
        console = std::make_unique<Console>(stage, dialer, choices, ports_);
        console->open();
    }
    ~FakeWindow() override {
        if (!console) return;
        console->close();
        EXPECT_TRUE(QTest::qWaitFor([this] { return !console->window().isVisible(); }, kPatienceMs));
    }

    // As the next start does, with the settings of this one.
    void reopen(Console::Choices choices = {}) {
        console->close();
        ASSERT_TRUE(wait([this] { return !console->window().isVisible(); }));
        choices.settingsFile = folder.filePath(QStringLiteral("vivarium.ini"));
        console = std::make_unique<Console>(stage, dialer, choices, ports_);
        console->open();
    }

    bool wait(const std::function<bool()>& condition) { return QTest::qWaitFor(condition, kPatienceMs); }
    bool connected() {
        return wait([this] { return console->session() != nullptr && console->session()->connected(); });
    }
    void startLab() {
        console->startLab();
        ASSERT_TRUE(connected());
        ASSERT_TRUE(wait([this] { return model().rowCount(root()) > 0; }));
    }
    void make(const std::string& path, std::string bytes = "",
              zk::jute::CreateMode mode = zk::jute::CreateMode::Persistent) {
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) {
            std::string made = path;
            ASSERT_EQ(keeper.create(made, bytes, mode, 7, nullptr), zk::jute::ErrorCode::Ok) << path;
        });
    }
    std::string bytesOf(const std::string& path) {
        std::string bytes;
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) {
            if (const auto* node = keeper.find(path)) bytes = node->data.value_or("");
        });
        return bytes;
    }
    bool exists(const std::string& path) {
        bool found = false;
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) { found = keeper.find(path) != nullptr; });
        return found;
    }
    bool go(const std::string& path) {
        console->window().tree().go(fromUtf8(path));
        return wait([&] {
            return page().path() == path && !page().editor().underWay() && !page().editor().text().isNull() &&
                   tree().currentPath() == path;
        });
    }
    int count(zk::trace::ServerState state) {
        int found = 0;
        for (const auto& server : console->servers().servers())
            found += server.state == state;
        return found;
    }
    template <class T>
    T* child(QWidget* of, const char* name) {
        return of == nullptr ? nullptr : of->findChild<T*>(QString::fromLatin1(name));
    }
    // Presses the button that is in sight.
    void press(const char* name) {
        auto* button = shownChild<QPushButton>(console->window(), name);
        ASSERT_NE(button, nullptr) << name;
        ASSERT_TRUE(wait([&] { return button->isEnabled(); })) << name;
        button->click();
    }
    NodeTree& tree() { return console->window().tree(); }
    TreeModel& model() { return tree().model(); }
    QModelIndex root() { return model().index(0, 0); }
    NodePage& page() { return console->window().page(); }

    QTemporaryDir folder;
    FakeDialer dialer;
    FakeStage stage{dialer};
    std::unique_ptr<Console> console;

  private:
    const Connector::Ports ports_;
};

} // namespace viv::test
