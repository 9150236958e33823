// The passwords of saved connections, with fakes of the servers, of the keychain and of ssh.
#include "tests/ui/support/fake_keychain.h"
#include "tests/ui/support/fakes.h"
#include "tests/ui/support/patience.h"
#include "vivarium/console.h"

#include "ensemble/shared_tunnel.h"
#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/changes/models/journal.h"
#include "ui/common/views/notice_bar.h"
#include "ui/connections/models/key_stores.h"
#include "ui/connections/views/connect_dialog.h"
#include "ui/connections/views/login.h"
#include "ui/connections/views/login_prompt.h"
#include "ui/connections/views/tunnel_dialog.h"
#include "ui/tree/models/bookmarks.h"

#include <gtest/gtest.h>

#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPointer>
#include <QPushButton>
#include <QTabBar>
#include <QTemporaryDir>
#include <QTest>

#include <map>
#include <random>
#include <set>

namespace viv::test {
namespace {

class SavedLogin : public testing::Test {
  protected:
    SavedLogin() {
        Console::Choices choices;
        choices.theme = QStringLiteral("light");
        choices.settingsFile = folder.filePath(QStringLiteral("vivarium.ini"));
        console = std::make_unique<Console>(stage, dialer, choices, Connector::Ports{&keychain, nullptr});
        console->open();
    }
    ~SavedLogin() override {
        console->close();
        EXPECT_TRUE(wait([this] { return !console->window().isVisible(); }));
    }

    static bool wait(const std::function<bool()>& condition) {
        return QTest::qWaitFor(condition, kPatienceMs);
    }
    // Runs the longest chain of keychain callbacks, each of which takes one turn of the event loop.
    static void settle() {
        for (int turn = 0; turn < 8; ++turn) {
            QCoreApplication::processEvents();
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        }
    }
    template <class T>
    T* find(const char* name = "") {
        settle();
        const QString wanted = *name == '\0' ? QString() : QLatin1String(name);
        for (T* each : console->window().findChildren<T*>(wanted))
            if (each->isVisible()) return each;
        return nullptr;
    }
    void click(const char* name) {
        auto* const button = find<QAbstractButton>(name);
        ASSERT_TRUE(button != nullptr && button->isEnabled()) << name;
        button->click();
        settle();
    }
    void type(const char* accessibleName, const QString& text) {
        for (auto* field : find<ConnectDialog>()->findChildren<QLineEdit*>())
            if (field->accessibleName() == QLatin1String(accessibleName)) field->setText(text);
    }
    Connector& connector() { return console->window().connector(); }
    QString stored(const Connection& of) { return keychain.secrets.value(inKeychain(of, passwordOf(user))); }

    // Saves a connection with one identity, and stores its password unless that is empty.
    Connection save(const QString& name, const QString& password) {
        Connection made;
        made.name = name;
        made.hosts = QStringLiteral("10.0.0.1:2181");
        made.users = {user};
        made.keepSecrets = !password.isEmpty();
        made.id = console->saved().put(made);
        if (made.keepSecrets) keychain.secrets[inKeychain(made, passwordOf(user))] = password;
        return made;
    }

    const QString user = QStringLiteral("jo");
    QTemporaryDir folder;
    FakeDialer dialer, labsDialer;
    FakeStage stage{labsDialer};
    FakeKeychain keychain;
    std::unique_ptr<Console> console;
};

TEST_F(SavedLogin, ThePromptNamesTheConnectionHasTheFocusAndRemembers) {
    const Connection shop = save(QStringLiteral("shop"), {});
    connector().openSaved(shop.id);
    ASSERT_NE(find<LoginPrompt>(), nullptr);
    EXPECT_EQ(find<QLabel>("loginTarget")->text(), u"shop (Development) at 10.0.0.1:2181");
    EXPECT_EQ(find<LoginPrompt>()->focusWidget(), find<QLineEdit>("secret"));
    EXPECT_FALSE(find<QPushButton>("accept")->isEnabled());

    find<QLineEdit>("secret")->setText(QStringLiteral("typed"));
    click("remember");
    click("accept");
    EXPECT_TRUE(wait([&] { return stored(shop) == u"typed"; }));
    EXPECT_TRUE(console->saved().find(shop.id)->keepSecrets);
}

TEST_F(SavedLogin, TheRemainingPromptGetsTheKeyboardFocus) {
    for (const char* name : {"first", "second", "third"})
        connector().openSaved(save(QLatin1String(name), {}).id);

    for (int remaining = 3; remaining > 0; --remaining) {
        settle();
        auto* const prompt = qobject_cast<LoginPrompt*>(QApplication::activeModalWidget());
        ASSERT_NE(prompt, nullptr);
        auto* const field = prompt->findChild<QLineEdit*>();
        ASSERT_TRUE(wait([field] { return QApplication::focusWidget() == field; })) << remaining;

        field->setText(QStringLiteral("typed"));
        prompt->accept();
    }
}

TEST_F(SavedLogin, ThePromptShowsTheEnvironmentThatTheTabWillHave) {
    Connection live = save(QStringLiteral("live"), {});
    live.kind = Connection::Kind::Production;
    console->saved().put(live);

    connector().openSaved(save(QStringLiteral("shop"), {}).id);
    ASSERT_NE(find<LoginPrompt>(), nullptr);
    EXPECT_EQ(find<QLabel>("loginTarget")->text(), u"shop (Production) at 10.0.0.1:2181");
    find<LoginPrompt>()->reject();
}

TEST_F(SavedLogin, AStaleDialogKeepsTheNewHostsAndSendsThemNoPassword) {
    const Connection shop = save(QStringLiteral("shop"), QStringLiteral("old"));
    connector().edit(shop.id);
    type("Name", QStringLiteral("renamed"));

    Connection moved = shop;
    moved.hosts = QStringLiteral("10.0.0.2:2181");
    Connections(console->settings().file()).put(moved);
    keychain.secrets = {{inKeychain(moved, passwordOf(user)), QStringLiteral("rotated")}};
    click("connect");

    moved.name = QStringLiteral("renamed");
    EXPECT_TRUE(*console->saved().find(shop.id) == moved);
    EXPECT_EQ(stored(moved), u"rotated");
    ASSERT_TRUE(wait([this] { return console->session() != nullptr; }));
    EXPECT_EQ(console->session()->options().connect.servers.at(0).host, "10.0.0.2");
    EXPECT_EQ(console->session()->options().identities.at(0).auth, "jo:rotated");
}

TEST_F(SavedLogin, ConcurrentEditsOfDifferentFieldsAreBothKept) {
    using Edit = void (*)(Connection&);
    const std::vector<Edit> edits{
        [](Connection& one) { one.name += u'2'; },       [](Connection& one) { one.group += u'2'; },
        [](Connection& one) { one.notes += u'2'; },      [](Connection& one) { one.hosts += u"/app"; },
        [](Connection& one) { one.users.clear(); },      [](Connection& one) { one.keepSecrets = true; },
        [](Connection& one) { one.tls.on = true; },      [](Connection& one) { one.tunnel.host += u'2'; },
        [](Connection& one) { one.tunnel.user += u'2'; }};
    for (const Edit ours : edits)
        for (const Edit theirs : edits) {
            if (ours == theirs) continue;

            const Connection seen = save(QStringLiteral("shop"), {});
            Connection edited = seen, expected = seen;
            theirs(expected);
            Connections(console->settings().file()).put(expected);
            ours(edited);
            console->saved().put(edited, &seen);

            ours(expected);
            EXPECT_TRUE(*console->saved().find(seen.id) == expected);
            console->saved().remove(seen.id);
        }
}

TEST_F(SavedLogin, AMistypedPasswordDoesNotMakeATabOutdated) {
    connector().openSaved(save(QStringLiteral("shop"), QStringLiteral("kept")).id);
    settle();
    Session& session = *console->session();
    session.noteIdentity({"digest", "jo:rotated"});
    Login::of(session)->rememberIdentity(user, QStringLiteral("rotated"));

    session.noteIdentity({"digest", "jo:typo"});
    EXPECT_FALSE(Login::isOutdated(session));
}

TEST_F(SavedLogin, APasswordGoesToOtherHostsOnlyAfterAQuestion) {
    const Connection shop = save(QStringLiteral("shop"), QStringLiteral("kept"));
    connector().openSaved(shop.id);
    connector().edit(shop.id);
    type("Hosts", QStringLiteral("10.0.0.2:2181"));
    for (const char* button : {"diagnose", "saveOnly", "connect"}) {
        click(button);
        click("questionNo");
    }
    EXPECT_EQ(console->sessions().all().size(), 1U);
    EXPECT_EQ(*console->saved().find(shop.id), shop);

    click("saveOnly");
    click("questionYes");
    EXPECT_EQ(stored(*console->saved().find(shop.id)), u"kept");
    EXPECT_EQ(keychain.secrets.size(), 1);
    EXPECT_EQ(console->window().connections().current().name(), shop.hosts) << "the tab has not moved";
}

TEST_F(SavedLogin, ATabUsesTheSavedSettingsOrShowsThatItDoesNot) {
    Connection shop = save(QStringLiteral("shop"), QStringLiteral("kept"));
    shop.tunnel = {true, QStringLiteral("jump"), {}, {}, 2201};
    keychain.secrets[inKeychain(shop, passwordOf(user))] = QStringLiteral("kept");
    connector().openSaved(console->saved().put(shop));
    settle();
    ConnectionTabs& tabs = console->window().connections();
    const auto expectOutdated = [&](bool isOutdated) {
        EXPECT_EQ(tabs.titles().first(), isOutdated ? u"shop (previous settings)" : u"shop");
        EXPECT_EQ(tabs.sessionsOf(*console->saved().find(shop.id)).empty(), isOutdated);
        EXPECT_EQ(console->window().notices().sentence().contains(u"previous settings"), isOutdated);
    };

    const std::vector<std::function<void(Connection&)>> edits{
        [](Connection& edited) { edited.hosts += QStringLiteral(",10.0.0.2:2181"); },
        [](Connection& edited) { edited.users.clear(); },
        [](Connection& edited) { edited.timeoutSeconds = 5; },
        [](Connection& edited) { edited.tls.on = true; },
        [](Connection& edited) { edited.sasl.method = Connection::Sasl::Method::Kerberos; },
        [](Connection& edited) { edited.tunnel.keyFile = QStringLiteral("/key"); }};
    for (const auto& edit : edits) {
        Connection edited = shop;
        edit(edited);
        console->saved().put(edited);
        expectOutdated(true);
        console->saved().put(shop);
        expectOutdated(false);
    }

    for (const QString& password : {QStringLiteral("kept"), QStringLiteral("rotated")}) {
        connector().edit(shop.id);
        type("Password for identity 1", password);
        click("saveOnly");
        expectOutdated(password != u"kept");
    }

    console->window().notices().findChild<QPushButton*>()->click();
    settle();
    EXPECT_EQ(tabs.titles(), QStringList({QStringLiteral("shop (previous settings)"), shop.name}));
    EXPECT_EQ(secretsOf(console->session()->options()).of(passwordOf(user)), u"rotated");
}

TEST_F(SavedLogin, ATabLosesItsLabelIfTheSavedRouteChanges) {
    Connection tab = save(QStringLiteral("shop"), {});
    tab.tunnel = {true, QStringLiteral("jump"), {}, {}, 2201};
    Connection edited = tab;
    edited.tunnel.port = 2202;
    console->saved().put(edited);

    EXPECT_EQ(console->saved().relabelled(tab).name, QString());
}

TEST_F(SavedLogin, OnlyConnectionsWithTheSameRouteShareAHistory) {
    const auto historyOf = [this](int port, const char* sshUser) {
        Connection site;
        site.hosts = QStringLiteral("zk:2181");
        site.tunnel = {true, QStringLiteral("jump"), QLatin1String(sshUser), {}, port};
        connector().open(site);
        settle();
        return Journal::of(*console->session()).key();
    };

    const std::set<std::string> keys{historyOf(0, ""), historyOf(22, ""), historyOf(2201, ""),
                                     historyOf(2202, ""), historyOf(2202, "jo")};
    EXPECT_EQ(keys.size(), 5U);
    EXPECT_TRUE(keys.contains(historyOf(2201, "")));
}

TEST_F(SavedLogin, AnItemWithTypedHostsIsRenamedOnFirstUseAndStaysWithItsRoute) {
    Connection site = save(QStringLiteral("site"), {});
    site.hosts = QStringLiteral("zk2,zk1/app");
    site.tunnel = {true, QStringLiteral("jump"), {}, {}, 2201};
    site.keepSecrets = true;
    console->saved().put(site);
    keychain.secrets[site.id + QStringLiteral(" (zk2,zk1 by jump)/digest/jo")] = QStringLiteral("kept");

    const QStringList renamed{site.id +
                              QStringLiteral(" (zk1:2181,zk2:2181 through jump port 2201)/digest/jo")};
    connector().openSaved(site.id);
    ASSERT_TRUE(wait([&] { return console->session() != nullptr && keychain.secrets.keys() == renamed; }));
    EXPECT_EQ(secretsOf(console->session()->options()).of(passwordOf(user)), u"kept");

    site.tunnel.port = 2202; // As if the file had been edited, so that no dialog has asked.
    console->saved().put(site);
    connector().openSaved(site.id);
    EXPECT_NE(find<LoginPrompt>(), nullptr);
    EXPECT_EQ(keychain.secrets.keys(), renamed);
}

TEST_F(SavedLogin, AKeychainThatStopsRespondingLosesNothing) {
    const Connection shop = save(QStringLiteral("shop"), QStringLiteral("kept"));
    const auto before = keychain.secrets;

    keychain.problem = QStringLiteral("locked");
    connector().edit(shop.id);
    type("Name", QStringLiteral("store"));
    click("saveOnly");
    EXPECT_EQ(keychain.secrets, before);

    keychain.problem.clear();
    connector().edit(shop.id);
    type("Hosts", QStringLiteral("10.0.0.2:2181"));
    keychain.problem = QStringLiteral("locked");
    click("saveOnly");
    click("questionYes");
    EXPECT_EQ(keychain.secrets, before) << "the copy was not written";
}

TEST_F(SavedLogin, ANameMayRepeatOnlyInAnotherGroup) {
    save(QStringLiteral("kafka"), {});
    console->window().askToConnect();
    type("Name", QStringLiteral("kafka"));
    EXPECT_FALSE(find<QPushButton>("saveOnly")->isEnabled());
    type("Group", QStringLiteral("Staging"));
    click("saveOnly");
    EXPECT_EQ(console->saved().rowCount(), 2);
}

TEST_F(SavedLogin, ManyTabsScrollInsteadOfShrinking) {
    const auto open = [this](int number) {
        connector().openSaved(save(QStringLiteral("kafka-%1").arg(number), QStringLiteral("kept")).id);
        settle();
    };
    open(1);
    open(2);
    const auto* const tabs = find<QTabBar>("connections");
    ASSERT_NE(tabs, nullptr);
    const int tabWidth = tabs->tabRect(0).width(), windowWidth = console->window().width();

    for (int number = 3; number <= tabs->width() / tabWidth + 2 && number < 30; ++number)
        open(number);
    EXPECT_EQ(tabs->tabRect(0).width(), tabWidth);
    EXPECT_EQ(console->window().width(), windowWidth);
    EXPECT_LT(tabs->tabRect(0).left(), 0);
    EXPECT_TRUE(tabs->rect().contains(tabs->tabRect(tabs->currentIndex())));
}

TEST(KeyStores, TheKeyPasswordBelongsToTheFileWithTheKey) {
    Connection::Tls tls;
    tls.certificate = QStringLiteral("/jo.crt");
    tls.trust = QStringLiteral("/trust.p12");
    EXPECT_EQ(fileOpenedBy(keyPassword(), tls), tls.certificate);

    tls.key = QStringLiteral("/jo.key");
    EXPECT_EQ(fileOpenedBy(keyPassword(), tls), tls.key);
    EXPECT_EQ(fileOpenedBy(trustStorePassword(), tls), tls.trust);
}

class SshLogin : public SavedLogin {
  protected:
    void open(const QString& keyFile = {}) {
        Connection far;
        far.id = far.name = QStringLiteral("far");
        far.hosts = QStringLiteral("zk:2181");
        far.keepSecrets = true;
        far.tunnel = {true, QStringLiteral("jump"), {}, keyFile, 0};
        connector().openSaved(console->saved().put(far));
        ASSERT_TRUE(wait([this] { return console->session() != nullptr; }));
        tunnel = zk::ensemble::sharedTunnelOf(console->session()->options().tunnel.value());
        ASSERT_NE(tunnel, nullptr);
    }
    void ask(int attempt, const char* account = "jo@jump",
             zk::TunnelQuestion::Kind kind = zk::TunnelQuestion::Kind::Secret) {
        reply = "(none)";
        tunnel->events().ask(
            {kind, "jo@jump", "prompt", "ED25519", "SHA256:abc", {}, account}, attempt,
            [this](const std::optional<std::string>& text) { reply = text.value_or("(refused)"); });
        settle();
    }
    void enter(const char* password) {
        ASSERT_NE(find<LoginPrompt>(), nullptr);
        find<QLineEdit>("secret")->setText(QLatin1String(password));
        click("accept");
        EXPECT_EQ(reply, password);
    }

    std::shared_ptr<zk::ensemble::SharedTunnel> tunnel;
    std::string reply;
};

TEST_F(SshLogin, APasswordIsStoredOnlyAfterItHasWorked) {
    open();
    ask(1);
    enter("wrong");
    ask(2);
    EXPECT_TRUE(find<QLabel>("loginReason")->text().contains(u"rejected"));
    enter("right");
    EXPECT_TRUE(keychain.secrets.isEmpty());

    tunnel->events().opened();
    settle();
    EXPECT_TRUE(keychain.secrets.value(QStringLiteral("far (jump)/ssh-secrets")).contains(u"right"));
    ask(1);
    EXPECT_EQ(reply, "right") << "a later ssh, for example after a sleep";

    console->closeSession(console->session());
    open();
    ask(1);
    EXPECT_EQ(reply, "right") << "from the keychain";

    // It is not given for another account, or for a prompt that a server wrote.
    for (const char* account : {"jo@other", ""}) {
        ask(1, account);
        ASSERT_NE(find<LoginPrompt>(), nullptr);
        find<LoginPrompt>()->reject();
        EXPECT_EQ(reply, "(refused)");
    }
}

TEST_F(SshLogin, TheDialogSaysThatAnotherHostDeletesThePassword) {
    open();
    connector().edit(QStringLiteral("far"));
    ASSERT_NE(find<ConnectDialog>(), nullptr);
    auto* const host = find<ConnectDialog>()->findChild<QLineEdit*>(QStringLiteral("tunnelHost"));
    EXPECT_EQ(find<QLabel>("deletedSecrets"), nullptr);

    host->setText(QStringLiteral("other"));
    ASSERT_NE(find<QLabel>("deletedSecrets"), nullptr);
    EXPECT_TRUE(find<QLabel>("deletedSecrets")->text().contains(u"stored for jump"));

    host->setText(QStringLiteral("jump"));
    EXPECT_EQ(find<QLabel>("deletedSecrets"), nullptr);
    find<ConnectDialog>()->reject();
}

TEST_F(SshLogin, ANewPasswordIsStoredForConnectionsWithTheSameTunnelOnly) {
    open();
    const auto saveLike = [this](const char* id, const std::function<void(Connection&)>& edit) {
        Connection other = *console->saved().find(QStringLiteral("far"));
        other.id = other.name = QLatin1String(id);
        edit(other);
        console->saved().put(other);
    };
    saveLike("same", [](Connection& other) { other.hosts = QStringLiteral("kafka:2181"); });
    saveLike("host", [](Connection& other) { other.tunnel.host = QStringLiteral("other"); });
    saveLike("port", [](Connection& other) { other.tunnel.port = 2222; });
    saveLike("user", [](Connection& other) { other.tunnel.user = QStringLiteral("ann"); });
    saveLike("forgetful", [](Connection& other) { other.keepSecrets = false; });

    ask(2);
    enter("rotated");
    tunnel->events().opened();
    settle();
    EXPECT_EQ(keychain.secrets.keys(), QStringList({QStringLiteral("far (jump)/ssh-secrets"),
                                                    QStringLiteral("same (jump)/ssh-secrets")}));

    console->closeSession(console->session());
    connector().openSaved(QStringLiteral("same"));
    ASSERT_TRUE(wait([this] { return console->session() != nullptr; }));
    tunnel = zk::ensemble::sharedTunnelOf(console->session()->options().tunnel.value());
    ask(1);
    EXPECT_EQ(reply, "rotated");
}

TEST_F(SshLogin, AnOpenTabUsesAPasswordThatAnotherTabHasStored) {
    open();
    ask(1);
    enter("first");
    tunnel->events().opened();
    settle();

    keychain.secrets[QStringLiteral("far (jump)/ssh-secrets")].replace(QStringLiteral("first"),
                                                                       QStringLiteral("rotated"));
    ask(1);
    EXPECT_EQ(reply, "rotated");

    keychain.problem = QStringLiteral("locked");
    ask(1);
    EXPECT_EQ(reply, "rotated");
}

TEST_F(SshLogin, ThePromptReportsAMissingKeyFile) {
    const QString keyFile = folder.filePath(QStringLiteral("id_missing"));
    open(keyFile);
    ask(1);
    ASSERT_NE(find<LoginPrompt>(), nullptr);
    EXPECT_TRUE(find<QLabel>("loginReason")->text().contains(keyFile + QStringLiteral(" does not exist")));
    find<LoginPrompt>()->reject();
}

TEST_F(SshLogin, NoticesAndQuestionsCloseWhenSshWithdrawsThem) {
    open();
    tunnel->events().notified("Confirm user presence");
    ASSERT_NE(find<QDialog>("sshNotice"), nullptr);
    EXPECT_EQ(find<QDialog>("sshNotice")->findChild<QLineEdit*>(), nullptr);
    tunnel->events().withdrawn();
    EXPECT_EQ(find<QDialog>(), nullptr);

    ask(1);
    ASSERT_NE(find<LoginPrompt>(), nullptr);
    tunnel->events().withdrawn();
    EXPECT_EQ(find<QDialog>(), nullptr);
    EXPECT_EQ(console->session()->absence(), Session::Absence());
}

TEST_F(SshLogin, AConfirmationHasButtonsAndNoField) {
    open();
    for (const auto button : {QMessageBox::Yes, QMessageBox::No}) {
        ask(1, "", zk::TunnelQuestion::Kind::Confirmation);
        auto* const box = find<QMessageBox>("sshConfirmation");
        ASSERT_NE(box, nullptr);
        EXPECT_EQ(box->findChild<QLineEdit*>(), nullptr);

        box->button(button)->click();
        settle();
        EXPECT_EQ(reply, button == QMessageBox::Yes ? "yes" : "(refused)");
    }
}

TEST_F(SshLogin, ANoticeOfAnAutomaticReconnectionAppearsOnlyInTheBanner) {
    open();
    tunnel->events().failed(zk::Sentence::data("the cause"), false);
    tunnel->events().notified("Confirm user presence");
    EXPECT_EQ(find<QDialog>(), nullptr);
    EXPECT_TRUE(console->session()->absence().advice.contains(u"Confirm user presence"));
}

TEST_F(SshLogin, TheReconnectButtonOfARejectedLoginAlsoRestartsTheTunnel) {
    open();
    auto* const reconnect = console->window().findChild<QPushButton*>(QStringLiteral("retryLogin"));
    ASSERT_NE(reconnect, nullptr);
    reconnect->click();
    EXPECT_EQ(tunnel->retries(), 1);
}

TEST_F(SshLogin, APasswordThatCannotBeReadOrDeletedIsReported) {
    QString reported;
    QObject receiver;
    QObject::connect(&connector(), &Connector::said, &receiver,
                     [&](const QString& text) { reported = text; });
    open();
    keychain.problem = QStringLiteral("the keychain is locked");
    ask(1);
    EXPECT_TRUE(reported.startsWith(u"Cannot read the saved SSH password: the keychain is locked"));
    enter("typed");

    connector().remove(save(QStringLiteral("shop"), QStringLiteral("secret")).id);
    connector().forgetRemoved();
    settle();
    EXPECT_TRUE(reported.contains(u"could not be deleted: the keychain is locked"));
}

TEST_F(SshLogin, TheStatusBarDoesNotBlameTheServersWhileAPromptWaits) {
    open();
    ASSERT_TRUE(wait([this] { return console->session()->connected(); }));
    dialer.loseAll("the tunnel has closed");
    ASSERT_TRUE(wait([this] { return !console->session()->connected(); }));

    ask(1);
    const auto* const state = console->window().findChild<QLabel*>(QStringLiteral("sessionState"));
    EXPECT_EQ(state->text(), u"not connected");
}

TEST_F(SshLogin, AfterAFinalFailureTheBannerOffersReconnect) {
    open();
    ask(1, "", zk::TunnelQuestion::Kind::UnknownHost);
    EXPECT_TRUE(find<QLabel>("fingerprint")->text().contains(u"SHA256:abc"));
    find<TunnelDialog>()->reject();
    EXPECT_EQ(reply, "(refused)");

    tunnel->events().failed(zk::Sentence::data("the cause"), true);
    settle();
    const Session::Absence absence = console->session()->absence();
    EXPECT_TRUE(absence.sentence.contains(u"the cause") && absence.advice.contains(u"stopped trying"));
    EXPECT_EQ(absence.remedy, u"Reconnect");

    Q_EMIT console->session()->remedyAsked();
    EXPECT_EQ(tunnel->retries(), 1);
    EXPECT_EQ(console->session()->absence(), Session::Absence());
}

TEST_F(SshLogin, AnAutomaticReconnectionOpensNoPromptAndReplacesNone) {
    open();
    const auto fail = [this](bool isFinal) {
        tunnel->events().failed(zk::Sentence::data("the cause"), isFinal);
        settle();
    };
    ask(1);
    enter("password");
    ask(1, "");
    const QPointer typing = find<LoginPrompt>();
    fail(false);
    ask(1, "");
    EXPECT_EQ(reply, "(refused)");
    ASSERT_TRUE(typing && typing == find<LoginPrompt>());
    typing->reject();

    tunnel->events().opened();
    fail(false);
    ask(1);
    EXPECT_EQ(reply, "password") << "a known password needs no prompt";
    ask(1, "");
    EXPECT_EQ(reply, "(refused)");
    EXPECT_EQ(find<LoginPrompt>(), nullptr);

    fail(true);
    EXPECT_TRUE(console->session()->absence().sentence.contains(u"log in again"));
    Q_EMIT console->session()->remedyAsked();
    ask(1, "");
    enter("123456");
}

TEST_F(SshLogin, AFailureAfterACodeDoesNotBlameThePasswordAlone) {
    open();
    ask(1);
    enter("password");
    ask(1, "");
    enter("123456");
    ask(2);
    EXPECT_TRUE(find<QLabel>("loginReason")->text().contains(u"password or the code"));
    find<LoginPrompt>()->reject();
}

// Applies random operations through the dialogs, and compares everything with a model after each one.
class RandomEdits : public SavedLogin, public testing::WithParamInterface<int> {
  protected:
    struct Expected {
        Connection connection;
        QString password;
        std::string bookmark;
    };

    int below(std::size_t count) { return int(random() % count); }
    QString anyName() { return QStringLiteral("kafka%1").arg(below(3)); }
    QString anyGroup() { return QStringList{{}, QStringLiteral("a"), QStringLiteral("b")}[below(3)]; }
    Bookmarks& bookmarks() { return *console->window().findChild<Bookmarks*>(); }
    Expected anyExpected() { return std::next(expected.begin(), below(expected.size()))->second; }
    Expected invent() {
        Expected made{{}, QStringLiteral("password %1").arg(++serial), {}};
        made.connection.name = anyName();
        made.connection.group = anyGroup();
        made.connection.hosts = QStringLiteral("10.0.0.%1:2181").arg(serial);
        made.connection.users = {user};
        made.connection.keepSecrets = true;
        made.connection.readOnly = below(2) == 0;
        if (made.connection.readOnly) made.connection.kind = Connection::Kind::Production;
        return made;
    }

    // Clicks Save only, unless the dialog refuses the name.
    void finishDialog(Expected entry) {
        if (!find<QPushButton>("saveOnly")->isEnabled()) {
            EXPECT_TRUE(console->saved().isNameTaken(entry.connection));
            return find<ConnectDialog>()->reject();
        }
        click("saveOnly");
        for (int row = 0; row < console->saved().rowCount(); ++row)
            if (!expected.contains(console->saved().at(row).id))
                entry.connection.id = console->saved().at(row).id;
        expected[entry.connection.id] = entry;
    }
    void saveNew() {
        const Expected entry = invent();
        connector().ask(entry.connection);
        type("Password for identity 1", entry.password);
        finishDialog(entry);
    }
    void rename(Expected entry) {
        connector().edit(entry.connection.id);
        type("Name", entry.connection.name = anyName());
        type("Group", entry.connection.group = anyGroup());
        finishDialog(entry);
    }
    void duplicate(Expected entry) {
        connector().duplicate(std::exchange(entry.connection.id, {}));
        entry.connection.name = find<ConnectDialog>()->connection().name;
        EXPECT_FALSE(console->saved().isNameTaken(entry.connection));
        finishDialog(entry);
    }
    void remove(const Expected& entry, bool restores) {
        connector().remove(entry.connection.id);
        settle();
        if (restores) return console->window().notices().findChild<QPushButton*>()->click();
        console->window().notices().dismiss(nullptr);
        expected.erase(entry.connection.id);
    }
    void import() {
        Expected entry = invent();
        entry.connection.id = console->saved().put(entry.connection);
        storeDigestPassword(keychain, entry.connection, user, entry.password, console.get(),
                            [](const QString&) {});
        entry.bookmark = "/" + std::to_string(serial);
        bookmarks().toggle(entry.connection.id, entry.bookmark);
        expected[entry.connection.id] = entry;
    }

    void compare() {
        settle();
        const Connections onDisk(console->settings().file());
        ASSERT_EQ(std::size_t(onDisk.rowCount()), expected.size());
        ASSERT_EQ(std::size_t(keychain.secrets.size()), expected.size());
        for (const auto& [id, entry] : expected) {
            ASSERT_TRUE(onDisk.find(id) != nullptr && *onDisk.find(id) == entry.connection);
            ASSERT_EQ(stored(entry.connection), entry.password);
            ASSERT_EQ(bookmarks().of(id).empty() ? "" : bookmarks().of(id).back(), entry.bookmark);

            Connection typed;
            typed.hosts = entry.connection.hosts;
            ASSERT_EQ(onDisk.careOf(typed), viv::Care(entry.connection.kind, entry.connection.readOnly));
        }
    }

    std::mt19937 random{unsigned(GetParam())};
    std::map<QString, Expected> expected;
    int serial = 0;
};

TEST_P(RandomEdits, ChangeNoOtherConnectionSecretOrSafeguard) {
    for (int step = 0; step < 30 && !HasFailure(); ++step) {
        const int operation = below(expected.empty() ? 2 : 7);
        SCOPED_TRACE(testing::Message() << "step " << step << ", operation " << operation);
        switch (operation) {
        case 0: saveNew(); break;
        case 1: import(); break;
        case 2:
        case 3: rename(anyExpected()); break;
        case 4: duplicate(anyExpected()); break;
        default: remove(anyExpected(), operation == 5);
        }
        compare();
    }
}

INSTANTIATE_TEST_SUITE_P(Seeds, RandomEdits, testing::Range(1, 4));

} // namespace
} // namespace viv::test
