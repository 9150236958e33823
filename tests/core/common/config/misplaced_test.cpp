// A line or an option that mentions a security setting without setting it is refused and quoted, in every
// variable and file that a server or a client reads.
#include "config/client_settings.h"
#include "config/environment.h"

#include <filesystem>
#include <fstream>
#include <gtest/gtest.h>
#include <random>

namespace zk::config {
namespace {

using Variables = std::map<std::string, std::string>;

std::string ofServer(Variables variables, const std::string& lines = {},
                     const std::string& file = "/nowhere/zoo.cfg", bool starts = true) {
    Outside outside = serverEnvironment(file, [&](const char* name) { return variables[name]; });
    outside.starts = starts;
    const auto parsed = parse(
        "dataDir=/data\nclientPort=2181\n" + lines, "zoo.cfg",
        [](const std::string&) { return std::optional<std::string>(); }, outside);
    return parsed ? "accepted" : parsed.error().message();
}

std::string ofClient(Variables variables, const std::string& lines = {}, bool forceTls = false) {
    const auto settings =
        readClientSettings(lines, "client.properties",
                           clientEnvironment([&](const char* name) { return variables[name]; }), forceTls);
    return settings ? "accepted" : settings.error().message();
}

void expectQuoted(const std::string& message, const std::string& origin, const std::string& setting) {
    EXPECT_TRUE(message.starts_with(origin)) << message;
    EXPECT_NE(message.find(setting), std::string::npos) << message;
}

// Replaces the @ in the pattern with the name of a setting.
std::string filled(std::string pattern, const std::string& setting) {
    return pattern.replace(pattern.find('@'), 1, "zookeeper." + setting);
}

TEST(MisplacedSettings, MistypedOptionsAreRefusedInEveryVariable) {
    for (const std::string pattern : {"-d@=true",
                                      "D@=true",
                                      "@=true",
                                      "-D @=true",
                                      "--D@=true",
                                      "-D-D@=true",
                                      "-J-D@=true",
                                      "–D@=true",
                                      "\"-Xmx1g -D@=true\"",
                                      "'-Da=1 -D@=true -Db=2'",
                                      "\"-D@=true -Xmx1g",
                                      "“-D@=true”",
                                      "-D\"@=true\"",
                                      "-Xmx1g-D@=true",
                                      "-Da=1,-D@=true",
                                      "-Da-D@=true",
                                      "-Da=1\\n-D@=true",
                                      "-Xmx1g\u00a0-D@=true",
                                      "JVMFLAGS=-D@=true",
                                      "-D@",
                                      "-D@ =true",
                                      "-D@= true",
                                      "-D@:true",
                                      "-d@＝true"}) {
        SCOPED_TRACE(pattern);
        for (const std::string name :
             {"JVMFLAGS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", "KAFKA_OPTS",
              "EXTRA_ARGS", "JAVA_OPTS", "SERVER_JVMFLAGS", "CLIENT_JVMFLAGS"}) {
            for (const std::string setting : {"sessionRequireClientSASLAuth", "audit.enable"})
                if (name != "CLIENT_JVMFLAGS")
                    expectQuoted(ofServer({{name, filled(pattern, setting)}}), name, "zookeeper." + setting);
            if (name != "SERVER_JVMFLAGS")
                expectQuoted(ofClient({{name, filled(pattern, "client.secure")}}), name,
                             "zookeeper.client.secure");
        }
    }
}

TEST(MisplacedSettings, MistypedLinesAreRefusedInBothFiles) {
    for (const std::string pattern : {"export @=true", "set @ true", "- @: true", "-D@=true", "\"@\": true",
                                      "<name>@</name>", "@", "@;true", "JVMFLAGS=\"-Xmx1g -D@=true\"",
                                      "jute.maxbuffer=9999 @=true", "ssl.keyStore.location=/k\\\n@=true"}) {
        SCOPED_TRACE(pattern);
        expectQuoted(ofServer({}, filled(pattern, "audit.enable")), "zoo.cfg:3: ", "zookeeper.audit.enable");
        expectQuoted(ofClient({}, filled(pattern, "client.secure")),
                     "client.properties:1: ", "zookeeper.client.secure");
    }
    expectQuoted(ofClient({}, "export zookeeper.client.secure=true"),
                 "client.properties:1: ", "\"export zookeeper.client.secure=true\"");
    expectQuoted(ofServer({{"ZOO_CFG_EXTRA", "\"maxCnxns=5 secureClientPort=2281\""}}), "ZOO_CFG_EXTRA",
                 "secureClientPort");
}

TEST(MisplacedSettings, AMisspeltNameIsRecognisedToo) {
    for (const std::string options :
         {"-dzookeeper.client.secur=true", "-Dzokeeper.client.secure=true",
          "-Dzookeeper.zookeeper.client.secure=true", "-DZOOKEEPER_CLIENT_SECURE=true"})
        for (const std::string name : {"JVMFLAGS", "KAFKA_OPTS"})
            EXPECT_TRUE(ofClient({{name, options}}).starts_with(name)) << options;
    for (const std::string name : {"JVMFLAGS", "KAFKA_OPTS"})
        for (const std::string options :
             {"-Dzookeper.audit.enable=true", "-Dzookeeper.sessionRequireClientSaslAuth=true"})
            EXPECT_TRUE(ofServer({{name, options}}).starts_with(name)) << options;
    EXPECT_NE(ofClient({}, "export ssl=true"), "accepted");
    EXPECT_NE(ofServer({}, "export ZOOKEEPER_SECURE_CLIENT_PORT=2281"), "accepted");
}

TEST(MisplacedSettings, TlsDoesNotExcuseALostTrustStoreOrLogin) {
    for (const std::string options :
         {"-dzookeeper.ssl.trustStore.location=/t", "-Dzokeeper.ssl.trustStore.location=/t",
          "-djava.security.auth.login.config=/j", "-Djava.security.auth.login.confg=/j"})
        EXPECT_TRUE(ofClient({{"JVMFLAGS", options}}, {}, true).starts_with("JVMFLAGS")) << options;
}

TEST(MisplacedSettings, ScriptsAreCheckedToo) {
    const std::filesystem::path folder =
        std::filesystem::temp_directory_path() / ("viv_misplaced_" + std::to_string(std::random_device()()));
    std::filesystem::create_directories(folder);
    const std::string file = (folder / "zoo.cfg").string();
    for (const std::string pattern : {"JVMFLAGS=-d@=true", "JVMFLAGS=\"-D@=\\\"true\\\"\"",
                                      "JVMFLAGS=\"-Xmx1g-D@=true\"", "JVMFLAGS=${JVMFLAGS:--D@=true}"}) {
        std::ofstream(folder / "java.env") << filled(pattern, "audit.enable") << "\n";
        EXPECT_NE(ofServer({}, {}, file).find("java.env sets audit.enable"), std::string::npos) << pattern;
        EXPECT_EQ(ofServer({{"JVMFLAGS", "-Dzookeeper.audit.enable=true"}}, {}, file), "accepted") << pattern;
    }
    std::filesystem::remove_all(folder);
}

TEST(MisplacedSettings, PasswordsAreNotQuoted) {
    for (const std::string& message :
         {ofClient(
              {{"JVMFLAGS",
                "\"-Xmx1g -Dzookeeper.ssl.keyStore.password=hush hush -Dzookeeper.client.secure=true\""}}),
          ofClient({{"JVMFLAGS", "-Dzookeeper.ssl.keyStore.password= hush"}}),
          ofClient({}, "export zookeeper.ssl.keyStore.password=hush"),
          ofServer({}, "ssl.keyStore.password=hush\\\nsecureClientPort=2281")}) {
        EXPECT_NE(message.find("password=***"), std::string::npos) << message;
        EXPECT_EQ(message.find("hush"), std::string::npos) << message;
    }
}

TEST(MisplacedSettings, OtherTextIsAccepted) {
    for (const std::string options :
         {"--add-opens java.base/sun.security.ssl=ALL-UNNAMED", "-Xlog:gc:/var/log/sslQuorum.log",
          "-javaagent:/opt/jolokia.jar=protocol=https,useSslClientAuthentication=true",
          "-dzookeeper.snapCount=5", "-Dzookeeper.ssl.clientauth=need",
          "\"-Xmx1g -Dcom.sun.management.jmxremote.ssl=true\"", "--spring.kafka.ssl.protocol=TLS",
          "-Dbookkeeper.tls.enabled=true", "-Dzookeeper.ssl.keyStore.password= -Xmx1g",
          "-Dzookeeper.log.file=zookeeper.ssl.log"}) {
        EXPECT_EQ(ofServer({{"JVMFLAGS", options}}), "accepted") << options;
        EXPECT_EQ(ofClient({{"JVMFLAGS", options}}), "accepted") << options;
    }
    for (const std::string line :
         {"# export sslQuorum=true", "; export sslQuorum=true", "colour=red # sslQuorum=true",
          "ssl.keyStore.location=/etc/sslQuorum/ssl.keyStore.location", "ssl.keyStore.password=sslQuorum",
          "url=jdbc:mysql://db/a?useSSL=true", "export colour=red", "ssl.keyStore.password:"}) {
        EXPECT_EQ(ofServer({}, line), "accepted") << line;
        EXPECT_EQ(ofClient({}, line), "accepted") << line;
    }
}

TEST(MisplacedSettings, TheServerCanStillBeStopped) {
    EXPECT_EQ(
        ofServer({{"JVMFLAGS", "-dzookeeper.sslQuorum=true"}}, "export sslQuorum=true", "zoo.cfg", false),
        "accepted");
}

} // namespace
} // namespace zk::config
