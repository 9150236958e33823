// Nothing is written over what somebody else has made, also where that is another znode at the same path, in
// the same version: on a real server, with a second client that deletes and makes anew in between.
#include "tests/ui/support/conflicts.h"
#include "tests/ui/support/lab_window.h"

#include "tests/ui/support/changes.h"
#include "tests/ui/support/reviews.h"
#include "tree/quota.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/value/views/conflict_dialog.h"

#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <algorithm>

namespace viv::test {
namespace {

using zk::jute::Acl;

class Writes : public LabWindow {
  protected:
    void type(const QString& text) { editor().edit().setPlainText(text); }
    void makeAnew(const std::string& path, const std::string& bytes) {
        ASSERT_TRUE(ask<void>([&](auto& client, auto done) { client.remove(path, -1, done); }));
        make(path, bytes);
    }
    void giveAcl(const std::string& path, const std::vector<Acl>& acl) {
        ASSERT_TRUE(
            ask<zk::jute::Stat>([&](auto& client, auto done) { client.setAcl(path, acl, -1, done); }));
    }
    // The dialog that shows these lines as theirs, once it stands there.
    ConflictDialog* conflictWith(const std::string& lines) {
        ConflictDialog* found = nullptr;
        EXPECT_TRUE(wait([&] {
            for (auto* each : page().findChildren<ConflictDialog*>())
                if (fromUtf8(conflictVersion(*each, "theirs")) == fromUtf8(lines).trimmed()) found = each;
            return found != nullptr;
        })) << notice().toStdString();
        return found;
    }
    AclPage& acl() { return page().aclPage(); }
    void add(const Acl& entry) { acl().model().add(entry); }
    bool openAcl(const std::string& path) {
        return go(path) && wait([&] { return acl().path() == path && !acl().readAcl().empty(); });
    }
    Journal& journal() { return Journal::of(*console->session()); }
    PendingChanges& pending() { return PendingChanges::of(*console->session()); }

    const std::vector<Acl> mine{{zk::jute::kPermAll, {"world", "anyone"}},
                                {zk::jute::kPermRead, {"ip", "10.0.0.1"}}};
    const std::vector<Acl> theirs{{zk::jute::kPermAll, {"world", "anyone"}},
                                  {zk::jute::kPermRead, {"ip", "10.0.0.2"}}};
};

TEST_F(Writes, AValueIsNotSavedOverAZnodeMadeAnew) {
    make("/config", "one");
    ASSERT_TRUE(go("/config"));
    type(QStringLiteral("mine"));
    makeAnew("/config", "theirs");
    page().save();
    ConflictDialog* dialog = conflictWith("theirs");
    ASSERT_NE(dialog, nullptr);
    EXPECT_TRUE(child<QLabel>("what", dialog)->text().contains(QStringLiteral("was deleted and recreated")));
    EXPECT_EQ(bytesOf("/config"), "theirs");

    // Once more, while both are shown.
    makeAnew("/config", "third");
    child<QPushButton>("overwrite", dialog)->click();
    dialog = conflictWith("third");
    ASSERT_NE(dialog, nullptr);
    EXPECT_EQ(bytesOf("/config"), "third");
    child<QPushButton>("overwrite", dialog)->click();
    ASSERT_TRUE(wait([this] { return bytesOf("/config") == "mine" && !editor().modified(); }));
    ASSERT_EQ(journal().rowCount(), 1);
    EXPECT_EQ(stateBefore(journal().changeAt(0)).value, "third")
        << "what was replaced, and not what was read at first";
}

TEST_F(Writes, ADraftIsNotSavedOverAZnodeMadeAnew) {
    make("/config", "one");
    make("/other");
    ASSERT_TRUE(go("/config"));
    type(QStringLiteral("mine"));
    ASSERT_TRUE(go("/other"));
    makeAnew("/config", "theirs");
    ASSERT_TRUE(go("/config"));
    EXPECT_EQ(editor().text(), QStringLiteral("mine"));
    page().save();
    ASSERT_NE(conflictWith("theirs"), nullptr);
    EXPECT_EQ(bytesOf("/config"), "theirs");
}

TEST_F(Writes, SavingTwiceIsNoConflict) {
    make("/config", "one");
    ASSERT_TRUE(go("/config"));
    type(QStringLiteral("two"));
    page().save();
    type(QStringLiteral("three"));
    page().save(); // before the first has been answered
    ASSERT_TRUE(
        wait([this] { return !editor().modified() || page().findChild<ConflictDialog*>() != nullptr; }));
    EXPECT_EQ(page().findChild<ConflictDialog*>(), nullptr);
    EXPECT_EQ(bytesOf("/config"), "three");
}

TEST_F(Writes, AnAclIsNotAppliedToAZnodeMadeAnew) {
    make("/config");
    ASSERT_TRUE(openAcl("/config"));
    add(mine.back());
    makeAnew("/config", "");
    press("aclApply");
    const auto* dialog = shown<ConflictDialog>();
    ASSERT_NE(dialog, nullptr);
    EXPECT_EQ(conflictChanges(*dialog, "theirs"), "… 1 identical line\n");
    EXPECT_EQ(aclOf("/config").acl, zk::jute::openAcl());
    press("overwrite");
    EXPECT_TRUE(wait([&] { return aclOf("/config").acl == mine; })) << notice().toStdString();
}

// Reading the page again does not move the edit onto an ACL that its author has not seen.
TEST_F(Writes, AnAclIsNotAppliedOverOneThatWasReadMeanwhile) {
    make("/config");
    ASSERT_TRUE(openAcl("/config"));
    add(mine.back());
    giveAcl("/config", theirs);
    page().reload();
    ASSERT_TRUE(wait([this] {
        const auto labels = acl().findChildren<QLabel*>();
        return std::any_of(labels.begin(), labels.end(), [](const QLabel* label) {
            return label->text().contains(QStringLiteral("Another client has changed this ACL"));
        });
    }));
    press("aclApply");
    ASSERT_NE(conflictWith(aclLines(theirs)), nullptr);
    EXPECT_EQ(aclOf("/config").acl, theirs);
}

TEST_F(Writes, PendingChangesAreNotWrittenOverZnodesMadeAnew) {
    for (const char* path : {"/a", "/b", "/c"})
        make(path, "old");
    ASSERT_TRUE(go("/a"));
    type(QStringLiteral("new"));
    page().collect();
    ASSERT_TRUE(go("/b"));
    page().collectDeletion();
    ASSERT_TRUE(go("/c"));
    type(QStringLiteral("new"));
    page().collect();
    ASSERT_EQ(pending().rowCount(), 3);
    const auto refuses = [this](int row) {
        commitPendingChanges(*console->session());
        EXPECT_TRUE(wait([this] { return !pending().underWay(); }));
        EXPECT_EQ(pending().rowCount(), 3);
        EXPECT_FALSE(pending().index(row, PendingChanges::Problem).data().toString().isEmpty()) << row;
        for (const char* path : {"/a", "/b", "/c"})
            EXPECT_TRUE(exists(path) && bytesOf(path) != "new") << path;
    };
    makeAnew("/b", "theirs");
    refuses(1);
    pending().remove(1);
    ASSERT_TRUE(go("/b"));
    page().collectDeletion(); // of the one that is there now
    makeAnew("/a", "theirs");
    refuses(0);
    pending().remove(0);
    commitPendingChanges(*console->session());
    ASSERT_TRUE(wait([this] { return pending().rowCount() == 0; })) << notice().toStdString();
    EXPECT_EQ(bytesOf("/a"), "theirs");
    EXPECT_EQ(bytesOf("/c"), "new");
    EXPECT_FALSE(exists("/b"));
}

TEST_F(Writes, AQuotaIsNotSetOverOneMadeAnew) {
    const std::string limits = zk::tree::quotaLimitsPath("/app");
    make("/app");
    ASSERT_TRUE(go("/app"));
    page().tabs().setCurrentWidget(&page().quotaPage());
    press("quotaApply");
    ASSERT_TRUE(wait([this] { return page().quotaPage().quota().set; })) << notice().toStdString();
    for (const char* button : {"quotaApply", "quotaRemove"}) {
        makeAnew(limits, "count=7,bytes=-1");
        child<QLineEdit>("softCount")->setText(QStringLiteral("10"));
        press(button);
        ASSERT_TRUE(wait([this] { return notice().contains(QStringLiteral("The quota was not changed")); }));
        EXPECT_EQ(bytesOf(limits), "count=7,bytes=-1") << button;
        ASSERT_TRUE(wait([this] { return page().quotaPage().quota().limits.count == 7; }));
        console->window().notices().hide();
    }
}

} // namespace
} // namespace viv::test
