// SASL logins in the settings file, in the client's options, in JAAS files and in ACLs.
#include "ui/common/models/settings.h"
#include "ui/connections/models/jaas_import.h"
#include "ui/connections/models/secrets.h"
#include "ui/value/models/acl_model.h"
#include "values/acl_validity.h"

#include <gtest/gtest.h>

#include <QFile>
#include <QTemporaryDir>

namespace viv {
namespace {

class SaslSettings : public testing::Test {
  protected:
    using Method = Connection::Sasl::Method;

    QString write(const QByteArray& text) {
        QFile file(folder.filePath(QString::number(++files)));
        EXPECT_TRUE(file.open(QIODevice::WriteOnly) && file.write(text) == text.size());
        return file.fileName();
    }
    static Connection withLogin(const char* name, const Connection::Sasl& sasl) {
        Connection one;
        one.name = QLatin1String(name);
        one.hosts = QStringLiteral("zk:2181");
        one.sasl = sasl;
        return one;
    }

    const Connection::Sasl password{.method = Method::Password, .user = QStringLiteral("jo, 张")};
    const Connection::Sasl kerberos{.method = Method::Kerberos,
                                    .principal = QStringLiteral("jo@EXAMPLE.COM"),
                                    .keyTab = QStringLiteral("C:\\keys\\jo.keytab"),
                                    .service = QStringLiteral("zk"),
                                    .serverRealm = QStringLiteral("SERVERS.COM"),
                                    .canonicalizeHost = false};
    QTemporaryDir folder;
    int files = 0;
};

TEST_F(SaslSettings, AnOlderFileIsUpgradedToASchemaThatOlderVersionsDoNotOverwrite) {
    const QString file =
        write("[General]\nschema=3\n[connections]\n1\\name=old\n1\\hosts=old:2181\nsize=1\n");
    {
        Settings settings(file);
        EXPECT_EQ(settings.problem().toStdString(), "");
        Connections saved(settings.file());
        saved.put(withLogin("a", password));
        saved.put(withLogin("b", kerberos));
    }
    EXPECT_GT(QSettings(file, QSettings::IniFormat).value(QStringLiteral("schema")).toInt(), 3);
    Settings settings(file);
    EXPECT_EQ(settings.problem().toStdString(), "");
    const Connections saved(settings.file());
    ASSERT_EQ(saved.rowCount(), 3);
    EXPECT_TRUE(saved.at(1).sasl == password);
    EXPECT_TRUE(saved.at(2).sasl == kerberos);
    EXPECT_TRUE(saved.at(0).sasl == Connection::Sasl());
}

TEST_F(SaslSettings, AMistakeInTheFileNeverTurnsSaslOff) {
    const QByteArray start = "schema=4\n[connections]\n1\\hosts=zk:2181\n";
    for (const auto& [lines, method] : {std::pair("1\\saslUser=jo\n", Method::Password),
                                        {"1\\sasl_keytab=/jo.keytab\n", Method::Kerberos},
                                        {"1\\SASL=Kerberos\n", Method::Kerberos},
                                        {"1\\sasl=none\n1\\saslUser=jo\n", Method::None}}) {
        SCOPED_TRACE(lines);
        Settings settings(write(start + lines));
        const Connections saved(settings.file());
        ASSERT_EQ(saved.rowCount(), 1);
        EXPECT_EQ(saved.at(0).sasl.method, method);
        EXPECT_EQ(settings.problem().toStdString(), "");
        EXPECT_TRUE(optionsOf(saved.at(0)));
    }

    for (const char* lines : {"1\\sasl=kerbros\n", "1\\sasl=none\n1\\sasl=kerberos\n",
                              "1\\sasl=none\n1\\jaas=/etc/jaas.conf\n", "1\\saslPassword=hunter2\n"}) {
        SCOPED_TRACE(lines);
        Settings settings(write(start + lines));
        EXPECT_EQ(Connections(settings.file()).rowCount(), 0) << "it cannot be opened without its login";
        EXPECT_FALSE(settings.problem().isEmpty());
        EXPECT_FALSE(settings.problem().contains(QLatin1String("hunter2")));
    }
}

TEST_F(SaslSettings, EachLoginBecomesTheClientsOptions) {
    Secrets secrets;
    EXPECT_FALSE(secrets.suffice(withLogin("a", password)));
    EXPECT_TRUE(secrets.suffice(withLogin("a", kerberos)));
    secrets.byName[passwordOf(password.user)] = QStringLiteral("of the digest user");
    EXPECT_FALSE(secrets.suffice(withLogin("a", password)));
    secrets.byName[saslPasswordOf(password.user)] = QStringLiteral(" secret ");
    EXPECT_EQ(optionsOf(withLogin("a", password), secrets)->sasl->login.password, " secret ");
    EXPECT_FALSE(optionsOf(withLogin("a", {}), secrets)->sasl);

    const zk::SaslOptions byService = *optionsOf(withLogin("a", kerberos), secrets)->sasl;
    EXPECT_EQ(byService.login.mechanism, zk::SaslLogin::Mechanism::Kerberos);
    EXPECT_EQ(byService.service + byService.serverPrincipal + byService.login.password, "zk");
    EXPECT_TRUE(saslSettingsOf(byService) == kerberos);
    const Connection::Sasl whole{.method = Method::Kerberos, .service = QStringLiteral("zookeeper/zk1")};
    const zk::SaslOptions byPrincipal = *optionsOf(withLogin("a", whole))->sasl;
    EXPECT_EQ(byPrincipal.serverPrincipal, "zookeeper/zk1");
    EXPECT_TRUE(saslSettingsOf(byPrincipal) == whole);
}

TEST_F(SaslSettings, EachStoreHasItsOwnPasswordAndAJksKeyNeedsOne) {
    Connection one = withLogin("a", {});
    one.tls.on = true;
    one.tls.trust = write("trust");
    one.tls.certificate = write(QByteArray::fromHex("feedfeed0000000200000000"));
    Secrets secrets;
    EXPECT_FALSE(secrets.suffice(one));
    secrets.byName[keyPassword()] = QStringLiteral("key");
    EXPECT_TRUE(secrets.suffice(one));
    EXPECT_EQ(optionsOf(one, secrets)->tls->trustStore.password, "");
    secrets.byName[trustStorePassword()] = QStringLiteral("trust");
    EXPECT_EQ(optionsOf(one, secrets)->tls->trustStore.password, "trust");
    EXPECT_TRUE(secretNames(one).contains(trustStorePassword()));
}

TEST_F(SaslSettings, AnImportSuggestsTheSectionForAClient) {
    const QByteArray module = " { org.apache.zookeeper.server.auth.DigestLoginModule required ";
    const QByteArray server = "Server" + module + "user_jo=\"x\"; };\n";
    const auto client = [&](const QByteArray& name) {
        return QByteArray(name + module + "username=\"jo\" password=\"x\"; };\n");
    };
    const auto suggested = [&](const QByteArray& text) {
        const auto read = importJaas(write(text).toStdString());
        return read ? read->sections.at(read->suggested).name : "error";
    };

    EXPECT_EQ(suggested(server + client("KafkaClient") + client("Client")), "Client");
    EXPECT_EQ(suggested(server + client("Other")), "Other");
    EXPECT_EQ(suggested(client("Other") + "Client { com.example.Unknown required; };"), "Client");
    EXPECT_FALSE(importJaas(write(server).toStdString())->sections.at(0).login);
    EXPECT_EQ(suggested(""), "error");
    EXPECT_EQ(suggested("Client {"), "error");

    QByteArray many;
    for (std::size_t each = 0; each < kJaasSectionLimit; ++each)
        many += client("S" + QByteArray::number(int(each)));
    EXPECT_EQ(suggested(many), "S0");
    EXPECT_EQ(suggested(many + client("Client")), "error");
}

TEST_F(SaslSettings, TheAclEditorValidatesNamesAndDetectsALockOut) {
    using zk::jute::kPermAll;
    for (const char* id : {"jo", "jo@EXAMPLE.COM", "hbase/host@EXAMPLE.COM"})
        EXPECT_EQ(aclFault({kPermAll, {"sasl", id}}).toStdString(), "") << id;
    for (const char* id : {"", "a@b@c", "a/b/c@R"})
        EXPECT_NE(aclFault({kPermAll, {"sasl", id}}).toStdString(), "") << id;
    const std::vector<zk::jute::Id> jo{{"ip", "127.0.0.1"}, {"x509", "CN=jo"}, {"sasl", "jo"}};
    ASSERT_EQ(ownIdentities(jo).size(), 2U);
    EXPECT_EQ(ownIdentities(jo).front().label.toStdString(), "sasl:jo");
    EXPECT_FALSE(zk::values::locksOut({{kPermAll, {"sasl", "jo"}}}, jo));
    EXPECT_FALSE(zk::values::locksOut({{kPermAll, {"auth", ""}}}, jo));
    EXPECT_TRUE(zk::values::locksOut({{kPermAll, {"sasl", "jo@EXAMPLE.COM"}}}, jo));
    EXPECT_TRUE(
        zk::values::locksOut({{kPermAll, {"sasl", "ann"}}, {zk::jute::kPermRead, {"sasl", "jo"}}}, jo));
}

} // namespace
} // namespace viv
