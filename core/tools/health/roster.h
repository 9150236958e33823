// Roster decides which addresses are the members of an ensemble. It combines the addresses that the user
// gave, the ensemble's configuration, and what polls have revealed. It performs no I/O. Use it on one thread.
//
// It follows four rules, which prevent false alarms:
// - A server is listed once, however many names it has. If `conf` is allowed, two addresses are the same
//   server if it reports the same id, ports and directory for both. Otherwise they must lead to the same IP
//   address and port.
// - An address from the configuration is listed only if there is evidence that it leads from this machine to
//   this ensemble. Behind NAT or a tunnel, it may lead nowhere or to an unrelated server.
// - An address that leads to several servers in turn is listed only if no other address responds.
// - A member has an ID only if the configuration names its address, or if it has passed an AddressCheck.
//   Otherwise the ID and the state may belong to different servers. The ID that a server reports overrides
//   the configuration. If the configuration lacks that ID, the server is an outsider, which does not vote.
#pragma once

#include "health/responses.h"

namespace zk::health {

// One server.N line of an ensemble's configuration.
struct ConfiguredServer {
    Sid id = 0;
    std::string host; // The host of the client port, or else of the quorum port. Empty if it is a wildcard.
    std::optional<std::uint16_t> clientPort;
    bool observer = false;
    bool operator==(const ConfiguredServer&) const = default;
};

inline constexpr std::size_t kMaxConfiguredServers = 64;

// Returns the servers in the lines of /zookeeper/config, /keeper/config or `conf`, sorted by id. Invalid
// lines, and those beyond kMaxConfiguredServers, are ignored.
std::vector<ConfiguredServer> configuredServers(const ServerSettings& lines);

class Roster {
  public:
    struct Plan {
        Membership membership;
        // Addresses that are not members now, but should be polled occasionally because that may change.
        std::vector<client::Address> probes;
        std::size_t configured = 0; // The number of servers in the configuration, or 0 if it is unknown.
    };

    // Sets the addresses that the user gave. `tls` is true if the connection uses TLS.
    void setAddresses(std::vector<client::Address> connectString, std::vector<client::Address> added,
                      bool tls);
    // Sets the addresses of a target's pods or containers instead. They are the only members, and the
    // configuration supplies only their IDs and roles.
    void setPods(std::vector<client::Address> pods);
    // Records the configuration znode as read from `source`. `creator` is the top byte of the id of a session
    // that `source` created, which is that server's id.
    void setConfiguration(std::vector<ConfiguredServer> servers, const client::Address& source,
                          std::optional<Sid> creator);
    // Records a poll. `ip` is the IP address that accepted it, or "" if it is unknown. Returns false if the
    // plan cannot have changed.
    bool addSample(const client::Address& address, const Sample& sample, const std::string& ip);
    Plan plan();

  private:
    // Facts holds what is known about the server at one address.
    struct Facts {
        bool polled = false, responded = false, standalone = false;
        bool hasZxid = false;      // True once the server has reported a zxid.
        bool inStep = false;       // True once its zxid has matched that of an address from the user.
        bool shared = false;       // See MemberInfo::shared.
        bool singleServer = false; // True if the address has passed an AddressCheck since it last changed.
        bool sessionIsOld = false; // True if the server may have changed since `sessionId` was set.
        std::string endpoint;      // The IP address and port of the last connection.
        std::string fingerprint;   // The settings that identify the server.
        // The server's ID comes from `conf`, from a session ID, or from a matching configured server.
        std::optional<Sid> reportedId, sessionId, matchedId;
        bool leads = false;
        // The list from the server's zoo.cfg, if the latest poll has proved it.
        std::vector<ConfiguredServer> staticList;
        bool operator==(const Facts&) const = default;
    };
    // The recent polls of one address.
    struct RecentPolls {
        std::optional<Sid> id; // `id` and `followedEpoch` are reset when the server stops serving.
        std::optional<std::int64_t> followedEpoch; // The server was last a follower in this epoch.
        int sharedPolls = 0;                       // The address counts as shared for this many more polls.
        // `zxid` is compared with the previous (`givenZxid`) and next zxid from a user-supplied address.
        std::optional<Zxid> zxid, givenZxid;
        Instant at;

        void takeIdentity(const Sample& sample, std::optional<Sid> reportedId);
    };
    struct Candidate {
        MemberInfo info;
        std::string key;
        Facts* facts = nullptr;
        bool guessed = false;    // True if the configuration does not state the host or the port.
        bool idIsCertain = true; // If false, `info.id` only serves to find duplicates, and is not reported.

        bool hasAddressOf(const Candidate& other) const;
        bool isSameAs(const Candidate& other) const;
        // Returns true if this is, or has the id of, a server of the configuration.
        bool represents(const Candidate& configured) const;
        bool isUnidentified() const { return !info.id && !facts->standalone && !facts->shared; }
    };

    std::vector<client::Address> givenAddresses() const;
    bool compareZxids(const std::string& key, const Sample& sample);
    bool replaceOutdatedList();
    void takeSessionId(Facts& facts, std::optional<Sid> creator) const;
    MemberInfo identify(const Candidate& server) const;
    Candidate candidate(const client::Address& address);
    void dropNonMembers(std::vector<Candidate>& configured, std::vector<client::Address>& probes);
    std::vector<Candidate> configuredCandidates(std::vector<client::Address>& probes);
    std::vector<Candidate> givenCandidates(const std::vector<Candidate>& configured,
                                           std::vector<client::Address>& probes);
    static bool mayList(const Candidate& server, const std::vector<Candidate>& configured,
                        const std::vector<Candidate>& listed);

    std::vector<client::Address> connectString_, added_;
    bool tls_ = false, podsOnly_ = false;
    std::vector<ConfiguredServer> servers_;
    client::Address source_; // The server that reported `servers_`.
    bool fromZnode_ = false;
    std::vector<MemberInfo> members_;    // The members of the previous plan.
    std::map<std::string, Facts> facts_; // The keys of both maps are canonical addresses.
    std::map<std::string, RecentPolls> sightings_;
    std::optional<Zxid> givenZxid_; // The latest zxid from an address that the user gave.
};

} // namespace zk::health
