#include "ui/connections/models/connections.h"

#include "ui/common/models/settings.h"
#include "ui/connections/models/secrets.h"

#include <gtest/gtest.h>

#include <QAbstractItemModelTester>
#include <QDir>
#include <QFile>
#include <QTemporaryDir>

namespace viv {
namespace {

class ConnectionsTest : public testing::Test {
  protected:
    static Connection named(const char* name, const char* group = "") {
        Connection made;
        made.name = QString::fromUtf8(name);
        made.group = QString::fromUtf8(group);
        made.hosts = QStringLiteral("zk1:2181,zk2:2181/app");
        return made;
    }
    static QStringList names(const Connections& of) {
        QStringList all;
        for (int row = 0; row < of.rowCount(); ++row)
            all += of.at(row).name;
        return all;
    }

    QTemporaryDir folder;
};

TEST_F(ConnectionsTest, LiveFromOneStartToTheNext) {
    Connection whole = named("payments", "shop");
    whole.notes = QStringLiteral("call Ann first; \"quotes\", 节点");
    whole.users = {QStringLiteral("admin"), QStringLiteral("a, b")};
    whole.keepSecrets = true;
    whole.keepHistory = false;
    whole.tls = {true, QStringLiteral("/t.pem"), QStringLiteral("/c.pem"), QStringLiteral("/k.pem"), false};
    whole.tunnel = {true, QStringLiteral("jump"), QStringLiteral("jo"), QStringLiteral("/id"), 2222};
    whole.kind = Connection::Kind::Production;
    whole.colour = 3;
    whole.timeoutSeconds = 12;
    whole.readOnly = true;
    {
        QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
        Connections connections(settings);
        whole.id = connections.put(whole);
        connections.put(named("another"));
    }
    QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    const Connections again(settings);
    ASSERT_EQ(again.rowCount(), 2);
    EXPECT_EQ(*again.find(whole.id), whole);
}

TEST_F(ConnectionsTest, OnlyAConsoleThatHasSeenProtectionCanRemoveIt) {
    QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    Connections ours(settings), theirs(settings);
    std::vector<Connection> variants;
    for (const auto kind :
         {Connection::Kind::Development, Connection::Kind::Test, Connection::Kind::Production})
        for (const bool isStrict : {false, true}) {
            Connection& one = variants.emplace_back(named("payments"));
            one.id = one.name;
            one.kind = kind;
            one.readOnly = isStrict;
            one.keepHistory = !isStrict;
        }

    for (const Connection& seen : variants)
        for (const Connection& stored : variants)
            for (const Connection& edited : variants) {
                theirs.remove(stored.id);
                theirs.put(stored);
                ours.put(edited, &seen);

                const Connection& saved = *ours.find(edited.id);
                EXPECT_EQ(saved.kind,
                          stored.kind == seen.kind ? edited.kind : std::max(edited.kind, stored.kind));
                EXPECT_EQ(saved.readOnly, edited.readOnly || (stored.readOnly && !seen.readOnly));
                EXPECT_EQ(saved.keepHistory, !saved.readOnly);
            }
}

// What another process writes, written by hand: within one process all QSettings of a file share what they
// know.
void writeElsewhere(const QString& file, const QByteArray& text) {
    QFile all(file);
    ASSERT_TRUE(all.open(QIODevice::WriteOnly) && all.write(text) == text.size());
}

TEST_F(ConnectionsTest, WhatAnotherWindowSavedStays) {
    const QString file = folder.filePath(QStringLiteral("settings.ini"));
    QSettings settings(file, QSettings::IniFormat);
    Connections connections(settings);
    connections.put(named("first"));
    writeElsewhere(file, "[connections]\n1\\name=Prod\n1\\hosts=10.0.0.1:2181\n1\\kind=production\n"
                         "1\\readOnly=true\n2\\name=first\n2\\hosts=changed:2181\nsize=2\n");
    connections.put(named("Dev"));
    const auto saved = [&](const char* name) { return *connections.find(QString::fromLatin1(name)); };
    ASSERT_EQ(connections.rowCount(), 3);
    EXPECT_EQ(saved("first").hosts, QStringLiteral("changed:2181")) << "only one's own entry is written";
    EXPECT_TRUE(saved("Prod").readOnly);
    QFile written(file);
    ASSERT_TRUE(written.open(QIODevice::ReadOnly));
    const QByteArray text = written.readAll();
    for (const char* each : {"Dev", "Prod", "changed:2181"})
        EXPECT_TRUE(text.contains(each)) << each;
    writeElsewhere(file, "[connections]\nsize=0\n");
    settings.sync();
    int told = 0;
    QObject::connect(&connections, &Connections::changed, [&told] { ++told; });
    connections.readAgain();
    connections.readAgain();
    EXPECT_EQ(connections.rowCount(), 0);
    EXPECT_EQ(told, 1);
}

TEST_F(ConnectionsTest, SaysWhenTheDiskDoesNotTakeThem) {
    ASSERT_TRUE(QDir(folder.path()).mkdir(QStringLiteral("gone")));
    const QString file = folder.filePath(QStringLiteral("gone/settings.ini"));
    QSettings settings(file, QSettings::IniFormat);
    Connections connections(settings);
    int refused = 0;
    QObject::connect(&connections, &Connections::notKept, [&refused] { ++refused; });
    connections.put(named("kept"));
    EXPECT_EQ(refused, 0);
    ASSERT_TRUE(QDir(folder.filePath(QStringLiteral("gone"))).removeRecursively());
    writeElsewhere(folder.filePath(QStringLiteral("gone")), "no folder any more");
    const QString lost = connections.put(named("lost"));
    EXPECT_EQ(refused, 1);
    EXPECT_NE(connections.find(lost), nullptr) << "until the end it is there";
    ASSERT_TRUE(QFile::remove(folder.filePath(QStringLiteral("gone"))));
    connections.put(named("later"));
    EXPECT_EQ(refused, 1) << "there is room again";
    QFile written(file);
    ASSERT_TRUE(written.open(QIODevice::ReadOnly));
    EXPECT_TRUE(written.readAll().contains("lost"));
}

TEST_F(ConnectionsTest, AServerIsKnownByEachOfItsNames) {
    QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    Connections connections(settings);
    Connection production = named("payments");
    production.hosts = QStringLiteral("vm:21000");
    production.kind = Connection::Kind::Production;
    connections.put(production);
    Connection other = named("");
    other.hosts = QStringLiteral("10.1.2.3:21000");
    EXPECT_EQ(connections.sharingServers(other), nullptr);
    connections.names().learn(QStringLiteral("VM"),
                              {QStringLiteral("10.1.2.3"), QStringLiteral("127.0.0.1")});
    bool known = false;
    connections.lookUp(other, [&known] { known = true; });
    ASSERT_TRUE(known) << "an address and a name that is known need no name server";
    ASSERT_NE(connections.sharingServers(other), nullptr);
    for (const char* hosts : {"127.0.0.1:21000", "localhost:21000", "[::1]:21000"}) {
        other.hosts = QString::fromLatin1(hosts);
        EXPECT_NE(connections.sharingServers(other), nullptr) << hosts;
    }
    other.hosts = QStringLiteral("10.1.2.3:21001");
    EXPECT_EQ(connections.sharingServers(other), nullptr);
}

TEST_F(ConnectionsTest, KeepTheUsersOrderWithContiguousGroups) {
    QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    Connections connections(settings);
    const QAbstractItemModelTester tester(&connections,
                                          QAbstractItemModelTester::FailureReportingMode::Fatal);
    const auto order = [&] { return names(Connections(settings)).join(u' ').toStdString(); };

    const QString b = connections.put(named("b", "shop")), y = connections.put(named("y", "bank")),
                  z = connections.put(named("z")), a = connections.put(named("a", "shop"));
    EXPECT_EQ(order(), "z b a y");
    connections.move(a, QStringLiteral("shop"), b);
    EXPECT_EQ(order(), "z a b y");
    connections.move(z, QStringLiteral("shop"), {});
    EXPECT_EQ(order(), "a b z y");

    connections.put(named("b", "bank"));
    EXPECT_EQ(order(), "a b z y b") << "a name replaces nothing";
    EXPECT_EQ(connections.labelOf(*connections.find(b)), u"shop / b");
    connections.remove(y);
    connections.remove(QStringLiteral("z"));
    EXPECT_EQ(order(), "a b z b");
}

TEST_F(ConnectionsTest, ThoseOfAnEarlierVersionKeepTheirOrderLocksAndKeychainItems) {
    const QString file = folder.filePath(QStringLiteral("settings.ini"));
    writeElsewhere(file, "[connections]\n1\\name=shop\n1\\hosts=a:2181\n1\\kind=production\n"
                         "2\\name=bank\n2\\hosts=b:2181\n3\\name=shop\n3\\hosts=c:2181\nsize=3\n");
    Settings settings(file);
    Connections first(settings.file()), second(settings.file());
    EXPECT_EQ(names(first).join(u' '), u"bank shop shop");

    Connection renamed = first.at(1);
    renamed.name = QStringLiteral("store");
    first.put(renamed);
    second.remove(second.at(2).id);

    first.readAgain();
    ASSERT_EQ(names(first).join(u' '), u"bank store");
    EXPECT_TRUE(first.at(1).readOnly);
    EXPECT_EQ(inKeychain(first.at(1), passwordOf(QStringLiteral("jo"))), u"shop (a:2181)/digest/jo");
}

TEST_F(ConnectionsTest, ATabKeepsItsLabelOnlyWhileItLeadsToTheSameTree) {
    QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    Connections connections(settings);
    const Connection tab = *connections.find(connections.put(named("staging")));
    const auto labelAfterEdit = [&](const char* hosts, const char* sshHost = "") {
        Connection edited = tab;
        edited.name = QStringLiteral("sandbox");
        edited.hosts = QLatin1String(hosts);
        edited.tunnel.host = QLatin1String(sshHost);
        edited.tunnel.on = !edited.tunnel.host.isEmpty();
        connections.put(edited);
        return connections.relabelled(tab).name.toStdString();
    };

    EXPECT_EQ(labelAfterEdit("zk1:2181,zk2:2181,zk3:2181/app"), "sandbox");
    EXPECT_EQ(labelAfterEdit("other:2181/app"), "");
    EXPECT_EQ(labelAfterEdit("zk1:2181,zk2:2181/other"), "");
    EXPECT_EQ(labelAfterEdit("zk1:2181,zk2:2181/app", "jump"), "");
}

// How one comes to the same servers: hosts as they are typed.
TEST_F(ConnectionsTest, ServersAreKnownHoweverTheyAreWritten) {
    QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    Connections connections(settings);
    Connection payments = named("payments");
    payments.kind = Connection::Kind::Production;
    payments.readOnly = true;
    payments.colour = 3;
    connections.put(payments);
    const auto typed = [&](const char* hosts) {
        Connection one;
        one.hosts = QString::fromLatin1(hosts);
        return connections.recognised(one);
    };
    for (const char* hosts :
         {"zk1:2181", "zk1:2181,", "zk2", " ZK1 , other:2181", "other,zk2:2181/elsewhere"}) {
        const Connection one = typed(hosts);
        EXPECT_EQ(one.hosts, QString::fromLatin1(hosts));
        EXPECT_EQ(one.kind, payments.kind) << hosts;
        EXPECT_TRUE(one.readOnly) << hosts;
        EXPECT_EQ(one.colour, 3) << hosts;
        EXPECT_EQ(one.name, QString()) << "another part of the tree";
    }
    EXPECT_EQ(typed("zk2/app").name, payments.name);
    for (const char* hosts : {"zk1:2182", "zk11", "zk1:", ""})
        EXPECT_EQ(typed(hosts).kind, Connection::Kind::Development) << hosts;
}

TEST_F(ConnectionsTest, OfSeveralTheOneThatNeedsMostCareCounts) {
    QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    Connections connections(settings);
    Connection one = named("a");
    connections.put(one);
    one.name = QStringLiteral("b");
    one.kind = Connection::Kind::Production;
    connections.put(one);
    one.name = QStringLiteral("c");
    one.readOnly = true;
    connections.put(one);
    one.name = QStringLiteral("d");
    one.kind = Connection::Kind::Test;
    connections.put(one);
    EXPECT_EQ(connections.sharingServers(one)->name, QStringLiteral("c"));
}

TEST_F(ConnectionsTest, AnotherEnsembleAtTheSameAddressDoesNotEndTheProtectionOfTheFirst) {
    QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    Connections connections(settings);
    Connection production = named("production");
    production.kind = Connection::Kind::Production;
    connections.put(production);

    const auto reaching = [](Connection route, const char* ensemble) {
        route.learned = {{route.hosts}, {QString::fromLatin1(ensemble)}};
        return route;
    };
    const auto protectedEnsembles = [&] {
        Connection forward;
        forward.hosts = QStringLiteral("localhost:9");
        std::string found;
        for (const char* ensemble : {"a", "b", "c"})
            if (connections.sharingServers(reaching(forward, ensemble)) != nullptr) found += ensemble;
        return found;
    };

    EXPECT_TRUE(connections.storeFingerprints(reaching(production, "a")));
    for (const char* other : {"b", "b", "c"})
        EXPECT_FALSE(connections.storeFingerprints(reaching(production, other))) << other;
    EXPECT_EQ(protectedEnsembles(), "abc");

    EXPECT_TRUE(connections.storeFingerprints(reaching(production, "a")));
    EXPECT_EQ(protectedEnsembles(), "a");

    connections.acceptEnsemble(reaching(production, "b"));
    EXPECT_TRUE(connections.storeFingerprints(reaching(production, "b")));
    EXPECT_EQ(protectedEnsembles(), "b");
}

TEST_F(ConnectionsTest, BehindATunnelLoopbackIsAnotherMachine) {
    QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    Connections connections(settings);
    Connection far = named("far");
    far.hosts = QStringLiteral("localhost:2181,zk1:2181");
    far.tunnel.on = true;
    far.tunnel.host = QStringLiteral("jump");
    connections.put(far);
    Connection typed;
    typed.hosts = QStringLiteral("127.0.0.1:2181");
    EXPECT_EQ(connections.sharingServers(typed), nullptr);
    typed.tunnel = far.tunnel;
    EXPECT_NE(connections.sharingServers(typed), nullptr);
    typed.tunnel.on = false;
    typed.hosts = QStringLiteral("zk1");
    EXPECT_NE(connections.sharingServers(typed), nullptr) << "reached without the tunnel, but the same";
}

TEST_F(ConnectionsTest, AnAddressIsTheSameServerUnlessItIsBehindTwoDifferentSshHosts) {
    const QString jump = QStringLiteral("jump");
    const std::vector<Connection::Tunnel> tunnels{{},
                                                  {true, jump, {}, {}, 0},
                                                  {true, jump, {}, {}, 2201},
                                                  {true, jump, QStringLiteral("jo"), {}, 2201},
                                                  {true, QStringLiteral("other"), {}, {}, 0}};
    QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    Connections connections(settings);
    Connection production = named("production");
    production.hosts = QStringLiteral("192.168.1.10:2181");
    production.kind = Connection::Kind::Production;

    for (const Connection::Tunnel& savedTunnel : tunnels) {
        production.tunnel = savedTunnel;
        production.id = connections.put(production);
        production.learned = {{production.hosts}, {QStringLiteral("production")}};
        connections.storeFingerprints(production);

        for (const Connection::Tunnel& tunnel : tunnels) {
            Connection open;
            open.hosts = production.hosts;
            open.tunnel = tunnel;
            open.learned = {{open.hosts}, {QStringLiteral("sandbox")}};
            EXPECT_EQ(connections.storeFingerprints(open), tunnel != savedTunnel);
            const bool areOtherNetworks = tunnel.on && savedTunnel.on && tunnel.host != savedTunnel.host;
            EXPECT_EQ(connections.sharingServers(open) == nullptr, areOtherNetworks);

            connections.acceptEnsemble(production);
            open.learned = production.learned;
            EXPECT_NE(connections.sharingServers(open), nullptr);
        }
    }
}

TEST_F(ConnectionsTest, AnotherSshHostIsProtectedUntilFingerprintsShowAnotherEnsemble) {
    QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    Connections connections(settings);
    Connection production = named("production");
    production.hosts = QStringLiteral("192.168.1.10:2181");
    production.kind = Connection::Kind::Production;
    production.tunnel = {true, QStringLiteral("jump"), {}, {}, 0};
    production.id = connections.put(production);

    const auto isProtected = [&](const Connection::Learned& learned) {
        Connection open;
        open.hosts = production.hosts;
        open.tunnel = {true, QStringLiteral("jump.example.org"), {}, {}, 0};
        open.learned = learned;
        return connections.sharingServers(open) != nullptr;
    };
    const Connection::Learned sandbox{{production.hosts}, {QStringLiteral("sandbox")}};
    EXPECT_TRUE(isProtected({}));
    EXPECT_TRUE(isProtected(sandbox)) << "The saved connection has never been opened.";

    production.learned = {{production.hosts}, {QStringLiteral("production")}};
    connections.storeFingerprints(production);
    EXPECT_TRUE(isProtected(production.learned));
    EXPECT_TRUE(isProtected({{production.hosts}, {}})) << "No top-level znode is readable.";
    EXPECT_FALSE(isProtected(sandbox));
}

TEST_F(ConnectionsTest, AnUnknownKindIsHandledWithCare) {
    QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    settings.beginWriteArray(QStringLiteral("connections"), 1);
    settings.setArrayIndex(0);
    settings.setValue(QStringLiteral("name"), QStringLiteral("one"));
    settings.setValue(QStringLiteral("hosts"), QStringLiteral("zk1:2181"));
    settings.setValue(QStringLiteral("kind"), QStringLiteral("staging"));
    settings.endArray();
    const Connections connections(settings);
    EXPECT_EQ(connections.at(0).kind, Connection::Kind::Production);
    EXPECT_TRUE(connections.at(0).readOnly);
}

} // namespace
} // namespace viv
