#include "ensemble/lab_settings.h"

#include "base/address.h"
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

} // namespace zk::ensemble
