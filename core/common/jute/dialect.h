// Describes how ClickHouse Keeper differs from ZooKeeper. Code tests the property that it depends on, and not
// the name of a product. The default of each field describes Apache ZooKeeper and Vivarium.
//
// Keeper's values come from its source code and its issue tracker, and not from a running server. If its
// releases differ, a value describes the older ones. The constants may be used on any thread.
#pragma once

#include <string_view>

namespace zk::jute {

struct Dialect {
    // Requests.

    // The server accepts the requests that ZooKeeper 3.5 and later added, or replies that it does not know
    // them. Keeper closes the connection and ends the session.
    bool toleratesNewerRequests = true;
    // A sync adds nothing to the transaction log.
    bool syncIsUnlogged = true;

    // Znodes.

    // The server stores every valid ACL as it was sent. Keeper stores only digest entries, and world entries
    // that lack a permission. It treats an empty ACL as open (ClickHouse issue 120177).
    bool storesAclsAsSent = true;
    // A null value and an empty value are different. Keeper stores both as empty.
    bool storesNullValues = true;
    // The cversion counts only created and deleted children, so the next sequence number can be derived from
    // it. Keeper also increments it when a child's value is set (ClickHouse issue 115457).
    bool cversionRevealsSequence = true;
    // Deleting a child updates the parent's pzxid. In Keeper, only creating one does (same issue).
    bool pzxidCoversDeletions = true;
    // The znode that contains the server list.
    std::string_view configPath = "/zookeeper/config";

    // The ensemble.

    // The upper half of a zxid is the leader's epoch, and the lower half is a counter that can overflow.
    // Keeper's zxid is one number, which an election does not change.
    bool zxidHasEpoch = true;
    // The zxid that a leader reports never decreases unless data was lost.
    bool reportedZxidOnlyRises = true;
    // The top byte of a session ID is the ID of the server that created the session.
    bool sessionIdNamesServer = true;
    // Each member has its own server list, so the lists can differ. Keeper replicates one list.
    bool membersHaveOwnServerLists = true;
    // A leader can be configured to refuse clients, with leaderServes=no.
    bool leaderMayRefuseClients = true;

    // Monitoring.

    // If this is not empty, zk_synced_followers is reliable only if the leader also reports this metric,
    // which is named without "zk_". Keeper's older releases count a stopped follower until it is 10,000
    // entries behind (ClickHouse issue 54173).
    std::string_view metricOfReliableFollowerCount = {};
    // zk_synced_followers includes the followers that have no vote.
    bool followerCountIncludesNonVoters = true;
    // The number of connections includes the one that asked for it. Keeper counts sessions.
    bool connectionCountIncludesProbe = true;
    // The server replies with a message to a four-letter word that is not allowed. Keeper closes the
    // connection.
    bool explainsRefusedWords = true;
    // The setting that lists the allowed four-letter words.
    std::string_view whitelistSetting = "4lw.commands.whitelist";
    // The XML section that contains the settings, or an empty string if they are key=value lines.
    std::string_view xmlSettingsSection = {};
    // The server has ZooKeeper's set of four-letter words. Keeper lacks some, and adds others, such as lgif.
    bool hasZooKeeperWords = true;
    // The product has an AdminServer. ZooKeeper has had one since 3.5.
    bool hasAdminServer = true;
};

inline constexpr Dialect kZooKeeperDialect;

inline constexpr Dialect kKeeperDialect{
    .toleratesNewerRequests = false,
    .syncIsUnlogged = false,
    .storesAclsAsSent = false,
    .storesNullValues = false,
    .cversionRevealsSequence = false,
    .pzxidCoversDeletions = false,
    .configPath = "/keeper/config",
    .zxidHasEpoch = false,
    .reportedZxidOnlyRises = false,
    .sessionIdNamesServer = false,
    .membersHaveOwnServerLists = false,
    .leaderMayRefuseClients = false,
    .metricOfReliableFollowerCount = "learners",
    .followerCountIncludesNonVoters = false,
    .connectionCountIncludesProbe = false,
    .explainsRefusedWords = false,
    .whitelistSetting = "four_letter_word_white_list",
    .xmlSettingsSection = "keeper_server",
    .hasZooKeeperWords = false,
    .hasAdminServer = false,
};

} // namespace zk::jute
