#include "ensemble/lab_settings.h"

#include "base/address.h"
#include "base/characters.h"
#include "base/join.h"
#include "base/path.h"
#include "config/parser.h"
#include "config/settings.h"

#include <algorithm>

namespace zk::ensemble {

const LabSettings& labDefaults() {
    static const LabSettings kDefaults = {
        {"tickTime", "2000"},
        {"initLimit", "10"},
        {"syncLimit", "5"},
        {"4lw.commands.whitelist", "srvr, stat, ruok, mntr, conf, cons, isro, wchs, dump, envi, dirs, wchc"},
        {"preAllocSize", "1024"},
        {"autopurge.purgeInterval", "1"}};
    return kDefaults;
}

bool isManagedKey(std::string_view key) {
    constexpr std::string_view kManaged[] = {"dataDir",           "dataLogDir",
                                             "audit.file",        "clientPort",
                                             "clientPortAddress", "peerType",
                                             "version",           "secureClientPort",
                                             "standaloneEnabled", "secureClientPortAddress",
                                             "dynamicConfigFile", "quorumListenOnAllIPs"};
    return config::isOfMembers(key) || std::ranges::find(kManaged, key) != std::end(kManaged);
}

Result<void> checkLabSetting(const std::string& key, const std::string& value) {
    if (isManagedKey(key))
        return Error{config::Errc::BadValue,
                     Core::tr("%1 cannot be set, because a lab manages its own servers, addresses, ports and "
                              "directories",
                              key)};
    // The lab's servers may later run in a process with another working directory.
    const bool namesFile =
        key.ends_with("Store.location") || key.ends_with(".passwordPath") || key == config::kJaasProperty;
    if (namesFile && !value.empty() && !pathOf(value).is_absolute())
        return Error{config::Errc::BadValue, Core::tr("%1=%2: the path must be absolute", key, value)};
    return config::checkSetting(key, value);
}

Result<std::string> parseListenAddress(std::string_view text) {
    std::string address = normalisedHost(withoutBrackets(text));
    if (parseIpAddress(address)) return address;
    return Error{
        config::Errc::BadValue,
        Core::tr("\"%1\" is not an IP address. Specify an address of this machine, 0.0.0.0 for all of "
                 "them, or 127.0.0.1 to admit only local clients.",
                 text)};
}

Sentence exposureWarning(const LabSetup& setup) {
    if (!setup.isExposed()) return {};
    return Core::tr("This lab listens on %1 without authentication. Anyone who can reach this machine can "
                    "read and change its data.",
                    setup.listenAddress);
}

std::vector<Sentence> configurationWarnings(const EnsembleView& lab) {
    std::vector<Sentence> warnings;
    for (const ServerView& server : lab.servers) {
        if (server.warning) warnings.push_back(Core::tr("Server %1: %2", server.sid, server.warning));
        if (!server.pendingKeys.empty())
            warnings.push_back(Core::tr(
                "Server %1 has not applied the change to %2. Repeat the change, or restart the server.",
                server.sid, joinWith(server.pendingKeys, ", ")));
    }

    if (!lab.setup.mixedKeys.empty())
        warnings.push_back(Core::tr(
            "The servers' zoo.cfg files differ in %1. The lab reports the settings of only one server.",
            joinWith(lab.setup.mixedKeys, ", ")));
    return warnings;
}

std::vector<Sentence> disabledFeatureWarnings(const LabSettings& changes, const LabSettings& current) {
    struct Feature {
        std::string prefix;     // The keys that configure the feature start with this text.
        std::string key, value; // This setting enables the feature.
    };
    static const Feature kFeatures[] = {
        {"admin.", "admin.enableServer", "true"},
        {"audit.", "audit.enable", "true"},
        {"metricsProvider.", "metricsProvider.className",
         "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider"}};

    LabSettings result = changes;
    result.insert(current.begin(), current.end());

    std::vector<Sentence> warnings;
    for (const Feature& feature : kFeatures) {
        if (lowered(result[feature.key]) == lowered(feature.value)) continue;
        for (const auto& [key, value] : changes)
            if (key.starts_with(feature.prefix) && key != feature.key && !value.empty())
                warnings.push_back(
                    Core::tr("%1 has no effect until you also set %2=%3.", key, feature.key, feature.value));
    }
    return warnings;
}

std::string listenAddressOf(const EnsembleView& lab) {
    if (!lab.setup.listenAddress.empty()) return lab.setup.listenAddress;
    for (const ServerView& server : lab.servers)
        if (!server.inferred && isLoopback(server.host)) return normalisedHost(server.host);
    return "127.0.0.1";
}

LabChange withShownValues(LabChange edits, const EnsembleView& shown, const EnsembleView& now) {
    LabSettings values = shown.setup.settings;
    for (const ServerView& server : now.servers) {
        for (const std::string& key : server.pendingKeys) {
            if (key == "clientPortAddress" || key == "secureClientPortAddress")
                edits.listenAddress = edits.listenAddress.value_or(listenAddressOf(shown));
            else if (key == "clientPort" || key == "secureClientPort")
                edits.clientPort = edits.clientPort.value_or(shown.servers.front().clientPort);
            else if (!isManagedKey(key))
                edits.settings.emplace(key, values[key]);
        }
    }
    return edits;
}

} // namespace zk::ensemble
