// Classifies key names: how Apache ZooKeeper reads each key, and which known key an unknown name resembles.
#include "config/keys.h"
#include "config/parser.h"
#include "config/protection.h"

#include <algorithm>

namespace zk::config {

const Key* findNearest(std::string_view name) {
    static const std::vector<std::string_view> kNames = [] {
        std::vector<std::string_view> names;
        for (const Key& key : keys())
            if (!key.name.ends_with('*')) names.push_back(key.name);
        return names;
    }();
    const auto nearest = nearestName(name, kNames);
    return nearest ? findKey(*nearest) : nullptr;
}

// The list of keys is taken from Apache's QuorumPeerConfig.parseProperties().
bool isStrict(std::string_view name) {
    constexpr std::string_view kStrict[] = {"dataDir",
                                            "clientPort",
                                            "secureClientPort",
                                            "clientPortListenBacklog",
                                            "tickTime",
                                            "maxClientCnxns",
                                            "minSessionTimeout",
                                            "maxSessionTimeout",
                                            "initLimit",
                                            "syncLimit",
                                            "connectToLearnerMasterLimit",
                                            "electionAlg",
                                            "quorumListenOnAllIPs",
                                            "peerType",
                                            "syncEnabled",
                                            "autopurge.snapRetainCount",
                                            "autopurge.purgeInterval",
                                            "standaloneEnabled",
                                            "reconfigEnabled",
                                            "portUnification",
                                            "sslQuorumReloadCertFiles",
                                            "version"};
    return isOfMembers(name) || std::ranges::find(kStrict, name) != std::end(kStrict);
}

bool isUnprefixed(std::string_view name) {
    return name == "jute.maxbuffer" || name == "readonlymode.enabled" || name == "fsync.warningthresholdms" ||
           name == "leader.nodelay" || name == "follower.nodelay" || name == kJaasProperty ||
           name.starts_with("znode.container.");
}

} // namespace zk::config
