// Checks every row of the key table: a valid value is read into its field and survives a round trip through
// write(), and an invalid value is reported with advice.
#include "config/keys.h"
#include "config/protection.h"
#include "tests/sentences.h"

#include <algorithm>
#include <cstdlib>
#include <gtest/gtest.h>

namespace zk::config {
namespace {

// Example values for each key that is neither a number nor a switch.
struct Example {
    std::string good;
    std::string bad = {}; // Empty if the key accepts any text.
    // The line that write() produces for `good`, if it differs. Empty if write() produces none.
    std::optional<std::string> written = {};
};

const std::map<std::string_view, Example> kExamples{
    {"dataDir", {"/d"}},
    {"dataLogDir", {"/l"}},
    {"clientPortAddress", {"::1"}},
    {"secureClientPortAddress", {"::1"}},
    {"ssl.keyStore.location", {"/other"}},
    {"ssl.keyStore.password", {"p"}},
    {"ssl.keyStore.passwordPath", {"/p"}},
    {"ssl.keyStore.type", {"PKCS12", "tar"}},
    {"ssl.trustStore.location", {"/other"}},
    {"ssl.trustStore.password", {"p"}},
    {"ssl.trustStore.passwordPath", {"/p"}},
    {"ssl.trustStore.type", {"PEM", "tar"}},
    {"ssl.enabledProtocols", {"TLSv1.3", "TLSv9"}},
    {"ssl.protocol", {"TLSv1.2", "TLSv9", "ssl.enabledProtocols=TLSv1.2"}},
    {"ssl.ciphersuites", {"A,B"}},
    {"ssl.clientAuth", {"want", "maybe"}},
    {"ssl.handshakeDetectionTimeoutMillis", {"7", "0"}},
    {"connection_throttle_drop_increase", {"0.25", "1.5"}},
    {"connection_throttle_drop_decrease", {"1", "-0.1"}},
    {"connection_throttle_decrease_ratio", {"0.5", "half"}},
    {"autopurge.purgeInterval", {"30m", "soon"}},
    {"snapshotSizeFactor", {"-1", "half"}},
    {"4lw.commands.whitelist", {"stat, ruok"}},
    {"DigestAuthenticationProvider.superDigest", {"super:abc=", "super"}},
    {"DigestAuthenticationProvider.digestAlg", {"SHA3-256", "MD2"}},
    {"X509AuthenticationProvider.superUser", {"CN=root"}},
    {"authProvider.x509", {"org.apache.zookeeper.server.auth.X509AuthenticationProvider", "own.Provider"}},
    {"syncEnabled", {"false", "no"}},
    {"snapshot.compression.method", {"gz", "zip"}},
    {"admin.serverAddress", {"::1"}},
    {"admin.commandURL", {"/c", "c"}},
    {"metricsProvider.className",
     {"org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider", "own.Provider"}},
    {"metricsProvider.httpHost", {"localhost"}},
    {"peerType", {"participant", "leader", ""}},
    {"standaloneEnabled", {"true", "yes", ""}},
    {"version", {"10a", "x"}},
    {"server.*", {"z:1:2:participant", "z"}},
    {"group.*", {"1:2:3", "1:x"}},
    {"weight.*", {"5", "-1"}},
};

// Returns an ensemble's zoo.cfg with the key on the first line.
std::string fileWith(const std::string& name, const std::string& value) {
    std::string text = name + "=" + value + "\n";
    for (const std::string line :
         {"dataDir=/data", "clientPort=2181", "secureClientPort=2281", "initLimit=10", "syncLimit=5",
          "server.1=a:1:2", "server.2=b:1:2", "server.3=c:1:2", "group.1=1:2:3", "ssl.keyStore.location=/k",
          "ssl.trustStore.location=/t"})
        // A secure port enables x509 implicitly.
        if (!line.starts_with(name + "=") && !(name == "authProvider.x509" && value.starts_with("org.") &&
                                               (line.starts_with("secure") || line.starts_with("ssl."))))
            text += line + "\n";
    return text;
}

Result<Parsed> parsed(const std::string& text) {
    return parse(text, "zoo.cfg", [](const std::string&) { return std::optional<std::string>("1"); });
}

std::string refusal(const std::string& name, const std::string& value) {
    const auto result = parsed(fileWith(name, value));
    return result ? "" : result.error().message();
}

const std::string kUnprotected = ". The server will not start, because it cannot apply this security setting";

// Checks that an invalid value is reported with `problem`. It prevents the start only if Apache ZooKeeper
// would not start either, or if it protects something. Otherwise the warning names the value in effect.
void expectInvalid(const Key& key, const std::string& value, const std::string& problem) {
    const std::string name(key.name), report = "zoo.cfg:1: " + name + "=" + value + problem;
    const auto number = value.empty() || value == "x" ? INT64_MAX : std::strtoll(value.c_str(), nullptr, 10);
    const bool apacheStarts = std::holds_alternative<Number>(key.value) && number <= INT32_MAX &&
                              !name.ends_with("Port") && name != "initLimit" && name != "syncLimit" &&
                              !(name == "tickTime" && number == 0);
    if (isStrict(name) && !apacheStarts) {
        EXPECT_EQ(refusal(name, value), report);
    } else if (protectedBy(name) != ProtectedPart::Nothing) {
        EXPECT_EQ(refusal(name, value), report + kUnprotected);
    } else {
        const auto result = parsed(fileWith(name, value)), without = parsed(fileWith("#" + name, value));
        ASSERT_TRUE(result && without) << report;
        ASSERT_EQ(result->warnings.size(), 1U) << report;
        EXPECT_TRUE(result->warnings[0].english().starts_with(report + ". Using the default: " + name + "="))
            << result->warnings[0];
        EXPECT_EQ(write(result->config), write(without->config));
    }
}

// Returns the name of the key, with the id 1 if it is a family such as server.*.
std::string nameOf(const Key& key) {
    std::string name(key.name);
    if (name.ends_with('*')) name.back() = '1';
    return name;
}

// Checks that the value is accepted, is written as `line`, and survives a round trip.
void roundTrips(const std::string& name, const std::string& value, const std::string& line) {
    const auto first = parsed(fileWith(name, value));
    ASSERT_TRUE(first) << first.error().message();
    EXPECT_TRUE(first->warnings.empty()) << first->warnings.front();
    const std::string written = write(first->config);
    const bool isThere =
        ("\n" + written).find("\n" + (line.empty() ? name + "=" : line + "\n")) != std::string::npos;
    EXPECT_EQ(isThere, !line.empty()) << line << " in\n" << written;
    const auto second = parsed(written);
    ASSERT_TRUE(second) << second.error().message();
    EXPECT_EQ(write(second->config), written);
}

// These keys depend on each other and on a JAAS file, so security_keys_test.cpp checks their values.
bool isSecurityKey(const Key& key) {
    static const std::vector<Key> kKeys = securityKeys();
    return std::ranges::any_of(kKeys, [&](const Key& each) { return each.name == key.name; });
}

template <class Row>
std::vector<Key> rowsOf() {
    std::vector<Key> rows;
    for (const Key& key : keys())
        if (std::holds_alternative<Row>(key.value)) rows.push_back(key);
    return rows;
}

TEST(Keys, ANumberIsAcceptedInRangeAndReportedOutOfRange) {
    for (const Key& key : rowsOf<Number>()) {
        const std::string name(key.name);
        SCOPED_TRACE(name);
        const Number& row = std::get<Number>(key.value);
        const Bounds& bounds = row.bounds;
        const std::string range = ": the value must be an integer from " + std::to_string(bounds.least) +
                                  " to " + std::to_string(bounds.most) + " (" + bounds.unit.english() + ")";
        const std::string least = std::to_string(bounds.least);
        const std::string below = std::to_string(bounds.least - 1);
        const std::string above = std::to_string(static_cast<std::uint64_t>(bounds.most) + 1);

        for (const std::string& value : {above, std::string("x"), std::string()})
            expectInvalid(key, value, range);
        if (bounds.below == Bounds::Below::Refused) {
            expectInvalid(key, below, range);
        } else {
            const auto raised = parsed(fileWith(name, below));
            ASSERT_TRUE(raised) << raised.error().message();
            EXPECT_EQ(row.write(raised->config), least);
            const std::string says = name + "=" + below + " is below the minimum; using " + least;
            const bool isSaid = !raised->warnings.empty() && raised->warnings.front() == "zoo.cfg:1: " + says;
            EXPECT_EQ(isSaid, bounds.least > 0) << "raising a value to 0 or -1 needs no warning";
        }
        if (bounds.zero) {
            expectInvalid(key, "0", ": " + bounds.zero.english());
        }

        if (name.ends_with("SessionTimeout")) continue; // These two are also validated against each other.
        ServerConfig config;
        for (const std::int64_t value : {bounds.least, bounds.most}) {
            row.read(value, config);
            EXPECT_EQ(row.write(config), std::to_string(value));
            EXPECT_EQ(refusal(name, std::to_string(value)), "");
        }

        const std::string usual = bounds.least > 2345 ? least : "2345";
        roundTrips(name, usual, name + "=" + usual);
        const auto hexadecimal = parsed(fileWith(name, "0x10"));
        EXPECT_EQ(hexadecimal && hexadecimal->warnings.empty(), bounds.digits == Bounds::Digits::Decoded);
    }
}

TEST(Keys, ASwitchAcceptsItsOwnValues) {
    for (const Key& key : rowsOf<Switch>()) {
        // The AdminServer's HTTPS switches depend on other keys. protection_test.cpp checks them.
        if (isSecurityKey(key) || protectedBy(key.name) == ProtectedPart::Admin ||
            key.name == "admin.portUnification")
            continue;

        const std::string name(key.name);
        SCOPED_TRACE(name);
        const Switch& row = std::get<Switch>(key.value);
        const Switch::Words words = row.words;
        const bool yesOrNo = words == Switch::Words::Yes || words == Switch::Words::No;

        for (const std::string& word :
             yesOrNo ? std::vector<std::string>{"yes", "no"} : std::vector<std::string>{"true", "false"}) {
            const std::string line = name + "=" + word;
            const bool isUsual = row.write(ServerConfig()) == word;
            if (name == "observer.syncEnabled")
                roundTrips(name, word, word == "true" ? "" : "syncEnabled=false");
            else
                roundTrips(name, word, isUsual ? "" : line);
        }

        const auto other = parsed(fileWith(name, "17"));
        if (words == Switch::Words::TrueOrFalse) {
            EXPECT_EQ(refusal(name, "17"), "zoo.cfg:1: " + name + "=17: the value must be true or false");
        } else {
            ASSERT_TRUE(other) << other.error().message();
            EXPECT_EQ(other->warnings.size(), 1U);
        }
    }
}

TEST(Keys, TextValuesAreReadRefusedAndWritten) {
    std::size_t tried = 0;
    for (const Key& key : keys()) {
        if (std::holds_alternative<Number>(key.value) || std::holds_alternative<Switch>(key.value) ||
            std::holds_alternative<Unused>(key.value) || key.name == "dynamicConfigFile" ||
            isSecurityKey(key))
            continue;

        const std::string name = nameOf(key);
        SCOPED_TRACE(name);
        if (const auto* only = std::get_if<Only>(&key.value)) {
            roundTrips(name, std::string(only->value), "");
            expectInvalid(key, "17", ": " + only->otherwise.english());
            continue;
        }

        const auto example = kExamples.find(key.name);
        ASSERT_NE(example, kExamples.end()) << "give this key an example above";
        const auto& [good, bad, written] = example->second;
        roundTrips(name, good, written.value_or(name + "=" + good));
        if (!bad.empty()) {
            const auto result = parsed(fileWith(name, bad));
            EXPECT_EQ(!result, isStrict(name) || protectedBy(name) != ProtectedPart::Nothing) << bad;
            const std::string report = result ? result->warnings.at(0).english() : result.error().message();
            EXPECT_TRUE(report.starts_with("zoo.cfg:1: " + name)) << report;
        }
        ++tried;
    }

    EXPECT_EQ(tried, kExamples.size()) << "an example has no key";
}

TEST(Keys, TheDocumentedDefaultMatchesTheField) {
    for (const Key& key : keys()) {
        std::optional<std::string> ours;
        if (const auto* number = std::get_if<Number>(&key.value)) ours = number->write(ServerConfig());
        if (const auto* words = std::get_if<Switch>(&key.value)) ours = words->write(ServerConfig());
        if (const auto* text = std::get_if<Text>(&key.value)) ours = text->write(ServerConfig());
        if (!ours || ours->empty() || key.usual.empty()) continue;
        const bool isUnlimited = !key.ownDefault.empty() && *ours == "0";
        EXPECT_EQ(defaultOf(key), isUnlimited ? "none" : *ours) << key.name;
    }
}

TEST(Keys, AKeyWithoutEffectGivesOneWarningWithTheReason) {
    for (const Key& key : rowsOf<Unused>()) {
        const Unused& row = std::get<Unused>(key.value);
        if (row.refused) continue;
        const std::string name = nameOf(key), value = row.onlyTrue ? "true" : "17";
        const auto result = parsed(fileWith(name, value));
        ASSERT_TRUE(result) << result.error().message();
        EXPECT_EQ(test::english(result->warnings),
                  std::vector<std::string>{"zoo.cfg:1: " + name + " has no effect: " + key.help.english()});
    }
}

TEST(Keys, AKeyThatIsUnsafeToIgnoreIsRefused) {
    for (const Key& key : rowsOf<Unused>()) {
        const Unused& row = std::get<Unused>(key.value);
        if (!row.refused) continue;
        const std::string name = "zookeeper." + nameOf(key), value = row.onlyTrue ? "TRUE" : "17";
        const auto result = parsed(fileWith(name, value) +
                                   "sslQuorum=true\nadmin.enableServer=true\nmetricsProvider.className=" +
                                   kExamples.at("metricsProvider.className").good + "\n");
        ASSERT_FALSE(result) << name;
        EXPECT_EQ(result.error().message(),
                  "zoo.cfg:1: " + name + "=" + value + ": " + key.help.english() + kUnprotected);
        if (key.usual.empty()) continue;
        const auto usual = parsed(fileWith(name, std::string(key.usual)));
        EXPECT_TRUE(usual && usual->warnings.empty()) << "the default must be accepted: " << name;
    }
}

TEST(Keys, EachKeyHasOneRowAndADescription) {
    std::set<std::string_view> names;
    for (const Key& key : keys()) {
        EXPECT_TRUE(names.insert(key.name).second) << key.name << " is listed twice";
        EXPECT_FALSE(key.help.empty()) << key.name;
    }
    EXPECT_GT(names.size(), 200U);
}

} // namespace
} // namespace zk::config
