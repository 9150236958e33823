// Tests the console's use of the Windows Credential Manager and ssh. Wine has no ssh, so a copy of this
// program acts as a fake: it requests a password and prints messages as ssh does.
#include "launch/tunnel.h"
#include "net/clock.h"
#include "ui/bridge/system_keychain.h"

#include <gtest/gtest.h>

#include <QCoreApplication>
#include <QDir>
#include <QEventLoop>
#include <QProcess>
#include <QTemporaryDir>

#include <iostream>

#include <windows.h>

#include <wincred.h>

namespace viv {
namespace {

int actAsSsh() {
    QProcess askpass;
    askpass.start(qEnvironmentVariable("SSH_ASKPASS"), {QStringLiteral("jo@gate's password: ")});
    askpass.waitForFinished();
    const QStringList wanted{QStringLiteral("C:\\my 密钥\\id"),
                             QStringLiteral("LocalCommand=echo vivarium-tunnel-open")};
    const QStringList given = QCoreApplication::arguments();
    if (!std::ranges::all_of(wanted, [&](const QString& word) { return given.contains(word); })) {
        std::cerr << "not understood: " << given.join(u'|').toStdString() << "\n";
        return 255;
    }
    if (askpass.readAll().trimmed() != "密码") {
        std::cerr << "jo@gate: Permission denied (password).\n";
        return 255;
    }
    std::cout << "vivarium-tunnel-open" << std::endl;
    return QCoreApplication::exec();
}

// Returns the local address of the tunnel, or the error message if it could not be opened.
std::string tunnelWith(const std::string& password) {
    const QTemporaryDir folder(QDir::tempPath() + QStringLiteral("/Open SSH"));
    QFile::copy(QCoreApplication::applicationFilePath(), folder.filePath(QStringLiteral("ssh.exe")));
    qputenv("PATH", QDir::toNativeSeparators(folder.path()).toUtf8());
    zk::net::Loop loop;
    const zk::TunnelOptions options{
        "gate", 0, "jo", "C:\\my 密钥\\id", "", [&](const auto&, const auto& answer) {
            answer(password); }};
    const zk::client::Address server{"zk.test", 2181};
    const std::string console = QCoreApplication::applicationDirPath().toStdString() + "/vivarium.exe";
    const auto route = zk::launch::makeTunnels({"ssh", console, {}})(loop, options, {server});
    std::string told;
    route->find(server, [&](const auto& end) { told = end ? end->host : end.error().message(); });
    for (const auto until = zk::net::now() + std::chrono::minutes(1); told.empty() && zk::net::now() < until;)
        loop.turn(until);
    return told;
}

TEST(Ssh, IsFoundAndAsksTheConsoleForThePassword) {
    EXPECT_EQ(tunnelWith("密码"), "127.0.0.1");
    const std::string refused = tunnelWith("wrong");
    EXPECT_NE(refused.find("jo@gate"), std::string::npos) << refused;
}

DWORD credentials() {
    DWORD count = 0;
    PCREDENTIALW* all = nullptr;
    if (!CredEnumerateW(nullptr, 0, &count, &all)) return 0;
    CredFree(all);
    return count;
}

TEST(Keychain, IsTheCredentialManager) {
    const QString name = QStringLiteral("生产/digest/jo"), secret = QStringLiteral("密码 s3cret");
    SystemKeychain keychain;
    QEventLoop waiting;
    const auto read = [&] {
        Keychain::Reading told;
        keychain.read(name, &waiting, [&](const Keychain::Reading& reading) {
            told = reading;
            waiting.quit();
        });
        waiting.exec();
        return told;
    };

    const DWORD before = credentials();
    keychain.write(name, secret, &waiting, [](const QString& problem) { EXPECT_TRUE(problem.isEmpty()); });
    EXPECT_EQ(read().secret, secret);
    EXPECT_EQ(credentials(), before + 1);

    keychain.erase(name, &waiting, [](const QString&) {});
    EXPECT_FALSE(read().found);
    EXPECT_EQ(credentials(), before);
}

} // namespace
} // namespace viv

int main(int argc, char** argv) {
    const QCoreApplication application(argc, argv);
    if (QCoreApplication::applicationFilePath().endsWith(u"/ssh.exe")) return viv::actAsSsh();
    testing::InitGoogleTest(&argc, argv);
    return RUN_ALL_TESTS();
}
