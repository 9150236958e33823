// Connections as they are made outside: by the connect dialog, to a real server, with identities, TLS and an
// SSH tunnel.
#include "tests/core/runtime/host/fixture.h"
#include "tests/core/runtime/launch/sshd.h"
#include "tests/core/runtime/net/certificates.h"
#include "tests/ui/support/lab_window.h"
#include "tests/ui/support/patience.h"

#include "examine/examination.h"
#include "launch/tunnel.h"
#include "net/tls.h"
#include "tree/acl.h"
#include "ui/bridge/text.h"
#include "ui/connections/views/certificate_dialog.h"
#include "ui/connections/views/connect_dialog.h"
#include "ui/connections/views/login_prompt.h"
#include "ui/connections/views/tls_page.h"
#include "ui/connections/views/tunnel_dialog.h"
#include "ui/monitoring/models/health_summary.h"
#include "ui/znode/views/value_editor.h"

#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QStandardItemModel>
#include <QToolButton>

#include <fstream>

namespace viv::test {
namespace {

class RealConnection : public OwnLabWindow {
  protected:
    void SetUp() override {
        server.dataDir = file("data");
        server.preallocateKilobytes = 64;
        server.tickTime = std::chrono::milliseconds(500);
        server.client = {"127.0.0.1", 0};
    }
    void TearDown() override {
        if (!console) return; // skipped
        LabWindow::TearDown();
        console.reset(); // before what it works with
    }
    // The server, then the window with an empty dialog.
    void start(zk::net::Tunnels tunnels = {}, zk::health::MonitorService* service = nullptr) {
        ASSERT_EQ(zk::host::outcome([&](auto done) { host.start(server, done); }), "");
        dialer = zk::net::makeDialer(tunnels);
        examiner = zk::examine::makeExaminer(tunnels);
        Console::Choices choices;
        choices.theme = QStringLiteral("light");
        choices.settingsFile = folder.filePath(QStringLiteral("vivarium.ini"));
        console = std::make_unique<Console>(*stage, *dialer, choices,
                                            Connector::Ports{nullptr, examiner.get(), service});
        console->open();
        console->window().askToConnect();
        ASSERT_NE(shown<ConnectDialog>(), nullptr);
    }
    std::string file(const char* name, const std::string& content = {}) const {
        const std::string path = folder.filePath(QString::fromLatin1(name)).toStdString();
        if (!content.empty()) std::ofstream(path, std::ios::binary) << content;
        return path;
    }
    static bool wait(const std::function<bool()>& condition) {
        return QTest::qWaitFor(condition, kPatienceMs);
    }
    template <class Dialog>
    Dialog* shown() {
        for (Dialog* each : console->window().findChildren<Dialog*>())
            if (each->isVisible()) return each;
        return nullptr;
    }
    // Into the field of this name, as a screen reader calls it.
    void type(const char* name, const std::string& text) {
        for (QLineEdit* line : shown<ConnectDialog>()->findChildren<QLineEdit*>())
            if (line->accessibleName() == QLatin1String(name))
                return line->setText(QString::fromStdString(text));
        ADD_FAILURE() << "there is no field " << name;
    }
    void typeHost(std::uint16_t port) { type("Hosts", "127.0.0.1:" + std::to_string(port)); }
    void click(const char* name) {
        auto* button = shown<ConnectDialog>()->findChild<QAbstractButton*>(QString::fromLatin1(name));
        ASSERT_TRUE(wait([&] { return button->isEnabled(); })) << name;
        button->click();
    }
    bool connected() {
        return wait([this] { return console->session() != nullptr && console->session()->connected(); });
    }
    QString valueOf(const std::string& path) {
        return go(path) ? editor().text()
                        : QStringLiteral("%1 is not shown").arg(QString::fromStdString(path));
    }

    zk::config::ServerConfig server;
    zk::host::Record record;
    zk::host::Host host{1, record};
    std::unique_ptr<zk::ensemble::Examiner> examiner;
};

TEST_F(RealConnection, TwoIdentitiesOpenWhatEachOfThemMay) {
    start();
    const auto options = zk::host::optionsFor({host.view().clientPort});
    zk::net::BlockingSession stranger(options);
    for (const std::string user : {"jo", "ann"}) {
        const zk::jute::Acl only{zk::jute::kPermAll,
                                 {"digest", zk::tree::digestId(user + ":secret of " + user)}};
        ASSERT_TRUE(stranger.ask<zk::client::Created>(
            [&](auto& client, auto done) {
                client.create("/" + user, "for " + user, {only}, zk::jute::CreateMode::Persistent, done);
            },
            std::chrono::seconds(20)));
        ASSERT_FALSE(zk::host::get(stranger, "/" + user)) << "nobody else may read it";
    }
    typeHost(host.view().clientPort);
    for (const std::string number : {"1", "2"}) {
        const std::string user = number == "1" ? "jo" : "ann";
        click("addIdentity");
        type(("User name for identity " + number).c_str(), user);
        type(("Password for identity " + number).c_str(), "secret of " + user);
    }
    click("connect");
    ASSERT_TRUE(connected());
    EXPECT_EQ(valueOf("/jo"), QStringLiteral("for jo"));
    EXPECT_EQ(valueOf("/ann"), QStringLiteral("for ann"));
}

TEST_F(RealConnection, TlsIsSpokenWithPemFilesAndTheServersCertificateIsShown) {
    const zk::net::Authority authority("Shop authority");
    const zk::net::Certificate own = authority.issue({{{"O", "Acme"}, {"CN", "jo"}}, ""});
    server.secureClient = {"127.0.0.1", 0};
    server.tls.keyStore.location = file("server.pem", authority.issue({{{"CN", "zk1.example"}}}).both());
    server.tls.trustStore.location = file("trust.pem", authority.certificate());
    start();
    typeHost(host.view().secureClientPort);
    click("tlsOn");
    type("Trusted CA certificates", server.tls.trustStore.location);
    type("Client certificate", file("jo.pem", own.certificate));
    type("Client key", file("jo.key", own.key));

    const auto shows = [this](const std::vector<const char*>& parts) {
        ASSERT_TRUE(wait([this] { return shown<CertificateDialog>() != nullptr; })) << parts.front();
        const QStandardItemModel& rows = shown<CertificateDialog>()->details();
        QString all;
        for (int row = 0; row < rows.rowCount(); ++row)
            all +=
                rows.item(row, 0)->text() + QLatin1Char('=') + rows.item(row, 1)->text() + QLatin1Char('\n');
        for (const char* part : parts)
            EXPECT_TRUE(all.contains(QLatin1String(part))) << part << " in\n" << all.toStdString();
        shown<CertificateDialog>()->accept();
        ASSERT_TRUE(wait([this] { return shown<CertificateDialog>() == nullptr; }));
    };
    click("serverCertificate");
    shows({"Subject=CN=zk1.example", "Issuer=CN=Shop authority", "IP:127.0.0.1"});
    click("filesCertificates");
    shows({"CN=jo", "Issuer=CN=Shop authority"});
    click("connect");
    ASSERT_TRUE(connected()) << console->session()->status().lastError;
    EXPECT_EQ(console->session()->status().server->port, host.view().secureClientPort);
    EXPECT_TRUE(go("/zookeeper"));
    console->window().activateWindow(); // a dialog was in front
    ASSERT_TRUE(QTest::qWaitForWindowActive(&console->window()));
    QTest::keyClick(&console->window(), Qt::Key_R, Qt::ControlModifier | Qt::ShiftModifier);
    shows({"Subject=CN=zk1.example"});
}

TEST_F(RealConnection, AnUntrustedCertificateIsNotReportedAsAServerThatIsDown) {
    const zk::net::Authority authority;
    server.secureClient = {"127.0.0.1", 0};
    server.tls.keyStore.location = file("server.pem", authority.issue({}).both());
    server.tls.trustStore.location = file("trust.pem", authority.certificate());
    start({}, monitors.get());
    typeHost(host.view().secureClientPort);
    click("tlsOn");
    click("connect");
    ASSERT_TRUE(
        wait([this] { return console->session() != nullptr && !health().report()->findings.empty(); }));
    EXPECT_EQ(memberStateText(health().report()->members.at(0)), QStringLiteral("NO ACCESS"));
    for (const auto& finding : health().report()->findings)
        EXPECT_TRUE(finding.title.text().starts_with("This connection has no access")) << finding.title;
    EXPECT_TRUE(wait([this] { return child<QLabel>("linkState")->text().contains(u"Trusted CAs"); }));
    EXPECT_FALSE(child<QLabel>("linkState")->text().contains(u"ssl."));
    const zk::Sentence problem = health().report()->members.at(0).problem;
    EXPECT_TRUE(fromCore(problem).contains(u"Trusted CAs"));
    EXPECT_NE(problem.english().find("set ssl.trustStore.location to"), std::string::npos);
}

TEST_F(RealConnection, AMissingCertificateFileIsReportedWithItsField) {
    zk::TlsOptions tls;
    tls.keyStore.location = file("client.pem", "") + ".absent";
    const auto context = zk::net::TlsContext::make(tls, zk::net::TlsContext::Side::Client);
    ASSERT_FALSE(context);
    EXPECT_TRUE(fromCore(context.error().sentence()).startsWith(u"“Certificate”"));
    EXPECT_TRUE(context.error().sentence().english().starts_with("ssl.keyStore.location: "));
}

TEST_F(RealConnection, AnExpiredClientCertificateIsNamedAndItsRenewalIsRead) {
    const zk::net::Authority authority;
    server.secureClient = {"127.0.0.1", 0};
    server.tls.keyStore.location = file("server.pem", authority.issue({}).both());
    server.tls.trustStore.location = file("trust.pem", authority.certificate());
    zk::net::CertificateWishes expired;
    expired.until = std::chrono::seconds(-60);
    start({}, monitors.get());
    typeHost(host.view().secureClientPort);
    click("tlsOn");
    type("Trusted CA certificates", server.tls.trustStore.location);
    type("Client certificate", file("jo.p12", zk::net::pkcs12(authority.issue(expired), "swordfish")));
    click("connect");

    for (const char* password : {"trout", "swordfish"}) {
        ASSERT_NE(shown<LoginPrompt>(), nullptr) << password;
        child<QLineEdit>("secret", shown<LoginPrompt>())->setText(QLatin1String(password));
        shown<LoginPrompt>()->accept();
    }
    ASSERT_TRUE(
        wait([this] { return console->session() != nullptr && !health().report()->findings.empty(); }));
    const zk::health::Member member = health().report()->members.at(0);
    EXPECT_TRUE(member.noAccess);
    EXPECT_TRUE(fromCore(member.problem).contains(u"it was valid until")) << member.problem;

    file("jo.p12", zk::net::pkcs12(authority.issue({}), "swordfish"));
    EXPECT_TRUE(connected()) << console->session()->status().lastError;
    EXPECT_TRUE(wait([this] { return !health().report()->members.at(0).noAccess; }));
}

TEST_F(RealConnection, ACertificateOfARenewedAuthorityIsNoAccessUntilItIsReplaced) {
    const zk::net::Authority former, renewed; // They have the same subject and different keys.
    server.secureClient = {"127.0.0.1", 0};
    server.tls.keyStore.location = file("server.pem", renewed.issue({}).both());
    server.tls.trustStore.location = file("trust.pem", renewed.certificate());
    start({}, monitors.get());
    typeHost(host.view().secureClientPort);
    click("tlsOn");
    type("Trusted CA certificates", server.tls.trustStore.location);
    type("Client certificate", file("jo.pem", former.issue({}).both()));
    click("connect");

    ASSERT_TRUE(
        wait([this] { return console->session() != nullptr && !health().report()->findings.empty(); }));
    const zk::health::Member member = health().report()->members.at(0);
    EXPECT_TRUE(member.noAccess);
    EXPECT_TRUE(fromCore(member.problem).contains(u"our certificate (decrypt error)")) << member.problem;

    file("jo.pem", renewed.issue({}).both());
    EXPECT_TRUE(connected()) << console->session()->status().lastError;
    EXPECT_TRUE(wait([this] { return health().report()->members.at(0).state != zk::health::State::Down; }));
}

TEST_F(RealConnection, AFailedHandshakeWithAPlaintextPortIsNoAccess) {
    start({}, monitors.get());
    typeHost(host.view().clientPort);
    click("tlsOn");
    click("connect");

    ASSERT_TRUE(
        wait([this] { return console->session() != nullptr && !health().report()->findings.empty(); }));
    EXPECT_TRUE(health().report()->members.at(0).noAccess);
}

TEST_F(RealConnection, TheNewPasswordOfARenewedKeyStoreIsAskedFor) {
    const zk::net::Authority authority;
    server.secureClient = {"127.0.0.1", 0};
    server.tls.keyStore.location = file("server.pem", authority.issue({}).both());
    server.tls.trustStore.location = file("trust.pem", authority.certificate());
    zk::net::CertificateWishes expired;
    expired.until = std::chrono::seconds(-60);
    start({}, monitors.get());
    typeHost(host.view().secureClientPort);
    click("tlsOn");
    type("Trusted CA certificates", server.tls.trustStore.location);
    type("Client certificate", file("jo.p12", zk::net::pkcs12(authority.issue(expired), "old")));
    click("connect");

    const auto enter = [this](const char* password) {
        ASSERT_TRUE(wait([this] { return shown<LoginPrompt>() != nullptr; })) << password;
        child<QLineEdit>("secret", shown<LoginPrompt>())->setText(QLatin1String(password));
        shown<LoginPrompt>()->accept();
    };
    enter("old");
    ASSERT_TRUE(
        wait([this] { return console->session() != nullptr && !health().report()->findings.empty(); }));

    file("jo.p12", zk::net::pkcs12(authority.issue({}), "new"));
    ASSERT_TRUE(wait([this] { return shown<LoginPrompt>() != nullptr; }));
    shown<LoginPrompt>()->reject();
    EXPECT_TRUE(child<QLabel>("linkState")->text().contains(u"jo.p12 has changed"));

    child<QPushButton>("changeLink", child<QLabel>("linkState")->parentWidget())->click();
    ASSERT_TRUE(wait([this] { return shown<ConnectDialog>() != nullptr; }));
    const QWidget* const field = shown<ConnectDialog>()->focusWidget();
    EXPECT_TRUE(field->isVisible());
    EXPECT_EQ(field, shown<ConnectDialog>()->findChild<TlsPage*>()->passwordField(keyPassword()));
    shown<ConnectDialog>()->reject();

    child<QPushButton>("remedy", child<QLabel>("linkState")->parentWidget())->click();
    enter("typo");
    enter("new");
    EXPECT_TRUE(connected()) << console->session()->status().lastError;
    EXPECT_EQ(console->session()->absence(), Session::Absence());
    EXPECT_TRUE(wait([this] {
        const auto report = health().report();
        return !report->members.empty() && !report->members.front().noAccess;
    }));
}

TEST_F(RealConnection, AServerWithoutAQuorumCanBeBrowsedButNotChanged) {
    server.tickTime = std::chrono::milliseconds(100);
    server.readOnlyMode = true;
    server.self = 1;
    for (zk::Sid sid = 1; sid <= 3; ++sid)
        server.servers[sid] = {sid,
                               {"127.0.0.1", zk::host::freePort()},
                               {"127.0.0.1", zk::host::freePort()},
                               zk::config::Role::Participant,
                               std::nullopt};
    start();
    typeHost(host.view().clientPort);
    click("readOnly");
    click("connect");
    ASSERT_TRUE(connected()) << console->session()->status().lastError;
    EXPECT_TRUE(console->session()->status().readOnlyServer);
    EXPECT_TRUE(go("/zookeeper/quota"));

    console->session()->setReadOnly(false);
    const std::optional<Obstacle> obstacle = console->session()->whyNot(Need::Write);
    EXPECT_TRUE(obstacle && obstacle->reason.contains(u"no quorum"));
}

TEST_F(RealConnection, AnSshTunnelIsOpenedOnceItsMachinesKeyIsTrusted) {
    using zk::launch::Sshd;
    if (!Sshd::installed())
        GTEST_SKIP() << "THERE IS NO /usr/sbin/sshd: NO TUNNEL IS TESTED. Install openssh-server.";
    Sshd sshd(file("ssh"));
    ASSERT_EQ(sshd.start(), "");
    start(zk::launch::makeTunnels(
        {"ssh", VIV_PROGRAM, {"-F", "none", "-o", "UserKnownHostsFile=" + sshd.knownHosts()}}));
    typeHost(host.view().clientPort);
    click("tunnelOn");
    type("SSH host", "127.0.0.1");
    type("SSH user", Sshd::user());
    type("Private key", sshd.key());
    for (auto* port : shown<ConnectDialog>()->findChildren<QSpinBox*>())
        if (port->accessibleName() == QStringLiteral("SSH port")) port->setValue(sshd.port());
    click("connect");
    ASSERT_TRUE(wait([this] { return shown<TunnelDialog>() != nullptr; }));
    EXPECT_TRUE(child<QLabel>("fingerprint", shown<TunnelDialog>())
                    ->text()
                    .contains(QString::fromStdString(sshd.fingerprint())));
    child<QPushButton>("accept", shown<TunnelDialog>())->click();
    ASSERT_TRUE(connected()) << console->session()->status().lastError;
    EXPECT_TRUE(go("/zookeeper"));
    sshd.stop(); // so it was the way
    EXPECT_TRUE(wait([this] { return !console->session()->connected(); }));
}

} // namespace
} // namespace viv::test
