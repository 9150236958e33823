#include "config/environment.h"

#include "base/text_file.h"
#include "config/keys.h"
#include "config/misplaced.h"
#include "config/plain_text.h"
#include "config/protection.h"

#include <algorithm>
#include <cstdlib>
#include <sstream>

namespace zk::config {

namespace {

struct ImageVariable {
    const char* variable;
    const char* key;
};
// The variables that enable security features in the Bitnami and Confluent container images.
constexpr ImageVariable kServerVariables[] = {
    {"ZOO_TLS_CLIENT_ENABLE", "secureClientPort"},
    {"ZOO_TLS_QUORUM_ENABLE", "sslQuorum"},
    {"ZOO_ENABLE_AUTH", "java.security.auth.login.config"},
    {"ZOO_ENABLE_QUORUM_AUTH", "quorum.auth.enableSasl"},
    {"ZOOKEEPER_SECURE_CLIENT_PORT", "secureClientPort"},
    {"ZOOKEEPER_SSL_QUORUM", "sslQuorum"},
    {"ZOOKEEPER_REQUIRE_CLIENT_AUTH_SCHEME", "requireClientAuthScheme"},
    {"ZOOKEEPER_ENFORCE_AUTH_ENABLED", "enforce.auth.enabled"},
};
constexpr ImageVariable kClientVariables[] = {
    {"KAFKA_ZOOKEEPER_SSL_CLIENT_ENABLE", "zookeeper.client.secure"},
    {"ZOOKEEPER_CLIENT_SECURE", "zookeeper.client.secure"},
};
// The start scripts of Kafka and of Debian's package read these.
constexpr const char* kOtherLaunchers[] = {"KAFKA_OPTS", "EXTRA_ARGS", "JAVA_OPTS"};

constexpr std::string_view kSpaces = " \t\r\n";

// Splits at spaces. Quotation marks group only a whole word or a whole value, so that an apostrophe in a
// password does not swallow the options after it.
std::vector<std::string> optionWords(std::string_view text) {
    std::vector<std::string> words;
    for (std::size_t at = text.find_first_not_of(kSpaces); at != std::string_view::npos;) {
        std::size_t end = std::min(text.find_first_of(kSpaces, at), text.size());
        std::string word(text.substr(at, end - at));

        const std::size_t quote = word.find_first_of("\"'");
        if (quote != std::string::npos && (quote == 0 || quote - 1 == word.find('='))) {
            const std::size_t start = at + quote + 1, close = text.find(word[quote], start);
            const bool closesWord =
                close != std::string_view::npos &&
                (close + 1 == text.size() || kSpaces.find(text[close + 1]) != std::string_view::npos);
            if (closesWord) {
                word = word.substr(0, quote) + std::string(text.substr(start, close - start));
                end = close + 1;
            }
        }

        words.push_back(std::move(word));
        at = text.find_first_not_of(kSpaces, end);
    }
    return words;
}

// Returns false for the options of Java itself and of other libraries.
bool concernsZooKeeper(const Property& property) {
    const std::string key = lowered(property.key);
    for (const char* start : {"zookeeper.", "jute.", "ssl.", "javax.net.ssl.", "client.secure"})
        if (key.starts_with(start)) return true;
    const bool ofOtherProduct = key.find(".zookeeper.") != std::string::npos ||
                                key.find(".zk.") != std::string::npos || key.starts_with("zk.");
    return isUnprefixed(property.key) || withoutPrefixInAnyCase(key) != key || findNearest(key) != nullptr ||
           (ofOtherProduct && suggestedProtection(property.key) != ProtectedPart::Nothing);
}

void addOptions(std::vector<Property>& to, std::string_view options, const std::string& origin) {
    for (Property& property : definitionsIn(options, origin))
        if (concernsZooKeeper(property)) to.push_back(std::move(property));
}

// Reports the words of a variable that mention a security setting without setting it. Each setting in the
// variable starts with `prefix`.
void findMisplaced(Outside& outside, std::string_view text, const std::string& origin,
                   std::string_view prefix) {
    const std::vector<std::string> words = optionWords(text);
    for (std::size_t index = 0; index < words.size(); ++index) {
        const std::string& word = words[index];
        Property property = word.starts_with(prefix) ? definition(word.substr(prefix.size())) : Property();
        property.typed = word;
        // In "-Dname= value", the space leaves the option empty.
        if (word.ends_with('=') && index + 1 < words.size() && !words[index + 1].starts_with('-') &&
            words[index + 1].find('=') == std::string::npos)
            property.typed += " " + words[index + 1];
        property.line = prefix.empty() ? 1 : 0; // Without -D, each word becomes a line of zoo.cfg.
        if (const auto why = misplacedProtection(property))
            outside.misplaced.push_back(Core::tr("%1: %2", origin, *why));
    }
}

// Collects the settings in a line of a script that do not follow a separate -D. Only a shell could tell
// whether they are typing errors or valid, as in ${FLAGS:--Dname=value}.
void addJoinedSettings(std::vector<Property>& to, std::string_view line, const std::string& file) {
    for (std::string word : optionWords(line.substr(0, commentStart(line)))) {
        word.erase(word.find_last_not_of(")}") + 1);
        for (const std::string_view start : {std::string_view("zookeeper."), kJaasProperty}) {
            const std::size_t at = word.rfind(start);
            if (at == std::string::npos || (at == 2 && word.starts_with("-D"))) continue;
            Property property = definition(word.substr(at), file);
            const bool isPartOfName = at > 0 && (word[at - 1] == '/' || word[at - 1] == '.');
            if (!isPartOfName && !meansOff(property.value)) to.push_back(std::move(property));
        }
    }
}

// Collects the -D options of a shell script without running it. Skips assignments to the variable `others`,
// which holds the client's options when reading for a server, and vice versa.
void addScript(std::vector<Property>& to, const std::string& file, std::string_view others) {
    auto text = readTextFile(file, kSmallFileLimit);
    if (!text) return;

    std::istringstream lines(*text);
    bool skipping = false;
    for (std::string line; std::getline(lines, line);) {
        line.erase(0, line.find_first_not_of(" \t"));
        if (line.starts_with('#')) continue;
        if (const std::size_t name = std::min(line.find("FLAGS="), line.find("OPTS="));
            name != std::string::npos)
            skipping = std::string_view(line).substr(0, line.find('=', name)).ends_with(others);
        if (skipping) continue;

        for (std::size_t at = 0; at + 1 < line.size(); ++at)
            if ((line[at] == '"' || line[at] == '\'' || line[at] == '=') &&
                line.compare(at + 1, 2, "-D") == 0)
                line[at] = ' ';
        std::erase_if(line, [](char c) { return c == '"' || c == '\'' || c == '\\'; });
        addOptions(to, line, file);
        addJoinedSettings(to, line, file);
    }
}

// Collects the -D options from the environment. `own` names the variable that only zkServer.sh or only
// zkCli.sh reads. Later options override earlier ones, as in a JVM.
Outside fromVariables(const char* own, const Environment& variable) {
    Outside outside;
    const auto add = [&](std::vector<Property>& to, const char* name) {
        const std::string options = variable(name);
        addOptions(to, options, name);
        findMisplaced(outside, options, name, "-D");
        for (const Property& property : definitionsIn(options, name))
            outside.javaProperties[property.key] = property.value;
    };

    for (const char* name : kOtherLaunchers)
        add(outside.unread, name);
    for (const char* name : {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", own, "JVMFLAGS", "_JAVA_OPTIONS"})
        add(outside.definitions, name);

    const std::string krb5 = variable("KRB5_CONFIG");
    std::erase_if(outside.javaProperties, [&](const auto& property) {
        return property.first == kKrb5Property && property.second == (krb5.empty() ? "/etc/krb5.conf" : krb5);
    });
    return outside;
}

// Applies the JAAS file that another launcher would use, with the lowest precedence. If the sources disagree,
// or only a shell could expand the name, the setting remains unread.
void adoptJaasFile(Outside& outside) {
    const auto namesJaas = [](const Property& each) { return each.key == kJaasProperty; };
    const auto first = std::ranges::find_if(outside.unread, namesJaas);
    if (first == outside.unread.end() || first->value.find_first_of("$`") != std::string::npos) return;
    for (const Property& other : outside.unread)
        if (namesJaas(other) && other.value != first->value) return;
    outside.definitions.insert(outside.definitions.begin(), *first);
    std::erase_if(outside.unread, namesJaas);
}

void addScripts(Outside& outside, const std::string& folder, std::string_view others) {
    for (const char* script : {"/zookeeper-env.sh", "/java.env", "/environment"})
        addScript(outside.unread, folder + script, others);
}

void applyContainerRules(Outside& outside) {
    std::vector<Property> first{definition("zookeeper.admin.enableServer=true", kContainerVariable)};
    const auto isKafkas = [](const Property& each) { return each.file == "KAFKA_OPTS"; };
    for (const Property& property : outside.unread) {
        if (isKafkas(property)) first.push_back(property);
        if (property.key == first.front().key && meansOff(property.value)) first.front().value = "false";
    }
    std::erase_if(outside.unread, isKafkas);
    outside.definitions.insert(outside.definitions.begin(), first.begin(), first.end());
}

} // namespace

std::string processVariable(const char* name) {
    const char* const value = std::getenv(name);
    return value != nullptr ? value : "";
}

bool runsInImage() {
    return !processVariable(kContainerVariable).empty();
}

std::vector<Property> definitionsIn(std::string_view options, const std::string& origin) {
    std::vector<Property> found;
    for (const std::string& word : optionWords(options))
        if (word.starts_with("-D")) found.push_back(definition(word.substr(2), origin));
    return found;
}

Outside serverEnvironment(const std::string& configFile, const Environment& variable) {
    Outside outside = fromVariables("SERVER_JVMFLAGS", variable);
    const std::size_t slash = configFile.find_last_of("/\\");
    addScripts(outside, slash == std::string::npos ? "." : configFile.substr(0, slash), "CLIENT_JVMFLAGS");
    adoptJaasFile(outside);
    if (!variable(kContainerVariable).empty()) applyContainerRules(outside);

    // Drop the client properties, which users often put in JVMFLAGS together with the server's.
    std::erase_if(outside.definitions, [](const Property& each) {
        const std::string_view name = withoutPrefix(each.key);
        return each.file != "SERVER_JVMFLAGS" &&
               (name.starts_with("javax.") || name == "client.secure" || name == "ssl.client.enable" ||
                name == "clientCnxnSocket" || name.starts_with("sasl.client") || name == "server.principal" ||
                name == "server.realm");
    });

    if (!variable("ZOO_DATADIR_AUTOCREATE_DISABLE").empty())
        outside.definitions.insert(
            outside.definitions.begin(),
            definition("zookeeper.datadir.autocreate=false", "ZOO_DATADIR_AUTOCREATE_DISABLE"));

    for (const auto& [name, key] : kServerVariables)
        outside.unread.push_back({key, variable(name), 0, name});
    for (const std::string& word : optionWords(variable("ZOO_CFG_EXTRA")))
        outside.unread.push_back(definition(word, "ZOO_CFG_EXTRA"));
    findMisplaced(outside, variable("ZOO_CFG_EXTRA"), "ZOO_CFG_EXTRA", "");
    return outside;
}

Outside clientEnvironment(const Environment& variable) {
    Outside outside = fromVariables("CLIENT_JVMFLAGS", variable);
    for (const auto& [name, key] : kClientVariables)
        outside.unread.push_back({key, variable(name), 0, name});
    if (const std::string folder = variable("ZOOCFGDIR"); !folder.empty())
        addScripts(outside, folder, "SERVER_JVMFLAGS");
    adoptJaasFile(outside);
    return outside;
}

} // namespace zk::config
