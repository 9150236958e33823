// The window with confidential undo records and drafts, and with a keychain that works, fails or loses a key.
#include "tests/ui/support/changes.h"
#include "tests/ui/support/fake_keychain.h"
#include "tests/ui/support/shop_window.h"
#include "ui/changes/models/drafts.h"
#include "ui/changes/models/znode_edits.h"

#include <QDirIterator>

namespace viv::test {
namespace {

struct OwnKeychain {
    FakeKeychain keychain;
};

class EncryptedHistory : protected OwnKeychain, public ShopWindow {
  protected:
    EncryptedHistory() : ShopWindow({&keychain}) {
        make("/app/db", "password=hunter2");
        connectTo(shop);
    }

    // Waits for the keychain and the disk, whose work alternates.
    void settle() {
        HistoryFolder& histories = console->histories().folder();
        for (int round = 0; round < 4; ++round) {
            histories.flush();
            QCoreApplication::processEvents();
            ASSERT_TRUE(wait([&histories] { return !histories.keys().isBusy(); }));
        }
    }
    bool isOnDisk(const char* text) {
        settle();
        for (QDirIterator all(folder.path(), QDir::Files, QDirIterator::Subdirectories); all.hasNext();) {
            QFile file(all.next());
            if (file.open(QIODevice::ReadOnly) && file.readAll().contains(text)) return true;
        }
        return false;
    }
    void deleteAfterPromise(const std::string& path, const char* promise) {
        tree().confirmDelete({path});
        ASSERT_TRUE(shows("assurance", promise));
        click("delete");
        ASSERT_TRUE(dialogsClose());
        settle();
    }
    // Ends the console as a crash would, with its drafts on disk, and starts it again.
    void restart() {
        settle();
        Console::Choices choices = console->choices();
        console.reset();
        console = std::make_unique<Console>(stage, dialer, choices, Connector::Ports{&keychain});
        console->open();
        connectTo(shop);
        settle();
    }
    void addDraft() {
        const zk::undo::Draft draft{zk::undo::Draft::Kind::Text,
                                    {"/app/b", "value of /app/b", zk::jute::openAcl(), {}},
                                    {"/app/b", "value of /app/b", {}},
                                    "token=typed4711"};
        settle();
        ZnodeEdits::of(*console->session()).editOf("/app/b").restore(draft);
        ASSERT_TRUE(wait([this] { return drafts().count() == 1; }));
        drafts().flush();
    }
    void tryAgain() {
        keychain.problem.clear();
        console->window().notices().findChild<QPushButton*>()->click();
        settle();
    }
    Drafts& drafts() { return Drafts::of(*console->session()); }
};

TEST_F(EncryptedHistory, TheKeyIsRequestedForTheFirstSecretWhichSurvivesARestart) {
    deleteAfterPromise("/app/a", "You can undo this.");
    EXPECT_EQ(keychain.reads, 0);
    EXPECT_TRUE(keychain.secrets.isEmpty());

    deleteAfterPromise("/app/db", "You can undo this.");
    addDraft();
    EXPECT_FALSE(isOnDisk("hunter2") || isOnDisk("typed4711"));
    EXPECT_EQ(journal().onlyCopies(), 0);

    restart();
    ASSERT_EQ(journal().rowCount(), 2);
    EXPECT_EQ(stateBefore(journal().changeAt(0)).value, "password=hunter2");
    EXPECT_EQ(drafts().count(), 1);
    EXPECT_EQ(keychain.secrets.size(), 1);
}

TEST_F(EncryptedHistory, WithoutAKeychainTheReviewSaysSoAndTheRecordStaysInMemory) {
    keychain.problem = QStringLiteral("it is locked");
    deleteAfterPromise("/app/a", "You can undo this.");
    deleteAfterPromise("/app", "restored only until the connection is closed");
    EXPECT_TRUE(notifies("They cannot be encrypted, because it is locked."));
    EXPECT_FALSE(isOnDisk("hunter2"));
    EXPECT_EQ(journal().onlyCopies(), 1);
    EXPECT_EQ(journal().whyNot(0), QString());

    tryAgain();
    EXPECT_EQ(journal().onlyCopies(), 0);
    restart();
    EXPECT_EQ(journal().changeAt(0).steps->size(), 3U);
}

TEST_F(EncryptedHistory, ALockedKeychainKeepsItsKeyAndTheRecords) {
    addDraft();
    deleteAfterPromise("/app/db", "You can undo this.");
    const auto items = keychain.secrets;

    keychain.problem = QStringLiteral("it is locked");
    restart();
    EXPECT_TRUE(notifies("2 stored records")) << notice().toStdString();
    EXPECT_EQ(journal().rowCount() + drafts().count(), 0);

    tryAgain();
    EXPECT_EQ(journal().rowCount(), 1);
    EXPECT_EQ(drafts().count(), 1);
    EXPECT_EQ(keychain.secrets, items);
}

TEST_F(EncryptedHistory, ALostKeyIsReportedAndWorksAgainAfterAnotherWasCreated) {
    deleteAfterPromise("/app/db", "You can undo this.");
    const auto lost = std::exchange(keychain.secrets, {});
    restart();
    EXPECT_TRUE(notifies("does not have the key")) << notice().toStdString();

    make("/app/other", "password=other4711");
    deleteAfterPromise("/app/other", "You can undo this.");
    keychain.secrets.insert(lost);
    restart();
    EXPECT_EQ(keychain.secrets.size(), 2);
    EXPECT_EQ(journal().rowCount(), 2);
}

TEST_F(EncryptedHistory, TwoConsolesThatCreateKeysAtOnceCanReadEachOthersRecords) {
    HistoryFolder& own = console->histories().folder();
    HistoryFolder other(fromUtf8(own.path()), &keychain);
    own.keys().request();
    other.keys().request();
    ASSERT_TRUE(wait([&] { return own.keys().ring()->has() && other.keys().ring()->has(); }));

    const std::string record = other.keys().ring()->encrypt("value").value();
    ASSERT_TRUE(wait([&] { return own.keys().ring()->decrypt(record).has_value(); }));
}

TEST_F(EncryptedHistory, AnInterruptionSaysWhatItsLogLacks) {
    keychain.problem = QStringLiteral("it is locked");
    {
        const auto log = zk::undo::OperationLog::begin(console->histories().folder().history(journal().key()),
                                                       {.origin = {Journal::Kind::Import},
                                                        .roots = {"/app"},
                                                        .atMs = QDateTime::currentMSecsSinceEpoch()});
        Image secret{"/app/db", "password=hunter2", zk::jute::openAcl(), {}};
        EXPECT_FALSE(
            (*log)->add(zk::undo::Intents{zk::plan::writesOf({secret})}, zk::undo::Secrecy::Confidential));
        EXPECT_FALSE((*log)->add(zk::plan::Attempt{.path = secret.path, .before = zk::plan::stateOf(secret)},
                                 zk::undo::Secrecy::Confidential));
    }

    restart();
    EXPECT_TRUE(shows("interruption", "Others may have changed too"));
    EXPECT_EQ(shownChild<QPushButton>(console->window(), "finishOperation"), nullptr);
    EXPECT_FALSE(visible<QPushButton>("rollBackOperation")->isEnabled());
}

} // namespace
} // namespace viv::test
