// A client's request for TLS is honoured or refused, whether it is in a file or in the environment.
#include "config/client_settings.h"
#include "config/environment.h"
#include "tests/sentences.h"

#include <gtest/gtest.h>

namespace zk::config {
namespace {

using Variables = std::map<std::string, std::string>;
const std::string kSecure = "zookeeper.client.secure=true\n";

Result<ClientSettings> read(const std::string& text, Variables variables = {}, bool forceTls = false) {
    return readClientSettings(text, "client.properties",
                              clientEnvironment([&](const char* name) { return variables[name]; }), forceTls);
}

ClientSettings accepted(const std::string& text, const Variables& variables = {}, bool forceTls = false) {
    const auto settings = read(text, variables, forceTls);
    EXPECT_TRUE(settings) << settings.error().message();
    return settings ? *settings : ClientSettings();
}

std::string refusal(const std::string& text, const Variables& variables = {}) {
    const auto settings = read(text, variables);
    return settings ? "accepted" : settings.error().message();
}

TEST(ClientSettingsTest, TheFileOfZkCliTurnsTlsOn) {
    const ClientSettings settings =
        accepted("zookeeper.client.secure=TRUE\n"
                 "zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty\n"
                 "zookeeper.ssl.trustStore.location=/t.p12\nzookeeper.ssl.trustStore.password=secret\n"
                 "ssl.keyStore.location=/k.pem\nzookeeper.ssl.hostnameVerification=false\n");
    ASSERT_TRUE(settings.tls);
    EXPECT_EQ(settings.tls->trustStore, (KeyStore{"/t.p12", "secret", "", ""}));
    EXPECT_EQ(settings.tls->keyStore.location, "/k.pem");
    EXPECT_FALSE(settings.tls->hostnameVerification);
    EXPECT_EQ(settings.tlsOrigin, "client.properties:1");
    EXPECT_TRUE(settings.warnings.empty());
}

TEST(ClientSettingsTest, MiscasedKeysAndKafkasNamesApply) {
    for (const std::string key :
         {"zookeeper.client.Secure", "Zookeeper.client.secure", "zookeeper.ssl.client.enable"}) {
        const ClientSettings settings = accepted(key + "=true\nzookeeper.ssl.truststore.location=/t\n"
                                                       "zookeeper.ssl.enabled.protocols=TLSv1.3\n");
        ASSERT_TRUE(settings.tls) << key;
        EXPECT_EQ(settings.tls->trustStore.location, "/t");
        EXPECT_EQ(settings.tls->protocols, std::vector<std::string>{"TLSv1.3"});
    }
}

TEST(ClientSettingsTest, EveryJvmVariableTurnsTlsOn) {
    for (const std::string name :
         {"CLIENT_JVMFLAGS", "JVMFLAGS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"}) {
        const ClientSettings settings = accepted(
            "", {{name, "-Xmx1g -Dzookeeper.client.secure=true -Dzookeeper.ssl.trustStore.location=/t"}});
        ASSERT_TRUE(settings.tls) << name;
        EXPECT_EQ(settings.tls->trustStore.location, "/t");
        EXPECT_EQ(settings.tlsOrigin, name);
    }
}

TEST(ClientSettingsTest, TheFileOverridesAVariableWithAWarning) {
    const ClientSettings settings =
        accepted("zookeeper.client.secure=false\n", {{"CLIENT_JVMFLAGS", "-Dzookeeper.client.secure=true"}});
    EXPECT_FALSE(settings.tls);
    EXPECT_EQ(test::english(settings.warnings),
              std::vector<std::string>{"client.properties:1 turns TLS off, which overrides CLIENT_JVMFLAGS"});
}

TEST(ClientSettingsTest, ARequestThatIsNotUnderstoodPreventsAPlainConnection) {
    for (const std::string line : {"zookeeper.client.secur=true", "zookeeper.client.secure=yes",
                                   "zookeeper.client.secure＝true", "ssl=true", "ssl.enabled=true",
                                   "security.protocol=SSL", "hbase.zookeeper.property.client.secure=true"}) {
        EXPECT_TRUE(refusal(line).starts_with("client.properties:1: ")) << line;
        EXPECT_FALSE(read("", {{"CLIENT_JVMFLAGS", "-Dzookeeper." + std::string(withoutPrefix(line))}}))
            << line;
    }
    for (const auto& [name, value] : Variables{{"KAFKA_OPTS", "-Dzookeeper.ssl.client.enable=true"},
                                               {"KAFKA_ZOOKEEPER_SSL_CLIENT_ENABLE", "true"},
                                               {"CLIENT_JVMFLAGS", "-Dhadoop.zk.ssl.enabled=true"}}) {
        EXPECT_TRUE(refusal("", {{name, value}}).starts_with(name)) << name;
        EXPECT_TRUE(accepted("", {{name, value}}, true).tls) << name;
    }
}

TEST(ClientSettingsTest, ARestrictionThatCannotBeAppliedIsRefused) {
    for (const std::string line :
         {"zookeeper.ssl.enabledProtocols=TLSv9", "zookeeper.ssl.crl=true", "zookeeper.ssl.ocsp.enable=true",
          "zookeeper.ssl.keyStore.type=BCFKS", "zookeeper.ssl.trustStore.locaton=/t",
          "zookeeper.ssl.hostnameVerification=maybe", "java.security.auth.login.config=/jaas"})
        EXPECT_TRUE(refusal(kSecure + line).starts_with("client.properties:2: ")) << line;
    EXPECT_TRUE(read("java.security.auth.login.config=/jaas\nzookeeper.sasl.client=false\n"));
}

TEST(ClientSettingsTest, SettingsWithoutEffectGiveAWarning) {
    for (const std::string line :
         {"zookeeper.ssl.trustStore.location=/t", "zookeeper.ssl.crl=true", "colour=red",
          "security.protocol=PLAINTEXT", "zookeeper.sasl.client=true"}) {
        const ClientSettings settings = accepted(line);
        EXPECT_FALSE(settings.tls) << line;
        EXPECT_EQ(settings.warnings.size(), 1U) << line;
    }
    for (const std::string line : {"ssl.key.password=a", "zookeeper.ssl.enabledProtocols=TLSv1.1,TLSv1.2"})
        EXPECT_EQ(accepted(kSecure + line).warnings.size(), 1U) << line;
}

TEST(ClientSettingsTest, ServerOptionsInSharedVariablesAreSkipped) {
    const ClientSettings settings = accepted(
        "", {{"JVMFLAGS", "-Dzookeeper.sessionRequireClientSASLAuth=true -Dzookeeper.snapCount=x "
                          "-Dzookeeper.secureClientPort=2281 -Dzookeeper.ssl.keyStore.location=/k"}});
    EXPECT_FALSE(settings.tls);
    EXPECT_TRUE(settings.warnings.empty());
}

TEST(ClientSettingsTest, JavasTrustStoreAppliesOnlyIfItIsMeantForThisClient) {
    const std::string store = "-Djavax.net.ssl.trustStore=/cacerts -Djavax.net.ssl.trustStorePassword=p";
    EXPECT_EQ(accepted(kSecure, {{"CLIENT_JVMFLAGS", store}}).tls.value().trustStore,
              (KeyStore{"/cacerts", "p", "", ""}));
    EXPECT_EQ(accepted("", {{"JAVA_TOOL_OPTIONS", store}}, true).tls.value().trustStore, KeyStore());
    EXPECT_EQ(accepted(kSecure, {{"JAVA_TOOL_OPTIONS", store}}).warnings.size(), 1U);
    EXPECT_EQ(
        accepted(kSecure + "ssl.trustStore.location=/t", {{"CLIENT_JVMFLAGS", store}}).tls.value().trustStore,
        (KeyStore{"/t", "", "", ""}));
}

} // namespace
} // namespace zk::config
