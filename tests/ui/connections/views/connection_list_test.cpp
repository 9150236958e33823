// Tests the lists of connections on the start page and in the sidebar, and their import and export.
#include "ui/connections/views/connection_list_view.h"

#include "tests/ui/support/fake_keychain.h"
#include "tests/ui/support/fake_window.h"
#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/views/command.h"
#include "ui/common/views/notice_bar.h"
#include "ui/common/views/style.h"
#include "ui/connections/models/stored_secrets.h"
#include "ui/connections/views/connect_dialog.h"
#include "ui/connections/views/connection_exchange.h"
#include "ui/connections/views/connection_import_dialog.h"
#include "ui/connections/views/connector.h"
#include "ui/window/views/welcome.h"

#include <QAbstractItemModelTester>
#include <QCheckBox>
#include <QComboBox>
#include <QFileDialog>
#include <QInputDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QTabWidget>

namespace viv::test {
namespace {

struct ListKeychain {
    FakeKeychain keychain;
};

class SavedList : public ListKeychain, public FakeWindow {
  protected:
    SavedList() : FakeWindow({.keychain = &keychain}) {}

    // Saves Production/kafka, Production/orders and Staging/kafka.
    void saveThree() {
        for (const char* path : {"Production/kafka", "Production/orders", "Staging/kafka"}) {
            Connection connection;
            connection.group = QString::fromLatin1(path).section(u'/', 0, 0);
            connection.name = QString::fromLatin1(path).section(u'/', 1);
            connection.hosts = QStringLiteral("10.0.0.%1:2181").arg(ids.size() + 1);
            ids += console->saved().put(connection);
        }
        QCoreApplication::processEvents();
    }

    ConnectionListView& start() { return console->window().browse().welcome().list(); }
    ConnectionListView& sidebar() {
        return *child<ConnectionListView>(&console->window(), "savedConnections");
    }
    QLineEdit* filter() { return child<QLineEdit>(&console->window(), "connectionFilter"); }
    ConnectionTabs& tabs() { return console->window().connections(); }
    QPoint centreOf(int row) { return start().visualRect(start().rows().index(row)).center(); }

    static std::string namesIn(const ConnectionListView& list) {
        QStringList names;
        for (int row = 0; row < list.rows().rowCount(); ++row)
            names += list.rows().at(row).name;
        return names.join(u',').toStdString();
    }

    static void run(QWidget& owner, const char* id) {
        CommandAction* const command = findCommand(owner, id);
        command->refresh();
        command->trigger();
    }

    void drag(int row, const QPoint& to, bool cancels = false) {
        QWidget* const viewport = start().viewport();
        QTest::mousePress(viewport, Qt::LeftButton, {}, centreOf(row));
        QMouseEvent move(QEvent::MouseMove, to, viewport->mapToGlobal(to), Qt::NoButton, Qt::LeftButton, {});
        QCoreApplication::sendEvent(viewport, &move);
        if (cancels) QTest::keyClick(&start(), Qt::Key_Escape);
        QTest::mouseRelease(viewport, Qt::LeftButton, {}, to);
    }

    template <class Dialog>
    Dialog* shown() {
        Dialog* found = nullptr;
        wait([&] { return (found = shownChild<Dialog>(console->window(), nullptr)) != nullptr; });
        return found;
    }

    QStringList ids;
};

TEST_F(SavedList, TypingFiltersAndEnterOpensTheFirstEntry) {
    EXPECT_FALSE(filter()->isVisible()) << "a first start shows the cards";
    const QAbstractItemModelTester tester(&start().rows());
    saveThree();
    EXPECT_EQ(namesIn(start()), "Production,kafka,orders,Staging,kafka");

    const int filterTop = filter()->y();
    QTest::keyClicks(&start(), QStringLiteral("K"));
    QTest::keyClicks(filter(), QStringLiteral("af stag"));
    EXPECT_EQ(namesIn(start()), "Staging,kafka");
    QCoreApplication::processEvents();
    EXPECT_EQ(filter()->y(), filterTop);
    QTest::keyClick(filter(), Qt::Key_Return);
    ASSERT_TRUE(connected());
    EXPECT_EQ(tabs().current().connection().id, ids[2]);
    EXPECT_EQ(child<QLabel>(&console->window(), "connectionName")->text(), u"Staging / kafka ·");

    console->closeSession(console->session());
    EXPECT_EQ(namesIn(start()), "Production,kafka,orders,Staging,kafka");
    EXPECT_GT(start().rows().at(4).usedMs, 0);
}

TEST_F(SavedList, SelectedConnectionsAreMovedAndMarkedTogether) {
    saveThree();
    start().select(ids[1]);
    for (int row = 0; row < 2; ++row) // The range passes over the heading of Staging.
        QTest::keyClick(&start(), Qt::Key_Down, Qt::ShiftModifier);

    run(start(), "saved.markProduction");
    for (const QString& id : ids) {
        EXPECT_EQ(console->saved().find(id)->kind == Connection::Kind::Production, id != ids[0]);
        EXPECT_EQ(console->saved().find(id)->readOnly, id != ids[0]);
    }

    run(start(), "saved.moveToGroup");
    shown<QInputDialog>()->setTextValue(QStringLiteral("Shop"));
    shown<QInputDialog>()->accept();
    EXPECT_EQ(namesIn(start()), "Production,kafka,Shop,orders,kafka");
}

TEST_F(SavedList, AGroupIsRenamedInItsPlaceAndItsMenuHasNoDisabledEntry) {
    saveThree();
    Q_EMIT start().customContextMenuRequested(centreOf(0));
    auto* const menu = shown<QMenu>();
    EXPECT_EQ(menu->actions().size(), 4);
    menu->close();

    run(start(), "saved.renameGroup");
    shown<QInputDialog>()->setTextValue(QStringLiteral(" Live "));
    shown<QInputDialog>()->accept();
    EXPECT_EQ(namesIn(start()), "Live,kafka,orders,Staging,kafka");
}

TEST_F(SavedList, EditingAConnectionWithoutAStoredPasswordShowsNoError) {
    Connection connection;
    connection.name = QStringLiteral("orders");
    connection.hosts = QStringLiteral("10.0.0.1:2181");
    connection.users = {QStringLiteral("jo")};
    Q_EMIT start().editRequested(console->saved().put(connection));

    auto* const dialog = shown<ConnectDialog>();
    EXPECT_EQ(dialog->findChild<QTabWidget*>()->currentIndex(), 0);
    for (const QLabel* label : dialog->findChildren<QLabel*>())
        EXPECT_FALSE(label->isVisible() && label->property("problem").toBool())
            << label->text().toStdString();
}

TEST_F(SavedList, AnImportProposesGroupsAndProductionMarksFromTheNames) {
    const auto file = parseConnectionFile(R"({"servers": [
        {"host": "a:1", "alias": "prod-kafka"}, {"host": "b:1", "alias": "生产-订单"},
        {"host": "c:1", "alias": "pre-prod"}, {"host": "d:1", "alias": "products"},
        {"host": "e:1", "alias": "kafka_DEV2"}, {"host": "localhost", "port": 1, "sshTunnelEnabled": true,
         "sshTunnelConfig": {"sshHost": "bastion", "remoteHost": "127.0.0.1", "remotePort": 2181}}]})",
                                          QStringLiteral("file"));
    ConnectionImportDialog dialog(*file, console->saved(), false, nullptr);
    const auto firstName = [&] {
        return dialog.import().index(0, ConnectionImport::kName).data().toString();
    };
    child<QCheckBox>(&dialog, "proposedGroups")->click();
    EXPECT_EQ(firstName(), u"prod-kafka");
    child<QCheckBox>(&dialog, "proposedGroups")->click();

    dialog.import().apply(nullptr, nullptr, {});
    EXPECT_EQ(namesIn(start()), "products,127.0.0.1:2181 via bastion,Production,prod-kafka,生产-订单,"
                                "Staging,pre-prod,Development,kafka_DEV2");
    for (int row = 0; row < console->saved().rowCount(); ++row)
        EXPECT_EQ(console->saved().at(row).isProtected(), console->saved().at(row).group == u"Production");
}

TEST_F(SavedList, TheSidebarFillsOnlyTheRowOfTheCurrentConnection) {
    saveThree();
    console->window().findChild<Connector*>()->openSaved(ids[0]);
    ASSERT_TRUE(connected());

    const auto isFilled = [this](const QString& id) {
        const ConnectionList& rows = sidebar().rows();
        const QRect row = sidebar().visualRect(rows.index(rows.rowOf(ConnectionList::Row::Kind::Saved, id)));
        const QImage image = sidebar().viewport()->grab().toImage();
        return image.pixelColor(row.right() - 20, row.center().y()) == themeOf(sidebar()).selection;
    };
    sidebar().select(ids[1]);
    EXPECT_TRUE(wait([&] { return isFilled(ids[0]); }));
    EXPECT_FALSE(isFilled(ids[1]));
}

TEST_F(SavedList, RenamingAnOpenConnectionKeepsItsTab) {
    saveThree();
    Connector& connector = *console->window().findChild<Connector*>();
    connector.openSaved(ids[0]);
    ASSERT_TRUE(connected());

    const QSignalSpy logins(&connector, &Connector::ready);
    connector.edit(ids[0]);
    auto* const dialog = shown<ConnectDialog>();
    ASSERT_NE(dialog, nullptr);
    child<QLineEdit>(dialog, "saveAs")->setText(QStringLiteral("events"));
    child<QPushButton>(dialog, "connect")->click();
    EXPECT_TRUE(wait([&] { return tabs().titles() == QStringList{QStringLiteral("events")}; }));
    EXPECT_EQ(logins.size(), 0);
}

TEST_F(SavedList, TypingANameDoesNotMoveTheButtonsOfTheDialog) {
    saveThree();
    ConnectDialog dialog({QStringLiteral("10.0.0.1:2181")}, &console->saved()); // These hosts add a note.
    dialog.show();
    QCoreApplication::processEvents();
    const int unnamed = dialog.sizeHint().height();

    child<QLineEdit>(&dialog, "saveAs")->setText(QStringLiteral("orders"));
    QCoreApplication::processEvents();
    EXPECT_EQ(dialog.sizeHint().height(), unnamed);
}

TEST_F(SavedList, AnOpenDialogDoesNotRemoveProtectionThatWasSetMeanwhile) {
    saveThree();
    for (const int row : {0, 1}) {
        console->window().findChild<Connector*>()->edit(ids[row]);
        auto* const dialog = shown<ConnectDialog>();
        ASSERT_NE(dialog, nullptr);

        Connection elsewhere = *console->saved().find(ids[row]);
        elsewhere.kind = Connection::Kind::Production;
        elsewhere.readOnly = true;
        console->saved().put(elsewhere);

        child<QLineEdit>(dialog, "saveAs")->setText(elsewhere.name += u'2');
        child<QPushButton>(dialog, row == 0 ? "saveOnly" : "connect")->click();
        EXPECT_EQ(*console->saved().find(ids[row]), elsewhere);
    }

    ASSERT_TRUE(connected());
    EXPECT_TRUE(console->session()->readOnly());
}

TEST_F(SavedList, EnterPrefersTheExactName) {
    for (const char* name : {"pulsar-prod", "pulsar"}) {
        Connection connection;
        connection.name = QLatin1String(name);
        connection.hosts = QStringLiteral("10.0.0.%1:2181").arg(ids.size() + 1);
        ids += console->saved().put(connection);
    }
    QCoreApplication::processEvents();

    QTest::keyClicks(filter(), QStringLiteral("Pulsar"));
    QTest::keyClick(filter(), Qt::Key_Return);
    ASSERT_TRUE(connected());
    EXPECT_EQ(tabs().current().connection().id, ids[1]);
}

TEST_F(SavedList, EnterPrefersMatchesAtTheStartOfWords) {
    for (const char* name : {"Shanghai ClickHouse", "US East ClickHouse", "Tokyo ClickHouse"}) {
        Connection connection;
        connection.name = QLatin1String(name);
        connection.hosts = QStringLiteral("10.0.0.%1:2181").arg(ids.size() + 1);
        ids += console->saved().put(connection);
    }
    QCoreApplication::processEvents();

    for (const char* typed : {"US ClickHouse", "clickhouse us", "us"}) {
        filter()->setText(QLatin1String(typed));
        EXPECT_EQ(start().currentIndex().data().toString(), u"US East ClickHouse") << typed;
    }
    QTest::keyClick(filter(), Qt::Key_Return);
    ASSERT_TRUE(connected());
    EXPECT_EQ(tabs().current().connection().id, ids[1]);
}

TEST_F(SavedList, HostsThatMatchNothingConnectDirectly) {
    saveThree();
    QTest::keyClicks(filter(), QStringLiteral("10.0.0.9:2181"));
    EXPECT_EQ(namesIn(start()), "Connect to 10.0.0.9:2181");
    QTest::keyClick(filter(), Qt::Key_Return);
    ASSERT_TRUE(connected());
    EXPECT_EQ(console->saved().rowCount(), 3);

    console->closeSession(console->session());
    ASSERT_EQ(namesIn(start()), "Production,kafka,orders,Staging,kafka,Recent hosts,10.0.0.9:2181");
    Q_EMIT start().activated(start().rows().index(6));
    ASSERT_NE(shown<ConnectDialog>(), nullptr) << "the TLS settings and the lock of recent hosts are unknown";
    shown<ConnectDialog>()->reject();
}

TEST_F(SavedList, AFoldedGroupIsRememberedSharedAndSearched) {
    saveThree();
    QTest::mouseClick(start().viewport(), Qt::LeftButton, {}, centreOf(0));
    reopen();
    EXPECT_EQ(namesIn(start()), "Production,Staging,kafka");

    QTest::keyClicks(filter(), QStringLiteral("orders"));
    QTest::keyClick(filter(), Qt::Key_Return);
    ASSERT_TRUE(connected());
    EXPECT_EQ(namesIn(sidebar()), "Production,Staging,kafka");

    sidebar().setCurrentIndex(sidebar().rows().index(0));
    QTest::keyClick(&sidebar(), Qt::Key_Right);
    EXPECT_EQ(namesIn(sidebar()), "Production,kafka,orders,Staging,kafka");
    EXPECT_EQ(sidebar().rows().at(2).activity, ConnectionList::Row::Activity::Running);
}

TEST_F(SavedList, EntriesMoveByDraggingAndByCommand) {
    saveThree();
    drag(2, centreOf(3), true);
    EXPECT_EQ(namesIn(start()), "Production,kafka,orders,Staging,kafka");
    drag(2, centreOf(1) - QPoint(0, 6));
    EXPECT_EQ(namesIn(start()), "Production,orders,kafka,Staging,kafka");
    drag(1, centreOf(3));
    EXPECT_EQ(namesIn(start()), "Production,kafka,Staging,kafka,orders");

    run(start(), "saved.moveUp");
    run(start(), "saved.moveUp");
    reopen();
    EXPECT_EQ(namesIn(start()), "Production,kafka,Staging,orders,kafka");
}

TEST_F(SavedList, OpeningAnOpenConnectionShowsItsTab) {
    saveThree();
    for (const int index : {0, 2, 0}) {
        console->window().browse().openSaved(ids[index]);
        ASSERT_TRUE(wait([&] { return tabs().current().connection().id == ids[index]; }));
    }
    EXPECT_EQ(tabs().count(), 2);

    run(sidebar(), "saved.newTab");
    ASSERT_TRUE(wait([this] { return tabs().count() == 3; }));
    EXPECT_EQ(tabs().current().connection().id, ids[0]);
}

TEST_F(SavedList, RemovalsSelectANeighbourAndShareOneOffer) {
    saveThree();
    console->window().browse().openSaved(ids[0]);
    ASSERT_TRUE(connected());

    sidebar().select(ids[2]);
    for (int removal = 0; removal < 2; ++removal) {
        run(sidebar(), "connection.remove");
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }
    ASSERT_EQ(console->saved().rowCount(), 1);
    EXPECT_EQ(console->saved().at(0).id, ids[0]);

    console->window().notices().findChild<QPushButton*>()->click();
    EXPECT_EQ(namesIn(sidebar()), "Production,kafka,orders,Staging,kafka");
    EXPECT_FALSE(console->window().notices().sentence().contains(u"removed"));
}

TEST_F(SavedList, UndoInTheListRestoresConnectionsAndNeverReachesTheServer) {
    saveThree();
    console->window().browse().openSaved(ids[0]);
    ASSERT_TRUE(connected());
    console->window().activateWindow();
    sidebar().setFocus();
    ASSERT_TRUE(wait([this] { return sidebar().hasFocus(); }));

    int serverUndos = 0;
    const QObject context;
    QObject::connect(findCommand(console->window().browse(), "changes.undo"), &QAction::triggered, &context,
                     [&serverUndos] { ++serverUndos; });
    for (int removal = 0; removal < 3; ++removal)
        run(sidebar(), "connection.remove");
    ASSERT_EQ(console->saved().rowCount(), 0);

    for (const int expected : {1, 2, 3, 3}) {
        ASSERT_TRUE(sidebar().hasFocus());
        QTest::keyClick(&sidebar(), Qt::Key_Z, Qt::ControlModifier);
        EXPECT_EQ(console->saved().rowCount(), expected);
    }
    EXPECT_EQ(serverUndos, 0);
}

TEST_F(SavedList, CompareOpensASavedConnection) {
    saveThree();
    console->window().browse().openSaved(ids[0]);
    ASSERT_TRUE(connected());
    run(console->window().browse(), "znode.compare");

    auto* to = child<QComboBox>(&console->window(), "compareTo");
    ASSERT_NE(to, nullptr);
    ASSERT_EQ(to->count(), 3);
    to->setCurrentIndex(to->findText(QStringLiteral("Staging / kafka (not open)")));
    ASSERT_TRUE(wait([&] { return tabs().count() == 2 && to->currentIndex() == 1; }));
    EXPECT_EQ(tabs().current().connection().id, ids[2]);
    EXPECT_EQ(child<QComboBox>(&console->window(), "compareFrom")->currentIndex(), 0);
    to->window()->close();
}

TEST_F(SavedList, ThePrettyZooFileIsOfferedOnceAndExportedWithoutPasswords) {
    const auto restore = qScopeGuard([home = qgetenv("HOME")] { qputenv("HOME", home); });
    qputenv("HOME", folder.path().toLocal8Bit());
    if (QDir::homePath() != folder.path()) GTEST_SKIP() << "This system ignores HOME.";

    QDir(folder.path()).mkdir(QStringLiteral(".prettyZoo"));
    QFile file(folder.filePath(QStringLiteral(".prettyZoo/prettyZoo.cfg")));
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write(
        R"({"servers": [{"host": "10.0.0.1", "port": 2181, "alias": "a", "aclList": ["digest:jo:hunter2"]},
                               {"host": "10.0.0.2", "port": 2181}]})");
    file.close();

    reopen();
    const auto offer = [this] { return shownChild<QLabel>(console->window(), "importOffer"); };
    ASSERT_TRUE(wait([&] { return offer() != nullptr; }));
    EXPECT_EQ(offer()->text(), u"PrettyZoo has 2 saved connections on this computer.");
    press("acceptImportOffer");
    auto* dialog = shown<ConnectionImportDialog>();
    ASSERT_NE(dialog, nullptr);
    EXPECT_FALSE(dialog->storesPasswords());
    child<QCheckBox>(dialog, "storePasswords")->click();
    press("markProduction");
    dialog->import().setData(dialog->import().index(1, 0), int(Qt::Unchecked), Qt::CheckStateRole);
    press("importConnections");

    ASSERT_EQ(console->saved().rowCount(), 1);
    EXPECT_TRUE(console->saved().at(0).kind == Connection::Kind::Production &&
                console->saved().at(0).readOnly);
    EXPECT_EQ(console->session(), nullptr);
    EXPECT_EQ(offer(), nullptr);

    console->window().browse().openSaved(console->saved().at(0).id);
    ASSERT_TRUE(connected());
    EXPECT_EQ(console->session()->options().identities.at(0).auth, "jo:hunter2");
    EXPECT_EQ(child<QLabel>(&console->window(), "connectionAccess")->text(), u"· login: jo");

    run(sidebar(), "saved.export");
    press("exportConnections");
    auto* files = shown<QFileDialog>();
    ASSERT_NE(files, nullptr);
    QFile exported(folder.filePath(QStringLiteral("team.json")));
    child<QLineEdit>(files, "fileNameEdit")->setText(folder.filePath(QStringLiteral("team")));
    static_cast<QDialog*>(files)->accept();
    ASSERT_TRUE(wait([&] { return exported.exists(); }));
    ASSERT_TRUE(exported.open(QIODevice::ReadOnly));
    const QByteArray text = exported.readAll();
    EXPECT_TRUE(text.contains("\"jo\"") && !text.contains("hunter2")) << text.toStdString();
}

TEST_F(SavedList, AnImportShowsAnUnprotectedCopyFirstAndOffersOnlyExistingPasswords) {
    saveThree();
    ConnectionFile file;
    file.entries.resize(2);
    file.entries[0].connection.name = QStringLiteral("new");
    file.entries[0].connection.hosts = QStringLiteral("10.0.0.9:2181");
    file.entries[0].digestPasswords.insert(QStringLiteral("jo"), QStringLiteral("secret"));
    file.entries[1].connection = console->saved().at(0);
    file.entries[1].connection.kind = Connection::Kind::Production;

    auto* const dialog = new ConnectionImportDialog(file, console->saved(), true, &console->window());
    dialog->open();
    EXPECT_TRUE(child<QLabel>(dialog, "importDetails")->text().startsWith(u"Warning: It is a production"));

    const auto* const passwords = child<QCheckBox>(dialog, "storePasswords");
    EXPECT_TRUE(passwords->isVisible());
    dialog->import().setData(dialog->import().index(0, 0), int(Qt::Unchecked), Qt::CheckStateRole);
    EXPECT_FALSE(passwords->isVisible());
    dialog->reject();
}

TEST_F(SavedList, AnImportedSshPasswordIsNotKeptForAnotherAccount) {
    Connection before;
    before.id = QStringLiteral("far");
    before.keepSecrets = before.tunnel.on = true;
    before.tunnel.host = QStringLiteral("bastion");
    storeSshPassword(keychain, before, QStringLiteral("secret"), console.get(), [](const QString&) {});
    ASSERT_TRUE(wait([this] { return keychain.secrets.size() == 1; }));

    Connection after = before;
    after.tunnel.port = 2222;
    updateSecrets(keychain, &before, after, {}, {}, console.get(), [](const QString&) {});
    EXPECT_TRUE(wait([this] { return keychain.secrets.size() == 0; }));
}

TEST_F(SavedList, TlsPathsMayStartInTheHomeDirectory) {
    Connection secure;
    secure.hosts = QStringLiteral("10.0.0.1:2281");
    secure.tls.on = true;
    secure.tls.certificate = QStringLiteral("~/client.pem");
    EXPECT_EQ(optionsOf(secure).value().tls->keyStore.location,
              QDir::homePath().toStdString() + "/client.pem");
}

TEST_F(SavedList, AnUnreadableFileIsReported) {
    console->window().findChild<ConnectionExchange*>()->importFile(folder.filePath(QStringLiteral("absent")));
    EXPECT_TRUE(wait([this] { return console->window().notices().sentence().contains(u"absent"); }));
}

} // namespace
} // namespace viv::test
