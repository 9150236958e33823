// Tests that the watches of the shell and those of the tree do not affect each other, on a real server.
#include "tests/ui/support/tree_window.h"
#include "ui/shell/models/watch_session.h"
#include "ui/shell/views/shell_panel.h"

#include <algorithm>
#include <random>

namespace viv::test {
namespace {

class ShellWatches : public TreeWindow {
  protected:
    enum class Watch { None, Children, Persistent };

    void SetUp() override {
        TreeWindow::SetUp();
        QObject::connect(&shell(), &Shell::printed, &receiver, [this](Shell::Kind kind, const QString& text) {
            if (kind == Shell::Kind::Error) errors += text;
            for (const QString& line : text.split(u'\n'))
                if (const auto at = line.indexOf(u"type:Node"); at >= 0)
                    events.push_back(line.mid(at).toStdString());
        });
    }

    Shell& shell() { return console->window().findChild<ShellPanel*>()->shell(); }

    // Runs a command, and returns its error message.
    std::string run(const std::string& line) {
        errors.clear();
        shell().take(QString::fromStdString(line));
        EXPECT_TRUE(wait([this] { return !shell().busy(); })) << line;
        return errors.toStdString();
    }

    // A path gets one kind of watch at a time, because ZooKeeper 3.8 cannot keep both in one session.
    void toggleWatch(const std::string& path, Watch kind) {
        if (std::exchange(watches[path], Watch::None) != Watch::None) {
            EXPECT_EQ(run("removewatches " + path), "");
            return;
        }

        EXPECT_EQ(run((kind == Watch::Children ? "ls -w " : "addWatch -m PERSISTENT ") + path), "");
        watches[path] = kind;
    }

    void toggleChild(const std::string& path, const std::string& name) {
        const std::string full = path + "/" + name;
        if (exists(full))
            EXPECT_TRUE(ask<void>([&](auto& client, auto done) { client.remove(full, -1, done); }));
        else
            make(full);

        if (watches[path] != Watch::None) expected.push_back("type:NodeChildrenChanged path:" + path);
        if (watches[path] == Watch::Children) watches[path] = Watch::None;
    }

    void changeValue(const std::string& path) {
        setByOther(path, "changed");
        if (watches[path] == Watch::Persistent) expected.push_back("type:NodeDataChanged path:" + path);
    }

    bool treeIsCurrent(const std::string& path) {
        if (!tree().view().isExpanded(model().indexOf(path))) return true;

        std::vector<std::string> names = namesBelow(path);
        std::ranges::sort(names);
        return wait([&] { return shownBelow(path) == names; });
    }

    void runRandomAction(std::mt19937& random, const std::string& path) {
        switch (random() % 10) {
        case 0: return toggleWatch(path, Watch::Children);
        case 1:
        case 2: return toggleWatch(path, Watch::Persistent);
        case 3:
        case 4: ASSERT_TRUE(openBranch(path, int(namesBelow(path).size()))); return;
        case 5: return tree().collapseAll();
        case 6: return changeValue(path);
        default: return toggleChild(path, "n" + std::to_string(random() % 3));
        }
    }

    std::map<std::string, Watch> watches;
    std::vector<std::string> events, expected;
    QString errors;
    QObject receiver;
};

TEST_F(ShellWatches, RandomActionsLeaveTheEventsAndTheTreeCorrect) {
    for (unsigned seed = 1; seed <= 3; ++seed) {
        const std::vector<std::string> paths{"/a" + std::to_string(seed), "/b" + std::to_string(seed)};
        for (const std::string& path : paths) {
            make(path);
            make(path + "/permanent");
        }

        std::mt19937 random(seed);
        for (int step = 0; step < 60; ++step) {
            SCOPED_TRACE(testing::Message() << "seed " << seed << ", step " << step);
            const std::string& path = paths[random() % paths.size()];
            ASSERT_NO_FATAL_FAILURE(runRandomAction(random, path));

            wait([this] { return events.size() >= expected.size(); });
            ASSERT_EQ(events, expected);
            ASSERT_TRUE(treeIsCurrent(path));
        }
    }
    EXPECT_FALSE(expected.empty());
}

TEST_F(ShellWatches, TheWatchSessionIsOpenedOnDemandAndFollowsTheTab) {
    Session& tab = *console->session();
    EXPECT_EQ(run("create -e /mine"), "");
    EXPECT_EQ(tab.findChild<WatchSession*>(), nullptr);

    EXPECT_EQ(run("get -w /mine"), "");
    EXPECT_NE(tab.findChild<WatchSession*>(), nullptr);
    EXPECT_EQ(aclOf("/mine").stat.ephemeralOwner, tab.status().session);

    make("/private");
    giveToJoe("/private");
    EXPECT_NE(run("get -w /private"), "");
    EXPECT_EQ(run("addauth digest joe:secret"), "");
    EXPECT_EQ(run("get -w /private"), "");

    tab.retry();
    EXPECT_EQ(tab.findChild<WatchSession*>(), nullptr);
    EXPECT_EQ(run("get -w /private"), "");
}

} // namespace
} // namespace viv::test
