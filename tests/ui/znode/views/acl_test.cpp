// ACLs, quotas, creations and a session's ephemerals, on a real server, seen by a second client.
#include "tests/ui/support/lab_window.h"
#include "tests/ui/support/shown_child.h"

#include "formats/digest_id.h"
#include "tests/ui/support/reviews.h"
#include "tree/acl.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/changes/models/recording_client.h"
#include "ui/tree/views/create_dialog.h"
#include "ui/znode/views/owned_dialog.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QDirIterator>
#include <QFile>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QSpinBox>
#include <QToolButton>
#include <algorithm>

namespace viv::test {
namespace {

using zk::jute::Acl;
using zk::jute::CreateMode;

class Access : public LabWindow {
  protected:
    AclPage& acl() { return page().aclPage(); }
    bool open(const std::string& path) {
        page().tabs().setCurrentWidget(&acl());
        return go(path) && acl().path() == path;
    }
    QTreeView& table() { return *acl().findChild<QTreeView*>(); }
    void click(int row, int column) {
        QTest::mouseClick(table().viewport(), Qt::LeftButton, {},
                          table().visualRect(acl().model().index(row, column)).center());
    }
    QLineEdit* idEditor() { return shownChild<QLineEdit>(acl(), "aclId"); }
    bool isShown(const char* label) { return shownChild<QLabel>(acl(), label) != nullptr; }
    void preset(int index) {
        for (QToolButton* button : acl().findChildren<QToolButton*>())
            if (button->menu() != nullptr) button->menu()->actions().at(index)->trigger();
    }
    std::vector<Acl> at(const std::string& path) { return aclOf(path).acl; }
    static void fill(CreateDialog& dialog, CreateMode mode, const char* name) {
        auto* modes = dialog.findChild<QComboBox*>(QStringLiteral("mode"));
        modes->setCurrentIndex(modes->findData(int(mode)));
        dialog.findChild<QLineEdit*>(QStringLiteral("name"))->setText(QString::fromLatin1(name));
        dialog.findChild<QSpinBox*>(QStringLiteral("ttl"))->setValue(3600000);
        dialog.findChild<QPushButton*>(QStringLiteral("create"))->click();
    }
    // By the dialog, below the root: the path that it has got, as the second client finds it.
    std::string create(CreateMode mode, const char* name) {
        EXPECT_TRUE(go("/"));
        CreateDialog dialog(*console->session(), "/", &console->window());
        dialog.setAttribute(Qt::WA_DeleteOnClose, false);
        std::string made;
        QObject::connect(&dialog, &CreateDialog::created, [&made](const std::string& path) { made = path; });
        fill(dialog, mode, name);
        EXPECT_TRUE(wait([&] { return !made.empty(); })) << name;
        const auto stat = ask<std::optional<zk::jute::Stat>>(
            [&](auto& client, auto done) { client.exists(made, nullptr, done); });
        EXPECT_TRUE(stat && *stat) << made;
        EXPECT_EQ(stat && *stat && isEphemeral(**stat), zk::jute::isEphemeral(mode)) << made;
        return made;
    }
    Journal& journal() { return Journal::of(*console->session()); }
    // A transaction of this type for this path stands in the server's log.
    bool isLogged(char type, const std::string& path) {
        std::string wanted{'\0', '\0', '\0', type, '\0', '\0', '\0', char(path.size())};
        wanted += path;
        QDirIterator files(folder.path(), {QStringLiteral("log.*")}, QDir::Files,
                           QDirIterator::Subdirectories);
        while (files.hasNext()) {
            QFile file(files.next());
            if (file.open(QIODevice::ReadOnly) &&
                file.readAll().toStdString().find(wanted) != std::string::npos)
                return true;
        }
        return false;
    }
    const std::vector<Acl> readOnly{{zk::jute::kPermRead, {"world", "anyone"}}};
};

TEST_F(Access, AnAclIsChangedEntryByEntryAndUndone) {
    make("/secret");
    ASSERT_TRUE(open("/secret"));
    acl().generateDigest();
    child<QLineEdit>("digestUser")->setText(QStringLiteral("alice"));
    child<QLineEdit>("digestPassword")->setText(QStringLiteral("wonder"));
    child<QDialog>("digest")->accept();
    const std::string id = zk::tree::digestId("alice:wonder");
    for (const int column : {AclModel::Create, AclModel::Delete, AclModel::Write})
        click(0, column);
    EXPECT_EQ(at("/secret"), zk::jute::openAcl());
    press("aclApply");
    const std::vector<Acl> wanted{{zk::jute::kPermRead | zk::jute::kPermAdmin, {"world", "anyone"}},
                                  {zk::jute::kPermRead, {"digest", id}}};
    ASSERT_TRUE(wait([&] { return at("/secret") == wanted; })) << notice().toStdString();
    ASSERT_TRUE(wait([&] { return acl().readAcl() == wanted && !acl().modified(); }));
    EXPECT_TRUE(child<QLabel>("mayDo")->text().endsWith(QStringLiteral("read, admin.")))
        << child<QLabel>("mayDo")->text().toStdString();
    console->window().undoChange();
    EXPECT_TRUE(wait([&] { return at("/secret") == zk::jute::openAcl(); })) << notice().toStdString();
}

TEST_F(Access, AnAclThatSomebodyElseChangedIsShownAndBroughtTogether) {
    make("/shared");
    const Acl everyone = zk::jute::openAcl().front(), mine{zk::jute::kPermRead, {"ip", "10.0.0.1"}},
              theirs{zk::jute::kPermAll, {"ip", "127.0.0.1"}};
    const auto setByOther = [&](const std::vector<Acl>& acl) {
        ASSERT_TRUE(
            ask<zk::jute::Stat>([&](auto& client, auto done) { client.setAcl("/shared", acl, -1, done); }));
    };
    setByOther({mine, everyone});
    ASSERT_TRUE(open("/shared"));
    acl().model().add({zk::jute::kPermRead, {"ip", "10.0.0.2"}});
    setByOther({theirs, mine, everyone});
    press("aclApply");
    press("merge");
    const std::vector<Acl> both{theirs, mine, everyone, {zk::jute::kPermRead, {"ip", "10.0.0.2"}}};
    ASSERT_TRUE(wait([&] { return acl().model().acl() == both; }));
    EXPECT_EQ(at("/shared"), (std::vector<Acl>{theirs, mine, everyone})) << "not written before that is said";
    press("aclApply");
    EXPECT_TRUE(wait([&] { return at("/shared") == both; })) << notice().toStdString();
}

TEST_F(Access, NothingIsAppliedWhileAnotherZnodeIsRead) {
    make("/left");
    make("/next");
    ASSERT_TRUE(open("/left"));
    acl().model().add({zk::jute::kPermRead, {"ip", "10.0.0.1"}});
    page().open("/next"); // whose ACL does not stand there yet
    acl().apply();
    acl().applyBelow();
    EXPECT_EQ(page().findChild<ReviewDialog*>(), nullptr);
    page().collectDeletion();
    EXPECT_EQ(PendingChanges::of(*console->session()).rowCount(), 0);
    ASSERT_TRUE(wait([this] { return page().shownPath() == "/next"; }));
    EXPECT_EQ(acl().path(), "/next");
    EXPECT_EQ(at("/left"), zk::jute::openAcl());
    EXPECT_EQ(at("/next"), zk::jute::openAcl());
}

TEST_F(Access, WrongEntriesAreNamedAtOnce) {
    make("/a");
    ASSERT_TRUE(open("/a"));
    for (const Acl& wrong : {Acl{31, {"world", "me"}}, Acl{31, {"digest", "alice"}}, Acl{31, {"ip", "here"}},
                             Acl{31, {"", ""}}, Acl{31, {"auth", "alice"}}, Acl{31, {"digest", "alice:x"}}}) {
        acl().model().add(wrong);
        EXPECT_TRUE(isShown("aclProblem")) << wrong.id.scheme;
        for (const char* name : {"aclApply", "aclBelow"})
            EXPECT_FALSE(child<QPushButton>(name)->isEnabled()) << wrong.id.scheme;
        press("aclDiscard");
        EXPECT_FALSE(isShown("aclProblem"));
    }
}

TEST_F(Access, ClearedBoxesAreAppliedWithoutAnotherStep) {
    make("/a");
    ASSERT_TRUE(open("/a"));
    click(0, AclModel::Create);
    QTest::keyClick(&table(), Qt::Key_Right);
    QTest::keyClick(&table(), Qt::Key_Space);
    EXPECT_EQ(page().unsaved(), 1);
    press("aclApply");
    ASSERT_TRUE(wait([this] { return isShown("aclReadBack"); })) << notice().toStdString();
    EXPECT_EQ(aclText(at("/a")).toStdString(), "world:anyone rwa");
    click(0, AclModel::Write);
    EXPECT_FALSE(isShown("aclReadBack")) << "the table no longer shows the server's ACL";
}

TEST_F(Access, TextInAnOpenEditorIsApplied) {
    make("/a");
    ASSERT_TRUE(open("/a"));
    press("aclAdd");
    auto* scheme = shownChild<QComboBox>(acl(), "aclScheme");
    ASSERT_NE(scheme, nullptr);
    QTest::keyClicks(scheme, QStringLiteral("ip"));
    QTest::keyClick(scheme, Qt::Key_Tab);
    ASSERT_NE(idEditor(), nullptr);
    QTest::keyClicks(idEditor(), QStringLiteral("10.0.0.7"));
    press("aclApply"); // Like the button's shortcut, this does not move the focus.
    ASSERT_TRUE(wait([this] { return isShown("aclReadBack"); })) << notice().toStdString();
    EXPECT_EQ(aclText(at("/a")).toStdString(), "world:anyone cdrwa, ip:10.0.0.7 r");
}

TEST_F(Access, EscapeRestoresACellAndAnOpenEditorStaysWithItsZnode) {
    const std::vector<Acl> both{zk::jute::openAcl().front(), {zk::jute::kPermRead, {"ip", "10.0.0.1"}}};
    make("/a", "", CreateMode::Persistent, both);
    make("/b", "", CreateMode::Persistent, both);
    ASSERT_TRUE(open("/a"));
    for (const bool cancels : {true, false}) {
        click(1, AclModel::Id);
        ASSERT_NE(idEditor(), nullptr);
        QTest::keyClicks(idEditor(), QStringLiteral("10.0.0.2"));
        if (cancels) QTest::keyClick(idEditor(), Qt::Key_Escape);
        EXPECT_EQ(acl().modified(), !cancels);
    }
    page().open("/b");
    ASSERT_TRUE(wait([this] { return acl().path() == "/b"; }));
    EXPECT_EQ(idEditor(), nullptr);
    EXPECT_EQ(acl().model().acl(), both);
    page().open("/a");
    ASSERT_TRUE(wait([this] { return acl().path() == "/a"; }));
    EXPECT_EQ(acl().model().acl().back().id.id, "10.0.0.2");
    press("aclDiscard");
}

TEST_F(Access, TheTableShowsWhatTheServerStored) {
    make("/a");
    bool authenticated = false;
    console->session()->authenticate({"digest", "alice:wonder"}, console.get(),
                                     [&](const auto& result) { authenticated = bool(result); });
    ASSERT_TRUE(wait([&] { return authenticated; }));
    ASSERT_TRUE(open("/a"));
    acl().model().add({zk::jute::kPermAll, {"auth", ""}}); // The server replaces this entry.
    press("aclApply");
    ASSERT_TRUE(wait([this] { return isShown("aclReadBack"); })) << notice().toStdString();
    const std::vector<Acl> stored{zk::jute::openAcl().front(),
                                  {zk::jute::kPermAll, {"digest", zk::tree::digestId("alice:wonder")}}};
    EXPECT_EQ(acl().model().acl(), stored);
}

TEST_F(Access, NoAclGrantsAnEarlierPassword) {
    make("/a");
    for (const char* credentials : {"canal:revoked", "canal:new", "canal:typo", "canal:new"}) {
        bool authenticated = false;
        console->session()->authenticate({"digest", credentials}, console.get(),
                                         [&](const auto& result) { authenticated = bool(result); });
        ASSERT_TRUE(wait([&] { return authenticated; }));
    }
    const std::vector<Acl> shown{{zk::jute::kPermAll, {"digest", zk::tree::digestId("canal:new")}}};

    ASSERT_TRUE(open("/a"));
    acl().model().add({zk::jute::kPermAll, {"auth", ""}});
    for (const char* name : {"aclApply", "aclBelow"})
        EXPECT_FALSE(child<QPushButton>(name)->isEnabled()) << name;
    preset(2);
    EXPECT_EQ(acl().model().acl(), shown);
    press("aclApply");
    ASSERT_TRUE(wait([this] { return isShown("aclReadBack"); }));
    EXPECT_EQ(acl().model().acl(), shown);

    auto* dialog = new CreateDialog(*console->session(), "/", &console->window());
    QSignalSpy created(dialog, &CreateDialog::created);
    child<QComboBox>("newAcl", dialog)->setCurrentIndex(3);
    EXPECT_TRUE(child<QComboBox>("newAcl", dialog)->currentText().contains(u"canal (password entered last)"));
    fill(*dialog, CreateMode::Persistent, "b");
    ASSERT_TRUE(wait([&] { return !created.isEmpty(); }));
    ASSERT_TRUE(open("/b"));
    EXPECT_TRUE(wait([&] { return acl().model().acl() == shown; }));
}

TEST_F(Access, ALockOutNeedsConfirmation) {
    make("/a");
    ASSERT_TRUE(open("/a"));
    click(0, AclModel::Admin);
    EXPECT_TRUE(isShown("aclLockOut"));
    for (const char* button : {"aclBelow", "aclApply"}) {
        press(button);
        auto* question = shownChild<QDialog>(acl(), "confirmation");
        ASSERT_NE(question, nullptr) << button;
        QTest::keyClick(question->focusWidget(), Qt::Key_Return); // Cancel is the default.
        EXPECT_FALSE(question->isVisible());
    }
    EXPECT_EQ(page().findChild<ReviewDialog*>(), nullptr);
    EXPECT_EQ(at("/a"), zk::jute::openAcl());
    press("aclApply");
    press("confirmAction");
    EXPECT_TRUE(wait([this] { return aclText(at("/a")) == u"world:anyone cdrw"; }));
}

TEST_F(Access, APlainPasswordIsHashedBeforeItIsStored) {
    make("/a");
    ASSERT_TRUE(open("/a"));
    for (const char* typed : {"bob:plainpw", "ann:password", "eve:with:colon"}) {
        acl().model().add({zk::jute::kPermRead, {"digest", typed}});
        EXPECT_FALSE(child<QPushButton>("aclApply")->isEnabled() ||
                     child<QPushButton>("aclBelow")->isEnabled());
        press("aclHash");
        press("aclApply");
        ASSERT_TRUE(wait([this] { return isShown("aclReadBack"); }));
        EXPECT_EQ(at("/a").back().id.id, zk::tree::digestId(typed));
    }
    EXPECT_FALSE(zk::formats::hasPlainPassword({"digest", zk::tree::digestId("bob:pw", "SHA-256")}));
}

TEST_F(Access, AConfirmationShowsBothAclsAndStaysBoundToItsZnode) {
    make("/a");
    make("/b");
    connectToProduction();
    ASSERT_TRUE(open("/a"));
    acl().model().add({zk::jute::kPermRead, {"ip", "10.0.0.1"}});
    const std::vector<Acl> edited = acl().model().acl();
    press("aclApply");
    const auto tables = shown<QDialog>()->findChildren<AclModel*>();
    ASSERT_EQ(tables.size(), 2);
    EXPECT_EQ(tables[0]->acl(), zk::jute::openAcl());
    EXPECT_EQ(tables[1]->acl(), edited);
    ASSERT_TRUE(open("/b"));
    press("confirmAction");
    EXPECT_TRUE(wait([&] { return at("/a") == edited && acl().unsaved() == 0; }));
    EXPECT_EQ(at("/b"), zk::jute::openAcl());
}

TEST_F(Access, InvalidQuotaDataIsRefusedWithItsReason) {
    const std::string limits = "/zookeeper/quota/a/zookeeper_limits";
    make("/zookeeper/quota/a");
    make(limits, "count=1,bytes=-1");
    ASSERT_TRUE(go(limits));
    editor().takeText("count=2,bytes=-1 ");
    page().save();
    EXPECT_TRUE(wait([this] { return notice().contains(QStringLiteral("not valid quota data")); }));
    EXPECT_EQ(bytesOf(limits), "count=1,bytes=-1");
}

TEST_F(Access, AnInvalidSpinBoxBlocksTheButtonsOfItsPage) {
    make("/a");
    ASSERT_TRUE(go("/a"));
    page().tabs().setCurrentWidget(&page().quotaPage());
    auto* apply = child<QPushButton>("quotaApply");
    ASSERT_TRUE(wait([&] { return apply->isEnabled(); }));
    console->window().activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&console->window()));
    const QSignalSpy clicks(apply, &QPushButton::clicked);
    auto* limit = new QSpinBox(&page().quotaPage());
    limit->setValue(10);
    limit->show();
    const auto clickApply = [&] {
        QTest::mouseClick(console->window().windowHandle(), Qt::LeftButton, {},
                          apply->mapTo(&console->window(), apply->rect().center()));
    };
    limit->setFocus();
    limit->selectAll();
    QTest::keyClick(limit, Qt::Key_Delete); // The field would silently return to 10.
    QTest::keyClick(limit, Qt::Key_Return);
    EXPECT_FALSE(limit->hasAcceptableInput());
    QTest::keyClick(limit, Qt::Key_S, Qt::AltModifier);
    EXPECT_FALSE(apply->isDown());
    clickApply();
    EXPECT_EQ(clicks.count(), 0);
    EXPECT_TRUE(limit->hasFocus());
    QTest::keyClicks(limit, QStringLiteral("7"));
    clickApply();
    EXPECT_EQ(clicks.count(), 1);
    EXPECT_EQ(limit->value(), 7);
}

TEST_F(Access, OneAclForAllBelowAfterAPreview) {
    make("/app");
    for (int i = 0; i < 30; ++i)
        make("/app/n" + std::to_string(i));
    make("/app/n1/deep");
    ASSERT_TRUE(open("/app"));
    const std::vector<Acl> wanted{{zk::jute::kPermRead, {"world", "anyone"}},
                                  {zk::jute::kPermAll, {"ip", "127.0.0.1"}}};
    acl().model().setAcl(wanted);
    acl().applyBelow();
    auto* dialog = page().findChild<ReviewDialog*>();
    ASSERT_NE(dialog, nullptr);
    auto* button = child<QPushButton>("applyBelow");
    ASSERT_TRUE(wait([&] { return button->isEnabled(); }));
    EXPECT_TRUE(button->text().contains(QStringLiteral("32"))) << button->text().toStdString();
    const auto* first = dialog->findChild<QTreeView*>(QStringLiteral("first"))->model();
    EXPECT_EQ(first->index(1, ReviewModel::PathColumn).data(kCopyRole).toString(), QStringLiteral("/app/n0"));
    EXPECT_EQ(dialog->review().script(),
              QStringLiteral("setAcl -R /app world:anyone:r,ip:127.0.0.1:cdrwa\n"));
    EXPECT_EQ(at("/app/n1/deep"), zk::jute::openAcl()) << "nothing is changed before the button is pressed";
    button->click();
    ASSERT_TRUE(wait([&] { return at("/app/n1/deep") == wanted && at("/app/n29") == wanted; }));
    ASSERT_TRUE(wait([this] { return journal().rowCount() == 1; }));
    console->window().undoChange();
    press("undo");
    EXPECT_TRUE(wait([&] {
        return at("/app/n1/deep") == zk::jute::openAcl() && at("/app/n29") == zk::jute::openAcl();
    })) << notice().toStdString();
}

TEST_F(Access, WhatCouldNotBeChangedIsReported) {
    make("/app");
    make("/app/closed");
    make("/app/open");
    ASSERT_TRUE(ask<zk::jute::Stat>(
        [&](auto& client, auto done) { client.setAcl("/app/closed", readOnly, -1, done); }));
    ASSERT_TRUE(open("/app"));
    acl().model().setAcl({{zk::jute::kPermAll, {"ip", "127.0.0.1"}}});
    acl().applyBelow();
    toggleReviewRow("/app/closed");
    press("applyBelow");
    EXPECT_EQ(reviewRows(), "Failed /app/closed");
    EXPECT_TRUE(goToReviewRow("/app/closed").data().toString().contains(u"ACL"));
    EXPECT_EQ(at("/app/closed"), readOnly);
    EXPECT_EQ(at("/app/open").front().id.scheme, "ip");
}

TEST_F(Access, AQuotaIsSetShownAndRemoved) {
    make("/app");
    make("/app/a", "12345");
    ASSERT_TRUE(go("/app"));
    page().tabs().setCurrentWidget(&page().quotaPage());
    QuotaPage& quota = page().quotaPage();
    ASSERT_TRUE(wait([this] { return child<QPushButton>("quotaApply")->isEnabled(); }));
    EXPECT_FALSE(quota.quota().set);
    child<QLineEdit>("softCount")->setText(QStringLiteral("10"));
    child<QLineEdit>("hardBytes")->setText(QStringLiteral("1000"));
    press("quotaApply");
    ASSERT_TRUE(wait([&] { return quota.quota().set; })) << notice().toStdString();
    EXPECT_EQ(quota.quota().limits, (QuotaLimits{10, -1, -1, 1000}));
    EXPECT_EQ(quota.quota().count, 2);
    EXPECT_EQ(quota.quota().bytes, 5);
    EXPECT_EQ(bytesOf("/zookeeper/quota/app/zookeeper_limits"),
              "count=10,bytes=-1=;byteHardLimit=1000;countHardLimit=-1");

    ASSERT_TRUE(go("/app/a")); // below another quota: refused, and said why
    ASSERT_TRUE(wait([this] { return child<QPushButton>("quotaApply")->isEnabled(); }));
    child<QLineEdit>("softCount")->setText(QStringLiteral("1"));
    press("quotaApply");
    ASSERT_TRUE(wait([this] {
        return notice().contains(QStringLiteral("The ancestor /app already has a quota"));
    })) << notice().toStdString();

    ASSERT_TRUE(go("/app"));
    ASSERT_TRUE(wait([&] { return quota.quota().set; }));
    press("quotaRemove");
    EXPECT_TRUE(wait([&] { return !exists("/zookeeper/quota/app"); })) << notice().toStdString();
}

TEST_F(Access, AQuotaIsWrittenAsTypedOrNotAtAll) {
    make("/app");
    ASSERT_TRUE(go("/app"));
    page().tabs().setCurrentWidget(&page().quotaPage());
    ASSERT_TRUE(wait([this] { return child<QPushButton>("quotaApply")->isEnabled(); }));
    auto* field = child<QLineEdit>("hardBytes");
    const auto enter = [field](const char* text) {
        field->selectAll();
        QTest::keyClicks(field, QLatin1String(text));
        QTest::keyClick(field, Qt::Key_Return);
    };

    for (const char* invalid : {"10k", "1.5", "-2", "99999999999999999999"}) {
        enter(invalid);
        EXPECT_TRUE(notice().contains(QLatin1String(invalid))) << notice().toStdString();
    }
    EXPECT_FALSE(exists("/zookeeper/quota/app"));

    enter("5000000000");
    ASSERT_TRUE(wait([this] { return page().quotaPage().quota().set; })) << notice().toStdString();
    EXPECT_EQ(page().quotaPage().quota().limits, (QuotaLimits{-1, -1, -1, 5'000'000'000}));
    EXPECT_EQ(field->text(), u"5000000000");
}

TEST_F(Access, ZnodesOfEveryModeAreCreatedWithTheirParents) {
    EXPECT_EQ(create(CreateMode::Persistent, "x/y/plain"), "/x/y/plain");
    EXPECT_TRUE(exists("/x/y"));
    EXPECT_EQ(create(CreateMode::Ephemeral, "eph"), "/eph");
    EXPECT_EQ(create(CreateMode::Container, "box"), "/box");
    for (const CreateMode mode : {CreateMode::PersistentSequential, CreateMode::EphemeralSequential}) {
        const std::string made = create(mode, "seq-"); // the number at the end is the server's
        EXPECT_EQ(made.substr(0, 5), "/seq-");
        EXPECT_EQ(made.size(), 15U) << made;
    }
    EXPECT_EQ(journal().rowCount(), 5);
    EXPECT_EQ(journal().changeAt(4).count, 3U) << "A znode and its new parents are one change.";
}

TEST_F(Access, ALifetimeIsRefusedWhereTheServersHaveNone) {
    ASSERT_TRUE(go("/"));
    CreateDialog dialog(*console->session(), "/", &console->window());
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    fill(dialog, CreateMode::Ttl, "ttl");
    EXPECT_TRUE(wait([&] {
        const auto labels = dialog.findChildren<QLabel*>();
        return std::any_of(labels.begin(), labels.end(), [](const QLabel* label) {
            return label->text().contains(QStringLiteral("extendedTypesEnabled=true"));
        });
    }));
    EXPECT_FALSE(exists("/ttl"));
}

// No server tells clients of containers and lifetimes; its log does.
TEST_F(Access, ContainersAndLifetimesStandInTheServersLog) {
    ZK_REQUIRE_OWN_LAB();
    QFile file(folder.filePath(QStringLiteral("lab/server1/zoo.cfg")));
    ASSERT_TRUE(file.open(QIODevice::Append)) << file.fileName().toStdString();
    file.write("extendedTypesEnabled=true\n");
    file.close();
    const auto session = console->session()->status().session;
    bool lost = false; // for a moment only, so that it must be heard
    QObject listener;
    QObject::connect(console->session(), &Session::statusChanged, &listener,
                     [&] { lost = lost || !console->session()->connected(); });
    console->ensemble()->act(zk::ensemble::Verb::Restart, 1);
    ASSERT_TRUE(wait([&] { return lost && console->session()->connected(); }));
    EXPECT_EQ(console->session()->status().session, session);
    EXPECT_TRUE(isLogged(19, create(CreateMode::Container, "box")));
    EXPECT_TRUE(isLogged(21, create(CreateMode::Ttl, "ttl")));
    EXPECT_TRUE(isLogged(21, create(CreateMode::TtlSequential, "tseq-")));
}

TEST_F(Access, TheOtherEphemeralsOfASessionAreFound) {
    make("/app");
    make("/app/one", "", CreateMode::Ephemeral);
    make("/app/two", "", CreateMode::Ephemeral);
    ASSERT_TRUE(go("/app/one"));
    page().statPage().showOwned();
    auto* dialog = page().findChild<OwnedDialog*>();
    ASSERT_NE(dialog, nullptr);
    ASSERT_TRUE(wait([&] { return dialog->finished() && dialog->paths().size() == 2; }));
    dialog->findChild<QTreeView*>()->setCurrentIndex(dialog->findChild<QTreeView*>()->model()->index(1, 0));
    Q_EMIT dialog->findChild<QTreeView*>()->activated(dialog->findChild<QTreeView*>()->currentIndex());
    EXPECT_TRUE(wait([this] { return tree().currentPath() == "/app/two"; }));

    // Our own session's, which the server itself tells.
    bool made = false;
    console->session()->create("/app/mine", "", CreateMode::Ephemeral, console.get(),
                               [&](const auto& result) { made = result.has_value(); });
    ASSERT_TRUE(wait([&] { return made; }));
    ASSERT_TRUE(go("/app/mine"));
    page().statPage().showOwned();
    ASSERT_TRUE(wait([this] {
        const auto dialogs = page().findChildren<OwnedDialog*>();
        return !dialogs.isEmpty() && dialogs.last()->finished() &&
               dialogs.last()->paths() == QStringList{QStringLiteral("/app/mine")};
    }));
    page().statPage().copyAll();
    EXPECT_TRUE(QGuiApplication::clipboard()->text().contains(QStringLiteral("ephemeralOwner\tsession 0x")));
}

TEST_F(Access, ALockedConnectionChangesNone) {
    make("/app");
    connectAgain(true);
    ASSERT_TRUE(open("/app"));
    for (const char* name : {"aclAdd", "aclDigest", "aclRemove", "aclApply", "aclBelow"})
        EXPECT_FALSE(child<QPushButton>(name, &acl())->isEnabled()) << name;
    EXPECT_EQ(child<QPushButton>("aclApply", &acl())->toolTip(), QStringLiteral("Read-only connection."));
    click(0, AclModel::Write);
    EXPECT_FALSE(acl().modified());
    acl().model().setAcl(readOnly);
    acl().apply();
    acl().applyBelow();
    EXPECT_EQ(page().findChild<ReviewDialog*>(), nullptr);
    page().tabs().setCurrentWidget(&page().quotaPage());
    ASSERT_TRUE(wait([this] { return !child<QLabel>("mayDo", &acl())->text().isEmpty(); }));
    page().quotaPage().apply();
    // And below the window: the client library itself.
    int refused = 0;
    saveAcl(*console->session(), "/app", {{}, aclOf("/app").stat}, readOnly, console.get(),
            [&](const auto& result) { refused += !result; });
    saveQuota(*console->session(), "/app", QuotaLimits{1, 1, 1, 1}, {}, console.get(),
              [&](const auto& result) { refused += !result; });
    createWithParents(*console->session(), {"/p/q", std::string(), zk::jute::openAcl()}, console.get(),
                      [&](const auto& result) { refused += !result; });
    EXPECT_TRUE(wait([&] { return refused == 3; }));
    EXPECT_EQ(at("/app"), zk::jute::openAcl());
    EXPECT_FALSE(exists("/zookeeper/quota/app"));
    EXPECT_FALSE(exists("/p"));
}

} // namespace
} // namespace viv::test
