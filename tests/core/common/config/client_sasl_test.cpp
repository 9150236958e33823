// A client's request for SASL is honoured or refused, whether it is an option, in a file or in the
// environment.
#include "config/client_settings.h"
#include "config/environment.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <random>

namespace zk::config {
namespace {

class ClientSaslTest : public testing::Test {
  protected:
    using Variables = std::map<std::string, std::string>;

    ClientSaslTest() {
        std::filesystem::create_directory(folder);
        const std::string digest = "org.apache.zookeeper.server.auth.DigestLoginModule required ";
        const std::string serverSection = "Server { " + digest + "user_alice=\"secret\"; };\n";
        std::ofstream(serverOnly) << serverSection;
        std::ofstream(both)
            << serverSection << "Client { " << digest
            << "username=\"alice\" password=\"secret\"; };\n"
               "Hadoop { com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true "
               "keyTab=\"${conf}/bob.keytab\" principal=\"bob\"; };\n";
    }
    ~ClientSaslTest() override { std::filesystem::remove_all(folder); }

    static Result<ClientSettings> read(const std::string& text, Variables variables = {},
                                       const std::string& jaas = {}) {
        return readClientSettings(text, "client.properties",
                                  clientEnvironment([&](const char* name) { return variables[name]; }), false,
                                  jaas);
    }
    static std::string option(const std::string& file) {
        return "-Djava.security.auth.login.config=\"" + file + "\" ";
    }
    static void expectRefused(const Result<ClientSettings>& settings, const std::string& words) {
        ASSERT_FALSE(settings) << words;
        EXPECT_NE(settings.error().message().find(words), std::string::npos) << settings.error().message();
        EXPECT_EQ(settings.error().message().find("secret"), std::string::npos);
    }

    const std::string folder =
        (std::filesystem::temp_directory_path() / ("viv-jaas-" + std::to_string(std::random_device()())))
            .generic_string();
    const std::string both = folder + "/both.conf", serverOnly = folder + "/server.conf";
    const SaslOptions alice{.login = {.user = "alice", .password = "secret"}};
};

TEST_F(ClientSaslTest, TheJaasFileIsTakenFromTheOptionTheFileAndEveryVariable) {
    EXPECT_EQ(read("", {}, both).value().sasl, alice);
    EXPECT_EQ(read("java.security.auth.login.config=" + both).value().sasl, alice);
    for (const char* name : {"CLIENT_JVMFLAGS", "JVMFLAGS", "JAVA_TOOL_OPTIONS", "KAFKA_OPTS"}) {
        const ClientSettings settings = read("", {{name, option(both)}}).value();
        EXPECT_EQ(settings.sasl, alice) << name;
        EXPECT_TRUE(settings.warnings.empty()) << name;
    }
    EXPECT_FALSE(read("").value().sasl);
}

TEST_F(ClientSaslTest, SaslClientTurnsOffEverythingButTheOption) {
    const Variables off{{"KAFKA_OPTS", option(serverOnly) + "-Dzookeeper.sasl.client=false"}};
    EXPECT_FALSE(read("", off).value().sasl);
    EXPECT_TRUE(read("", off).value().warnings.empty());
    EXPECT_EQ(read("", off, both).value().sasl, alice);
}

TEST_F(ClientSaslTest, ThePropertiesChooseTheSectionAndTheServicePrincipal) {
    const ClientSettings settings =
        read("zookeeper.sasl.client.username=zk\nzookeeper.server.realm=A.TEST\nzookeeper.server.principal="
             "zk/all\n"
             "zookeeper.sasl.client.canonicalize.hostname=false\n",
             {{"KAFKA_OPTS", option(both) + "-Dzookeeper.sasl.clientconfig=Hadoop -Dconf=/etc/hadoop "
                                            "-Djava.security.krb5.conf=/opt/krb5.conf"}})
            .value();
    const SaslLogin bob{
        .mechanism = SaslLogin::Mechanism::Kerberos, .principal = "bob", .keyTab = "/etc/hadoop/bob.keytab"};
    EXPECT_EQ(settings.sasl, (SaslOptions{bob, "zk", "A.TEST", "zk/all", false}));
    ASSERT_EQ(settings.warnings.size(), 1U);
    EXPECT_TRUE(settings.warnings[0].english().ends_with("KRB5_CONFIG=/opt/krb5.conf"));
}

TEST_F(ClientSaslTest, AServersFileInASharedVariableGivesOnlyAWarning) {
    const ClientSettings settings = read("", {{"JVMFLAGS", option(serverOnly)}}).value();
    EXPECT_FALSE(settings.sasl);
    EXPECT_EQ(settings.warnings.size(), 1U);
}

TEST_F(ClientSaslTest, ARequestThatCannotBeHonouredIsRefused) {
    expectRefused(read("", {}, serverOnly), "no section named Client (its sections: Server)");
    expectRefused(read("", {{"CLIENT_JVMFLAGS", option(serverOnly)}}), "no section named Client");
    expectRefused(read("zookeeper.sasl.client=true", {{"JVMFLAGS", option(serverOnly)}}), "no section");
    expectRefused(read("", {{"JVMFLAGS", option(folder + "/none")}}), "zookeeper.sasl.client=false");
    expectRefused(read("zookeeper.sasl.clientconfig=Server", {}, both), "is not for a client");
    expectRefused(read("zookeeper.sasl.clientconfig=Hadoop"), "needs a JAAS file");
    expectRefused(read("zookeeper.fips-mode=true", {}, both), "does not allow DIGEST-MD5");
    expectRefused(read("zookeeper.sasl.client.canonicalize.hostname=maybe", {}, both), "true or false");
    expectRefused(read("zookeeper.client.secure=\"true\""), "without quotation marks");
}

} // namespace
} // namespace zk::config
