// What the console shows is current, and a command writes what was shown. These tests use a real server.
#include "formats/packing.h"
#include "tests/seeds.h"
#include "tests/ui/support/keyboard_window.h"
#include "tests/ui/support/reviews.h"
#include "ui/bridge/shell_script.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/recording_client.h"
#include "ui/changes/models/replace_review.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/tree/views/transfer.h"
#include "ui/znode/views/children_page.h"

#include <QProcess>
#include <QToolButton>

#include <random>

namespace viv::test {
namespace {

class ShownIsWritten : public KeyboardWindow {
  protected:
    void setAclByOther(const std::string& path, const plan::Acl& acl) {
        ASSERT_TRUE(
            ask<zk::jute::Stat>([&](auto& client, auto done) { client.setAcl(path, acl, -1, done); }));
    }
    void saveText(const std::string& path, const std::string& text) {
        ASSERT_TRUE(go(path));
        editor().takeText(text);
        page().save();
        ASSERT_TRUE(wait([&] { return !editor().modified(); })) << editor().note().toStdString();
    }
    Journal& journal() { return Journal::of(*console->session()); }

    void runScript(QStringList command, const QString& script) {
        QProcess shell;
        const QString program = command.takeFirst();
        shell.start(program, command << QStringLiteral("-server") << fromUtf8(connectString()));
        shell.write(script.toUtf8() + "quit\n");
        shell.closeWriteChannel();
        ASSERT_TRUE(shell.waitForFinished(kPatienceMs)) << program.toStdString();
    }

    const plan::Acl localOnly{{zk::jute::kPermAll, {"ip", "127.0.0.1"}}};
};

TEST_F(ShownIsWritten, TheAclTabFollowsTheServerAndKeepsAnEdit) {
    make("/a");
    ASSERT_TRUE(go("/a"));
    setAclByOther("/a", localOnly);
    AclPage& tab = page().aclPage();
    page().tabs().setCurrentWidget(&tab);
    ASSERT_TRUE(wait([&] { return tab.model().acl() == localOnly; }));

    tab.model().add({zk::jute::kPermRead, {"ip", "10.0.0.1"}});
    setAclByOther("/a", zk::jute::openAcl());
    EXPECT_TRUE(wait([&] { return child<QLabel>("aclProblem")->text().startsWith(u"Another client"); }));
    EXPECT_EQ(tab.model().acl().size(), 2U);
}

TEST_F(ShownIsWritten, TheQuotaTabRecoversFromAFailedRead) {
    const std::string limits = "/zookeeper/quota/a/zookeeper_limits";
    make("/a");
    make("/zookeeper/quota/a");
    make(limits, "count=7,bytes=-1");
    make("/zookeeper/quota/a/zookeeper_stats", "count=0,bytes=0");
    setAclByOther(limits, {{zk::jute::kPermAdmin, {"world", "anyone"}}});

    ASSERT_TRUE(go("/a"));
    page().tabs().setCurrentWidget(&page().quotaPage());
    ASSERT_TRUE(wait([&] { return !child<QLabel>("quotaHelp")->text().startsWith(u"Reading"); }));
    ASSERT_FALSE(page().quotaPage().quota().set);

    setAclByOther(limits, zk::jute::openAcl());
    EXPECT_TRUE(wait([&] { return page().quotaPage().quota().limits.count == 7; }));
}

TEST_F(ShownIsWritten, ARecursiveAclChangeSinglesOutAStricterDescendant) {
    const plan::Acl shared{localOnly.front(), {zk::jute::kPermRead, {"ip", "10.0.0.1"}}};
    for (const char* path : {"/a", "/a/same"})
        make(path, "", zk::jute::CreateMode::Persistent, shared);
    make("/a/strict", "", zk::jute::CreateMode::Persistent, localOnly);

    page().tabs().setCurrentWidget(&page().aclPage());
    ASSERT_TRUE(go("/a"));
    page().aclPage().model().add({zk::jute::kPermRead, {"ip", "10.0.0.2"}});
    page().aclPage().applyBelow();
    EXPECT_TRUE(reviewRowShows("/a/strict", "stricter"));
    ASSERT_TRUE(applyReview("applyBelow"));
    EXPECT_EQ(aclOf("/a/same").acl.size(), 3U);
    EXPECT_EQ(aclOf("/a/strict").acl, localOnly);
}

TEST_F(ShownIsWritten, TheMessageAfterASaveTakesNoAccessKey) {
    make("/a", "old");
    saveText("/a", "new");
    const auto* const undo = child<QPushButton>("undoThis");
    ASSERT_TRUE(wait([&] { return undo->isVisible(); }));
    EXPECT_TRUE(undo->shortcut().isEmpty());
}

TEST_F(ShownIsWritten, TheDeleteButtonActsOnTheFocusedChild) {
    make("/a");
    make("/a/b");
    ASSERT_TRUE(go("/a"));
    page().tabs().setCurrentWidget(&page().childrenPage());
    auto& table = *page().childrenPage().findChild<ChildrenTable*>();
    ASSERT_TRUE(wait([&] { return table.model()->rowCount() == 1; }));
    focus(table);
    table.setCurrentIndex(table.model()->index(0, 0));

    for (QToolButton* button : tree().findChildren<QToolButton*>())
        if (button->toolTip().startsWith(u"Delete")) button->click();
    EXPECT_EQ(reviewRows(), "Delete /a/b");
    settledReview().reject();
}

TEST_F(ShownIsWritten, UndoingARenameTakesTheSelectionAndTheEditBack) {
    make("/old");
    make("/old/child", "stored");
    reviewTransfer(tree(), tree(), {{"/old", "/new"}}, true);
    ASSERT_TRUE(applyReview("write"));
    ASSERT_TRUE(wait([&] { return page().path() == "/new"; }));
    ASSERT_TRUE(go("/new/child"));
    editor().takeText("typed");

    journal().undo(journal().newest());
    ASSERT_TRUE(applyReview("undo"));
    ASSERT_TRUE(wait([&] { return page().path() == "/old/child" && editor().modified(); }));
    page().save();
    EXPECT_TRUE(serverHas("/old/child", "typed"));
    EXPECT_TRUE(wait([&] { return page().unsaved() == 0; }));
}

TEST_F(ShownIsWritten, UndoKnowsTheAclOfAnEditOnEveryRoute) {
    const std::function<void(const std::string&)> routes[] = {
        [&](const std::string&) {
            editor().takeText("public");
            page().save();
        },
        [&](const std::string&) {
            editor().takeText("public");
            page().collect();
            commitPendingChanges(*console->session());
        },
        [&](const std::string& path) {
            console->session()->write([path, recorder = RecordingClient::recorderOf(*console->session())](
                                          zk::client::Client& client) {
                const auto shell = std::make_shared<RecordingClient>(client, recorder);
                shell->setData(path, "public", -1, [shell](const auto&) {});
            });
        }};

    for (const auto& edit : routes) {
        // The znode is protected only after the editor has read it.
        const std::string path = "/z" + std::to_string(&edit - routes);
        make(path, "secret");
        const bool isCommit = &edit == &routes[1]; // A commit is refused if the ACL has changed.
        if (isCommit) setAclByOther(path, localOnly);
        ASSERT_TRUE(go(path));
        if (!isCommit) setAclByOther(path, localOnly);

        const int previous = journal().lastId();
        edit(path);
        ASSERT_TRUE(wait([&] { return journal().lastId() != previous; })) << path;

        setAclByOther(path, zk::jute::openAcl());
        journal().undo(0);
        EXPECT_TRUE(reviewRowShows(path, "everyone can read it"));
        EXPECT_EQ(reviewRows(), "(Change " + path + ")");
        settledReview().reject();
        ASSERT_TRUE(wait([] { return visibleReview() == nullptr; }));

        deleteByOther(path);
        journal().undo(0);
        toggleReviewRow(path);
        ASSERT_TRUE(applyReview("undo"));
        EXPECT_EQ(bytesOf(path), "secret");
        EXPECT_EQ(aclOf(path).acl, localOnly);
    }
}

TEST_F(ShownIsWritten, SaveAsksAboutEveryProblemOfTheValueCheck) {
    const std::string conflict = "<<<<<<< HEAD\na=1\n=======\na=2\n>>>>>>> main\n";
    const std::tuple<const char*, std::string, std::string, const char*> cases[] = {
        {"/a.properties", "a=0\n", conflict, "merge conflict"},
        {"/a.yml", "a: 1\n", "", "is empty"},
        {"/gzip", zk::formats::packed("a=0\n", zk::formats::Packing::Gzip), "a=1\n", "encoding changes"}};

    for (const auto& [path, before, loaded, warning] : cases) {
        make(path, before);
        ASSERT_TRUE(go(path));
        ZnodeEdits::of(*console->session()).editOf(path).replace(loaded);
        page().save();
        EXPECT_TRUE(editor().note().contains(QLatin1String(warning))) << editor().note().toStdString();
        EXPECT_EQ(bytesOf(path), before);
        page().save();
        EXPECT_TRUE(serverHas(path, loaded));
    }
}

TEST_F(ShownIsWritten, BothKindsOfReplaceGiveTheSameBytesByDefault) {
    const std::tuple<std::string, const char*, const char*, std::string> cases[] = {
        {R"({"title": "\u9000\u6b3e", "port": 9000})", "9000", "9001",
         R"({"title": "\u9000\u6b3e", "port": 9001})"},
        {R"({"title": "\u9000\u6b3e"})", "款", "货", R"({"title": "\u9000\u8d27"})"},
        {"title=\\u9000\nport=9000\n", "9000", "9001", "title=\\u9000\nport=9001\n"},
        {"owner=M\xFCller\nDB1=db1\n", "db1", "db2", "owner=M\xFCller\nDB1=db2\n"}};

    int number = 0;
    for (const auto& [stored, oldText, newText, expected] : cases) {
        const std::string edited = "/edited" + std::to_string(++number), reviewed = edited + "-reviewed";
        make(edited, stored);
        make(reviewed, stored);

        ASSERT_TRUE(go(edited));
        page().replace();
        child<QLineEdit>("findWords", &editor())->setText(QString::fromUtf8(oldText));
        child<QLineEdit>("replacement", &editor())->setText(QString::fromUtf8(newText));
        child<QPushButton>("replaceAll", &editor())->click();
        ASSERT_TRUE(wait([&] { return editor().modified(); })) << stored;
        page().save();
        EXPECT_TRUE(serverHas(edited, expected)) << bytesOf(edited);

        openReview(tree(), std::make_unique<ReplaceReview>(*console->session(), std::vector{reviewed}));
        reviewPart<QLineEdit>("newText").setText(QString::fromUtf8(newText));
        reviewPart<QLineEdit>("oldText").setText(QString::fromUtf8(oldText));
        ASSERT_TRUE(applyReview("write"));
        EXPECT_EQ(bytesOf(reviewed), expected);
    }
}

// tests/interop/console_test.py sets VIV_ZKCLI to the command of Apache's shell, with one word on each line.
TEST_F(ShownIsWritten, AScriptWritesTheReviewedValuesOrNothing) {
    std::vector<QStringList> shells{{QStringLiteral(VIV_COMMAND), QStringLiteral("shell")}};
    if (qEnvironmentVariableIsSet("VIV_ZKCLI"))
        shells.push_back(qEnvironmentVariable("VIV_ZKCLI").split(u'\n'));

    const std::string json = R"({"host": "db2"})";
    const std::vector<std::string> names{"",   " a",    "'",     "\"",   " \"", "'\"",
                                         "\\", " \\\\", "订 单", " '\"", "!"};
    const std::vector<std::string> pieces{"a", " ", "\"", "'",  "\\", "\"", " ",
                                          "-", "!", "é",  "\t", "#",  "$",  json};
    std::vector<std::string> values{json, "", R"(C:\\temp\)", "\"quoted\""};
    for (const unsigned seed : zk::test::SeedRange(50, 0)) {
        std::mt19937 random(seed);
        std::string& value = values.emplace_back();
        for (unsigned left = 1 + random() % 4; left > 0; --left)
            value += pieces[random() % pieces.size()];
    }

    for (std::size_t shell = 0; shell < shells.size(); ++shell) {
        const auto pathOf = [&](std::size_t index) {
            return "/s" + std::to_string(shell) + "-" + std::to_string(index) + names[index % names.size()];
        };
        std::vector<plan::TransactionStep> steps;
        for (std::size_t index = 0; index < values.size(); ++index) {
            make(pathOf(index), "old");
            steps.push_back({zk::client::SetDataOp{pathOf(index), values[index], 0}, {}});
            steps.push_back({zk::client::CreateOp{pathOf(index) + "/new",
                                                  values[index],
                                                  zk::jute::openAcl(),
                                                  zk::jute::CreateMode::Persistent,
                                                  {}},
                             {}});
        }
        runScript(shells[shell], planScript(plan::planTransaction(steps, 0)));

        for (std::size_t index = 0; index < values.size(); ++index) {
            const std::string path = pathOf(index), written = bytesOf(path);
            const bool mayBeRejected = shell > 0 && index >= 4;
            EXPECT_TRUE(written == values[index] || (mayBeRejected && written == "old"))
                << path << ": " << written;
            if (mayBeRejected && !exists(path + "/new")) continue;
            EXPECT_EQ(bytesOf(path + "/new"), values[index]) << path;
        }

        const auto top = ask<zk::client::Children>(
            [](auto& client, auto done) { client.getChildren("/", nullptr, done); });
        EXPECT_EQ(top.value().names.size(), (shell + 1) * values.size() + 1) << "a mangled path was created";
    }
}

} // namespace
} // namespace viv::test
