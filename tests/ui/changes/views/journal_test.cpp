// The journal on a real server: what this console deleted, and whose ACLs and quotas it changed, comes back,
// seen by a second client.
#include "tests/ui/support/lab_window.h"

#include "formats/packing.h"
#include "subtrees/sequence_counter.h"
#include "tests/seeds.h"
#include "tests/ui/support/changes.h"
#include "tests/ui/support/reviews.h"
#include "tree/acl.h"
#include "ui/bridge/shell_script.h"
#include "ui/browser/views/changes_panel.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/common/views/success_message.h"
#include "ui/common/views/table.h"

#include <QAbstractItemModelTester>
#include <QClipboard>
#include <QLabel>
#include <QLineEdit>
#include <QProcess>
#include <QPushButton>
#include <QStackedWidget>
#include <algorithm>

#include <map>
#include <random>

namespace viv::test {
namespace {

using zk::jute::Acl;
using zk::jute::CreateMode;
using zk::jute::kPermAll;
using zk::jute::kPermRead;

class JournalWindow : public LabWindow {
  protected:
    void removeAll(const std::string& path) {
        for (const std::string& name : children(path))
            removeAll(path + "/" + name);
        (void)ask<void>([&](auto& client, auto done) { client.remove(path, -1, done); });
    }
    std::vector<std::string> children(const std::string& path) {
        const auto read = ask<zk::client::Children>(
            [&](auto& client, auto done) { client.getChildren(path, nullptr, done); });
        return read ? read->names : std::vector<std::string>();
    }
    void create(const std::string& path, const zk::Buffer& bytes, const std::vector<Acl>& acl,
                CreateMode mode = CreateMode::Persistent) {
        const auto made = ask<zk::client::Created>(
            [&](auto& client, auto done) { client.create(path, bytes, acl, mode, done); });
        ASSERT_TRUE(made) << path << ": " << made.error().message();
    }
    void giveAcl(const std::string& path, const std::vector<Acl>& acl) {
        ASSERT_TRUE(
            ask<zk::jute::Stat>([&](auto& client, auto done) { client.setAcl(path, acl, -1, done); }));
    }
    // Everything from the path on: value and ACL by path.
    using Branch = std::map<std::string, std::pair<zk::Buffer, std::vector<Acl>>>;
    Branch branch(const std::string& path) {
        Branch all;
        const auto data =
            ask<zk::client::Data>([&](auto& client, auto done) { client.getData(path, nullptr, done); });
        if (!data) return all;
        all[path] = {data->bytes, aclOf(path).acl};
        for (const std::string& name : children(path))
            all.merge(branch(path + "/" + name));
        return all;
    }

    Journal& journal() { return Journal::of(*console->session()); }
    ChangesPanel& panel() { return *console->window().findChild<ChangesPanel*>(); }
    template <class Dialog>
    Dialog* dialog() {
        return shown<Dialog>();
    }
    bool pressIn(QDialog* in, const char* name) {
        auto* button = in->findChild<QPushButton*>(QString::fromLatin1(name));
        return button != nullptr && wait([&] { return button->isEnabled(); }) && (button->click(), true);
    }
    // Through the preview, to its end.
    void deleteInTree(const std::string& path) {
        ASSERT_TRUE(go(path));
        tree().remove();
        ASSERT_TRUE(pressIn(dialog<ReviewDialog>(), "delete"));
        ASSERT_TRUE(wait([&] { return !exists(path) && !isOpen<ReviewDialog>(); }));
    }
    void undoInPreview() {
        console->window().undoChange();
        ASSERT_TRUE(pressIn(dialog<ReviewDialog>(), "undo"));
        ASSERT_TRUE(wait([&] { return !isOpen<ReviewDialog>(); }));
    }
    template <class Dialog>
    bool isOpen() {
        const auto all = console->window().findChildren<Dialog*>();
        return std::any_of(all.begin(), all.end(), [](const Dialog* each) { return each->isVisible(); });
    }
};

// A branch as it may grow over the years: names and values of every kind, several ACLs.
class Growth {
  public:
    explicit Growth(unsigned seed) : chance_(seed) {}
    std::string name() {
        static const char* const kNames[] = {"two words",  "数据",  "\"quoted\"", "back\\slash",
                                             "%2Fencoded", "-dash", "it's",       "tab\u00a0like",
                                             "ÄÖ",         "a=b&c", "x:y",        "#1"};
        return kNames[chance_() % std::size(kNames)] + std::to_string(chance_() % 100);
    }
    zk::Buffer value() {
        switch (chance_() % 4) {
        case 0: return std::nullopt;
        case 1: return std::string();
        case 2: return "line\nof text " + std::to_string(chance_());
        default: break;
        }
        std::string bytes(chance_() % 2000, '\0');
        for (char& each : bytes)
            each = static_cast<char>(chance_());
        return bytes;
    }
    // One that lets everybody put children below it; a leaf's need not.
    std::vector<Acl> acl(bool leaf) {
        const Acl alice{kPermAll, {"digest", zk::tree::digestId("alice:wonder")}};
        const std::vector<Acl> open = zk::jute::openAcl();
        switch (chance_() % (leaf ? 4 : 3)) {
        case 0: return open;
        case 1: return {open.front(), alice};
        case 2: return {{kPermRead, {"ip", "10.0.0.0/8"}}, open.front()};
        default: return {{kPermRead, {"world", "anyone"}}};
        }
    }
    unsigned next() { return unsigned(chance_()); }

  private:
    std::mt19937 chance_;
};

TEST_F(JournalWindow, ADeletedBranchComesBackAsItWas) {
    for (const unsigned seed : zk::test::SeedRange(5)) {
        Growth growth(seed);
        std::vector<std::string> inner{"/app"};
        create("/app", growth.value(), growth.acl(false));
        for (int i = 0; i < 60; ++i) {
            const std::string path = inner[growth.next() % inner.size()] + "/" + growth.name();
            if (exists(path)) continue;
            const bool leaf = growth.next() % 3 != 0;
            create(path, growth.value(), growth.acl(leaf));
            if (!leaf) inner.push_back(path);
        }
        const Branch before = branch("/app");
        ASSERT_GT(before.size(), 30U);
        deleteInTree("/app");
        undoInPreview();
        EXPECT_EQ(branch("/app"), before) << "seed " << seed;
        removeAll("/app");
        ASSERT_TRUE(wait([this] { return tree().currentPath() != "/app"; }));
    }
}

TEST_F(JournalWindow, TheScriptOfTheUndoDoesTheSame) {
    const QString viv = QCoreApplication::applicationDirPath() + QStringLiteral("/viv");
    if (!QFile::exists(viv)) GTEST_SKIP() << "the command line has not been built";
    create("/app", "two words", zk::jute::openAcl());
    create("/app/it's \"one\"", std::string("\0\x01\n", 3), zk::jute::openAcl());
    create("/app/null", {}, zk::jute::openAcl());
    create("/app/empty", "", {{kPermRead, {"world", "anyone"}}});
    create("/app/-e", "-e", {zk::jute::openAcl().front(), {kPermRead, {"ip", "10.0.0.1"}}});
    const Branch before = branch("/app");
    deleteInTree("/app");
    console->window().undoChange();
    auto* preview = dialog<ReviewDialog>();
    ASSERT_TRUE(reviewShows("5 of 5."));
    const QString script = preview->review().script();
    preview->reject();
    EXPECT_FALSE(exists("/app"));
    QProcess shell;
    shell.start(
        viv, {QStringLiteral("shell"), QStringLiteral("-server"), QString::fromStdString(connectString())});
    shell.write(script.toUtf8());
    shell.closeWriteChannel();
    ASSERT_TRUE(shell.waitForFinished(kPatienceMs));
    EXPECT_EQ(branch("/app"), before) << script.toStdString() << shell.readAllStandardError().toStdString();
}

TEST_F(JournalWindow, WhatExistsAgainStaysAndTheRestComesBackLater) {
    for (const char* path : {"/app", "/app/a", "/app/a/x"})
        create(path, "mine", zk::jute::openAcl());
    deleteInTree("/app");
    create("/app", "theirs", zk::jute::openAcl());
    create("/app/a", "theirs", zk::jute::openAcl(), CreateMode::Ephemeral); // which can have no children
    console->window().undoChange();
    auto* preview = dialog<ReviewDialog>();
    ASSERT_TRUE(reviewShows("/app is not selected: it has changed in the meantime."));
    ASSERT_TRUE(reviewShows("a is skipped"));
    EXPECT_EQ(preview->findChild<QPushButton*>(QStringLiteral("undo"))->text(),
              QStringLiteral("Re&store 1 znode"));
    ASSERT_TRUE(pressIn(preview, "undo"));
    EXPECT_EQ(reviewRows(), "Failed /app/a/x, Skipped /app/a");
    preview->reject();
    EXPECT_EQ(bytesOf("/app"), "theirs");
    EXPECT_EQ(bytesOf("/app/a"), "theirs");

    ASSERT_TRUE(ask<void>([](auto& client, auto done) { client.remove("/app/a", -1, done); }));
    console->window().undoChange();
    EXPECT_EQ(reviewRows(), "(Change /app), Create /app/a, Create /app/a/x");
    ASSERT_TRUE(applyReview("undo"));
    EXPECT_EQ(bytesOf("/app"), "theirs");
    EXPECT_EQ(bytesOf("/app/a/x"), "mine");
    const int row = journal().rowCount() - 1;
    EXPECT_EQ(journal().index(row, Journal::State).data().toString(), QStringLiteral("partly undone"));
}

TEST_F(JournalWindow, RestoresChildrenBelowAnAclThatDeniesCreating) {
    for (const char* path : {"/app", "/app/a", "/app/a/x"})
        create(path, "mine", zk::jute::openAcl());
    giveAcl("/app/a", {{kPermAll & ~zk::jute::kPermCreate, {"world", "anyone"}}});
    const Branch before = branch("/app");
    deleteInTree("/app");
    undoInPreview();
    EXPECT_EQ(branch("/app"), before);
}

TEST_F(JournalWindow, RestoringAZnodeBelowASurvivingParentDoesNotAdvanceTheCounter) {
    create("/app", "", zk::jute::openAcl());
    create("/app/job-0000000004", "", zk::jute::openAcl());
    ASSERT_TRUE(go("/app/job-0000000004"));
    const auto stat = ask<std::optional<zk::jute::Stat>>(
        [](auto& client, auto done) { client.exists("/app/job-0000000004", nullptr, done); });
    ASSERT_TRUE(ask<void>([](auto& client, auto done) { client.remove("/app/job-0000000004", -1, done); }));
    journal().add(
        deletionChange({"/app/job-0000000004"}, {{"/app/job-0000000004", "", zk::jute::openAcl(), **stat}}));
    journal().undo(0);
    ASSERT_TRUE(wait([this] { return journal().rowCount() == 2; }));
    ASSERT_TRUE(go("/app"));
    EXPECT_EQ(counterOf(**ask<std::optional<zk::jute::Stat>>(
                  [](auto& client, auto done) { client.exists("/app", nullptr, done); })),
              2);
}

TEST_F(JournalWindow, EphemeralsOfOthersAreAnnouncedAndReported) {
    create("/app", "", zk::jute::openAcl());
    create("/app/lock", "", zk::jute::openAcl(), CreateMode::Ephemeral);
    ASSERT_TRUE(go("/app"));
    tree().remove();
    auto* preview = dialog<ReviewDialog>();
    ASSERT_TRUE(reviewShows("1 ephemeral znode belongs to another session and cannot be restored."));
    ASSERT_TRUE(pressIn(preview, "delete"));
    ASSERT_TRUE(wait([this] { return !exists("/app"); }));
    ASSERT_TRUE(wait([this] { return journal().rowCount() == 1; }));
    console->window().undoChange();
    EXPECT_TRUE(reviewRowShows("/app/lock", "Skip: it is an ephemeral znode"));
    ASSERT_TRUE(applyReview("undo"));
    EXPECT_TRUE(exists("/app"));
    EXPECT_FALSE(exists("/app/lock"));
    EXPECT_EQ(journal().newest(), -1) << "there is nothing left that could come back";
}

TEST_F(JournalWindow, DeletingAnEphemeralOfAnotherSessionOffersNoUndo) {
    create("/lock", "", zk::jute::openAcl(), CreateMode::Ephemeral);
    ASSERT_TRUE(go("/lock"));
    tree().remove();
    ASSERT_TRUE(applyReview("delete"));
    ASSERT_TRUE(wait([this] { return console->window().done().sentence().contains(u"/lock"); }));
    EXPECT_TRUE(console->window().done().findChild<QPushButton*>(QStringLiteral("undoThis"))->isHidden());
}

TEST_F(JournalWindow, WhatIsTooLargeToBeKeptIsSaidAndCanGoAllTheSame) {
    create("/app", std::string(5000, 'x'), zk::jute::openAcl());
    journal().setBudget(4000);
    ASSERT_TRUE(go("/app"));
    tree().remove();
    auto* preview = dialog<ReviewDialog>();
    ASSERT_TRUE(reviewShows("too large to undo"));
    EXPECT_TRUE(exists("/app"));
    ASSERT_TRUE(pressIn(preview, "delete"));
    ASSERT_TRUE(wait([this] { return !exists("/app") && journal().rowCount() == 1; }));
    EXPECT_EQ(journal().index(0, Journal::Before).data().toString(), QStringLiteral("no copy kept"));
    console->window().undoChange();
    EXPECT_TRUE(notice().contains(QStringLiteral("No copy of the previous state")));
}

TEST_F(JournalWindow, MarkedZnodesComeBackTogetherAndGoAgain) {
    const QAbstractItemModelTester tester(&journal(), QAbstractItemModelTester::FailureReportingMode::Fatal);
    for (const char* path : {"/app", "/app/a", "/app/b", "/app/c"})
        create(path, "value", zk::jute::openAcl());
    ASSERT_TRUE(go("/app/a"));
    tree().toggleMark();
    ASSERT_EQ(tree().currentPath(), "/app/b");
    tree().toggleMark();
    tree().removeMarked();
    ASSERT_TRUE(pressIn(dialog<ReviewDialog>(), "delete"));
    ASSERT_TRUE(wait([this] { return children("/app") == std::vector<std::string>{"c"}; }));
    ASSERT_TRUE(wait([this] { return journal().rowCount() == 1; }));
    EXPECT_EQ(journal().index(0, Journal::Path).data().toString(), QStringLiteral("/app/a and 1 more"));
    undoInPreview();
    EXPECT_EQ(children("/app").size(), 3U);
    EXPECT_TRUE(wait([this] { return tree().model().rowCount(tree().model().indexOf("/app")) == 3; }));
    journal().undo(0); // the undo itself
    ASSERT_TRUE(pressIn(dialog<ReviewDialog>(), "delete"));
    ASSERT_TRUE(wait([this] { return children("/app") == std::vector<std::string>{"c"}; }));
    ASSERT_TRUE(wait([this] { return journal().rowCount() == 3; }));
    undoInPreview(); // and that can be taken back like any other change
    EXPECT_EQ(children("/app").size(), 3U);
}

// The value's change is undone on the znode that the first undo has made anew.
TEST_F(JournalWindow, ChangesBeforeADeletionAreUndoneAfterIt) {
    create("/app", "one", zk::jute::openAcl());
    ASSERT_TRUE(go("/app"));
    for (const char* text : {"two", "three"}) {
        editor().edit().setPlainText(QString::fromLatin1(text));
        page().save();
        ASSERT_TRUE(wait([this] { return !editor().modified(); }));
    }
    deleteInTree("/app");
    for (const char* text : {"three", "two", "one"}) {
        console->window().undoChange();
        ASSERT_TRUE(wait([&] { return bytesOf("/app") == text; })) << text << notice().toStdString();
        // The second client may see it before the window hears that it is done.
        ASSERT_TRUE(wait(
            [this] { return journal().newest() < 0 || journal().whyNot(journal().newest()).isEmpty(); }));
        EXPECT_TRUE(console->window().done().sentence().startsWith(QStringLiteral("Undone")));
        EXPECT_EQ(notice(), QString()) << "good news is no warning";
    }
}

TEST_F(JournalWindow, AclsOfABranchAreGivenBackOneChangeAfterTheOther) {
    for (const char* path : {"/app", "/app/a", "/app/b"})
        create(path, "", zk::jute::openAcl());
    giveAcl("/app/a", {zk::jute::openAcl().front(), {kPermRead, {"ip", "10.0.0.1"}}});
    const Branch before = branch("/app");
    for (const char* address : {"10.0.0.2", "10.0.0.3"}) {
        ASSERT_TRUE(go("/app"));
        page().aclPage().model().setAcl({zk::jute::openAcl().front(), {kPermRead, {"ip", address}}});
        page().aclPage().applyBelow();
        ASSERT_TRUE(pressIn(dialog<ReviewDialog>(), "applyBelow"));
        ASSERT_TRUE(wait([&] { return aclOf("/app/b").acl.back().id.id == address; }));
        ASSERT_TRUE(wait([this] { return !isOpen<ReviewDialog>(); }));
    }
    undoInPreview();
    EXPECT_EQ(aclOf("/app/a").acl.back().id.id, "10.0.0.2");
    undoInPreview();
    EXPECT_EQ(branch("/app"), before);
}

TEST_F(JournalWindow, AQuotaThatWasRemovedComesBack) {
    create("/app", "", zk::jute::openAcl());
    ASSERT_TRUE(go("/app"));
    page().tabs().setCurrentWidget(&page().quotaPage());
    const std::string limits = "/zookeeper/quota/app/zookeeper_limits";
    ASSERT_TRUE(wait([this] { return child<QPushButton>("quotaApply")->isEnabled(); }));
    child<QLineEdit>("softCount")->setText(QStringLiteral("10"));
    press("quotaApply");
    ASSERT_TRUE(wait([&] { return page().quotaPage().quota().set; })) << notice().toStdString();
    const std::string written = bytesOf(limits);
    press("quotaRemove");
    ASSERT_TRUE(wait([&] { return !exists(limits) && journal().rowCount() == 2; }));
    console->window().undoChange();
    ASSERT_TRUE(wait([&] { return bytesOf(limits) == written; })) << notice().toStdString();
    EXPECT_TRUE(wait([&] { return page().quotaPage().quota().set; }));
    ASSERT_TRUE(wait([&] { return journal().rowCount() == 3; }));
    console->window().undoChange(); // that it was set
    EXPECT_TRUE(wait([&] { return !exists(limits); })) << notice().toStdString();
}

TEST_F(JournalWindow, LongCellsLeaveRoomForTheStatus) {
    auto* panel = console->window().findChild<ChangesPanel*>();
    console->window().showPanel(panel);
    const std::string text(200, 'x');
    Journal::Change undo = valueChange("/" + text, text);
    undo.reverts = true;
    journal().add(undo);
    journal().add({{Journal::Kind::Import, text}, {"/a"}, 2});

    const QTreeView& table = panel->journal();
    const QModelIndex status = table.model()->index(1, Journal::State);
    ASSERT_FALSE(status.data().toString().isEmpty());
    ASSERT_TRUE(wait([&] { return table.isVisible(); }));
    EXPECT_TRUE(wait([&] {
        return table.columnViewportPosition(Journal::State) + table.sizeHintForIndex(status).width() <=
               table.viewport()->width();
    }));
}

TEST_F(JournalWindow, ThePanelCopiesWholeValues) {
    const std::string value = std::string(5000, 'x') + "end";
    journal().add(valueChange("/app", zk::formats::packed(value, Packing::Gzip)));
    journal().add(valueChange("/app/password", "hunter2"));
    const std::vector<Acl> acl{{kPermRead, {"ip", "10.0.0.1"}}, {kPermAll, {"ip", "10.0.0.2"}}};
    journal().add(zk::undo::changeOf({"/app", plan::Parts::Acl, plan::State{{}, acl, {}}, Revision()}));
    journal().add({{Journal::Kind::Delete}, {"/a", "/b"}, 2});
    PendingChanges::of(*console->session())
        .add(zk::client::SetDataOp{"/app", value, 0}, {"/app", {}, {}, {}});
    console->window().showPanel(console->window().findChild<ChangesPanel*>());
    const auto copiedRow = [this](const char* name, int row) {
        for (Table* table : console->window().findChild<ChangesPanel*>()->findChildren<Table*>()) {
            if (table->accessibleName() != QLatin1String(name)) continue;
            static_cast<QStackedWidget*>(table->parentWidget())->setCurrentWidget(table);
            table->setFocus();
            table->setCurrentIndex(table->model()->index(row, 0));
            QTest::keyClick(table, Qt::Key_C, Qt::ControlModifier);
        }
        return QGuiApplication::clipboard()->text().toStdString();
    };
    EXPECT_NE(copiedRow("Change history", 0).find("/a /b"), std::string::npos);
    EXPECT_NE(copiedRow("Change history", 1).find("10.0.0.2"), std::string::npos);
    EXPECT_EQ(copiedRow("Change history", 2).find("hunter2"), std::string::npos);
    EXPECT_NE(copiedRow("Change history", 3).find(value), std::string::npos);
    QGuiApplication::clipboard()->clear();
    EXPECT_NE(copiedRow("Pending changes", 0).find(value), std::string::npos);
}

TEST_F(JournalWindow, ThePanelAndTheUndoConfirmationDecodeValues) {
    create("/app", zk::formats::packed("one", Packing::Gzip), zk::jute::openAcl());
    ASSERT_TRUE(go("/app"));
    editor().edit().setPlainText(QStringLiteral("two"));
    page().save();
    ASSERT_TRUE(wait([this] { return journal().rowCount() == 1; }));
    EXPECT_TRUE(journal().index(0, Journal::Before).data().toString().startsWith(u"gzip · one"));
    const auto difference = [this] {
        auto* opened = shown<QDialog>();
        const QString text = opened->findChild<CodeEditor*>()->toPlainText();
        opened->close();
        return text;
    };
    panel().journal().setCurrentIndex(panel().journal().model()->index(0, 0));
    press("lookBack");
    EXPECT_TRUE(difference().contains(u"+ two"));
    console->session()->setLabel(QStringLiteral("Shop"), true);
    press("undoChange");
    EXPECT_TRUE(difference().contains(u"+ one"));
}

TEST_F(JournalWindow, ThePanelShowsWhatWasThereAndWhatCanBeUndone) {
    create("/app", "one", zk::jute::openAcl());
    ASSERT_TRUE(go("/app"));
    editor().edit().setPlainText(QStringLiteral("two"));
    page().save();
    ASSERT_TRUE(wait([this] { return journal().rowCount() == 1; }));
    EXPECT_TRUE(journal().index(0, Journal::Before).data().toString().startsWith(QStringLiteral("one")));
    panel().journal().setCurrentIndex(panel().journal().model()->index(0, 0));
    press("lookBack");
    auto* look = dialog<QDialog>();
    EXPECT_EQ(look->objectName(), QStringLiteral("diff"));
    look->close();
    press("undoChange");
    ASSERT_TRUE(wait([this] { return bytesOf("/app") == "one" && journal().rowCount() == 2; }));
    panel().journal().setCurrentIndex(panel().journal().model()->index(1, 0));
    auto* undo = panel().findChild<QPushButton*>(QStringLiteral("undoChange"));
    EXPECT_FALSE(undo->isEnabled());
    EXPECT_TRUE(undo->toolTip().contains(QStringLiteral("already been undone")))
        << undo->toolTip().toStdString();
}

} // namespace
} // namespace viv::test
