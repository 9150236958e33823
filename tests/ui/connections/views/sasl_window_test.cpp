// SASL logins and secured labs in the window, against real servers in this process.
#include "tests/core/runtime/host/fixture.h"
#include "tests/ui/support/fake_keychain.h"
#include "tests/ui/support/lab_window.h"
#include "tests/ui/support/shown_child.h"

#include "ensemble/lab_clients.h"
#include "tree/acl.h"
#include "ui/bridge/activity.h"
#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/views/command.h"
#include "ui/common/views/table.h"
#include "ui/connections/views/authenticate_dialog.h"
#include "ui/connections/views/connect_dialog.h"
#include "ui/connections/views/login_prompt.h"
#include "ui/connections/views/obstacle_bar.h"
#include "ui/connections/views/sasl_page.h"
#include "ui/labs/views/client_settings_dialog.h"
#include "ui/labs/views/lab_dialog.h"
#include "ui/labs/views/labs_dialog.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QSpinBox>
#include <QTabWidget>
#include <QTest>

#include <algorithm>

namespace viv::test {
namespace {

class SaslWindow : public OwnLabWindow {
  protected:
    using Problem = zk::client::AuthProblem;

    void SetUp() override {
        Console::Choices choices;
        choices.theme = QStringLiteral("light");
        choices.settingsFile = folder.filePath(QStringLiteral("vivarium.ini"));
        choices.labsFolder = folder.filePath(QStringLiteral("labs"));
        console = std::make_unique<Console>(*stage, *dialer, choices,
                                            Connector::Ports{&keychain, examiner.get(), monitors.get()});
        console->open();
    }
    void TearDown() override {
        LabWindow::TearDown();
        console.reset(); // It uses the keychain.
    }
    // Starts a standalone server, or restarts it on the same port. With SASL, it admits only the user "jo".
    void startServer(bool withSasl = true) {
        zk::config::ServerConfig config;
        config.dataDir = folder.filePath(QStringLiteral("data")).toStdString();
        config.preallocateKilobytes = 64;
        config.tickTime = std::chrono::milliseconds(500);
        config.client = {"127.0.0.1", port};
        if (withSasl) {
            config.sasl.login = zk::SaslLogin{.users = {{"jo", secret.toStdString()}}};
            config.sasl.aclScheme = true;
            config.sasl.enforcedSchemes = {"sasl"};
        }
        host.reset();
        host = std::make_unique<zk::host::Host>(1, record);
        ASSERT_EQ(zk::host::outcome([&](auto done) { host->start(config, done); }), "");
    }
    Connection plain() const {
        Connection one;
        one.hosts = QStringLiteral("127.0.0.1:%1").arg(port);
        return one;
    }
    template <class T>
    T* field(const char* name) {
        return child<T>(name, shown<ConnectDialog>());
    }
    void typeLogin(const QString& password) {
        field<QComboBox>("saslMethod")->setCurrentText(QStringLiteral("Password (DIGEST-MD5)"));
        field<QLineEdit>("saslUser")->setText(QStringLiteral("jo"));
        field<QLineEdit>("saslPassword")->setText(password);
    }
    void logIn(const QString& password, const char* saveAs = "") {
        console->window().askToConnectTo(plain());
        typeLogin(password);
        field<QLineEdit>("saveAs")->setText(QLatin1String(saveAs));
        field<QCheckBox>("keepSecrets")->setChecked(true);
        press("connect");
    }
    bool failsWith(Problem problem) {
        return wait([&] {
            return console->session() != nullptr && console->session()->status().authProblem == problem;
        });
    }
    template <class T>
    T* visible(const char* name) {
        return shownChild<T>(console->window(), name);
    }
    std::string textOf(const char* label) {
        return visible<QLabel>(label) != nullptr ? visible<QLabel>(label)->text().toStdString() : "";
    }
    void pollEverySecond() {
        MonitorSettings settings = health().settings();
        settings.intervalSeconds = 1;
        health().setSettings(settings);
    }
    // The monitor reads the znodes with its own session.
    bool monitorHasNoSession() {
        return std::ranges::any_of(health().report()->findings, [](const zk::health::Finding& finding) {
            return finding.id == "login-rejected" && !finding.clearing;
        });
    }
    // Waits until a feed, which has its own session, is connected.
    bool activityConnects(zk::ensemble::Dialer& with) {
        Session& session = *console->session();
        const ActivityFeed feed(session, with, session.options(), "/");
        return wait([&] { return session.findChild<Session*>()->connected(); });
    }
    // If VIV_PICTURES names a directory, writes a screenshot into it.
    static void savePicture(QWidget& widget, const char* name) {
        if (const QString into = qEnvironmentVariable("VIV_PICTURES"); !into.isEmpty()) {
            for (int level = 0; level < 8; ++level) // Each pass updates one level of layouts.
                QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
            widget.grab().save(QDir(into).filePath(QLatin1String(name) + QStringLiteral(".png")));
        }
    }

    const QString secret = QStringLiteral("corr3ct-sasl-horse");
    const std::uint16_t port = zk::host::freePort();
    FakeKeychain keychain;
    zk::host::Record record;
    std::unique_ptr<zk::host::Host> host;
};

TEST_F(SaslWindow, AServerThatRequiresSaslIsNamedAndTheLoginIsOffered) {
    startServer();
    console->window().connector().open(plain());
    ASSERT_TRUE(failsWith(Problem::Required));
    EXPECT_TRUE(textOf("linkState").starts_with("The server requires a login.\n")) << textOf("linkState");
    EXPECT_EQ(visible<QPushButton>("retryLogin"), nullptr);
    EXPECT_NE(visible<QPushButton>("diagnoseLink"), nullptr);
    savePicture(console->window(), "sasl-required");
    EXPECT_EQ(notice().toStdString(), "") << "the cause is shown only once";

    press("changeLink");
    EXPECT_TRUE(field<QComboBox>("saslMethod")->isVisible());
    savePicture(*shown<ConnectDialog>(), "sasl-none");
    typeLogin({});
    EXPECT_FALSE(field<QPushButton>("connect")->isEnabled());

    typeLogin(secret);
    press("connect");
    ASSERT_TRUE(connected()) << whyNot();
    EXPECT_EQ(console->sessions().all().size(), 1U) << "the new tab replaces the one that failed";
    EXPECT_TRUE(go("/zookeeper"));
    EXPECT_TRUE(activityConnects(*dialer));
}

TEST_F(SaslWindow, AWrongPasswordIsAskedForAgainAndOnlyTheKeychainStoresIt) {
    startServer();
    logIn(QStringLiteral("wrong"), "shop");
    ASSERT_TRUE(failsWith(Problem::WrongPassword));
    EXPECT_EQ(visible<QPushButton>("retryLogin"), nullptr);
    ASSERT_NE(shown<LoginPrompt>(), nullptr);
    EXPECT_TRUE(textOf("loginReason").starts_with("The server rejected"));
    EXPECT_TRUE(keychain.secrets.isEmpty());
    shown<LoginPrompt>()->reject();

    press("remedy");
    visible<QLineEdit>("secret")->setText(secret);
    press("accept");
    ASSERT_TRUE(connected()) << whyNot();
    EXPECT_EQ(console->sessions().all().size(), 1U);
    const Connection saved = console->saved().at(0);
    EXPECT_EQ(keychain.secrets.values(), QStringList{secret});
    console->closeSession(console->session());
    console->window().connector().open(saved);
    ASSERT_TRUE(connected()) << "the password comes from the keychain";

    for (QDirIterator files(folder.path(), QDir::Files, QDirIterator::Subdirectories); files.hasNext();) {
        QFile file(files.next());
        EXPECT_FALSE(file.open(QIODevice::ReadOnly) && file.readAll().contains(secret.toUtf8()))
            << file.fileName().toStdString();
    }
    Connection moved = saved;
    moved.hosts = QStringLiteral("127.0.0.1:%1").arg(zk::host::freePort());
    console->window().connector().open(moved);
    ASSERT_TRUE(wait([this] { return shown<LoginPrompt>() != nullptr; })) << "it was stored for other hosts";
    shown<LoginPrompt>()->reject();

    console->window().connector().edit(saved.id);
    field<QComboBox>("saslMethod")->setCurrentText(QStringLiteral("Kerberos with the ticket cache"));
    press("saveOnly");
    EXPECT_TRUE(keychain.secrets.isEmpty()) << "the connection no longer uses the password";
}

TEST_F(SaslWindow, CorrectingOnlyThePasswordInTheDialogReconnectsTheSameTab) {
    startServer();
    logIn(QStringLiteral("wrong"), "shop");
    ASSERT_TRUE(failsWith(Problem::WrongPassword));
    shown<LoginPrompt>()->reject();
    const QPointer<Session> session = console->session();

    press("changeLink");
    ASSERT_TRUE(wait([this] { return shown<ConnectDialog>() != nullptr; }));
    field<QLineEdit>("saslPassword")->setText(secret);
    press("connect");
    ASSERT_TRUE(connected()) << whyNot();
    EXPECT_EQ(console->session(), session.data());
    EXPECT_EQ(console->sessions().all().size(), 1U);
    EXPECT_TRUE(wait([this] { return keychain.secrets.values() == QStringList{secret}; }));
}

TEST_F(SaslWindow, ReconnectRepeatsTheLoginOfTheTabAndOfItsMonitor) {
    startServer(false);
    logIn(secret);
    ASSERT_TRUE(failsWith(Problem::ServerWithoutSasl));
    pollEverySecond();
    ASSERT_TRUE(wait([this] { return monitorHasNoSession(); }));
    console->window().resize(952, 500);
    savePicture(console->window(), "sasl-retry");
    Session* const session = console->session();
    startServer();
    EXPECT_EQ(session->status().state, zk::client::SessionState::AuthFailed);
    press("retryLogin");
    ASSERT_TRUE(connected()) << whyNot();
    EXPECT_EQ(console->session(), session);
    EXPECT_EQ(textOf("linkState"), "");
    EXPECT_TRUE(go("/zookeeper"));
    EXPECT_TRUE(wait([this] { return !monitorHasNoSession(); }));
}

TEST_F(SaslWindow, TheBannerOfADialogOffersToEnterARejectedPassword) {
    startServer();
    logIn(QStringLiteral("wrong"), "shop");
    ASSERT_TRUE(failsWith(Problem::WrongPassword));
    shown<LoginPrompt>()->reject();

    QWidget dialog;
    auto* const banner = new ObstacleBar(&dialog);
    banner->setSession(console->session());
    auto* const remedy = banner->findChild<QPushButton*>(QStringLiteral("obstacleRemedy"));
    ASSERT_FALSE(remedy->isHidden());
    EXPECT_EQ(remedy->text().toStdString(), "Enter password\u2026");

    remedy->click();
    visible<QLineEdit>("secret")->setText(secret);
    press("accept");
    ASSERT_TRUE(connected()) << whyNot();
    EXPECT_TRUE(wait([&] { return banner->isHidden(); }));
}

TEST_F(SaslWindow, OperateShowsARejectedLoginAndItsRemedy) {
    startServer();
    logIn(QStringLiteral("wrong"));
    ASSERT_TRUE(failsWith(Problem::WrongPassword));
    shown<LoginPrompt>()->reject();

    showOperatePage(OperatePage::Health);
    ASSERT_TRUE(wait([this] { return health().report()->quorum.exists; }));
    EXPECT_TRUE(textOf("linkState").starts_with("The user name or the password is wrong."));
    EXPECT_TRUE(wait([this] { return textOf("findingTitle") == "The login was rejected"; }));
    EXPECT_TRUE(visible<QListWidget>("ensembles")->item(1)->toolTip().endsWith(u": login failed"));
    savePicture(console->window(), "sasl-operate");

    ASSERT_NE(visible<QPushButton>("changeLink"), nullptr);
    press("changeLink");
    typeLogin(secret);
    press("connect");
    ASSERT_TRUE(connected()) << whyNot();
    EXPECT_EQ(console->sessions().all().size(), 1U);

    showOperatePage(OperatePage::Health);
    EXPECT_TRUE(wait([this] { return textOf("findingTitle").starts_with("Standalone server. "); }));
    EXPECT_EQ(textOf("linkState"), "");
}

TEST_F(SaslWindow, OperateDoesNotReportHealthIfARequiredLoginIsMissing) {
    startServer();
    console->window().connector().open(plain());
    ASSERT_TRUE(failsWith(Problem::Required));
    showOperatePage(OperatePage::Health);
    ASSERT_TRUE(wait([this] { return health().report()->quorum.exists; }));
    EXPECT_TRUE(wait([this] { return textOf("findingTitle").find("login") != std::string::npos; }))
        << textOf("findingTitle");
}

TEST_F(SaslWindow, ChangingASavedConnectionThatNeverWorkedReplacesItsTab) {
    startServer(false);
    Connection wrong = plain();
    wrong.name = QStringLiteral("shop");
    wrong.tls.on = true;
    wrong.id = console->saved().put(wrong);
    console->window().connector().open(wrong);
    ASSERT_TRUE(wait([this] { return visible<QPushButton>("changeLink") != nullptr; }));
    press("changeLink");
    field<QLineEdit>("chroot")->setText(QStringLiteral("0"));
    EXPECT_FALSE(field<QPushButton>("saveOnly")->isEnabled()) << "the chroot would become part of the port";
    field<QLineEdit>("chroot")->clear();
    field<QCheckBox>("tlsOn")->setChecked(false);
    press("connect");
    ASSERT_TRUE(connected()) << whyNot();
    EXPECT_EQ(console->sessions().all().size(), 1U);
}

TEST_F(SaslWindow, ChangeKeepsAPasswordThatIsNotInTheKeychain) {
    startServer();
    console->window().askToConnectTo(plain());
    typeLogin(secret);
    field<QLineEdit>("saveAs")->setText(QStringLiteral("shop"));
    field<QCheckBox>("tlsOn")->setChecked(true);
    press("connect");
    ASSERT_TRUE(wait([this] { return visible<QPushButton>("changeLink") != nullptr; }));
    press("changeLink");
    ASSERT_EQ(field<QLineEdit>("saslPassword")->text(), secret);
    field<QCheckBox>("tlsOn")->setChecked(false);
    press("connect");
    ASSERT_TRUE(connected()) << whyNot();
    EXPECT_TRUE(keychain.secrets.isEmpty());
}

TEST_F(SaslWindow, AuthenticateReplacesAStoredDigestPasswordOnlyIfTheNewOneWorks) {
    startServer(false);
    Connection shop = plain();
    shop.name = QStringLiteral("shop");
    shop.users = {QStringLiteral("jo")};
    shop.keepSecrets = true;
    shop.id = console->saved().put(shop);
    const QString item = inKeychain(shop, passwordOf(shop.users.first()));
    keychain.secrets[item] = QStringLiteral("old");
    console->window().connector().open(shop);
    ASSERT_TRUE(connected()) << whyNot();
    console->session()->use([](zk::client::Client& client) {
        const zk::jute::Acl only{zk::jute::kPermAll, {"digest", zk::tree::digestId("jo:new")}};
        client.create("/jo", "", {only}, zk::jute::CreateMode::Persistent, [](const auto&) {});
    });

    auto* const dialog =
        new AuthenticateDialog(*console->session(), QStringLiteral("/jo"), &console->window());
    dialog->open();
    EXPECT_EQ(child<QLineEdit>("user", dialog)->text(), u"jo");
    EXPECT_EQ(dialog->focusWidget(), child<QLineEdit>("password", dialog));
    EXPECT_TRUE(child<QCheckBox>("remember", dialog)->isChecked());
    child<QLineEdit>("user", dialog)->setText(QStringLiteral("super"));
    EXPECT_FALSE(child<QCheckBox>("remember", dialog)->isChecked());
    child<QLineEdit>("user", dialog)->setText(QStringLiteral("jo"));
    for (const char* password : {"typo", "new"}) {
        ASSERT_TRUE(wait([&] { return child<QPushButton>("yes", dialog)->isEnabled(); }));
        EXPECT_EQ(keychain.secrets.value(item), u"old");
        child<QLineEdit>("password", dialog)->setText(QLatin1String(password));
        child<QPushButton>("yes", dialog)->click();
    }
    EXPECT_TRUE(wait([&] { return keychain.secrets.value(item) == u"new"; }));
    EXPECT_EQ(console->window().connections().current().name(), shop.name);

    // The znode is readable now, so access to it proves nothing about another password.
    const QPointer again =
        new AuthenticateDialog(*console->session(), QStringLiteral("/jo"), &console->window());
    again->open();
    EXPECT_TRUE(child<QCheckBox>("remember", again)->isChecked());
    auto* const field = child<QLineEdit>("password", again);
    auto* const button = child<QPushButton>("yes", again);
    field->setText(QStringLiteral("typo"));
    button->setFocus();
    button->click();
    ASSERT_TRUE(wait([&] { return !again || button->isEnabled(); }) && again);
    EXPECT_EQ(keychain.secrets.value(item), u"new");
    EXPECT_EQ(again->focusWidget(), field);

    keychain.secrets.remove(item);
    QTest::keyClicks(field, QStringLiteral("new"));
    button->click();
    EXPECT_TRUE(wait([&] { return keychain.secrets.value(item) == u"new"; })) << "the ACL lists its hash";
}

TEST_F(SaslWindow, AuthenticateAsksForNoPasswordUntilTheUserChoosesDigest) {
    startServer();
    logIn(secret);
    ASSERT_TRUE(connected()) << whyNot();
    const auto openDialog = [this] {
        auto* const opened =
            new AuthenticateDialog(*console->session(), QStringLiteral("/"), &console->window());
        opened->open();
        return opened;
    };

    AuthenticateDialog* dialog = openDialog();
    EXPECT_FALSE(dialog->findChild<QLineEdit*>(QStringLiteral("password"))->isVisible());
    savePicture(*dialog, "authenticate-sasl");
    QTest::keyClick(dialog->focusWidget(), Qt::Key_Return);
    EXPECT_EQ(field<QLineEdit>("saslUser")->text(), u"jo");
    shown<ConnectDialog>()->reject();

    dialog = openDialog();
    child<QPushButton>("useDigest", dialog)->click();
    EXPECT_EQ(dialog->focusWidget(), child<QLineEdit>("user", dialog));
    savePicture(*dialog, "authenticate-digest");
    QTest::keyClicks(dialog->focusWidget(), QStringLiteral("ann"));
    QTest::keyClick(dialog->focusWidget(), Qt::Key_Return);
    EXPECT_TRUE(wait([this] { return !console->session()->options().identities.empty(); }));
}

class RecreatedServer : public SaslWindow {
  protected:
    // Connects, lets the session see more writes than a new server will have, and recreates the server.
    void connectAndRecreate(int timeoutSeconds) {
        startServer(false);
        Connection connection = plain();
        connection.timeoutSeconds = timeoutSeconds;
        console->window().connector().open(connection);
        ASSERT_TRUE(connected()) << whyNot();
        for (int index = 0; index < 100; ++index)
            console->session()->create("/old" + std::to_string(index), "", zk::jute::CreateMode::Persistent,
                                       console.get(), [](const auto&) {});
        ASSERT_TRUE(wait([this] { return tree().model().indexOf("/old99").isValid(); }));
        host.reset();
        ASSERT_TRUE(QDir(folder.filePath(QStringLiteral("data"))).removeRecursively());
        startServer(false);
    }
    bool bannerHas(const char* text) {
        return wait([&] { return textOf("linkState").find(text) != std::string::npos; });
    }
    bool showsNewTree() {
        return connected() && wait([this] {
                   return !tree().model().indexOf("/old99").isValid() &&
                          tree().model().indexOf("/zookeeper").isValid();
               });
    }
};

TEST_F(RecreatedServer, GetsANewSessionAfterTheTimeoutAndTheCauseIsShown) {
    connectAndRecreate(3);
    EXPECT_TRUE(bannerHas("A new session was opened")) << textOf("linkState");
    EXPECT_TRUE(showsNewTree());
    savePicture(console->window(), "recreated-renewed");
    host.reset();
    EXPECT_TRUE(bannerHas("Disconnected for")) << "the old message must not hide a new outage";
}

TEST_F(RecreatedServer, TheBannerOffersANewSessionAtOnce) {
    connectAndRecreate(30);
    ASSERT_TRUE(bannerHas("recreated with older data")) << textOf("linkState");
    savePicture(console->window(), "recreated");
    ASSERT_NE(visible<QPushButton>("newSession"), nullptr);
    press("newSession");
    EXPECT_TRUE(showsNewTree());
    EXPECT_EQ(textOf("linkState"), "");
}

TEST_F(SaslWindow, AJaasFileIsImportedByItsSections) {
    startServer();
    QFile file(folder.filePath(QStringLiteral("kafka_jaas.conf")));
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write("Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_x=\"y\"; };\n"
               "Tool { com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true\n"
               "    keyTab=\"/etc/tool.keytab\" principal=\"tool@EXAMPLE.COM\" colour=blue; };\n"
               "Client { org.apache.zookeeper.server.auth.DigestLoginModule required\n"
               "    username=\"jo\" password=\"" +
               secret.toUtf8() + "\"; };\n");
    file.close();

    console->window().askToConnectTo(plain());
    ConnectDialog& dialog = *shown<ConnectDialog>();
    dialog.showLogin(Problem::Required);
    const auto reports = [this](const char* part) {
        return wait([&] { return textOf("jaasResult").find(part) != std::string::npos; });
    };

    dialog.findChild<SaslPage*>()->importFile(folder.filePath(QStringLiteral("missing.conf")));
    ASSERT_TRUE(reports("Nothing was imported"));

    dialog.findChild<SaslPage*>()->importFile(file.fileName());
    ASSERT_TRUE(reports("“Client” from kafka_jaas.conf")) << textOf("jaasResult");
    savePicture(dialog, "sasl-imported");

    visible<QComboBox>("jaasSection")->setCurrentText(QStringLiteral("Tool"));
    EXPECT_TRUE(reports("Warning:")) << textOf("jaasResult");
    EXPECT_EQ(dialog.options().sasl->login.keyTab, "/etc/tool.keytab");
    EXPECT_EQ(dialog.options().sasl->login.password, "");
    savePicture(dialog, "sasl-kerberos");
    EXPECT_LE(dialog.height(), 500);

    visible<QComboBox>("jaasSection")->setCurrentText(QStringLiteral("Server"));
    EXPECT_TRUE(reports("not for a client")) << textOf("jaasResult");

    visible<QComboBox>("jaasSection")->setCurrentText(QStringLiteral("Client"));
    field<QTabWidget>("pages")->setCurrentIndex(3);
    savePicture(dialog, "sasl-tls");
    press("connect");
    EXPECT_TRUE(connected()) << whyNot();
}

TEST_F(SaslWindow, TheAclEditorOffersTheSaslNameAndWarnsOfALockOut) {
    startServer();
    logIn(secret);
    ASSERT_TRUE(connected()) << whyNot();

    bool created = false;
    console->session()->create("/mine", "x", zk::jute::CreateMode::Persistent, console.get(),
                               [&](const auto& made) { created = bool(made); });
    ASSERT_TRUE(wait([&] { return created; }));

    ASSERT_TRUE(go("/mine"));
    AclPage& acl = page().aclPage();
    page().tabs().setCurrentWidget(&page().aclPage());
    EXPECT_NE(textOf("mayDo").find("sasl:jo"), std::string::npos) << textOf("mayDo");

    acl.model().setAcl({{zk::jute::kPermRead, {"sasl", "ann"}}});
    EXPECT_NE(textOf("aclLockOut"), "");
    savePicture(console->window(), "sasl-acl");

    press("aclMe");
    EXPECT_EQ(textOf("aclLockOut"), "");

    press("aclAdd");
    savePicture(console->window(), "sasl-acl-editing");
    press("aclRemove");

    press("aclApply");
    const std::vector<zk::jute::Acl> mine{{zk::jute::kPermRead, {"sasl", "ann"}},
                                          {zk::jute::kPermAll, {"sasl", "jo"}}};
    EXPECT_TRUE(wait([&] { return acl.readAcl() == mine; })) << notice().toStdString();
}

TEST_F(SaslWindow, ASecuredLabConnectsByItselfAndOffersClientSettings) {
    findCommand(console->window(), "lab.new")->trigger();
    LabDialog* const dialog = shown<LabDialog>();
    ASSERT_NE(dialog, nullptr);
    child<QSpinBox>("servers", dialog)->setValue(1);
    for (const char* option : {"freePorts", "labTls", "labSasl"})
        press(option);
    savePicture(*dialog, "lab-new");
    EXPECT_LE(dialog->height(), 500);
    press("makeLab");
    ASSERT_TRUE(connected()) << whyNot();
    Session* const session = console->session();
    EXPECT_TRUE(session->options().tls && session->options().sasl);
    ASSERT_TRUE(go("/zookeeper"));
    EXPECT_TRUE(activityConnects(console->lab()->dialer()));
    pollEverySecond();
    EXPECT_TRUE(wait([this] { return health().report()->surveyed && health().report()->quorum.exists; }));
    EXPECT_FALSE(monitorHasNoSession());
    EXPECT_EQ(visible<QPushButton>("labSecurity")->text(), QStringLiteral("Secured with TLS and SASL"));
    savePicture(console->window(), "lab-secured");

    press("labSecurity");
    ClientSettingsDialog* const settings = shown<ClientSettingsDialog>();
    const zk::ensemble::EnsembleView view = console->ensemble()->view();
    const auto copied = [&](const char* button) {
        child<QPushButton>(button, settings)->click();
        return QGuiApplication::clipboard()->text().toStdString();
    };
    EXPECT_EQ(copied("copyShell"), zk::ensemble::clientSettings(view).shell);
    EXPECT_EQ(copied("copyJava"), zk::ensemble::clientSettings(view).java);
    child<QComboBox>("labUser", settings)->setCurrentIndex(1);
    EXPECT_EQ(copied("copyPython"), zk::ensemble::clientSettings(view, zk::ensemble::kLabSuperUser).python);
    settings->findChild<QTabWidget*>()->setCurrentIndex(2);
    savePicture(*settings, "lab-client-settings");
    settings->reject();

    // Renaming the lab moves its certificates.
    findCommand(console->window(), "lab.saved")->trigger();
    LabsDialog* const labs = shown<LabsDialog>();
    labs->list().setCurrentIndex(labs->list().model()->index(0, 0));
    savePicture(*labs, "lab-list");
    press("renameLab");
    child<QLineEdit>("labName", shown<LabDialog>())->setText(QStringLiteral("renamed"));
    press("makeLab");
    ASSERT_TRUE(wait([&] { return session->options().tls != view.clientTls && session->connected(); }))
        << whyNot();
    EXPECT_TRUE(activityConnects(console->lab()->dialer()));
    labs->reject();
}

} // namespace
} // namespace viv::test
