#include "project/definition.h"

#include <algorithm>

namespace zk::project {

std::span<const NumberOption> numberOptions() {
    static const ensemble::LabOptions kUsual;
    static const NumberOption kOptions[] = {
        {"servers", "--servers", "Number of voting servers in a new lab", &Definition::servers, 1, 99,
         kUsual.servers},
        {"observers", "--observers", "Number of observers (non-voting servers) in a new lab",
         &Definition::observers, 0, 98, kUsual.observers},
        {"clientPort", "--client-port",
         "Client port of the first server; the others use consecutive ports. 0 picks free ports",
         &Definition::clientPort, 0, 65535},
        {"quorumPort", "--quorum-port",
         "Quorum port of the first server in a new lab; the others use consecutive ports. Default: 2888, if "
         "free",
         &Definition::quorumPort, 0, 65535},
        {"electionPort", "--election-port",
         "Election port of the first server in a new lab; the others use consecutive ports. Default: 3888, "
         "if free",
         &Definition::electionPort, 0, 65535},
        {"tickTime", "--tick-time", "The servers' tickTime, in milliseconds", &Definition::tickTime, 10,
         60000, kUsual.tickTimeMs}};
    return kOptions;
}

std::span<const SwitchOption> switchOptions() {
    static constexpr SwitchOption kOptions[] = {
        {"tls", "--tls",
         "Generate certificates for a new lab, and require TLS of clients and between servers",
         &Definition::tls},
        {"sasl", "--sasl",
         "Generate users for a new lab, and require SASL (DIGEST-MD5) of clients and between servers",
         &Definition::sasl},
        {"processes", "--processes",
         "Run each server in its own process, so that viv ensemble kill performs a real kill -9",
         &Definition::processes}};
    return kOptions;
}

std::span<const std::string_view> safeSettings() {
    static constexpr std::string_view kKeys[] = {"4lw.commands.whitelist",
                                                 "DigestAuthenticationProvider.digestAlg",
                                                 "DigestAuthenticationProvider.enabled",
                                                 "DigestAuthenticationProvider.superDigest",
                                                 "autopurge.purgeInterval",
                                                 "autopurge.snapRetainCount",
                                                 "digest.enabled",
                                                 "enforceQuota",
                                                 "extendedTypesEnabled",
                                                 "forceSync",
                                                 "globalOutstandingLimit",
                                                 "initLimit",
                                                 "jute.maxbuffer",
                                                 "leaderServes",
                                                 "maxClientCnxns",
                                                 "maxCnxns",
                                                 "maxSessionTimeout",
                                                 "minSessionTimeout",
                                                 "readonlymode.enabled",
                                                 "skipACL",
                                                 "snapCount",
                                                 "syncLimit",
                                                 "tickTime",
                                                 "znode.container.checkIntervalMs",
                                                 "znode.container.maxNeverUsedIntervalMs",
                                                 "znode.container.maxPerMinute"};
    return kKeys;
}

bool isSafeSetting(std::string_view key) {
    return std::ranges::count(safeSettings(), key) > 0;
}

Definition withOverrides(Definition file, const Definition& commandLine) {
    if (commandLine.tickTime) file.settings.erase("tickTime");
    if (commandLine.settings.contains("tickTime")) file.tickTime.reset();

    for (const NumberOption& option : numberOptions())
        if (commandLine.*option.value) file.*option.value = commandLine.*option.value;
    for (const SwitchOption& option : switchOptions())
        if (commandLine.*option.value) file.*option.value = true;
    for (const auto& [key, value] : commandLine.settings)
        file.settings[key] = value;
    file.imports.insert(file.imports.end(), commandLine.imports.begin(), commandLine.imports.end());
    return file;
}

Definition withoutPorts(Definition definition) {
    definition.clientPort = definition.quorumPort = definition.electionPort = std::nullopt;
    return definition;
}

void applyDefinition(const Definition& definition, ensemble::LabOptions& options) {
    options.servers = definition.servers.value_or(options.servers);
    options.observers = definition.observers.value_or(options.observers);
    options.tickTimeMs = definition.tickTime.value_or(options.tickTimeMs);
    options.tls = definition.tls;
    options.sasl = definition.sasl;

    if (definition.clientPort) options.clientPort = static_cast<std::uint16_t>(*definition.clientPort);
    if (definition.quorumPort) options.quorumPort = static_cast<std::uint16_t>(*definition.quorumPort);
    if (definition.electionPort) options.electionPort = static_cast<std::uint16_t>(*definition.electionPort);

    options.settings = definition.settings;
    if (definition.tickTime) options.settings["tickTime"] = std::to_string(*definition.tickTime);
}

} // namespace zk::project
