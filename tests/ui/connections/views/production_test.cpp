// Production is treated with care however one comes to it: by a saved connection, by its hosts typed or given
// at the start, or by a change of its kind; and one sees that it is. On fakes.
#include "tests/ui/support/fakes.h"
#include "tests/ui/support/patience.h"
#include "vivarium/console.h"

#include "ui/bridge/subtree_file.h"
#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/views/notice_bar.h"
#include "ui/common/views/style.h"
#include "ui/connections/views/connect_dialog.h"
#include "ui/shell/views/shell_panel.h"
#include "ui/tree/views/node_tree.h"

#include <gtest/gtest.h>

#include <QCheckBox>
#include <QComboBox>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QMenu>
#include <QPushButton>
#include <QTabBar>
#include <QTabWidget>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>

namespace viv::test {
namespace {

class Production : public testing::Test {
  protected:
    Production() {
        open();
        Connection payments;
        payments.name = QStringLiteral("payments");
        payments.hosts = QStringLiteral("10.0.0.1:2181,10.0.0.2:2181");
        payments.kind = Connection::Kind::Production;
        payments.readOnly = true;
        console->saved().put(payments);
    }
    ~Production() override { close(); }

    void open(const QString& connect = {}) {
        Console::Choices choices;
        choices.theme = QStringLiteral("light");
        choices.settingsFile = folder.filePath(QStringLiteral("vivarium.ini"));
        choices.connect = connect;
        console = std::make_unique<Console>(stage, dialer, choices);
        console->open();
    }
    void close() {
        console->close();
        EXPECT_TRUE(wait([this] { return !console->window().isVisible(); }));
    }
    static bool wait(const std::function<bool()>& condition) {
        return QTest::qWaitFor(condition, kPatienceMs);
    }
    bool connected() {
        return wait([this] { return console->session() != nullptr && console->session()->connected(); });
    }
    void openSaved() {
        auto* list = child<QListView>("savedConnections", &console->window());
        Q_EMIT list->activated(list->model()->index(0, 0));
        ASSERT_TRUE(connected());
    }
    ConnectDialog* dialog() {
        console->window().activateWindow();
        EXPECT_TRUE(QTest::qWaitForWindowActive(&console->window()));
        QTest::keyClick(&console->window(), Qt::Key_O, Qt::ControlModifier);
        return console->window().findChild<ConnectDialog*>();
    }
    template <class T>
    static T* child(const char* name, const QWidget* of) {
        return of->findChild<T*>(QString::fromLatin1(name));
    }
    static void typeHosts(const ConnectDialog* at, const char* hosts) {
        for (QLineEdit* line : at->findChildren<QLineEdit*>())
            if (line->accessibleName() == QStringLiteral("Hosts")) line->setText(QString::fromLatin1(hosts));
    }
    static void expectLocked(const ConnectDialog* at, bool locked) {
        EXPECT_EQ(at->connection().kind,
                  locked ? Connection::Kind::Production : Connection::Kind::Development);
        EXPECT_EQ(at->connection().readOnly, locked);
        EXPECT_EQ(at->options().readOnly, locked);
        EXPECT_EQ(child<QLabel>("care", at)
                      ->text()
                      .startsWith(QStringLiteral(
                          "These servers belong to the saved connection “payments” (production). ")),
                  locked);
    }
    void expectProduction() {
        EXPECT_TRUE(console->session()->readOnly());
        auto* band = child<QLabel>("production", &console->window().connections().current());
        EXPECT_TRUE(band->isVisible());
        EXPECT_EQ(band->text(), QStringLiteral("PRODUCTION \u00b7 payments"));
    }

    QTemporaryDir folder;
    FakeDialer dialer;
    FakeStage stage{dialer};
    std::unique_ptr<Console> console;
};

TEST_F(Production, TheHostsOfALockedConnectionOpenLockedWithOneEnter) {
    openSaved();
    console->closeSession(console->session());
    ConnectDialog* at = dialog(); // its hosts are the newest
    ASSERT_NE(at, nullptr);
    expectLocked(at, true);
    QTest::keyClick(at, Qt::Key_Return);
    ASSERT_TRUE(connected());
    expectProduction();
    EXPECT_EQ(console->saved().rowCount(), 1);
    EXPECT_EQ(console->saved().at(0).hosts, QStringLiteral("10.0.0.1:2181,10.0.0.2:2181"));
}

TEST_F(Production, HostsAreKnownWhileTheyAreTypedAndUnlockedOnPurpose) {
    ConnectDialog* at = dialog();
    ASSERT_NE(at, nullptr);
    expectLocked(at, false);
    typeHosts(at, "10.0.0.2");
    expectLocked(at, true);
    typeHosts(at, "10.0.0.2,");
    EXPECT_TRUE(at->connection().readOnly) << "half typed";
    typeHosts(at, "10.0.0.21");
    expectLocked(at, false);
    typeHosts(at, " 10.0.0.9:2181, 10.0.0.1/app");
    expectLocked(at, true);
    child<QCheckBox>("readOnly", at)->click();
    typeHosts(at, "10.0.0.1/app");
    EXPECT_FALSE(at->options().readOnly);
    EXPECT_TRUE(
        child<QLabel>("care", at)->text().contains(QStringLiteral("Your changes will affect its data")));
    child<QPushButton>("connect", at)->click();
    ASSERT_TRUE(connected());
    EXPECT_FALSE(console->session()->readOnly());
    EXPECT_TRUE(console->window().connections().current().isProduction());
}

TEST_F(Production, HostsGivenAtTheStartOrToTheShellAreKnown) {
    close();
    open(QStringLiteral("10.0.0.2"));
    ASSERT_TRUE(connected());
    expectProduction();
    Session* const first = console->session();
    Q_EMIT console->window().findChild<ShellPanel*>()->connectAsked(QStringLiteral("10.0.0.1:2181"));
    ASSERT_TRUE(wait([&] { return console->session() != first && console->session()->connected(); }));
    expectProduction();
    EXPECT_EQ(console->saved().at(0).hosts, QStringLiteral("10.0.0.1:2181,10.0.0.2:2181"));
}

TEST_F(Production, ByAnotherNameItIsLockedAllTheSame) {
    console->window().connector().open([] {
        Connection alias;
        alias.hosts = QStringLiteral("[::ffff:10.0.0.2]:2181");
        return alias;
    }());
    ASSERT_TRUE(connected());
    EXPECT_TRUE(console->session()->readOnly());
    EXPECT_TRUE(console->window().connections().current().isProduction());
    EXPECT_TRUE(console->window().notices().sentence().contains(QStringLiteral("“payments”")));
}

// By an address that nobody has saved: only the ensemble itself tells whose it is.
TEST_F(Production, ByItsMembersItIsLockedAllTheSame) {
    dialer.inZooKeeper([](FakeZooKeeper& keeper) {
        std::string path = "/zookeeper/config";
        const std::string members = "server.1=10.0.0.2:2888:3888:participant;10.0.0.2:2181\nversion=0";
        ASSERT_EQ(keeper.create(path, members, zk::jute::CreateMode::Persistent, 0, nullptr),
                  zk::jute::ErrorCode::Ok);
    });
    Connection other;
    other.hosts = QStringLiteral("10.0.7.7:2181");
    console->window().connector().open(other);
    ASSERT_TRUE(connected());
    EXPECT_TRUE(console->session()->readOnly()) << "before the members are known";
    EXPECT_TRUE(wait([this] { return console->window().connections().current().isProduction(); }));
    EXPECT_TRUE(console->session()->readOnly());
}

TEST_F(Production, WhatIsOpenWhenItBecomesProductionIsMarkedAndLocked) {
    Connection open;
    open.hosts = QStringLiteral("10.0.5.1:2181");
    console->window().connector().open(open);
    ASSERT_TRUE(connected());
    ASSERT_TRUE(wait([this] { return !console->session()->readOnly(); }));
    open.id = open.name = QStringLiteral("shop & co");
    open.kind = Connection::Kind::Production;
    open.readOnly = true;
    console->saved().put(open);
    EXPECT_TRUE(console->session()->readOnly());
    EXPECT_TRUE(console->window().connections().current().isProduction());
    auto* tabs = child<QTabBar>("connections", &console->window());
    EXPECT_TRUE(tabs->tabText(0).endsWith(QStringLiteral("(production)"))) << tabs->tabText(0).toStdString();
    open.readOnly = false;
    console->saved().put(open);
    EXPECT_TRUE(console->session()->readOnly()) << "the tab was not opened from this entry";
}

TEST_F(Production, AnotherEntryNeverLowersProtectionInTheDialog) {
    Connection trial;
    trial.name = QStringLiteral("trial");
    trial.hosts = QStringLiteral("10.0.3.1:2181");
    console->saved().put(trial);

    ConnectDialog edit({}, &console->saved());
    edit.setConnection(console->saved().at(0));
    typeHosts(&edit, "10.0.3.1:2181");
    EXPECT_EQ(edit.connection().kind, Connection::Kind::Production);
    EXPECT_TRUE(edit.connection().readOnly);
}

TEST_F(Production, EditingTheSshTabKeepsTheProtectionThatWasShown) {
    Connection payments = console->saved().at(0);
    payments.tunnel.on = true;
    payments.tunnel.host = QStringLiteral("10.0.9.1");
    console->saved().put(payments);
    payments.learned = {{payments.hosts}, {QStringLiteral("payments")}};
    console->saved().storeFingerprints(payments);

    Connection entered;
    entered.hosts = QStringLiteral("10.0.3.1:2181");
    entered.tunnel = payments.tunnel;
    ConnectDialog edit({}, &console->saved());
    edit.setConnection(entered);
    typeHosts(&edit, "10.0.0.1:2181");
    expectLocked(&edit, true);

    child<QLineEdit>("tunnelHost", &edit)->setText(QStringLiteral("10.0.9.2"));
    EXPECT_EQ(edit.connection().kind, Connection::Kind::Production);
    EXPECT_TRUE(edit.connection().readOnly);
}

TEST_F(Production, OnlyAnEditOfItsOwnEntryLowersTheProtectionOfATab) {
    Connection own = console->saved().at(0);
    Connection duplicate;
    duplicate.name = QStringLiteral("spare");
    duplicate.hosts = own.hosts;
    duplicate.id = console->saved().put(duplicate);
    openSaved();

    for (const bool isLocked : {false, true}) {
        own.readOnly = isLocked;
        console->saved().put(own);
        EXPECT_EQ(console->session()->readOnly(), isLocked);
    }

    own.hosts = QStringLiteral("10.0.3.1:2181");
    console->saved().put(own);
    duplicate.kind = Connection::Kind::Test;
    console->saved().put(duplicate);
    EXPECT_TRUE(console->session()->readOnly());
    EXPECT_TRUE(console->window().connections().current().isProduction());
}

TEST_F(Production, IsUnlockedWhereItSaysReadOnlyAndLocksItselfAgain) {
    openSaved();
    Session* const session = console->session();
    auto* lock = child<QToolButton>("lock", child<QWidget>("statusline", &console->window()));
    ASSERT_TRUE(lock->isVisible());
    EXPECT_EQ(lock->text(), QStringLiteral("read-only"));
    Q_EMIT lock->menu()->aboutToShow();
    lock->menu()->actions().constFirst()->trigger();
    EXPECT_FALSE(session->readOnly());
    EXPECT_EQ(lock->text(), QStringLiteral("unlocked"));
    EXPECT_TRUE(lock->toolTip().contains(QStringLiteral("until "))) << lock->toolTip().toStdString();
    auto* band = child<QLabel>("production", &console->window().connections().current());
    EXPECT_TRUE(band->text().contains(QStringLiteral("unlocked until "))) << band->text().toStdString();
    const auto write = [&] {
        std::optional<bool> written;
        session->create("/new", "", zk::jute::CreateMode::PersistentSequential, session,
                        [&](const auto& made) { written = bool(made); });
        EXPECT_TRUE(wait([&] { return written.has_value(); }));
        return written.value_or(false);
    };
    EXPECT_TRUE(write());
    session->unlockFor(std::chrono::milliseconds(1));
    EXPECT_TRUE(wait([&] { return session->readOnly(); }));
    EXPECT_FALSE(write());
    EXPECT_EQ(lock->text(), QStringLiteral("read-only"));
}

TEST_F(Production, ASavedConnectionThatBecomesProductionIsLocked) {
    Connection staging;
    staging.name = QStringLiteral("staging");
    staging.hosts = QStringLiteral("10.0.1.1:2181");
    staging.id = console->saved().put(staging);
    console->window().askToConnectTo(staging);
    auto* at = console->window().findChild<ConnectDialog*>();
    ASSERT_NE(at, nullptr);
    EXPECT_FALSE(at->connection().readOnly);
    auto* kind = child<QComboBox>("kind", at);
    kind->setCurrentIndex(kind->findData(int(Connection::Kind::Production)));
    EXPECT_TRUE(at->connection().readOnly);
    const QImage square = child<QComboBox>("colour", at)->itemIcon(0).pixmap(12, 12).toImage();
    EXPECT_EQ(square.pixelColor(6, 6), lightTheme().crashed) << "the colour that its row will have";
    child<QCheckBox>("readOnly", at)->click();
    EXPECT_FALSE(at->connection().readOnly);
    at->reject();
}

TEST_F(Production, WhatIsSavedOfAConnectionHoldsForItself) {
    Connection unlocked = console->saved().at(0);
    unlocked.readOnly = false;
    console->saved().put(unlocked);
    Connection rehearsal = unlocked;
    rehearsal.id = rehearsal.name = QStringLiteral("rehearsal");
    rehearsal.kind = Connection::Kind::Test;
    console->saved().put(rehearsal);
    for (const Connection& each : {unlocked, rehearsal}) {
        console->window().askToConnectTo(each);
        auto* at = console->window().findChild<ConnectDialog*>();
        ASSERT_NE(at, nullptr);
        EXPECT_EQ(at->connection(), each);
        delete at;
    }
}

// Does a line of this colour go across the whole place?
bool isCrossed(QWidget& widget, const QRect& place, const QColor& colour) {
    const QImage picture = widget.grab(place).toImage();
    for (int y = 0; y < picture.height(); ++y) {
        int x = 0;
        while (x < picture.width() && picture.pixelColor(x, y) == colour)
            ++x;
        if (x == picture.width()) return true;
    }
    return false;
}

TEST_F(Production, ProductionsColourAndNameLieOverTabTreeAndStatusBar) {
    const QColor colour = lightTheme().crashed;
    openSaved();
    auto* tabs = child<QTabBar>("connections", &console->window());
    auto* status = child<QWidget>("statusline", &console->window());
    auto* band = child<QLabel>("production", &console->window().connections().current());
    auto* word = child<QLabel>("production", status);
    ASSERT_TRUE(tabs->isVisible()) << "also where it is the only connection";
    EXPECT_EQ(tabs->tabText(0), QStringLiteral("payments (production)"));
    EXPECT_TRUE(isCrossed(*tabs, tabs->tabRect(0), colour));
    ASSERT_TRUE(band->isVisible());
    EXPECT_TRUE(isCrossed(*band, band->rect(), colour));
    EXPECT_EQ(band->mapTo(&console->window(), QPoint()).x(),
              console->window().tree().mapTo(&console->window(), QPoint()).x());
    ASSERT_TRUE(word->isVisible());
    EXPECT_EQ(word->text(), QStringLiteral("PRODUCTION"));
    EXPECT_TRUE(isCrossed(*status, status->rect(), colour));

    Session* const production = console->session();
    zk::client::Options options;
    options.connect.servers = {{"10.0.1.1", 2181}};
    Connection staging;
    staging.hosts = QStringLiteral("10.0.1.1:2181");
    console->connectTo(options, staging);
    ASSERT_TRUE(wait([&] { return console->session() != production && console->session()->connected(); }));
    EXPECT_TRUE(isCrossed(*tabs, tabs->tabRect(0), colour)) << "one sees it before one goes there";
    EXPECT_FALSE(isCrossed(*tabs, tabs->tabRect(1), colour));
    EXPECT_FALSE(word->isVisible());
    EXPECT_FALSE(isCrossed(*status, status->rect(), colour));
    console->closeSession(production);
    EXPECT_FALSE(tabs->isVisible());
}

TEST_F(Production, AnOversizedSettingsFileIsReportedAndLocksConnections) {
    constexpr qint64 kHuge = qint64(3) << 30;
    close();
    console.reset();
    const QString file = folder.filePath(QStringLiteral("vivarium.ini"));
    ASSERT_TRUE(QFile::resize(file, kHuge));
    open(QStringLiteral("10.0.0.2:2181"));
    ASSERT_TRUE(connected());
    EXPECT_TRUE(console->session()->readOnly());
    EXPECT_TRUE(console->window().connections().current().isProduction());
    const QString notice = console->window().notices().sentence();
    EXPECT_TRUE(notice.contains(QStringLiteral("vivarium.ini is larger than the limit of 16 MiB")))
        << notice.toStdString();
    ConnectDialog* at = dialog();
    ASSERT_NE(at, nullptr);
    EXPECT_TRUE(at->connection().readOnly);
    EXPECT_TRUE(child<QLabel>("care", at)->text().contains(QStringLiteral("cannot be read")));
    at->reject();

    const std::string problem = zk::formats::openSubtreeFile(file.toStdString()).problem.english();
    EXPECT_NE(problem.find("is larger than the limit of 1024 MiB"), std::string::npos) << problem;
    close();
    console.reset();
    EXPECT_EQ(QFile(file).size(), kHuge);
    open();
}

TEST_F(Production, TurningOffTheUndoHistoryAppliesToTypedHostsToo) {
    ConnectDialog edit({}, &console->saved());
    edit.setConnection(console->saved().at(0));
    EXPECT_TRUE(edit.connection().keepHistory);
    child<QCheckBox>("keepHistory", &edit)->click();
    console->saved().put(edit.connection());
    EXPECT_FALSE(console->saved().at(0).keepHistory);

    ConnectDialog typed({}, &console->saved());
    EXPECT_TRUE(typed.connection().keepHistory);
    typeHosts(&typed, "10.0.0.2:2181");
    EXPECT_FALSE(typed.connection().keepHistory);
    EXPECT_FALSE(console->saved().recognised(typed.connection()).keepHistory);
}

TEST_F(Production, TheFullestConnectDialogFitsASmallScreen) {
    Connection full = console->saved().at(0);
    full.name = QStringLiteral("copy");
    full.tls.on = full.tunnel.on = true;
    full.tls.verifyHost = false;
    full.sasl.method = Connection::Sasl::Method::Kerberos;
    for (int each = 0; each < 16; ++each)
        full.users += QStringLiteral("user%1").arg(each);
    ConnectDialog at({}, &console->saved(), &console->window());
    at.setConnection(full);
    at.say(QStringLiteral("Enter the passwords: this system has no keychain service."));
    at.show();
    ASSERT_TRUE(QTest::qWaitForWindowExposed(&at));
    for (int page = 0; page < 5; ++page) {
        child<QTabWidget>("pages", &at)->setCurrentIndex(page);
        QCoreApplication::processEvents();
        EXPECT_LE(at.width(), 940);
        EXPECT_LE(at.height(), 500);
    }
}

} // namespace
} // namespace viv::test
