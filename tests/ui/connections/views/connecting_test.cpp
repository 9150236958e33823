// Connecting with passwords: where they come from, where they go, and that no file has them. On fakes of the
// servers and of the keychain.
#include "tests/ui/support/fake_keychain.h"
#include "tests/ui/support/fakes.h"
#include "tests/ui/support/patience.h"
#include "vivarium/console.h"

#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/views/notice_bar.h"
#include "ui/connections/views/certificate_dialog.h"
#include "ui/connections/views/connect_dialog.h"
#include "ui/connections/views/identities_page.h"
#include "ui/connections/views/login_prompt.h"
#include "ui/window/views/welcome.h"

#include <gtest/gtest.h>

#include <QApplication>
#include <QCheckBox>
#include <QDirIterator>
#include <QFile>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QListWidget>
#include <QPushButton>
#include <QStandardItemModel>
#include <QTabWidget>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>
#include <QToolButton>

namespace viv::test {
namespace {

const QString kSecret = QStringLiteral("corr3ct-horse-battery"), kOther = QStringLiteral("st4ple-other");

// What the program writes to its log while this lives.
class Printed {
  public:
    Printed() {
        text().clear();
        before_ = qInstallMessageHandler([](QtMsgType, const QMessageLogContext&, const QString& line) {
            text() += line + QLatin1Char('\n');
        });
    }
    ~Printed() { qInstallMessageHandler(before_); }
    static QString& text() {
        static QString all;
        return all;
    }

  private:
    QtMessageHandler before_;
};

class Connecting : public testing::Test {
  protected:
    Connecting() { open(); }
    ~Connecting() override { close(); }

    void open() {
        Console::Choices choices;
        choices.theme = QStringLiteral("light");
        choices.settingsFile = folder.filePath(QStringLiteral("vivarium.ini"));
        console = std::make_unique<Console>(stage, dialer, choices, Connector::Ports{&keychain, nullptr});
        console->open();
    }
    void close() {
        console->close();
        EXPECT_TRUE(QTest::qWaitFor([this] { return !console->window().isVisible(); }, kPatienceMs));
    }
    bool wait(const std::function<bool()>& condition) { return QTest::qWaitFor(condition, kPatienceMs); }
    template <class T>
    T* child(QWidget* of, const char* name) {
        return of->findChild<T*>(QString::fromLatin1(name));
    }
    ConnectDialog* dialog() {
        for (ConnectDialog* each : console->window().findChildren<ConnectDialog*>())
            if (each->isVisible()) return each;
        return nullptr;
    }
    LoginPrompt* prompt() {
        const auto shown = [] { return qobject_cast<LoginPrompt*>(QApplication::activeModalWidget()); };
        return wait([&] { return shown() != nullptr; }) ? shown() : nullptr;
    }
    // Two identities under a name, typed into the dialog.
    void enter(bool keep) {
        console->window().askToConnect();
        ConnectDialog* at = dialog();
        ASSERT_NE(at, nullptr);
        child<QLineEdit>(at, "saveAs")->setText(QStringLiteral("payments"));
        for (int each = 0; each < 2; ++each)
            child<QToolButton>(at, "addIdentity")->click();
        const auto users = at->findChildren<QLineEdit*>(QStringLiteral("user")),
                   passwords = at->findChildren<QLineEdit*>(QStringLiteral("password"));
        ASSERT_EQ(users.size(), 2);
        users[0]->setText(QStringLiteral("jo"));
        EXPECT_FALSE(child<QPushButton>(at, "connect")->isEnabled()) << "a user without a password";
        passwords[0]->setText(kSecret);
        users[1]->setText(QStringLiteral("ann"));
        passwords[1]->setText(kOther);
        EXPECT_EQ(passwords[0]->echoMode(), QLineEdit::Password);
        child<QCheckBox>(at, "keepSecrets")->setChecked(keep);
        child<QPushButton>(at, "connect")->click();
        ASSERT_TRUE(
            wait([this] { return console->session() != nullptr && console->session()->connected(); }));
    }
    void openSaved() {
        auto* list = child<QListView>(&console->window(), "savedConnections");
        Q_EMIT list->activated(list->model()->index(0, 0));
    }
    // Is it in anything that was written below the folder? Close the console first: then everything is.
    bool isWritten(const QString& secret) {
        QDirIterator all(folder.path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
        while (all.hasNext()) {
            QFile file(all.next());
            if (!file.open(QIODevice::ReadOnly)) continue;
            const QByteArray bytes = file.readAll();
            for (const QByteArray& form :
                 {secret.toUtf8(), secret.toUtf8().toBase64(), secret.toUtf8().toHex()})
                if (bytes.contains(form)) return true;
        }
        return false;
    }

    QTemporaryDir folder;
    FakeDialer dialer, labsDialer;
    FakeStage stage{labsDialer};
    FakeKeychain keychain;
    std::unique_ptr<Console> console;
};

TEST(PasswordPrompt, NamesItsConnection) {
    Connection shop;
    shop.name = QStringLiteral("shop");
    shop.hosts = QStringLiteral("zk1.example:2181");
    shop.kind = Connection::Kind::Production;
    shop.users = {QStringLiteral("ops")};

    ConnectDialog dialog({});
    dialog.setConnection(shop);
    EXPECT_EQ(dialog.windowTitle().toLower(), u"connect to shop (production) at zk1.example:2181");
}

TEST_F(Connecting, PasswordsGoIntoTheKeychainAndIntoNoFile) {
    const Printed printed;
    enter(true);
    ASSERT_EQ(console->session()->options().identities.size(), 2u);
    EXPECT_EQ(console->session()->options().identities[0].auth, "jo:" + kSecret.toStdString());
    EXPECT_EQ(console->session()->options().identities[1].auth, "ann:" + kOther.toStdString());
    const Connection kept = console->saved().at(0);
    EXPECT_EQ(keychain.secrets.value(inKeychain(kept, passwordOf(QStringLiteral("jo")))), kSecret);
    EXPECT_EQ(keychain.secrets.value(inKeychain(kept, passwordOf(QStringLiteral("ann")))), kOther);
    EXPECT_EQ(console->saved().at(0).users, (QStringList{QStringLiteral("jo"), QStringLiteral("ann")}));
    close();
    console.reset();
    EXPECT_TRUE(isWritten(QStringLiteral("payments"))) << "the connection itself is there";
    for (const QString& secret : {kSecret, kOther}) {
        EXPECT_FALSE(isWritten(secret));
        EXPECT_FALSE(Printed::text().contains(secret));
    }
    // The next start: it opens without a question.
    open();
    openSaved();
    ASSERT_TRUE(wait([this] { return console->session() != nullptr && console->session()->connected(); }));
    EXPECT_EQ(dialog(), nullptr);
    EXPECT_EQ(console->session()->options().identities[1].auth, "ann:" + kOther.toStdString());
}

TEST_F(Connecting, ALabIsReachedByTheDialerThatItsEnsembleBrings) {
    console->startLab();
    const auto connected = [this] {
        return console->session() != nullptr && console->session()->connected();
    };
    ASSERT_TRUE(wait(connected));
    labsDialer.loseAll("the lab's own network is down");
    EXPECT_TRUE(wait([&] { return !connected(); }));
}

TEST_F(Connecting, WithoutAKeychainTheyAreAskedForEachTime) {
    keychain.problem = QStringLiteral("this system has no keychain service");
    const Printed printed;
    enter(true);
    EXPECT_TRUE(wait([this] {
        return console->window().notices().sentence().contains(
            QStringLiteral("You must enter them each time"));
    }));
    console->closeSession(console->session());
    openSaved();
    ASSERT_NE(prompt(), nullptr);
    EXPECT_TRUE(child<QLabel>(prompt(), "loginReason")->text().contains(u"no keychain service"));
    prompt()->reject();
    close();
    console.reset();
    EXPECT_FALSE(isWritten(kSecret));
    EXPECT_FALSE(Printed::text().contains(kSecret));
    open();
}

TEST_F(Connecting, WhatIsNotToBeKeptIsNotAskedOfTheKeychain) {
    enter(false);
    EXPECT_TRUE(keychain.secrets.isEmpty());
    console->closeSession(console->session());
    openSaved();
    ASSERT_NE(prompt(), nullptr);
    EXPECT_EQ(keychain.reads, 0);
    prompt()->reject();
}

TEST_F(Connecting, PasswordsGoToTheHostsOnlyThatTheyWereGivenFor) {
    enter(true);
    console->closeSession(console->session());
    Connection same = console->saved().at(0);
    same.hosts = QStringLiteral("elsewhere:2181");
    console->saved().put(same);
    openSaved();
    ASSERT_NE(prompt(), nullptr);
    EXPECT_EQ(console->session(), nullptr);
    prompt()->reject();
}

TEST_F(Connecting, PasswordsKeptForANameAloneAreLookedAtOnce) {
    enter(true);
    console->closeSession(console->session());
    const Connection saved = console->saved().at(0);
    for (const QString& user : saved.users) {
        const QString name = passwordOf(user);
        keychain.secrets[saved.id + u'/' + name] = keychain.secrets.take(inKeychain(saved, name));
    }
    openSaved();
    ASSERT_TRUE(wait([this] { return dialog() != nullptr; }));
    EXPECT_EQ(console->session(), nullptr) << "nothing is sent unasked";
    EXPECT_TRUE(child<QLabel>(dialog(), "note")
                    ->text()
                    .contains(QStringLiteral("saved the passwords for “payments”")));
    child<QPushButton>(dialog(), "connect")->click();
    ASSERT_TRUE(wait([this] { return console->session() != nullptr && console->session()->connected(); }));
    EXPECT_EQ(console->session()->options().identities[0].auth, "jo:" + kSecret.toStdString());
    EXPECT_TRUE(wait([this] { return keychain.secrets.size() == 2; }));
    EXPECT_EQ(keychain.secrets.value(inKeychain(saved, passwordOf(QStringLiteral("jo")))), kSecret);
}

TEST_F(Connecting, ARemovedConnectionTakesItsPasswordsAlong) {
    enter(true);
    ASSERT_EQ(keychain.secrets.size(), 2);
    auto* list = child<QListView>(&console->window(), "savedConnections");
    list->setCurrentIndex(list->model()->index(0, 0));
    console->window().activateWindow();
    list->setFocus();
    ASSERT_TRUE(wait([&] { return QApplication::focusWidget() == list; }));
    QTest::keyClick(list, Qt::Key_Delete);
    EXPECT_EQ(console->saved().rowCount(), 0);
    EXPECT_EQ(keychain.secrets.size(), 2) << "the connection can still be restored";
    console->window().notices().dismiss(nullptr);
    EXPECT_TRUE(wait([this] { return keychain.secrets.isEmpty(); }));
}

TEST_F(Connecting, AnIdentityCanBeRemovedAgain) {
    ConnectDialog at({});
    Connection two;
    two.hosts = QStringLiteral("zk:2181");
    two.users = {QStringLiteral("jo"), QStringLiteral("ann")};
    at.setConnection(
        two, {{{passwordOf(QStringLiteral("jo")), kSecret}, {passwordOf(QStringLiteral("ann")), kOther}}});
    EXPECT_EQ(at.options().identities.size(), 2u);
    at.findChildren<QToolButton*>(QStringLiteral("removeIdentity"))[0]->click();
    ASSERT_EQ(at.options().identities.size(), 1u);
    EXPECT_EQ(at.options().identities[0].auth, "ann:" + kOther.toStdString());
}

TEST_F(Connecting, ThereIsALargestNumberOfIdentities) {
    IdentitiesPage page;
    auto* add = child<QToolButton>(&page, "addIdentity");
    for (std::size_t each = 0; each < IdentitiesPage::kAtMost; ++each) {
        EXPECT_TRUE(add->isEnabled());
        add->click();
    }
    EXPECT_FALSE(add->isEnabled());
    EXPECT_EQ(page.findChildren<QLineEdit*>(QStringLiteral("user")).size(),
              qsizetype(IdentitiesPage::kAtMost));
    page.findChild<QToolButton*>(QStringLiteral("removeIdentity"))->click();
    EXPECT_TRUE(add->isEnabled());
}

TEST_F(Connecting, TlsAndATunnelAreEnteredAndTheHostCheckIsWarnedOf) {
    ConnectDialog at({});
    at.show();
    child<QTabWidget>(&at, "pages")->setCurrentIndex(3);
    child<QCheckBox>(&at, "tlsOn")->click();
    ASSERT_TRUE(at.options().tls);
    EXPECT_TRUE(at.options().tls->hostnameVerification);
    auto* warning = child<QLabel>(&at, "verifyWarning");
    EXPECT_FALSE(warning->isVisible());
    child<QCheckBox>(&at, "verifyHost")->click();
    EXPECT_TRUE(warning->isVisible());
    EXPECT_FALSE(at.options().tls->hostnameVerification);
    child<QCheckBox>(&at, "tunnelOn")->click();
    EXPECT_FALSE(child<QPushButton>(&at, "connect")->isEnabled()) << "through which machine?";
    child<QLineEdit>(&at, "tunnelHost")->setText(QStringLiteral("jump"));
    EXPECT_TRUE(child<QPushButton>(&at, "connect")->isEnabled());
    EXPECT_EQ(at.options().tunnel->host, "jump");
}

TEST_F(Connecting, PasswordsThatOthersCouldReadAreWarnedOf) {
    ConnectDialog at({});
    const auto warns = [&](const char* hosts, bool tls) {
        Connection one;
        one.hosts = QString::fromLatin1(hosts);
        one.users = {QStringLiteral("ann")};
        one.tls.on = tls;
        at.setConnection(one);
        return !child<QLabel>(&at, "inClear")->isHidden();
    };
    EXPECT_TRUE(warns("10.0.0.1:2181", false));
    EXPECT_FALSE(warns("10.0.0.1:2181", true));
    EXPECT_FALSE(warns("localhost:2181", false)) << "they do not leave this machine";
}

// By the button beside the hosts and the dialog that it opens.
class Importing : public Connecting {
  protected:
    void SetUp() override {
        console->window().askToConnect();
        ASSERT_NE(dialog(), nullptr);
    }
    void import(const char* name, const QByteArray& text) {
        QFile file(folder.filePath(QString::fromLatin1(name)));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(text);
        file.close();
        child<QToolButton>(dialog(), "fromZooCfg")->click();

        auto* files = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
        ASSERT_NE(files, nullptr);
        files->selectFile(file.fileName());
        static_cast<QDialog*>(files)->accept();
    }
    QString note() { return child<QLabel>(dialog(), "note")->text(); }
};

TEST_F(Importing, AZooCfgGivesItsServersAndTheirClientPorts) {
    import("zoo.cfg", R"(# The number of milliseconds of each tick
tickTime=2000
initLimit=10
syncLimit=5
dataDir=/var/lib/zookeeper
# the port at which the clients will connect
clientPort=2191
#server.9=old.example:2888:3888

server.1=zk1.example:2888:3888
server.2 = zk2.example:2888:3888
server.3=zk3.example:2888:3888:observer;2192
)");
    EXPECT_EQ(dialog()->connection().hosts,
              QStringLiteral("zk1.example:2191,zk2.example:2191,zk3.example:2192"));
    EXPECT_EQ(note(), QString());
    child<QPushButton>(dialog(), "connect")->click();
    ASSERT_TRUE(wait([this] { return console->session() != nullptr; }));
    const auto& servers = console->session()->options().connect.servers;
    ASSERT_EQ(servers.size(), 3U);
    EXPECT_EQ(servers[2], (zk::client::Address{"zk3.example", 2192}));
}

TEST_F(Importing, AFileThatIsNoneIsSaidToBeNoneAndChangesNothing) {
    const QString before = dialog()->connection().hosts;
    import("letter.txt", "Dear Ann,\nall is well here.\n");
    EXPECT_TRUE(note().contains(QStringLiteral("letter.txt is not a zoo.cfg file: it has no server.N lines")))
        << note().toStdString();
    EXPECT_EQ(dialog()->connection().hosts, before);
    import("zoo.cfg", "clientPort=2191\n");
    EXPECT_EQ(dialog()->connection().hosts, QStringLiteral("127.0.0.1:2191"));
    EXPECT_EQ(note(), QString()) << "what was said of the other file has gone";
}

TEST_F(Importing, AConnectStringIsPastedWithItsChroot) {
    for (QLineEdit* line : dialog()->findChildren<QLineEdit*>())
        if (line->accessibleName() == QStringLiteral("Hosts"))
            line->setText(QStringLiteral("zk1.example:2191,[::1],zk3.example/shop/orders"));
    child<QPushButton>(dialog(), "connect")->click();
    ASSERT_TRUE(wait([this] { return console->session() != nullptr; }));
    const zk::client::ConnectString& given = console->session()->options().connect;
    EXPECT_EQ(given.chroot, "/shop/orders");
    EXPECT_EQ(given.servers, (std::vector<zk::client::Address>{
                                 {"zk1.example", 2191}, {"::1", 2181}, {"zk3.example", 2181}}));
}

TEST_F(Connecting, ACertificateIsShownWithItsChain) {
    zk::CertificateInfo own, authority;
    own.subject = "CN=zk1.example";
    own.issuer = authority.subject = authority.issuer = "CN=Example authority";
    own.names = {"DNS:zk1.example", "IP:10.0.0.7"};
    own.notAfter = 1000;
    own.fingerprint = "AB:CD";
    authority.authority = true;
    authority.notAfter = 32503680000; // the year 3000
    auto* shown = new CertificateDialog({own, authority}, &console->window());
    shown->open();
    const auto text = [shown] {
        QStringList all;
        for (int row = 0; row < shown->details().rowCount(); ++row)
            all += shown->details().item(row, 0)->text() + QLatin1Char('=') +
                   shown->details().item(row, 1)->text();
        return all.join(QLatin1Char('\n'));
    };
    for (const char* part : {"Subject=CN=zk1.example", "Issuer=CN=Example authority", "DNS:zk1.example",
                             "IP:10.0.0.7", "EXPIRED", "AB:CD"})
        EXPECT_TRUE(text().contains(QLatin1String(part))) << part << " in\n" << text().toStdString();
    shown->findChild<QListWidget*>()->setCurrentRow(1);
    for (const char* part : {"Subject=CN=Example authority", "(self-signed)", "expires in", "can sign"})
        EXPECT_TRUE(text().contains(QLatin1String(part))) << part << " in\n" << text().toStdString();
    shown->accept();
}

} // namespace
} // namespace viv::test
