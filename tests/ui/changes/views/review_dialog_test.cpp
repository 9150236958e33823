// Everyday jobs in the review dialog, on a real server.
#include "formats/packing.h"
#include "tests/seeds.h"
#include "tests/ui/support/keyboard_window.h"
#include "tests/ui/support/reviews.h"
#include "tree/acl.h"
#include "tree/path.h"
#include "ui/changes/models/known_folders.h"
#include "ui/changes/models/replace_review.h"
#include "ui/changes/models/review_text.h"
#include "ui/changes/views/review_list.h"
#include "ui/common/views/command.h"
#include "ui/shell/views/shell_panel.h"
#include "ui/tree/views/transfer.h"
#include "ui/value/models/compare_text.h"
#include "ui/value/views/diff_dialog.h"

#include <QFile>
#include <QProcess>

#include <random>

namespace viv::test {
namespace {

// Counts the dialogs that appear while it exists.
struct DialogCounter : QObject {
    DialogCounter() { qApp->installEventFilter(this); }
    bool eventFilter(QObject* watched, QEvent* event) override {
        count += event->type() == QEvent::Show && watched->inherits("QDialog");
        return false;
    }
    int count = 0;
};

class ReviewJobs : public KeyboardWindow {
  protected:
    // Each step is one click or one shortcut. Typed text does not count.
    static void expectJob(std::size_t mostActions, const std::vector<std::function<void()>>& steps) {
        DialogCounter dialogs;
        for (const auto& step : steps)
            ASSERT_NO_FATAL_FAILURE(step());
        EXPECT_LE(steps.size(), mostActions);
        EXPECT_EQ(dialogs.count, 1);
    }
    void runCommand(const char* id) {
        CommandAction* command = findCommand(tree().view(), id);
        ASSERT_NE(command, nullptr);
        command->refresh();
        ASSERT_TRUE(command->isEnabled());
        command->trigger();
    }
    static void typeInReview(const char* text) {
        QTest::keyClicks(settledReview().focusWidget(), QLatin1String(text));
    }
    static std::string preview(const std::string& path) {
        const QModelIndex cell = goToReviewRow(path);
        EXPECT_TRUE(wait([&] { return !cell.data().toString().isEmpty(); }));
        return cell.data().toString().toStdString();
    }
    QLineEdit& runInShell(const QString& command) {
        auto* panel = console->window().findChild<ShellPanel*>();
        console->window().showPanel(panel);
        auto& line = *panel->findChild<QLineEdit*>();
        focus(line);
        line.setText(command);
        QTest::keyClick(&line, Qt::Key_Return);
        return line;
    }

    void makeProtected(const std::string& path, const std::string& value) {
        make(path, value, zk::jute::CreateMode::Persistent, local);
    }
    void makeEnvironments() {
        make("/staging");
        make("/staging/orders");
        for (const char* name : {"db.password", "feature", "retry", "timeout"})
            make(std::string("/staging/orders/") + name, "new");
        makeProtected("/prod", "");
        makeProtected("/prod/orders", "");
        for (const char* name : {"db.password", "feature", "legacy", "timeout"})
            makeProtected(std::string("/prod/orders/") + name, "old");
    }
    void promote() { reviewTransfer(tree(), tree(), {{"/staging/orders", "/prod/orders"}}, false); }

    void makeRandomTree(const std::string& path, std::mt19937& random, int depth = 2) {
        const std::string value = "v" + std::to_string(random() % 2);
        make(path, value, zk::jute::CreateMode::Persistent, random() % 3 == 0 ? local : zk::jute::openAcl());
        for (const char* name : {"/a", "/b", "/c"})
            if (depth > 0 && random() % 4 != 0) makeRandomTree(path + name, random, depth - 1);
    }
    std::string describeTree(const std::string& path) {
        auto names = ask<zk::client::Children>([&](auto& client, auto done) {
                         client.getChildren(path, nullptr, done);
                     })->names;
        std::ranges::sort(names);
        std::string text = bytesOf(path) + " " + aclOf(path).acl.front().id.id;
        for (const std::string& name : names)
            text += " " + name + "{" + describeTree(path + "/" + name) + "}";
        return text;
    }

    const plan::Acl local{{zk::jute::kPermAll, {"ip", "127.0.0.1"}}};
};

TEST_F(ReviewJobs, PromotingThreeSettingsKeepsProductionProtected) {
    makeEnvironments();
    Session* const staging = console->session();
    ASSERT_TRUE(go("/staging/orders"));
    connectToProduction();
    Session* const production = console->session();
    console->window().connections().bringToFront(staging);

    expectJob(7, {[&] { tree().copy(); }, [&] { console->window().connections().bringToFront(production); },
                  [&] { ASSERT_TRUE(go("/prod")); }, [&] { tree().paste(); },
                  [&] { toggleReviewRow("/prod/orders/db.password"); },
                  [&] {
                      EXPECT_TRUE(reviewShows("Nobody gains access."));
                      EXPECT_TRUE(reviewPromisesUndo(kUndoWithoutKeychain));
                      EXPECT_EQ(reviewPart<QPushButton>("write").text(), u"Change 2, create 1");
                      EXPECT_FALSE(reviewPart<QPushButton>("write").isEnabled());
                      typeInReview("3");
                      ASSERT_TRUE(applyReview("write"));
                  }});

    for (const std::string name : {"db.password", "feature", "legacy", "retry", "timeout"}) {
        EXPECT_EQ(bytesOf("/prod/orders/" + name), name == "db.password" || name == "legacy" ? "old" : "new");
        EXPECT_EQ(aclOf("/prod/orders/" + name).acl, local);
    }
}

TEST_F(ReviewJobs, ValuesAreShownWithoutSecretsAndWideningIsAnnounced) {
    makeEnvironments();
    promote();
    ASSERT_NE(visibleReview(), nullptr) << "The review opens before anything has been read.";
    EXPECT_EQ(preview("/prod/orders/feature"), "old → new");
    EXPECT_EQ(preview("/prod/orders/db.password"), "masked text differs");
    EXPECT_EQ(visibleReview()->findChild<CodeEditor*>()->text(), "- ***\n+ ***\n");

    chooseAclRule(plan::AclRule::Reproduce);
    EXPECT_TRUE(reviewShows("Somebody may gain access through 5"));
    EXPECT_EQ(reviewText().find("Nobody gains access."), std::string::npos);

    reviewPart<QLineEdit>("reviewFilter").setText(QStringLiteral("LEG"));
    EXPECT_EQ(reviewRows(), "(Delete /prod/orders/legacy)");
    EXPECT_TRUE(reviewShows("The filter hides 5 selected znodes."));
}

TEST_F(ReviewJobs, TheBannerHasOneWarningAndDetailsHasTheOthers) {
    makeEnvironments();
    make("/staging/orders/json", R"({"max":1)");
    makeProtected("/prod/orders/json", R"({"max":1})");
    promote();
    chooseAclRule(plan::AclRule::Reproduce);
    EXPECT_EQ(reviewPart<QComboBox>("aclRule").count(), 3);
    EXPECT_TRUE(reviewPart<QLabel>("banner").text().startsWith(u"Somebody may gain access"));
    EXPECT_FALSE(reviewPart<QLabel>("banner").text().contains(u"JSON"));
    EXPECT_FALSE(reviewPart<QLabel>("foldedNotes").isVisible());
    EXPECT_EQ(reviewPart<QPushButton>("showDetails").text(), u"De&tails (1 more warning)");

    clickInReview("showDetails");
    EXPECT_TRUE(reviewPart<QLabel>("foldedNotes").isVisible());
    EXPECT_TRUE(reviewPart<QLabel>("foldedNotes").text().contains(u"JSON"));
}

TEST_F(ReviewJobs, ZnodesThatDifferOnlyInTheirAclAreFolded) {
    makeEnvironments();
    promote();
    EXPECT_TRUE(reviewShows("1 znode differs only in its ACL"));
    EXPECT_EQ(reviewRows().find("/prod/orders,"), std::string::npos);

    settledReview().findChild<ReviewList*>()->showCategory(ReviewModel::OtherAcl);
    EXPECT_EQ(reviewRows(), "Skip /prod/orders");
    EXPECT_TRUE(reviewShows("The source has world:anyone cdrwa."));

    chooseAclRule(plan::AclRule::Reproduce);
    EXPECT_TRUE(reviewRows().starts_with("Change /prod/orders,")) << reviewRows();
}

TEST_F(ReviewJobs, ApplicationsNeedNotStopForTheCounterOfANewZnode) {
    make("/app");
    make("/app/old");
    ASSERT_TRUE(ask<void>([](auto& client, auto done) { client.remove("/app/old", -1, done); }));
    reviewTransfer(tree(), tree(), {{"/app", "/copy"}}, false);
    ASSERT_TRUE(reviewShows("additional writes"));
    EXPECT_EQ(reviewText().find("stop any application"), std::string::npos);
}

TEST_F(ReviewJobs, AChangedRowIsDeselectedAndMentionedInTheResult) {
    makeEnvironments();
    promote();
    ASSERT_EQ(preview("/prod/orders/timeout"), "old → new");
    setByOther("/prod/orders/timeout", "hotfix");
    ASSERT_TRUE(reviewShows("timeout was changed by another client during this review"));
    EXPECT_EQ(preview("/prod/orders/timeout"), "hotfix → new");

    clickInReview("write");
    EXPECT_EQ(reviewRows(), "Skipped /prod/orders/timeout");
    EXPECT_EQ(bytesOf("/prod/orders/timeout"), "hotfix");
}

TEST_F(ReviewJobs, ADeletedRowIsNotDescribedAsChanged) {
    makeEnvironments();
    promote();
    ASSERT_EQ(preview("/prod/orders/timeout"), "old → new");
    ASSERT_TRUE(ask<void>([](auto& client, auto done) { client.remove("/prod/orders/timeout", -1, done); }));
    EXPECT_TRUE(reviewShows("timeout was deleted by another client during this review"));
}

TEST_F(ReviewJobs, AnotherWarningDoesNotHideThatTheCopyIsIncomplete) {
    make("/app");
    make("/app/secret", "", zk::jute::CreateMode::Persistent, {{zk::jute::kPermAll, {"ip", "10.0.0.1"}}});
    make("/app/jobs");
    make("/app/jobs/done");
    ASSERT_TRUE(ask<void>([](auto& client, auto done) { client.remove("/app/jobs/done", -1, done); }));
    make("/app/jobs/job-", "", zk::jute::CreateMode::PersistentSequential);

    reviewTransfer(tree(), tree(), {{"/app", "/copy"}}, false);
    const QString banner = reviewBannerText(settledReview().review());
    EXPECT_TRUE(banner.contains(u"stop any application")) << banner.toStdString();
    EXPECT_TRUE(banner.contains(u"of the source")) << banner.toStdString();
}

TEST_F(ReviewJobs, AnUndoIsPromisedOnlyIfTheNewAclAllowsIt) {
    make("/app");
    openReview(tree(), recursiveAclRequest("/app", local));
    EXPECT_TRUE(reviewShows("You can undo this."));
    clickInReview("cancel");

    openReview(tree(), recursiveAclRequest("/app", {{zk::jute::kPermRead, {"world", "anyone"}}}));
    EXPECT_TRUE(reviewShows("An undo may be incomplete."));
}

TEST_F(ReviewJobs, AnotherPasswordOfTheSameUserIsALockout) {
    make("/app");
    zk::client::Options authenticated = options();
    authenticated.identities.push_back({"digest", "ops:pw"});
    console->connectTo(authenticated, {});
    ASSERT_TRUE(connected());

    const std::string own = zk::tree::digestId("ops:pw");
    for (const std::string& id : {own, zk::tree::digestId("ops:other"), std::string("ops:pw")}) {
        const plan::Acl acl{{zk::jute::kPermAll, {"digest", id}}};
        ReviewRequest creation = writingRequest(Review::Kind::Import, {"/new"});
        creation.produce =
            producerOf(plan::requestToWrite({{"/new"}, {{"/new", "", acl, {}}}, 0, {}, 0}, {"/new"}));
        for (const ReviewRequest& request : {creation, recursiveAclRequest("/app", acl)}) {
            openReview(tree(), request);
            EXPECT_EQ(reviewPart<QLabel>("assurance").text().contains(u"You can undo"), id == own) << id;
            EXPECT_EQ(reviewPart<QLabel>("banner").text().contains(u"lock this connection out"), id != own);
            clickInReview("cancel");
        }
    }
}

TEST_F(ReviewJobs, ABusyZnodeIsDeletedOnRequest) {
    make("/app");
    make("/app/heartbeat");
    tree().confirmDelete({"/app"});
    settledReview();
    setByOther("/app/heartbeat", "1");
    ASSERT_TRUE(reviewShows("no longer selected"));
    EXPECT_EQ(reviewRows(), "(Delete /app), (Delete /app/heartbeat)");

    clickInReview("evenIfChanged");
    setByOther("/app/heartbeat", "2");
    clickInReview("delete");
    ASSERT_TRUE(reviewShows("although another client had changed them: 1."));
    EXPECT_EQ(reviewRows(), "Deleted /app/heartbeat");
    EXPECT_FALSE(exists("/app"));
}

TEST_F(ReviewJobs, ReplacingAHostNameKeepsCompression) {
    make("/app", "host=db1");
    make("/app/zipped", zk::formats::packed("url=db1:5432", Packing::Gzip));
    make("/app/other", "none");

    expectJob(5, {[&] { ASSERT_TRUE(go("/app")); }, // A right click also opens the context menu.
                  [&] {
                      runCommand("znode.replace");
                      typeInReview("db1");
                      QTest::keyClick(settledReview().focusWidget(), Qt::Key_Return);
                      ASSERT_EQ(visibleReview()->review().stage(), Review::Stage::Ready)
                          << "Enter must not apply.";
                  },
                  [&] {
                      QTest::keyClick(settledReview().focusWidget(), Qt::Key_Tab);
                      typeInReview("pg7");
                      EXPECT_FALSE(visibleReview()->review().canApply())
                          << "The old plan is discarded at once.";
                  },
                  [&] { ASSERT_TRUE(applyReview("write")); }});

    EXPECT_EQ(bytesOf("/app"), "host=pg7");
    EXPECT_EQ(valueLine(decoderFor(nullptr)(bytesOf("/app/zipped"), "/"), 80), u"gzip · url=pg7:5432");
    EXPECT_EQ(aclOf("/app/other").stat.version, 0);
}

TEST_F(ReviewJobs, TheHistoryShowsWhatWasReplacedUnlessItIsASecret) {
    make("/app", "host=db1\npassword=hunter2\n");
    ASSERT_TRUE(go("/app"));
    const auto replace = [this](const char* from, const char* to) {
        runCommand("znode.replace");
        reviewPart<QLineEdit>("oldText").setText(QLatin1String(from));
        reviewPart<QLineEdit>("newText").setText(QLatin1String(to));
        reviewPart<QCheckBox>("revealSecrets").setChecked(true);
        EXPECT_TRUE(applyReview("write"));
        return Journal::of(*console->session()).index(0, Journal::What).data().toString().toStdString();
    };

    EXPECT_EQ(replace("db1", "pg7"), "1 znode written (replaced “db1” → “pg7”)");
    EXPECT_EQ(replace("hunter2", "swordfish"), "1 znode written (text replaced)");
}

TEST_F(ReviewJobs, ReplaceMatchesCaseAndChangesOnlyRevealedSecrets) {
    make("/app", "db=shop\nclass=ShopDao\npassword=shop1\n");
    ASSERT_TRUE(go("/app"));
    const auto review = [this] {
        tree().replaceText();
        reviewPart<QLineEdit>("newText").setText(QStringLiteral("store"));
        reviewPart<QLineEdit>("oldText").setText(QStringLiteral("shop"));
        EXPECT_TRUE(reviewShows("1 match is left unchanged to protect secrets."));
    };

    review();
    ASSERT_TRUE(applyReview("write"));
    EXPECT_EQ(bytesOf("/app"), "db=store\nclass=ShopDao\npassword=shop1\n");

    review();
    ASSERT_TRUE(reviewPart<QCheckBox>("revealSecrets").isVisible());
    reviewPart<QCheckBox>("revealSecrets").setChecked(true);
    ASSERT_TRUE(applyReview("write"));
    EXPECT_EQ(bytesOf("/app"), "db=store\nclass=ShopDao\npassword=store1\n");
}

TEST_F(ReviewJobs, ARetriedReplacementUsesTheNewerValueAndReplacesNothingTwice) {
    make("/app", "db");
    make("/app/busy", "db");
    ASSERT_TRUE(go("/app"));
    tree().replaceText();
    typeInReview("db");
    reviewPart<QLineEdit>("newText").setText(QStringLiteral("db2"));
    settledReview();
    setByOther("/app/busy", "db, new");
    clickInReview("write");
    clickInReview("retry");

    settledReview();
    setByOther("/app/busy", "db, newer");
    ASSERT_TRUE(reviewShows("no longer selected"));
    toggleReviewRow("/app/busy");
    EXPECT_EQ(reviewRows(), "(Change /app/busy)");
    clickInReview("retry");
    ASSERT_TRUE(applyReview("write"));
    EXPECT_EQ(bytesOf("/app"), "db2");
    EXPECT_EQ(bytesOf("/app/busy"), "db2, newer");
}

TEST_F(ReviewJobs, AReplacementThatMakesAValueInvalidOffersNoRetry) {
    make("/app.json", R"({"port": 1})");
    ASSERT_TRUE(go("/app.json"));
    tree().replaceText();
    typeInReview("1");
    reviewPart<QLineEdit>("newText").setText(QStringLiteral("one"));

    ASSERT_TRUE(reviewShows("not valid JSON"));
    EXPECT_FALSE(reviewPart<QPushButton>("retry").isVisible());
}

TEST_F(ReviewJobs, UploadingAnEditedFolderKeepsTheServersChanges) {
    for (const char* path : {"/products", "/products/edited", "/products/removed", "/products/schema"})
        make(path, "old");
    const QString work = folder.filePath(QStringLiteral("work"));
    tree().downloadTo(work, "/products");
    ASSERT_TRUE(applyReview("download"));
    ASSERT_TRUE(
        wait([this] { return KnownFolders::of(*console->session()).containing("/products").has_value(); }));
    ASSERT_TRUE(QFile::remove(work + QStringLiteral("/removed")));
    setByOther("/products/schema", "newer");

    for (const char* value : {"first", "second"}) {
        QFile file(work + QStringLiteral("/edited"));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly) && file.write(value) > 0 && file.flush());
        expectJob(3,
                  {[&] { ASSERT_TRUE(go("/products")); }, [&] { runCommand("znode.uploadAgain"); },
                   [&] {
                       EXPECT_EQ(
                           reviewRows(),
                           "Change /products/edited, (Change /products/schema), (Delete /products/removed)");
                       ASSERT_TRUE(applyReview("write"));
                   }});
        EXPECT_EQ(bytesOf("/products/edited"), value);
        EXPECT_EQ(bytesOf("/products/schema"), "newer");
    }

    // After an undo of the upload, the file is a local edit again.
    console->window().undoChange();
    ASSERT_TRUE(applyReview("undo"));
    tree().downloadTo(work, "/products");
    EXPECT_EQ(reviewRows(), "(Change /products/edited), Create /products/removed, Change /products/schema");
}

TEST_F(ReviewJobs, ALongEncodedNameIsDecodedAndFitsTheScreen) {
    const std::string path = "/dubbo%3A%2F%2F10.0.3.7%3A20880" + std::string(221, 'x');
    make(path);
    connectToProduction();
    ASSERT_TRUE(go(path));
    tree().remove();
    typeInReview("1");
    EXPECT_TRUE(reviewShows("dubbo://10.0.3.7:20880"));
    EXPECT_LE(settledReview().minimumSizeHint().width(), 800);
    EXPECT_LE(settledReview().height(), 720);
    EXPECT_FALSE(reviewPart<QLineEdit>("reviewFilter").isVisible()) << "One row gets the compact form.";
    EXPECT_TRUE(applyReview("delete"));
}

TEST_F(ReviewJobs, ZookeeperBelowAChrootIsAnOrdinaryZnode) {
    make("/config");
    make("/config/zookeeper");
    zk::client::Options below = options();
    below.connect.chroot = "/config";
    console->connectTo(below, {});
    ASSERT_TRUE(connected() && go("/zookeeper"));
    tree().remove();
    ASSERT_TRUE(applyReview("delete"));
    EXPECT_FALSE(exists("/config/zookeeper"));
}

TEST_F(ReviewJobs, AnImportFromAnotherChrootNeedsADestination) {
    make("/solr");
    QFile file(folder.filePath(QStringLiteral("recovered.txt")));
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write("vivarium-branch 4\nchroot /\n/solr/configs\n");
    file.close();

    zk::client::Options below = options();
    below.connect.chroot = "/solr";
    console->connectTo(below, {});
    ASSERT_TRUE(connected() && go("/"));
    tree().importFrom(file.fileName());
    ASSERT_TRUE(reviewShows("name the destination path \"/configs\"."));

    reviewPart<QLineEdit>("place").setText(QStringLiteral("/configs"));
    ASSERT_TRUE(applyReview("write"));
    EXPECT_TRUE(exists("/solr/configs"));
    EXPECT_FALSE(exists("/solr/solr"));
}

TEST_F(ReviewJobs, AnExportMentionsTheQuotasThatItOmits) {
    make("/app");
    runInShell(QStringLiteral("setquota -n 5 /app"));
    ASSERT_TRUE(wait([this] { return Journal::of(*console->session()).rowCount() == 1; }));
    ASSERT_TRUE(go("/"));
    tree().exportTo(folder.filePath(QStringLiteral("all.txt")));
    EXPECT_TRUE(wait([this] { return notice().contains(u"quota", Qt::CaseInsensitive); }));
}

TEST_F(ReviewJobs, TheReviewOfAShellCommandWaitsIfTheUserIsTyping) {
    make("/app");
    QTest::keyClick(&runInShell(QStringLiteral("cp /app /copy")), Qt::Key_L);
    ASSERT_TRUE(wait([this] { return child<QPushButton>("openReview")->isVisible(); }));
    EXPECT_EQ(visibleReview(), nullptr);
    press("openReview");
    EXPECT_TRUE(applyReview("write"));
}

TEST_F(ReviewJobs, AnExportInTheShellChangesNoFileBeforeItsReview) {
    make("/app");
    make("/app/db", "server");
    const QDir files(folder.filePath(QStringLiteral("files")));
    ASSERT_TRUE(files.mkpath(QStringLiteral(".")));
    QFile notes(files.filePath(QStringLiteral("notes.txt")));
    ASSERT_TRUE(notes.open(QIODevice::WriteOnly));
    notes.close();

    runInShell(QStringLiteral("export -f --delete -format folder /app/ \"%1\"").arg(files.path()));
    EXPECT_NE(reviewRows().find("Create /app/db"), std::string::npos) << reviewRows();
    EXPECT_FALSE(files.exists(QStringLiteral("db")));

    ASSERT_TRUE(applyReview("download"));
    EXPECT_TRUE(files.exists(QStringLiteral("db")));
    EXPECT_TRUE(notes.exists());
}

TEST_F(ReviewJobs, APendingValueIsVisibleAndCanBeMerged) {
    make("/app", "a=1\nb=1\nc=1\n");
    ASSERT_TRUE(go("/app"));
    editor().edit().setPlainText(QStringLiteral("a=2\nb=1\nc=1\n"));
    page().collect();
    EXPECT_TRUE(tree().model().indexOf("/app").data(TreeModel::DraftRole).toBool());
    EXPECT_TRUE(child<QLabel>("pendingCount")->text().startsWith(u"1 change is pending."));

    setByOther("/app", "a=1\nb=1\nc=2\n");
    ASSERT_TRUE(editorShows("a=1\nb=1\nc=2\n"));
    press("editPending");
    answer("mergeAndSave");
    EXPECT_TRUE(serverHas("/app", "a=2\nb=1\nc=2\n"));
}

// Performs an operation on three equal trees: with viv, in the Shell panel and in the window.
class ShellAndWindow : public ReviewJobs {
  protected:
    void makeTrees(unsigned seed) {
        base = "/s" + std::to_string(seed);
        make(base);
        for (const std::string name : {"/source", "/shell", "/panel", "/window"}) {
            std::mt19937 random(name == "/source" ? seed + 100 : seed);
            makeRandomTree(base + name, random);
        }
        make(base + "/source/new");
    }
    void runViv(const std::string& command) {
        QProcess shell;
        shell.start(QStringLiteral(VIV_COMMAND),
                    QProcess::splitCommand(fromUtf8("shell -server " + connectString() + " " + command)));
        ASSERT_TRUE(shell.waitForFinished(kPatienceMs));
    }
    // The path of the tree is inserted between the two parts of the command.
    void runInBothShells(const std::string& start, const std::string& end = {}) {
        runViv(start + " " + base + "/shell" + end);
        runInShell(fromUtf8(start + " " + base + "/panel" + end));
        ASSERT_TRUE(applyReview("write"));
    }
    void expectEqualTrees() {
        for (const char* name : {"/panel", "/window"})
            EXPECT_EQ(describeTree(base + name), describeTree(base + "/shell")) << base << name;
    }

    std::string base;
};

TEST_F(ShellAndWindow, ReplaceTheSameText) {
    for (const unsigned seed : zk::test::SeedRange(4, 0)) {
        const bool isRegex = (seed & 1) != 0, ignoresCase = (seed & 2) != 0;
        const std::string oldText = std::string(ignoresCase ? "V" : "v") + (isRegex ? "([01])" : "");
        makeTrees(seed);
        runInBothShells("replace",
                        " " + oldText + " w$1" + (isRegex ? " --regex" : "") + (ignoresCase ? " -i" : ""));

        openReview(tree(),
                   std::make_unique<ReplaceReview>(*console->session(), std::vector{base + "/window"}));
        reviewPart<QLineEdit>("oldText").setText(fromUtf8(oldText));
        reviewPart<QLineEdit>("newText").setText(QStringLiteral("w$1"));
        reviewPart<QCheckBox>("regex").setChecked(isRegex);
        reviewPart<QCheckBox>("matchCase").setChecked(!ignoresCase);
        ASSERT_TRUE(applyReview("write"));
        expectEqualTrees();
    }
}

TEST_F(ShellAndWindow, CopyAndImportTheSameTree) {
    const QTemporaryDir exports;
    const QString file = exports.filePath(QStringLiteral("export.txt"));
    const std::string quoted = '"' + file.toStdString() + '"';
    for (const unsigned seed : zk::test::SeedRange(16, 0)) {
        const bool overwrites = (seed & 1) != 0, deletes = (seed & 2) != 0, keepsAcls = (seed & 4) != 0,
                   imports = (seed & 8) != 0;
        const std::string flags = std::string(overwrites ? " -f" : "") + (deletes ? " --delete" : "") +
                                  (keepsAcls ? " --keep-acls" : " --replace-acls");
        makeTrees(seed);

        if (imports) {
            runViv("export -f " + base + "/source " + quoted);
            runInBothShells("import " + quoted, flags);
            tree().importFrom(file);
            reviewPart<QLineEdit>("place").setText(fromUtf8(base + "/window"));
        } else {
            runInBothShells("cp -r " + base + "/source", flags);
            reviewTransfer(tree(), tree(), {{base + "/source", base + "/window"}}, false);
        }

        settledReview();
        if (!keepsAcls) chooseAclRule(plan::AclRule::Reproduce);
        if (!keepsAcls || !overwrites)
            settledReview().review().model().selectIf(
                [](const plan::Row& row) { return row.action == plan::Action::Change; }, overwrites);
        reviewPart<QCheckBox>("extras").setChecked(deletes);
        ASSERT_TRUE(applyReview("write"));

        expectEqualTrees();
    }
}

TEST_F(ReviewJobs, APreviewCountsTheDifferencesOfALine) {
    make("/staging", "jdbc:mysql://db-staging:3306/shop?charset=utf8&ssl=false");
    make("/prod", "jdbc:mysql://db-prod:3306/shop?charset=utf8&ssl=true");
    reviewTransfer(tree(), tree(), {{"/staging", "/prod"}}, false);
    EXPECT_TRUE(preview("/prod").starts_with("2 parts differ: ")) << preview("/prod");
}

TEST_F(ReviewJobs, APreviewShowsTheChangedFieldOrASyntaxError) {
    make("/staging", R"({"min":1,"max":32,"user":"shop"})");
    make("/prod", R"({"min":1,"max":12,"user":"shop"})");
    make("/staging/a", R"({"max":1)");
    make("/prod/a", R"({"max":1})");
    reviewTransfer(tree(), tree(), {{"/staging", "/prod"}}, false);
    EXPECT_EQ(preview("/prod"), R"(…"max":12… → …"max":32…)");
    EXPECT_TRUE(reviewShows("a is not selected. The new value is not valid JSON."));
}

TEST_F(ReviewJobs, AChangedSecretIsMentionedNextToAnotherChange) {
    make("/staging", R"({"max":32,"password":"stg1"})");
    make("/prod", R"({"max":16,"password":"prod1"})");
    reviewTransfer(tree(), tree(), {{"/staging", "/prod"}}, false);
    EXPECT_EQ(preview("/prod"), "1 line differs, including masked text");
}

TEST(ReviewedLines, WarnExactlyIfARandomSecretDiffers) {
    std::mt19937 random(1);
    const std::array<std::string, 3> secrets{"a", "a,b", "aa"};
    const auto textOf = [&](const std::string& size, std::size_t choice) {
        return searchableText(decoderFor(nullptr)(R"({"token":")" + secrets[choice % 3] + R"(","max":)" +
                                                      size + R"(,"password":")" + secrets[choice / 3] +
                                                      R"("})",
                                                  "/db"));
    };

    for (int round = 0; round < 100; ++round) {
        const std::size_t before = random() % 9, after = random() % 9;
        const std::string shown = differencesOf(textOf("8", before), textOf("32", after)).text.masked;
        EXPECT_EQ(shown.starts_with("! Masked text differs"), before != after) << before << ", " << after;
    }
}

TEST(ReviewedLines, ShowWhiteSpaceThatDiffers) {
    const auto listed = [](const std::string& before, const std::string& after) {
        return differencesOf(before, after).text.masked;
    };
    EXPECT_EQ(listed("a b", "a b "), "- a b\n+ a b␣\n");
    EXPECT_EQ(listed("on", "on\n"), "- on\n+ on↵\n");
    EXPECT_EQ(listed("on\r\n", "on\n"), "- on←\n+ on\n");
    EXPECT_EQ(listed("  a: 1", "\u00a0\u00a0a: 1"), "- ␣␣a: 1\n+ ⍽⍽a: 1\n");
}

TEST(ReviewedLines, ArePairedSoThatTheChangedWordsCanBeMarked) {
    const Differences found = differencesOf(std::string("a\nsize: 10\n"), std::string("a\nsize: 25\nb\n"));
    EXPECT_EQ(found.text.masked, "  a\n- size: 10\n+ size: 25\n+ b\n");
    EXPECT_EQ(found.counterpart.masked, "  a\n- size: 25\n+ size: 10\n+ b\n");
}

TEST(ReviewedLines, AreIndentedAlikeOnBothSides) {
    const ValueDecoder decode = decoderFor(nullptr);
    const ValueDocument longer = decode(R"({"a":1,"host":")" + std::string(300, 'x') + R"("})", "/db");
    ASSERT_TRUE(longer.isLaidOut());

    const auto texts = textsForComparison({decode(R"({"a":1,"host":"x"})", "/db"), longer});
    EXPECT_EQ(differencesOf(texts).marks.size(), 2U);
}

TEST(ReviewedLines, KeepTheirNumbersIfOthersAreOmitted) {
    const std::string same(454, '\n');
    EXPECT_EQ(differencesOf(same + "old\nend", same + "new\nmore\nend").numbers,
              (std::vector{0, 452, 453, 454, 455, 455, 456, 457}));
    EXPECT_EQ(alignLines(same + "old\nend", same + "new\nmore\nend").left.numbers,
              (std::vector{0, 452, 453, 454, 455, 0, 456}));
}

} // namespace
} // namespace viv::test
