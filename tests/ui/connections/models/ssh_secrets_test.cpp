#include "ui/connections/models/ssh_secrets.h"

#include "tests/ui/support/fake_keychain.h"
#include "tests/ui/support/patience.h"
#include "ui/connections/models/secrets.h"

#include <gtest/gtest.h>

#include <QTest>

namespace viv {
namespace {

class SshSecrets : public testing::Test {
  protected:
    SshSecrets() {
        connection.id = connection.name = QStringLiteral("far");
        connection.tunnel = {true, QStringLiteral("target"), QStringLiteral("jo"), {}, 0};
    }
    static zk::TunnelQuestion question(const char* account, const char* keyFile = "") {
        zk::TunnelQuestion made;
        made.account = account;
        made.keyFile = keyFile;
        return made;
    }
    void store(const zk::TunnelQuestion& asked, const char* secret) {
        QString& item = keychain.secrets[inKeychain(connection, kSshSecretsItem)];
        item = withSshSecret(item, sshSecretOwner(connection, asked), QString::fromUtf8(secret));
    }
    std::string answerTo(const zk::TunnelQuestion& asked) {
        std::string answer;
        readSshSecret(keychain, connection, asked, &receiver, [&](const Keychain::Reading& stored) {
            answer = stored.found ? stored.secret.toStdString() : "none";
        });
        EXPECT_TRUE(QTest::qWaitFor([&] { return !answer.empty(); }, test::kPatienceMs));
        return answer;
    }

    QObject receiver;
    test::FakeKeychain keychain;
    Connection connection;
};

TEST_F(SshSecrets, EachSecretGoesOnlyToItsAccountOrKey) {
    store(question("jo@jump"), "of jump");
    store(question("jo@target"), "of \"target\"");
    store(question("", "/id"), "of the key");
    EXPECT_EQ(answerTo(question("jo@jump")), "of jump");
    EXPECT_EQ(answerTo(question("jo@target")), "of \"target\"");
    EXPECT_EQ(answerTo(question("", "/id")), "of the key");
    EXPECT_EQ(answerTo(question("ann@target")), "none");
    EXPECT_EQ(answerTo(question("", "/other")), "none");
    EXPECT_EQ(answerTo(question("")), "none");
    connection.tunnel.port = 2222;
    EXPECT_EQ(answerTo(question("jo@target")), "none");
}

TEST_F(SshSecrets, ItemsOfEarlierVersionsAreUsedWhenThatIsSafe) {
    keychain.secrets[QStringLiteral("far (target)/ssh-password")] = QStringLiteral("password");
    keychain.secrets[QStringLiteral("far (target)/ssh-passphrase")] = QStringLiteral("passphrase");
    EXPECT_EQ(answerTo(question("jo@target")), "password");
    EXPECT_EQ(answerTo(question("", "/id")), "passphrase");
    EXPECT_EQ(answerTo(question("jo@jump")), "none");
    EXPECT_EQ(answerTo(question("ann@target")), "none");
    EXPECT_EQ(answerTo(question("")), "none");
    store(question("jo@target"), "newer");
    EXPECT_EQ(answerTo(question("jo@target")), "newer");
    for (const QString& item : keychain.secrets.keys())
        EXPECT_TRUE(secretNames(connection).contains(item.section(u'/', -1))) << "it would never be erased";
}

} // namespace
} // namespace viv
