#include "config/client_settings.h"

#include "base/characters.h"
#include "config/keys.h"
#include "config/protection.h"

#include <algorithm>

namespace zk::config {

namespace {

// Kafka's and Java's own names, in lower case. Kafka's other names differ from Apache's only in case.
constexpr std::pair<std::string_view, std::string_view> kAliases[] = {
    {"ssl.client.enable", "client.secure"},
    {"ssl.enabled.protocols", "ssl.enabledProtocols"},
    {"ssl.cipher.suites", "ssl.ciphersuites"},
    {"ssl.crl.enable", "ssl.crl"},
    {"ssl.ocsp.enable", "ssl.ocsp"},
    {"javax.net.ssl.truststore", "ssl.trustStore.location"},
    {"javax.net.ssl.truststorepassword", "ssl.trustStore.password"},
};
constexpr std::string_view kEndpointCheck = "ssl.endpoint.identification.algorithm";
// Keys of Apache's client that are safe to ignore, because they protect no feature that Vivarium supports.
constexpr std::string_view kHarmless[] = {"clientCnxnSocket",
                                          "request.timeout",
                                          "disableAutoWatchReset",
                                          "jute.maxbuffer",
                                          "sasl.clientconfig",
                                          "sasl.client.username",
                                          "sasl.client.canonicalize.hostname",
                                          "server.principal",
                                          "server.realm",
                                          "kinit",
                                          "fips-mode",
                                          "ssl.sslProvider",
                                          "ssl.authProvider",
                                          "ssl.allowReverseDnsLookup",
                                          "ssl.clientHostnameVerification",
                                          "sun.security.jgss.native"};

const std::vector<std::string_view>& clientKeys() {
    static const std::vector<std::string_view> kNames = [] {
        std::vector<std::string_view> names{"client.secure", "client.certReload", "sasl.client",
                                            kEndpointCheck, kJaasProperty};
        names.insert(names.end(), std::begin(kHarmless), std::end(kHarmless));
        for (const Key& key : keys())
            if (key.name.starts_with("ssl.") && !key.name.ends_with('*')) names.push_back(key.name);
        return names;
    }();
    return kNames;
}

// Returns Apache's name for a key in any case or under an alias, or an empty text if the key is unknown.
std::string_view canonicalName(const std::string& key) {
    const std::string lower = lowered(key);
    const std::string_view name = withoutPrefix(lower);
    for (const auto& [alias, known] : kAliases)
        if (name == alias) return known;
    for (const std::string_view known : clientKeys())
        if (name == lowered(std::string(known))) return known;
    return {};
}

std::string placeOf(const Property& property) {
    return property.line == 0 ? property.file : property.file + ":" + std::to_string(property.line);
}

// Returns true if the setting can only be meant for a client. Servers read JVMFLAGS and the JVM's variables
// too.
bool isForClient(const Property& property) {
    return property.line != 0 || property.file == "CLIENT_JVMFLAGS";
}

class ClientReader {
  public:
    // Later properties override earlier ones.
    Result<void> add(const Property& property) {
        const std::string_view name = canonicalName(property.key);
        if (name.empty()) return addUnknown(property);
        if (const auto before = set_.find(name); name == "client.secure" && before != set_.end() &&
                                                 !meansOff(before->second.value) && meansOff(property.value))
            settings_.warnings.push_back(
                Core::tr("%1 turns TLS off, which overrides %2", placeOf(property), placeOf(before->second)));
        // A javax.* property never overrides the equivalent ZooKeeper property.
        if (!property.key.starts_with("javax.") || !set_.contains(name) ||
            set_[name].key.starts_with("javax."))
            set_[name] = property;
        return {};
    }

    Result<ClientSettings> finish(const std::vector<Property>& unread, bool forceTls) {
        bool secure = false;
        if (auto done = readSwitch("client.secure", secure); !done) return done.error();
        if (secure) settings_.tlsOrigin = placeOf(set_.at("client.secure"));
        chooseJavaTrustStore(secure);
        if (auto done = checkSasl(); !done) return done.error();
        if (auto done = secure || forceTls ? readTls() : checkPlain(unread); !done) return done.error();
        return std::move(settings_);
    }

  private:
    static Error refusal(const Property& property, const Sentence& what) {
        return {zk::Errc::Malformed, Core::tr("%1: %2", placeOf(property) + ": " + property.key, what)};
    }

    Result<void> addUnknown(const Property& property) {
        const std::string_view name = withoutPrefixInAnyCase(property.key);
        if (const auto character = lookAlikeAtName(property.key))
            return Error{zk::Errc::Malformed, Core::tr("%1: %2", placeOf(property), *character)};
        const bool isOfServerOrJava = findKey(name) != nullptr || property.key.starts_with("javax.");
        if (isOfServerOrJava && !isForClient(property)) return {};
        const auto nearest = isOfServerOrJava ? std::nullopt : nearestName(name, clientKeys());
        const Sentence unknown = nearest
                                     ? Core::tr("%1: unknown key %2 (did you mean %3?)", placeOf(property),
                                                property.key, "zookeeper." + std::string(*nearest))
                                     : Core::tr("%1: unknown key %2", placeOf(property), property.key);
        Protects part = nearest ? weakenedWithout(*nearest) : suggestedProtection(name);
        if (nearest == "client.secure") part = Protects::Plaintext;
        if (meansOff(property.value) || isCommentedOut(property.key)) part = Protects::Nothing;
        if (part == Protects::Tls) withTls_.push_back(unknown);
        if (part == Protects::Plaintext || (part == Protects::Server && !isOfServerOrJava))
            withoutTls_.push_back(unknown);
        if (isForClient(property))
            settings_.warnings.push_back(Core::tr("%1. The setting is ignored", unknown));
        return {};
    }

    // Java's trust store is often set for every Java program on a machine, and is usually a JKS file. It
    // applies only if it is meant for this client, or if a variable also turns TLS on.
    void chooseJavaTrustStore(bool secure) {
        const auto isOfJava = [&](const char* name) {
            return set_.contains(name) && set_.at(name).key.starts_with("javax.");
        };
        const char *const location = "ssl.trustStore.location", *const password = "ssl.trustStore.password";
        if (isOfJava(location) && !isForClient(set_.at(location)) &&
            !(secure && set_.at("client.secure").line == 0)) {
            if (secure)
                settings_.warnings.push_back(
                    Core::tr("%1: %2 is ignored; set zookeeper.ssl.trustStore.location instead",
                             placeOf(set_.at(location)), set_.at(location).key));
            set_.erase(location);
        }
        if (isOfJava(password) && !isOfJava(location)) set_.erase(password);
    }

    Result<void> readSwitch(std::string_view name, bool& to) const {
        const auto found = set_.find(name);
        if (found == set_.end()) return {};
        const auto value = truth(found->second.value);
        if (!value) return refusal(found->second, Core::tr("the value must be true or false"));
        to = *value;
        return {};
    }

    Result<void> checkSasl() {
        const auto enabled = set_.find("sasl.client"), jaas = set_.find(kJaasProperty);
        if (enabled != set_.end() && meansOff(enabled->second.value)) return {};
        const Sentence why = Core::tr("this setting requires SASL, which is not supported. To connect "
                                      "without SASL, set zookeeper.sasl.client=false");
        if (jaas != set_.end() && isForClient(jaas->second)) return refusal(jaas->second, why);
        if (const auto asking = jaas != set_.end() ? jaas : enabled; asking != set_.end())
            settings_.warnings.push_back(Core::tr(
                "%1: SASL is not supported, so the connection does not use it", placeOf(asking->second)));
        return {};
    }

    Result<void> checkPlain(const std::vector<Property>& unread) {
        if (set_.contains("client.secure")) return {}; // The user has turned TLS off explicitly.
        if (!withoutTls_.empty()) return unprotected(withoutTls_.front());
        for (const Property& property : unread)
            if (canonicalName(property.key) == "client.secure" && !meansOff(property.value))
                return unprotected(Core::tr("%1 enables TLS, but viv does not apply settings from that "
                                            "source; use --tls or --client-configuration",
                                            property.file));
        for (const auto& [name, property] : set_) {
            if (!name.starts_with("ssl.") || !isForClient(property) || property.key.starts_with("javax."))
                continue;
            settings_.warnings.push_back(Core::tr(
                "%1: %2 is set, but the connection is not encrypted; add zookeeper.client.secure=true",
                placeOf(property), property.key));
            break;
        }
        return {};
    }

    static Error unprotected(const Sentence& what) {
        return {
            zk::Errc::Malformed,
            Core::tr("%1. The client will not connect, because it cannot apply this security setting", what)};
    }

    Result<void> readTls() {
        if (!withTls_.empty()) return unprotected(withTls_.front());
        ServerConfig server; // A client's TLS keys are the same as a server's.
        for (const auto& [name, property] : set_) {
            const Key* const key = name.starts_with("ssl.") ? findKey(name) : nullptr;
            if (key == nullptr || std::ranges::find(kHarmless, name) != std::end(kHarmless)) continue;
            if (const auto* const row = std::get_if<Text>(&key->value))
                if (const auto wrong = row->read(property.value, server)) return refusal(property, *wrong);
            if (const auto warning = obsoleteProtocolWarning(name, property.value))
                settings_.warnings.push_back(Core::tr("%1: %2", placeOf(property), *warning));
            if (const auto* const row = std::get_if<Unused>(&key->value);
                row != nullptr && row->refused && !meansOff(property.value))
                return refusal(property, key->help);
        }
        if (const auto check = set_.find(kEndpointCheck); check != set_.end())
            server.tls.hostnameVerification = !check->second.value.empty();
        if (auto done = readSwitch("ssl.hostnameVerification", server.tls.hostnameVerification); !done)
            return done;
        if (auto done = readSwitch("client.certReload", server.tls.reload); !done) return done;
        settings_.tls = std::move(server.tls);
        return {};
    }

    std::map<std::string_view, Property> set_;
    // Unknown keys that prevent a connection without TLS, and those that prevent one with TLS.
    std::vector<Sentence> withoutTls_, withTls_;
    ClientSettings settings_;
};

} // namespace

Result<ClientSettings> readClientSettings(std::string_view text, const std::string& file,
                                          const Outside& outside, bool forceTls) {
    auto properties = readProperties(text, file);
    if (!properties) return Error{zk::Errc::Malformed, properties.error().sentence()};
    for (Property& property : *properties)
        property.file = file;
    properties->insert(properties->begin(), outside.definitions.begin(), outside.definitions.end());
    ClientReader reader;
    for (const Property& property : *properties)
        if (auto done = reader.add(property); !done) return done.error();
    return reader.finish(outside.unread, forceTls);
}

} // namespace zk::config
