// Tests the formats of connection files, and what an import may change.
#include "ui/connections/models/connection_import.h"

#include "tests/seeds.h"
#include "tests/ui/support/fake_keychain.h"
#include "ui/connections/models/connection_text.h"
#include "ui/connections/models/secrets.h"

#include <gtest/gtest.h>

#include <QAbstractItemModelTester>
#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>

#include <random>

namespace viv::test {
namespace {

ConnectionFile parsedConnections(std::string_view text) {
    const auto file = parseConnectionFile(text, QStringLiteral("file"));
    EXPECT_TRUE(file) << text;
    return file ? *file : ConnectionFile();
}

ConnectionFile::Entry onlyOwnEntry(const std::string& object) {
    return parsedConnections(R"({"format": "vivarium-connections", "version": 1, "connections": [)" + object +
                             "]}")
        .entries.at(0);
}

TEST(ConnectionFiles, AnExportIsReadBackWithoutItsId) {
    Connection full;
    full.name = QStringLiteral("订单 \"eu\"");
    full.group = QStringLiteral("Shop");
    full.notes = QStringLiteral("one\ntwo");
    full.hosts = QStringLiteral("zk1:2181,[::1]:2182/orders");
    full.users = {QStringLiteral("jo"), QStringLiteral("ann")};
    full.kind = Connection::Kind::Production;
    full.colour = 2;
    full.timeoutSeconds = 12;
    full.readOnly = true;
    full.keepHistory = false;
    full.tls = {
        true, QStringLiteral("/etc/ca.pem"), QDir::home().filePath(QStringLiteral("me.pem")), {}, false};
    full.tunnel = {true, QStringLiteral("bastion"), QStringLiteral("CORP\\jo"), QStringLiteral("/k"), 2222};
    full.sasl = {.method = Connection::Sasl::Method::Kerberos, .principal = QStringLiteral("jo@CORP")};

    Connection saved = full;
    saved.id = QStringLiteral("private-id");
    saved.keepSecrets = true;
    const QByteArray text = exportedConnections({saved});
    EXPECT_FALSE(text.contains("private-id"));
    EXPECT_TRUE(text.contains("~/me.pem"));

    const ConnectionFile::Entry entry = parsedConnections(text.toStdString()).entries.at(0);
    EXPECT_EQ(entry.problem.toStdString(), "");
    EXPECT_EQ(entry.connection, full);
    EXPECT_TRUE(entry.warning.contains(u"does not verify"));
}

TEST(ConnectionFiles, PrettyZooHasOldEntriesAndTunnels) {
    const ConnectionFile file = parsedConnections(R"({"fontConfig": {"fontSize": 14}, "servers": [
        {"host": "old:2182", "aclList": ["", "digest:jo:a:b", "nonsense"]},
        {"host": "::1", "port": "2183", "alias": " six ", "connectionConfig": {"sessionTimeout": 6500},
         "sshTunnelEnabled": false, "sshTunnelConfig": {"sshHost": "unused", "password": "unused"}},
        {"host": "localhost", "port": 12181, "sshTunnelEnabled": true, "sshTunnelConfig": {"sshHost": "bastion",
         "sshPort": 2222, "sshUsername": "ops", "password": "pw", "remoteHost": "10.0.0.7", "remotePort": 2181}},
        {"host": "localhost", "port": 12181, "sshTunnelEnabled": true},
        {"host": "zk", "port": 70000}]})");
    ASSERT_EQ(file.entries.size(), 5U);

    EXPECT_EQ(file.entries[0].connection.name, u"old:2182");
    EXPECT_EQ(file.entries[0].digestPasswords.value(QStringLiteral("jo")), u"a:b");
    EXPECT_FALSE(file.entries[0].warning.isEmpty());

    EXPECT_EQ(file.entries[1].connection.name, u"six");
    EXPECT_EQ(file.entries[1].connection.hosts, u"[::1]:2183");
    EXPECT_EQ(file.entries[1].connection.timeoutSeconds, 7);
    EXPECT_TRUE(file.entries[1].sshPassword.isEmpty());

    EXPECT_EQ(file.entries[2].connection.hosts, u"10.0.0.7:2181");
    EXPECT_EQ(file.entries[2].connection.tunnel,
              (Connection::Tunnel{true, QStringLiteral("bastion"), QStringLiteral("ops"), {}, 2222}));
    EXPECT_EQ(file.entries[2].sshPassword, u"pw");

    for (std::size_t index = 0; index < file.entries.size(); ++index)
        EXPECT_EQ(file.entries[index].problem.isEmpty(), index < 3) << index;
}

TEST(ConnectionFiles, PrettyZooAppendsItsPortToTheLastServer) {
    for (const unsigned seed : zk::test::SeedRange(100)) {
        std::mt19937 random(seed);
        const auto port = [&] { return std::to_string(2181 + random() % 3); };
        std::string hosts;
        for (auto others = random() % 4; others > 0; --others)
            hosts += "zk" + std::to_string(others) + (random() % 2 == 0 ? ":" + port() : "") + ",";
        hosts += random() % 2 == 0 ? "last" : "[::1]";
        const std::string appended = port();

        const ConnectionFile file =
            parsedConnections(R"({"servers": [{"host": ")" + hosts + R"(", "port": )" + appended + "}]}");
        EXPECT_EQ(file.entries.at(0).connection.hosts.toStdString(), hosts + ":" + appended);
    }

    const ConnectionFile file =
        parsedConnections(R"({"servers": [{"host": "a:1", "port": 2}, {"host": "a:1", "port": 1}]})");
    EXPECT_TRUE(file.entries.at(0).warning.contains(u"Port 2 is ignored"));
    EXPECT_TRUE(file.entries.at(1).warning.isEmpty());
}

TEST(ConnectionFiles, TlsSettingsAreImportedOrReported) {
    const Connection::Tls expected{true, QStringLiteral("/ca.jks"), QStringLiteral("/jo.p12"), {}, true};
    const std::string stores = "hosts=a\ntruststoreLocation=/ca.jks\nkeystoreLocation=/jo.p12\n";
    const ConnectionFile::Entry secure = parsedConnections(stores + "clientSecure=TRUE").entries.at(0);
    EXPECT_EQ(secure.connection.tls, expected);
    EXPECT_TRUE(secure.problem.isEmpty() && secure.warning.isEmpty());
    EXPECT_FALSE(parsedConnections(stores + "clientSecure=false").entries.at(0).connection.tls.on);
    EXPECT_TRUE(parsedConnections("hosts=a\nuseSSL=true").entries.at(0).warning.contains(u"usessl"));

    const QTemporaryDir folder;
    const auto write = [&](const char* name, const char* text) {
        QFile file(folder.filePath(QLatin1String(name)));
        EXPECT_TRUE(file.open(QIODevice::WriteOnly) && file.write(text) > 0);
        return file.fileName();
    };
    const QString prettyZoo = write("prettyZoo.cfg", R"({"servers": [{"host": "a", "port": 2281}]})");
    EXPECT_FALSE(readConnectionFile(prettyZoo).value().entries.at(0).connection.tls.on);
    write("zookeeper.properties", "zookeeper.client.secure=true\nzookeeper.ssl.trustStore.location=/ca.jks\n"
                                  "zookeeper.ssl.keyStore.location=/jo.p12\n");
    EXPECT_EQ(readConnectionFile(prettyZoo).value().entries.at(0).connection.tls, expected);
}

TEST(ConnectionFiles, ZooInspectorHasOneConnectStringOrSeveral) {
    const ConnectionFile file =
        parsedConnections("#Default connection\nhosts=a\\:1, b\\:2/x c\\:3\ntimeout=5000\n"
                          "authScheme=digest\nauthData=jo\\:secret\n");
    ASSERT_EQ(file.entries.size(), 2U);
    EXPECT_EQ(file.entries[0].connection.hosts, u"a:1,b:2/x");
    EXPECT_EQ(file.entries[1].connection.hosts, u"c:3");
    EXPECT_EQ(file.entries[1].connection.timeoutSeconds, 5);
    EXPECT_EQ(file.entries[1].digestPasswords.value(QStringLiteral("jo")), u"secret");
}

TEST(ConnectionFiles, NothingBecomesAnOptionOrACommandOfSsh) {
    for (const char* key : {"host", "user"})
        for (const char* word :
             {"-oProxyCommand=x", " -v", "jo@-v", "a b", "a\nb", "`id`", "$(id)", "a;b", "a\\"}) {
            QJsonObject ssh{{QStringLiteral("host"), QStringLiteral("bastion")}};
            ssh[QLatin1String(key)] = QLatin1String(word);
            const QJsonObject entry{{QStringLiteral("hosts"), QStringLiteral("zk:2181")},
                                    {QStringLiteral("ssh"), ssh}};
            EXPECT_TRUE(onlyOwnEntry(QJsonDocument(entry).toJson().toStdString()).problem.contains(u"SSH"))
                << word;
        }

    for (const std::string hosts : {"-v", "docker:--help", "kubernetes:-n.x@y", "a b"})
        EXPECT_FALSE(onlyOwnEntry(R"({"hosts": ")" + hosts + "\"}").problem.isEmpty()) << hosts;
}

TEST(ConnectionFiles, AMistakeNeverRemovesASafeguard) {
    for (const std::string member :
         {R"("enviroment": "production")", R"("environment": "prod")", R"("tls": true)",
          R"("readOnly": "yes")", R"("sasl": {})", R"("ssh": {"hostname": "b"})"})
        EXPECT_FALSE(onlyOwnEntry(R"({"hosts": "zk:2181", )" + member + "}").problem.isEmpty()) << member;
}

TEST(ConnectionFiles, AnUnusableFileIsRejectedWithItsCause) {
    std::string many = R"({"servers": [{})";
    for (int count = 0; count < 1000; ++count)
        many += ",{}";

    const std::pair<std::string, const char*> cases[] = {
        {"", "is not a file of connections"},
        {"clientPort=2181", "is not a file of connections"},
        {"{\n\"servers\": [\n}", "line 3"},
        {"// Comment\n{\"servers\": []}", "line 1"},
        {R"({"servers": []})", "no connections"},
        {R"({"format": "vivarium-connections", "version": 2, "connections": []})", "version 1"},
        {many + "]}", "more than"}};
    for (const auto& [text, cause] : cases) {
        const auto file = parseConnectionFile(text, QStringLiteral("file"));
        ASSERT_FALSE(file) << cause;
        EXPECT_NE(file.error().message().find(cause), std::string::npos) << file.error().message();
    }
}

TEST(ConnectionFiles, JsonInAnotherEncodingIsRefused) {
    const QTemporaryDir folder;
    const auto readWithAlias = [&folder](const QByteArray& alias) {
        QFile file(folder.filePath(QStringLiteral("export")));
        EXPECT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(R"({"servers": [{"host": "zk:2181", "alias": ")" + alias + "\"}]}");
        file.close();
        return readConnectionFile(file.fileName());
    };

    const auto chinese = readWithAlias("中文");
    ASSERT_TRUE(chinese);
    EXPECT_EQ(chinese->entries.at(0).connection.name, u"中文");

    for (const char* alias : {"\xD6\xD0\xCE\xC4", "Z\xFCrich"}) {
        const auto refused = readWithAlias(alias);
        ASSERT_FALSE(refused);
        EXPECT_NE(refused.error().message().find("Save the file as UTF-8"), std::string::npos);
    }
}

// The few names and hosts make an entry likely to collide with a saved connection.
ConnectionFile::Entry randomFileEntry(std::mt19937& random) {
    ConnectionFile::Entry entry;
    Connection& connection = entry.connection;
    connection.name = QStringLiteral("name%1").arg(random() % 3);
    connection.group = random() % 2 == 0 ? QString() : QStringLiteral("group%1").arg(random() % 2);
    connection.hosts = QStringLiteral("10.0.0.%1:2181/app%2").arg(random() % 4).arg(random() % 3);
    connection.kind = Connection::Kind(random() % 3);
    connection.readOnly = random() % 3 == 0;

    if (random() % 2 == 0) {
        connection.users = {QStringLiteral("jo")};
        entry.digestPasswords[QStringLiteral("jo")] = QStringLiteral("secret-%1").arg(random());
    }
    if (random() % 3 == 0) {
        connection.tunnel = {true, QStringLiteral("bastion"), QStringLiteral("ops"), {}, 22};
        entry.sshPassword = QStringLiteral("secret-%1").arg(random());
    }
    return entry;
}

TEST(ConnectionImports, ChangeNoOtherConnectionSecretOrSafeguard) {
    for (const unsigned seed : zk::test::SeedRange(12)) {
        std::mt19937 random(seed);
        const QTemporaryDir folder;
        QSettings settings(folder.filePath(QStringLiteral("vivarium.ini")), QSettings::IniFormat);
        Connections saved(settings);
        FakeKeychain keychain;

        for (int round = 0; round < 5; ++round) {
            std::vector<std::pair<Connection, Care>> before;
            for (int row = 0; row < saved.rowCount(); ++row)
                before.emplace_back(saved.at(row), saved.careOf(saved.at(row)));
            const QMap<QString, QString> secrets = keychain.secrets;

            ConnectionFile file;
            for (int count = 0; count < 6; ++count)
                file.entries.push_back(randomFileEntry(random));
            ConnectionImport import(file, saved);
            const QAbstractItemModelTester tester(&import);
            import.setData(import.index(int(random() % 6), ConnectionImport::kProduction), int(Qt::Checked),
                           Qt::CheckStateRole);

            const bool stores = random() % 2 == 0;
            const int chosen = import.chosenCount(), passwords = stores ? import.passwordCount() : 0;
            EXPECT_EQ(import.apply(stores ? &keychain : nullptr, &import, [](const QString&) { FAIL(); }),
                      chosen);
            EXPECT_TRUE(
                QTest::qWaitFor([&] { return keychain.secrets.size() == secrets.size() + passwords; }));
            EXPECT_EQ(ConnectionImport(file, saved).chosenCount(), 0)
                << "a second import finds only duplicates";

            const Connections reloaded(settings);
            EXPECT_EQ(reloaded.rowCount(), int(before.size()) + chosen);
            for (const auto& [connection, care] : before) {
                ASSERT_NE(reloaded.find(connection.id), nullptr);
                Connection now = *reloaded.find(connection.id);
                if (stores && !connection.keepSecrets) now.keepSecrets = false; // It may have got passwords.
                EXPECT_EQ(now, connection);
                EXPECT_GE(reloaded.careOf(connection), care);
                if (!connection.group.isEmpty())
                    EXPECT_EQ(connectionsNamed(reloaded, qualifiedName(connection)).size(), 1U);
            }
            for (auto each = secrets.cbegin(); each != secrets.cend(); ++each)
                EXPECT_EQ(keychain.secrets.value(each.key()), each.value());

            QFile written(settings.fileName());
            ASSERT_TRUE(written.open(QIODevice::ReadOnly));
            EXPECT_FALSE(written.readAll().contains("secret-"));
        }
    }
}

TEST(ConnectionImports, ASecondImportAddsMissingPasswordsButReplacesNone) {
    const QTemporaryDir folder;
    QSettings settings(folder.filePath(QStringLiteral("vivarium.ini")), QSettings::IniFormat);
    Connections saved(settings);
    FakeKeychain keychain;
    const ConnectionFile file = parsedConnections("hosts=a\\:1\nauthScheme=digest\nauthData=jo\\:secret\n");
    ASSERT_EQ(ConnectionImport(file, saved).apply(nullptr, nullptr, {}), 1);

    ConnectionImport second(file, saved);
    EXPECT_EQ(second.apply(&keychain, &second, [](const QString&) { FAIL(); }), 0);
    const QString item = inKeychain(saved.at(0), passwordOf(QStringLiteral("jo")));
    EXPECT_TRUE(QTest::qWaitFor([&] { return keychain.secrets.value(item) == u"secret"; }));
    EXPECT_TRUE(saved.at(0).keepSecrets);
    EXPECT_EQ(ConnectionImport(file, saved).passwordCount(), 0);
}

TEST(ConnectionImports, OneSshUserReplacesThoseOfTheFile) {
    const QTemporaryDir folder;
    QSettings settings(folder.filePath(QStringLiteral("vivarium.ini")), QSettings::IniFormat);
    Connections saved(settings);
    ConnectionFile file{
        {},
        {onlyOwnEntry(R"({"name": "a", "hosts": "a:1", "ssh": {"host": "ann@jump", "keyFile": "/ann"}})"),
         onlyOwnEntry(R"({"name": "b", "hosts": "b:1", "ssh": {"host": "jump", "user": "ann"}})")}};
    file.entries[0].sshPassword = QStringLiteral("secret");

    ConnectionImport import(file, saved);
    import.setData(import.index(0, ConnectionImport::kProduction), int(Qt::Checked), Qt::CheckStateRole);
    import.setData(import.index(1, ConnectionImport::kChosen), int(Qt::Unchecked), Qt::CheckStateRole);
    import.setSshUser(QStringLiteral("-v"));
    EXPECT_EQ(import.chosenCount(), 0);
    import.setSshUser(QStringLiteral("jo"));
    EXPECT_EQ(import.index(0, ConnectionImport::kSsh).data().toString(), u"jo@jump");
    EXPECT_EQ(import.passwordCount(), 0);
    ASSERT_EQ(import.apply(nullptr, nullptr, {}), 1);
    EXPECT_EQ(saved.at(0).tunnel,
              (Connection::Tunnel{true, QStringLiteral("jump"), QStringLiteral("jo"), {}}));
    EXPECT_TRUE(saved.at(0).readOnly);

    ConnectionImport again(file, saved);
    const QModelIndex details = again.index(0, ConnectionImport::kDetails);
    EXPECT_EQ(details.data().toString(), u"Added as a separate entry. “a” is not replaced.");
    again.setSshUser(QStringLiteral("jo"));
    EXPECT_EQ(details.data().toString(), u"Skipped: It is already saved as “a”.");
}

TEST(ConnectionImports, AFileCannotUnlockSavedProductionServers) {
    const QTemporaryDir folder;
    QSettings settings(folder.filePath(QStringLiteral("vivarium.ini")), QSettings::IniFormat);
    Connections saved(settings);
    Connection locked =
        onlyOwnEntry(R"({"name": "kafka", "hosts": "a:1,b:2", "environment": "production"})").connection;
    locked.readOnly = true;
    saved.put(locked);

    const ConnectionFile file{{},
                              {onlyOwnEntry(R"({"name": "same", "hosts": "B:2,a:1"})"),
                               onlyOwnEntry(R"({"name": "Kafka", "group": "Dev", "hosts": "a:1/app"})")}};
    ConnectionImport import(file, saved);
    EXPECT_TRUE(import.index(0, ConnectionImport::kDetails).data().toString().contains(u"saved as “kafka”"));
    ASSERT_EQ(import.apply(nullptr, nullptr, {}), 1);
    EXPECT_EQ(saved.at(1).kind, Connection::Kind::Production);
    EXPECT_TRUE(saved.at(1).readOnly);

    EXPECT_EQ(connectionsNamed(saved, QStringLiteral("kafka")), std::vector{saved.at(0)});
    EXPECT_EQ(connectionsNamed(saved, QStringLiteral("dev/kafka")), std::vector{saved.at(1)});
    EXPECT_EQ(connectionsNamed(saved, QStringLiteral("KAFKA")).size(), 2U);
}

} // namespace
} // namespace viv::test
