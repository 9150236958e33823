// Tests SystemKeychain against a real GNOME Keyring, on a session bus and in a home directory of its own.
#include "tests/ui/support/patience.h"
#include "ui/bridge/system_keychain.h"

#include <gtest/gtest.h>

#include <QCoreApplication>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <optional>

namespace viv {
namespace {

// The libraries connect to the session bus only once, so the test needs a new process.
void repeatWithPrivateKeyring() {
    const QTemporaryDir home;
    const QString script = QStringLiteral(R"(
        printf password | gnome-keyring-daemon --foreground --unlock --components=secrets > /dev/null 2>&1 &
        until dbus-send --print-reply --dest=org.freedesktop.DBus / org.freedesktop.DBus.GetNameOwner \
            string:org.freedesktop.secrets > /dev/null 2>&1; do kill -0 $! || exit 1; sleep 0.05; done
        "$0" --gtest_filter='LockedKeyring.*'; status=$?
        kill $!; exit $status)");

    QProcessEnvironment environment;
    for (const char* name :
         {"PATH", "LD_LIBRARY_PATH", "QT_PLUGIN_PATH", "ASAN_OPTIONS", "LSAN_OPTIONS", "TSAN_OPTIONS"})
        environment.insert(QLatin1String(name), qEnvironmentVariable(name));
    for (const char* name : {"HOME", "XDG_RUNTIME_DIR", "VIV_PRIVATE_KEYRING"})
        environment.insert(QLatin1String(name), home.path());
    environment.insert(QStringLiteral("QT_QPA_PLATFORM"), QStringLiteral("offscreen"));

    QProcess child;
    child.setProcessEnvironment(environment);
    child.setProcessChannelMode(QProcess::MergedChannels);
    child.start(QStringLiteral("dbus-run-session"),
                {QStringLiteral("--"), QStringLiteral("sh"), QStringLiteral("-c"), script,
                 QCoreApplication::applicationFilePath()});
    ASSERT_TRUE(child.waitForFinished(-1));
    EXPECT_EQ(child.exitCode(), 0) << child.readAll().toStdString();
}

int lockDefaultKeyring() {
    return QProcess::execute(
        QStringLiteral("dbus-send"),
        QStringLiteral(
            "--print-reply --dest=org.freedesktop.secrets /org/freedesktop/secrets "
            "org.freedesktop.Secret.Service.Lock array:objpath:/org/freedesktop/secrets/aliases/default")
            .split(u' '));
}

// Starts an operation with a callback, and returns the value that the callback receives.
template <class Value, class Start>
Value keychainResponse(Start start) {
    QObject receiver;
    std::optional<Value> response;
    start(&receiver, [&response](const Value& value) { response = value; });
    EXPECT_TRUE(QTest::qWaitFor([&] { return response.has_value(); }, test::kPatienceMs));
    return response.value_or(Value());
}

// Without a display, the keyring cannot ask for its password, so it stays locked.
TEST(LockedKeyring, ALockedItemIsNeitherMissingNorDeleted) {
    if (QStandardPaths::findExecutable(QStringLiteral("gnome-keyring-daemon")).isEmpty())
        GTEST_SKIP() << "Install gnome-keyring to run this test.";
    if (!qEnvironmentVariableIsSet("VIV_PRIVATE_KEYRING")) return repeatWithPrivateKeyring();

    SystemKeychain keychain;
    const QString kept = QStringLiteral("kept"), deleted = QStringLiteral("deleted");
    const auto read = [&](const QString& name) {
        return keychainResponse<Keychain::Reading>(
            [&](QObject* receiver, auto done) { keychain.read(name, receiver, done); });
    };
    const auto erase = [&](const QString& name) {
        return keychainResponse<QString>(
                   [&](QObject* receiver, auto done) { keychain.erase(name, receiver, done); })
            .toStdString();
    };
    for (const QString& name : {kept, deleted}) {
        const auto write = [&](QObject* receiver, auto done) { keychain.write(name, name, receiver, done); };
        ASSERT_EQ(keychainResponse<QString>(write).toStdString(), "");
    }
    EXPECT_EQ(erase(deleted), "");
    EXPECT_EQ(read(kept).secret, kept);

    ASSERT_EQ(lockDefaultKeyring(), 0);
    EXPECT_EQ(read(kept).problem.toStdString(), "the keychain is locked");
    EXPECT_EQ(erase(kept), "the keychain is locked");

    const Keychain::Reading missing = read(deleted);
    EXPECT_TRUE(!missing.found && missing.problem.isEmpty());
    EXPECT_EQ(erase(deleted), "");
}

} // namespace
} // namespace viv
