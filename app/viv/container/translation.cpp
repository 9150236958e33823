#include "viv/container/translation.h"

#include "base/characters.h"
#include "base/parse.h"
#include "config/parser.h"
#include "sasl/jaas.h"

#include <algorithm>

namespace zk::viv::container {

namespace {

struct Row {
    const char* key;
    const char* variable;
    const char* alias = "";
    const char* preset = ""; // The default, which the Dockerfile also assigns to `variable`.
};
// The variables of the official and Bitnami images that set one key each.
constexpr Row kRows[] = {
    {"tickTime", "ZOO_TICK_TIME", "", "2000"},
    {"initLimit", "ZOO_INIT_LIMIT", "", "10"},
    {"syncLimit", "ZOO_SYNC_LIMIT", "", "5"},
    {"maxClientCnxns", "ZOO_MAX_CLIENT_CNXNS", "", "60"},
    {"standaloneEnabled", "ZOO_STANDALONE_ENABLED", "", "true"},
    {"autopurge.purgeInterval", "ZOO_AUTOPURGE_PURGEINTERVAL", "ZOO_AUTOPURGE_INTERVAL", "0"},
    {"autopurge.snapRetainCount", "ZOO_AUTOPURGE_SNAPRETAINCOUNT", "ZOO_AUTOPURGE_RETAIN_COUNT", "3"},
    {"admin.enableServer", "ZOO_ADMINSERVER_ENABLED", "ZOO_ENABLE_ADMIN_SERVER", "true"},
    {"admin.serverAddress", "ZOO_ADMIN_SERVER_ADDRESS"},
    {"admin.serverPort", "ZOO_ADMIN_SERVER_PORT_NUMBER"},
    {"clientPort", "ZOO_PORT_NUMBER", "ZOO_PORT"},
    {"maxCnxns", "ZOO_MAX_CNXNS"},
    {"maxSessionTimeout", "ZOO_MAX_SESSION_TIMEOUT"},
    {"preAllocSize", "ZOO_PRE_ALLOC_SIZE"},
    {"snapCount", "ZOO_SNAPCOUNT"},
    {"4lw.commands.whitelist", "ZOO_4LW_COMMANDS_WHITELIST"},
    {"peerType", "ZOO_PEER_TYPE"},
    {"metricsProvider.httpPort", "ZOO_PROMETHEUS_METRICS_PORT_NUMBER"},
    {"reconfigEnabled", "ZOO_RECONFIG_ENABLED"},
    {"quorumListenOnAllIPs", "ZOO_LISTEN_ALLIPS_ENABLED"},
    {"fips-mode", "ZOO_FIPS_MODE"},
};

// Confluent's variables spell these keys, and all that start with "ssl" or "admin.", in capitals. Other keys
// must not match: Confluent's image ignores ZOOKEEPER_DATA_DIR, for example, so the data is not there.
constexpr std::string_view kConfluentKeys =
    "clientPort clientPortAddress secureClientPort client.portUnification tickTime initLimit syncLimit "
    "maxClientCnxns minSessionTimeout maxSessionTimeout globalOutstandingLimit preAllocSize snapCount "
    "fsync.warningthresholdms autopurge.snapRetainCount autopurge.purgeInterval syncEnabled electionAlg "
    "leaderServes cnxTimeout forceSync jute.maxbuffer skipACL quorumListenOnAllIPs serverCnxnFactory "
    "authProvider.1 authProvider.sasl authProvider.x509 X509AuthenticationProvider.superUser "
    "requireClientAuthScheme";

// Returns the key for one of Confluent's variables, or an empty text.
std::string confluentKey(std::string variable) {
    if (variable.ends_with("_OCPS"))
        variable.replace(variable.size() - 4, 4, "OCSP"); // Confluent's spelling.
    std::erase(variable, '_');
    std::vector<std::string_view> keys = listItems(kConfluentKeys, ' ');
    for (const config::Key& key : config::keys())
        if (key.name.starts_with("ssl") || key.name.starts_with("admin.")) keys.push_back(key.name);
    for (const std::string_view key : keys) {
        std::string letters = uppered(key);
        std::erase(letters, '.');
        if (variable == "ZOOKEEPER" + letters) return std::string(key);
    }
    return {};
}

// Splits the text at white space and at each of the separators.
std::vector<std::string> entriesOf(std::string text, const std::string& separators = {}) {
    for (const char separator : separators + "\t\n")
        std::ranges::replace(text, separator, ' ');
    const auto entries = listItems(text, ' ');
    return {entries.begin(), entries.end()};
}

class Translator {
  public:
    Translator(Variables& variables, const Context& context) : variables_(variables), context_(context) {}

    Translation run() {
        addTable();
        addEncryption();
        addAuthentication();

        const Value servers = variables_.get("ZOO_SERVERS");
        if (!servers) addConfluentSettings();
        if (servers.text.find('=') != std::string::npos)
            addLines(servers);
        else
            addBitnamiMembers(servers);

        addExtraSettings();
        dropConflictingPort();
        addDefaults();

        for (const auto& [key, value] : result_.settings) {
            variables_.requireOneLine(value);
            if (config::isSecret(key)) variables_.checkCredential(value);
            const auto option = context_.javaOptions.find(key);
            if (concernsSecurity(key) && option != context_.javaOptions.end() && option->second != value.text)
                variables_.errors.insert("a -D option and " + value.variable + " give " + key +
                                         " different values. Remove one of them.");
        }
        return result_;
    }

  private:
    Value setting(const std::string& key) const {
        const auto found = result_.settings.find(key);
        return found == result_.settings.end() ? Value() : found->second;
    }

    // Replaces an earlier value, unless that is a security setting.
    void put(const std::string& key, const Value& value) {
        if (const Value earlier = setting(key);
            earlier && earlier.text != value.text && concernsSecurity(key))
            variables_.errors.insert(value.variable + " sets " + key + ", but " + earlier.variable +
                                     " gives it a different value. Remove one of them.");
        result_.settings.erase(key);
        result_.settings.emplace(key, value);
    }

    void putIfSet(const std::string& key, const Value& value) {
        if (value) put(key, value);
    }

    void putDefault(const std::string& key, const std::string& text) {
        if (!result_.settings.contains(key) && !context_.javaOptions.contains(key)) putIfSet(key, {text});
    }

    // Returns true if the switch is on. If it is explicitly off, the variables with these prefixes are
    // ignored.
    bool isEnabled(const std::string& name, std::initializer_list<std::string_view> prefixes = {}) {
        const Value value = variables_.getSwitch(name);
        if (value)
            variables_.exports[name] = value.text; // The server checks it too, whichever file it reads.
        if (value.text == "false")
            for (const std::string_view prefix : prefixes)
                variables_.markUsed(prefix);
        return value.text == "true";
    }

    void addTable() {
        put("dataDir", {context_.directories.data});
        putIfSet("dataLogDir", {context_.directories.dataLog});
        for (const Row& row : kRows) {
            const bool isSwitch = std::string_view(row.variable).ends_with("_ENABLED") ||
                                  std::holds_alternative<config::Switch>(config::findKey(row.key)->value);
            putIfSet(row.key, isSwitch ? variables_.getSwitch(row.variable, row.alias)
                                       : variables_.get(row.variable, row.alias));
        }
        if (const std::string name = "ZOO_ENABLE_PROMETHEUS_METRICS"; isEnabled(name))
            put("metricsProvider.className", {std::string(config::kPrometheusProvider), name});
    }

    void addStores(const std::string& keyPrefix, const std::string& variablePrefix) {
        for (const std::string store : {"keyStore", "trustStore"}) {
            const std::string key = keyPrefix + store, variable = variablePrefix + uppered(store);
            putIfSet(key + ".location", variables_.get(variable + "_FILE"));
            putIfSet(key + ".password", variables_.get(variable + "_PASSWORD"));
            putIfSet(key + ".type", variables_.get(variable + "_TYPE"));
        }
    }

    void addEncryption() {
        if (const std::string name = "ZOO_TLS_CLIENT_ENABLE";
            isEnabled(name, {"ZOO_TLS_CLIENT_", "ZOO_TLS_PORT_NUMBER"})) {
            putDefault("admin.serverAddress", "127.0.0.1"); // The AdminServer would still use plain HTTP.
            const Value port = variables_.get("ZOO_TLS_PORT_NUMBER");
            put("secureClientPort", {port ? port.text : "3181", name});
            putIfSet("ssl.clientAuth", variables_.get("ZOO_TLS_CLIENT_AUTH"));
            addStores("ssl.", "ZOO_TLS_CLIENT_");
        }
        if (const std::string name = "ZOO_TLS_QUORUM_ENABLE"; isEnabled(name, {"ZOO_TLS_QUORUM_"})) {
            put("sslQuorum", {"true", name});
            putIfSet("ssl.quorum.clientAuth", variables_.get("ZOO_TLS_QUORUM_CLIENT_AUTH"));
            addStores("ssl.quorum.", "ZOO_TLS_QUORUM_");
        }
    }

    std::string credential(const std::string& name) {
        const Value value = variables_.get(name);
        if (!value) variables_.errors.insert("authentication is enabled, but " + name + " is not set.");
        if (value.text.find("${") != std::string::npos)
            variables_.errors.insert(name +
                                     " contains ${, which a JAAS file cannot represent. Change the value.");
        variables_.requireOneLine(value);
        variables_.checkCredential(value);
        return value.text;
    }

    SaslLogin login(const std::string& prefix) {
        return {.user = credential(prefix + "_USER"), .password = credential(prefix + "_PASSWORD")};
    }

    SaslLogin accounts(const std::string& prefix) {
        const auto users = entriesOf(credential(prefix + "_USERS"), ",;");
        const auto passwords = entriesOf(credential(prefix + "_PASSWORDS"), ",;");
        if (users.size() != passwords.size() && !users.empty() && !passwords.empty())
            variables_.errors.insert(prefix + "_USERS and " + prefix +
                                     "_PASSWORDS must have the same number "
                                     "of entries. Commas, semicolons and spaces separate them.");
        SaslLogin all;
        for (std::size_t index = 0; index < std::min(users.size(), passwords.size()); ++index) {
            variables_.checkCredential({passwords[index], prefix + "_PASSWORDS"});
            all.users[users[index]] = passwords[index];
        }
        return all;
    }

    void addAuthentication() {
        if (const std::string name = "ZOO_ENABLE_AUTH"; isEnabled(
                name, {"ZOO_SERVER_USER", "ZOO_SERVER_PASSWORD", "ZOO_CLIENT_USER", "ZOO_CLIENT_PASSWORD"})) {
            // Bitnami's image sets ACLs on the root instead, which leaves the znodes below it open.
            put("sessionRequireClientSASLAuth", {"true", name});
            put("authProvider.1", {std::string(config::kSaslProvider), name});
            put(std::string(config::kJaasProperty), {context_.jaasFile, name});
            putDefault("admin.serverAddress", "127.0.0.1"); // Most of its commands have no authentication.
            result_.serverJaas = sasl::writeJaas("Server", accounts("ZOO_SERVER"));
            if (variables_.get("ZOO_CLIENT_USER"))
                result_.clientJaas = sasl::writeJaas("Client", login("ZOO_CLIENT"));
        }

        for (const std::string name : {"ALLOW_ANONYMOUS_LOGIN", "ALLOW_EMPTY_PASSWORD"})
            if (variables_.getSwitch(name).text == "false" && result_.serverJaas.empty())
                variables_.errors.insert(name + " is off, but authentication is not enabled. Set "
                                                "ZOO_ENABLE_AUTH=yes, or remove the variable.");

        if (const std::string name = "ZOO_ENABLE_QUORUM_AUTH"; isEnabled(name, {"ZOO_QUORUM_"})) {
            for (const std::string key : {"enableSasl", "learnerRequireSasl", "serverRequireSasl"})
                put("quorum.auth." + key, {"true", name});
            put(std::string(config::kJaasProperty), {context_.jaasFile, name});
            result_.serverJaas += sasl::writeJaas("QuorumServer", accounts("ZOO_QUORUM_SERVER")) +
                                  sasl::writeJaas("QuorumLearner", login("ZOO_QUORUM_LEARNER"));
        }
    }

    void addConfluentSettings() {
        for (const std::string& name : variables_.names("ZOOKEEPER_"))
            if (const std::string key = confluentKey(name); !key.empty() && setting(key).variable.empty())
                putIfSet(key, variables_.get(name));
        for (const std::string kind : {"server", "group", "weight"}) {
            const Value list = variables_.get("ZOOKEEPER_" + uppered(kind) + "S");
            int position = 0;
            for (const std::string_view entry : listItems(list.text, ';'))
                put(kind + "." + std::to_string(++position), {std::string(entry), list.variable});
        }
    }

    // Each entry is HOST:PORT:PORT[:ROLE][::ID].
    void addBitnamiMembers(const Value& servers) {
        if (!setting("clientPort") && !setting("secureClientPort").variable.starts_with("ZOOKEEPER_"))
            put("clientPort", {"2181"});

        int position = 0;
        for (std::string entry : entriesOf(servers.text, ",;")) {
            std::string key = "server." + std::to_string(++position);
            if (const auto at = entry.rfind("::");
                at != std::string::npos && parseInteger(entry.substr(at + 2))) {
                key = "server." + entry.substr(at + 2);
                entry.erase(at);
            }

            if (std::ranges::count(entry, ':') < 2)
                variables_.errors.insert(
                    "entry " + std::to_string(position) +
                    " of ZOO_SERVERS is invalid. Write "
                    "all entries as server.1=HOST:2888:3888;2181 or all as HOST:2888:3888.");
            if (setting(key))
                variables_.errors.insert("ZOO_SERVERS contains " + key +
                                         " twice. Give each server its own ID.");

            put(key, {entry + ";" + setting("clientPort").text, servers.variable});
        }
    }

    // The official image copies each word of ZOO_SERVERS and ZOO_CFG_EXTRA to zoo.cfg as a line.
    void addLines(const Value& lines) {
        const bool listsMembers = lines.variable == "ZOO_SERVERS";
        int position = 0;
        for (const std::string& entry : entriesOf(lines.text)) {
            const config::Property line = config::definition(config::withoutPrefix(entry));
            const std::string place = "entry " + std::to_string(++position) + " of " + lines.variable;
            if (entry.starts_with('#') || entry == "\\") continue;

            if (entry.find('=') == std::string::npos) {
                // The word may be a member, or the rest of a password that contains a space.
                auto& problems =
                    listsMembers || concernsSecurity(lines.text) ? variables_.errors : variables_.warnings;
                problems.insert(place + " cannot be applied. Write it as KEY=VALUE, without spaces.");
            } else if (listsMembers && config::isOfMembers(line.key)) {
                result_.settings.emplace(line.key, Value{line.value, lines.variable});
            } else {
                put(line.key, {line.value, lines.variable});
            }
        }
    }

    void addExtraSettings() {
        constexpr std::string_view kPrefix = "ZOO_CFG_";
        for (const std::string& name : variables_.names(kPrefix)) {
            std::string key = name.substr(kPrefix.size());
            if (config::findKey(key) == nullptr) std::ranges::replace(key, '_', '.');
            if (key != "EXTRA") putIfSet(std::string(config::withoutPrefix(key)), variables_.get(name));
        }
        addLines(variables_.get("ZOO_CFG_EXTRA"));
    }

    // The official image has ignored ZOO_PORT since version 3.5, so it may contradict the member's own line.
    void dropConflictingPort() {
        const Value port = setting("clientPort");
        const std::string own = setting("server." + context_.id).text;
        if (port.variable != "ZOO_PORT" || own.find(';') == std::string::npos) return;
        if (own.substr(own.find_last_of(";:") + 1) == port.text) return;
        variables_.reportIgnored(port, "clientPort", "ZOO_SERVERS gives this server another client port");
        result_.settings.erase("clientPort");
    }

    void addDefaults() {
        for (const Row& row : kRows)
            putDefault(row.key, row.preset);
        putDefault("electionPortBindRetry", "0"); // The container's own name may not resolve at once.
        putDefault("4lw.commands.whitelist", "srvr,mntr");

        std::string members;
        for (const auto& [key, value] : result_.settings)
            if (key.starts_with("server.")) members += value.text;
        const bool usesTls = setting("secureClientPort") || context_.javaOptions.contains("secureClientPort");
        if (members.find(';') == std::string::npos && !usesTls) putDefault("clientPort", "2181");

        const bool needsOwnMemberLine =
            members.empty() && !setting("dynamicConfigFile") && setting("standaloneEnabled").text == "false";
        if (needsOwnMemberLine) {
            const Value port = setting("clientPort");
            put("server." + context_.id, {"localhost:2888:3888" + (port ? ";" + port.text : "")});
        }
    }

    Variables& variables_;
    const Context& context_;
    Translation result_;
};

} // namespace

TextMap imagePresets() {
    // The unusual spelling distinguishes these paths from the same paths set by the user.
    TextMap presets{
        {"ZOO_CONF_DIR", "/./conf"}, {"ZOO_DATA_DIR", "/./data"}, {"ZOO_DATA_LOG_DIR", "/./datalog"}};
    for (const Row& row : kRows)
        presets[row.variable] = row.preset;
    return presets;
}

std::string readDirectory(Variables& variables, const std::string& name, const std::string& fallback) {
    const Value value = variables.get(name);
    variables.requireOneLine(value);
    if (value && !value.text.starts_with('/')) variables.errors.insert(name + " must be an absolute path.");
    return value ? value.text : fallback;
}

Directories chooseDirectories(Variables& variables, std::string_view mounts,
                              const std::function<bool(const std::string&)>& exists) {
    const auto isInUse = [&](const std::string& directory) {
        for (const std::string_view line : listItems(mounts, '\n'))
            if (const auto fields = splitAt(line, ' ');
                fields.size() > 4 && (directory + "/").starts_with(std::string(fields[4]) + "/"))
                return true;
        return exists(directory + "/version-2");
    };

    const Directories official{"/data", "/datalog"}, bitnami{"/bitnami/zookeeper/data", ""},
        confluent{"/var/lib/zookeeper/data", "/var/lib/zookeeper/log"};
    Directories chosen = official;
    if (const std::string named = readDirectory(variables, "ZOO_DATA_DIR", ""); !named.empty()) {
        chosen = {named, named.starts_with("/bitnami/") ? "" : official.dataLog};
    } else {
        if (isInUse(bitnami.data)) {
            chosen = bitnami;
        } else if (!variables.names("ZOOKEEPER_").empty() || exists(confluent.data + "/version-2")) {
            if (isInUse(confluent.data)) chosen = {confluent.data, confluent.data};
            if (isInUse(confluent.dataLog)) chosen.dataLog = confluent.dataLog;
        }

        // Existing data is never abandoned for another directory.
        if (chosen.data != official.data && exists("/data/version-2"))
            variables.errors.insert("both /data and " + chosen.data +
                                    " are in use. Set ZOO_DATA_DIR and "
                                    "ZOO_DATA_LOG_DIR to the directories that have your data.");
        if (chosen.data == official.data && exists("/datalog/version-2")) chosen = official;
    }

    chosen.dataLog = readDirectory(variables, "ZOO_DATA_LOG_DIR", chosen.dataLog);
    if (chosen.data != official.data) variables.exports["ZOO_DATA_DIR"] = chosen.data;
    if (chosen.dataLog != official.dataLog) variables.exports["ZOO_DATA_LOG_DIR"] = chosen.dataLog;
    return chosen;
}

std::string Translation::configText() const {
    std::string text = "# Generated from the container's variables. After you edit this file, changes to the "
                       "variables no longer apply.\n";
    for (const auto& [key, value] : settings)
        text += config::escapeValue(key) + "=" + config::escapeValue(value.text) + "\n";
    return text;
}

Translation translate(Variables& variables, const Context& context) {
    return Translator(variables, context).run();
}

TextMap settingsIn(std::string_view text) {
    TextMap settings;
    if (const auto properties = config::readProperties(text, "zoo.cfg"))
        for (const config::Property& property : *properties)
            settings[std::string(config::withoutPrefix(property.key))] = property.value;
    return settings;
}

} // namespace zk::viv::container
