#include "health/roster.h"

#include "base/address.h"
#include "base/characters.h"
#include "base/parse.h"
#include "health/server_list.h"

#include <algorithm>
#include <utility>

namespace zk::health {

namespace {

constexpr std::size_t kMaxRememberedAddresses = 1024;

std::string rosterKey(const client::Address& address) {
    return client::toString({normalisedHost(address.host), address.port});
}

// Returns the host at the start of "host:..." or "[host]:...", or "" if it is a wildcard or invalid. The text
// comes from a server, and ends up in the arguments of ssh and in HTTP requests.
std::string leadingHost(std::string_view text) {
    const std::string_view host =
        text.starts_with('[') ? text.substr(1, text.find(']') - 1) : text.substr(0, text.find(':'));
    const bool valid = std::ranges::all_of(host, [](char each) {
        return isLetterOrDigit(each) || each == '.' || each == '-' || each == '_' || each == ':';
    });
    return valid && !isWildcard(host) ? std::string(host) : std::string();
}

// ZooKeeper writes "host:2888:3888:participant;0.0.0.0:2181", and Keeper "host:9234;participant;1".
ConfiguredServer parseConfiguredServer(Sid id, std::string_view value) {
    ConfiguredServer server;
    server.id = id;
    server.host = leadingHost(value);

    const std::string_view peer = value.substr(0, value.find(';'));
    const std::string_view rest = value.substr(std::min(peer.size() + 1, value.size()));
    server.observer = peer.ends_with(":observer") || rest.starts_with("learner;");
    if (rest.starts_with("participant;") || rest.starts_with("learner;")) return server;

    const std::string_view client = rest.substr(0, rest.find(';'));
    const std::size_t colon = client.rfind(':');
    if (const auto port = parseInteger<std::uint16_t>(client.substr(colon + 1)); port && *port != 0)
        server.clientPort = port;
    const std::string host = colon == std::string_view::npos ? std::string() : leadingHost(client);
    if (!host.empty() && (server.host.empty() || !isLoopback(host))) server.host = host;
    return server;
}

// The id alone is not enough, because a server of another ensemble can have the same one.
std::string fingerprintOf(const ServerSettings& settings, const std::string& id) {
    std::string fingerprint = id;
    for (const std::string_view key : {"clientPort", "secureClientPort", "quorumPort", "dataDir"})
        if (const auto found = settings.find(key); found != settings.end())
            fingerprint += '\n' + found->second;
    if (const auto own = settings.find("server." + id); own != settings.end())
        fingerprint += '\n' + leadingHost(own->second);
    return fingerprint;
}

} // namespace

std::vector<ConfiguredServer> configuredServers(const ServerSettings& lines) {
    constexpr std::string_view kPrefix = "server.";
    std::map<Sid, ConfiguredServer> byId;
    for (const auto& [key, value] : lines) {
        if (!key.starts_with(kPrefix) || value.find(':') == std::string::npos) continue;
        const auto id = parseInteger<Sid>(std::string_view(key).substr(kPrefix.size()));
        if (id && byId.size() < kMaxConfiguredServers) byId.emplace(*id, parseConfiguredServer(*id, value));
    }
    std::vector<ConfiguredServer> servers;
    for (auto& [id, server] : byId)
        servers.push_back(std::move(server));
    return servers;
}

void Roster::RecentPolls::takeIdentity(const Sample& sample, std::optional<Sid> reportedId) {
    constexpr int kSharedPolls = 120;
    if (!isServing(sample.state)) {
        id.reset();
        followedEpoch.reset();
        return;
    }

    const bool hasEpoch = sample.zxid && dialectOf(sample.product).zxidHasEpoch;
    // A follower becomes the leader only in a new epoch.
    const bool changedRole =
        hasEpoch && sample.state == State::Leading && followedEpoch == sample.zxid->epoch();
    const bool changedId = id && reportedId && id != reportedId;
    sharedPolls = sample.mixed || changedRole || changedId ? kSharedPolls : std::max(sharedPolls - 1, 0);

    if (reportedId) id = reportedId;
    if (hasEpoch && sample.state == State::Following) followedEpoch = sample.zxid->epoch();
}

bool Roster::Candidate::hasAddressOf(const Candidate& other) const {
    return key == other.key || (!facts->endpoint.empty() && facts->endpoint == other.facts->endpoint);
}

// A proxy can lead to different servers at one IP address and port, depending on the name in the TLS
// handshake.
bool Roster::Candidate::isSameAs(const Candidate& other) const {
    if (facts->fingerprint.empty() || other.facts->fingerprint.empty()) return hasAddressOf(other);
    return facts->fingerprint == other.facts->fingerprint;
}

bool Roster::Candidate::represents(const Candidate& configured) const {
    const bool comparable = !facts->fingerprint.empty() && !configured.facts->fingerprint.empty();
    return isSameAs(configured) || (!comparable && info.id == configured.info.id);
}

void Roster::setAddresses(std::vector<client::Address> connectString, std::vector<client::Address> added,
                          bool tls) {
    connectString_ = std::move(connectString);
    added_ = std::move(added);
    tls_ = tls;
}

void Roster::setPods(std::vector<client::Address> pods) {
    setAddresses(std::move(pods), {}, false);
    podsOnly_ = true;
}

void Roster::setConfiguration(std::vector<ConfiguredServer> servers, const client::Address& source,
                              std::optional<Sid> creator) {
    if (servers.empty()) return;
    fromZnode_ = true;
    if (servers != servers_) source_ = source;
    servers_ = std::move(servers);
    takeSessionId(facts_[rosterKey(source)], creator);
}

// A session's ID contains only one byte of its creator's ID.
void Roster::takeSessionId(Facts& facts, std::optional<Sid> creator) const {
    if (!creator || servers_.empty() || servers_.back().id > 0xff) return;
    facts.sessionId = creator;
    facts.sessionIsOld = false;
}

std::vector<client::Address> Roster::givenAddresses() const {
    std::vector<client::Address> addresses = connectString_;
    addresses.insert(addresses.end(), added_.begin(), added_.end());
    return addresses;
}

// A server belongs to the user's ensemble if its zxid is between those that the user's addresses reported
// before and after it. Returns true if the sample shows that for a further address.
bool Roster::compareZxids(const std::string& key, const Sample& sample) {
    constexpr std::chrono::milliseconds kSameRound{200}; // Within one round, a follower may trail the others.
    if (!sample.zxid) return false;

    if (std::ranges::count(givenAddresses(), key, rosterKey) == 0) {
        RecentPolls& own = sightings_[key];
        own.zxid = sample.zxid;
        own.givenZxid = givenZxid_;
        own.at = sample.at;
        return false;
    }

    givenZxid_ = sample.zxid;
    bool found = false;
    for (auto& [otherKey, other] : sightings_) {
        const bool between = other.givenZxid && other.givenZxid < other.zxid && other.zxid < sample.zxid;
        if ((between || other.zxid == sample.zxid) && !std::exchange(facts_[otherKey].inStep, true))
            found = true;
        if (sample.at - other.at > kSameRound) other.zxid.reset();
    }
    return found;
}

bool Roster::addSample(const client::Address& address, const Sample& sample, const std::string& ip) {
    const std::string key = rosterKey(address);
    Facts& facts = facts_[key];
    const Facts before = facts;
    facts.polled = true;
    if (!ip.empty()) facts.endpoint = rosterKey({ip, address.port});

    // Standalone servers have no meaningful id, and independent ones often have identical settings.
    const auto id = sample.settings.find("serverId");
    const bool hasId = id != sample.settings.end() && sample.state != State::Standalone;
    const auto reportedId = hasId ? parseInteger<Sid>(id->second) : std::nullopt;
    sightings_[key].takeIdentity(sample, reportedId);

    facts.leads = sample.state == State::Leading;
    facts.staticList.clear();
    if (ServerList(sample.serverLines()).isStatic() && !sample.listMayBeOutdated())
        facts.staticList = configuredServers(sample.serverLines());
    if (sample.state < State::NotServing) return facts != before;

    facts.responded = true;
    facts.standalone = sample.state == State::Standalone;
    facts.hasZxid = facts.hasZxid || sample.zxid;
    facts.shared = sightings_[key].sharedPolls > 0;
    facts.singleServer = sample.singleServer || (facts.singleServer && !sample.otherServer);
    facts.sessionIsOld = facts.sessionIsOld || sample.otherServer;
    if (const auto creator = ServerList(sample.configuration).owner(); creator != facts.sessionId)
        takeSessionId(facts, creator);
    facts.reportedId = facts.shared ? std::nullopt : reportedId;
    facts.fingerprint = facts.reportedId ? fingerprintOf(sample.settings, id->second) : std::string();

    const bool matched = compareZxids(key, sample);
    if (!fromZnode_ && (servers_.empty() || address == source_)) {
        auto servers = configuredServers(sample.settings);
        if (!servers.empty() && servers != servers_) {
            servers_ = std::move(servers);
            source_ = address;
            return true;
        }
    }
    return replaceOutdatedList() || matched || facts != before;
}

// A leader's configuration znode can still name a server that has been replaced, which would appear to be
// down. The leader's response to conf is therefore preferred, and then the list of another member. Returns
// true if the list has changed.
bool Roster::replaceOutdatedList() {
    const Facts* witness = &facts_[rosterKey(source_)];
    if (!fromZnode_ || !witness->leads) return false;

    for (const MemberInfo& member : members_)
        if (witness->staticList.empty() && !member.shared) witness = &facts_[rosterKey(member.address)];
    return !witness->staticList.empty() &&
           std::exchange(servers_, witness->staticList) != witness->staticList;
}

Roster::Candidate Roster::candidate(const client::Address& address) {
    Candidate made;
    made.info.address = address;
    made.key = rosterKey(address);
    made.facts = &facts_[made.key];
    made.info.shared = made.facts->shared;
    return made;
}

// A configuration often has no client ports. Its servers then probably use the same port as `source_`.
std::vector<Roster::Candidate> Roster::configuredCandidates(std::vector<client::Address>& probes) {
    // The ports in a configuration are normally not the TLS ports.
    const bool portsApply = !tls_ || std::ranges::any_of(servers_, [&](const auto& each) {
        return each.clientPort == source_.port;
    });

    std::vector<Candidate> all;
    for (const ConfiguredServer& server : servers_) {
        if (server.host.empty() || podsOnly_) continue;
        const bool hasPort = server.clientPort && portsApply;
        const bool remoteLoopback = isLoopback(server.host) && !isLoopback(source_.host);
        all.push_back(candidate(
            {remoteLoopback ? source_.host : server.host, hasPort ? *server.clientPort : source_.port}));
        all.back().info.id = server.id;
        all.back().guessed = !hasPort || remoteLoopback;
    }

    // Servers that share a machine cannot all have the guessed port.
    std::vector<Candidate> distinct;
    for (const Candidate& each : all) {
        if (std::ranges::count(all, each.key, &Candidate::key) > 1) continue;
        const auto isSameServer = [&](const auto& other) { return each.isSameAs(other); };
        if (each.guessed && std::ranges::count_if(all, isSameServer) > 1)
            probes.push_back(each.info.address);
        else
            distinct.push_back(each);
    }

    dropNonMembers(distinct, probes);
    return distinct;
}

// Turns the configured addresses that may lead to unrelated servers into probes. If the user gave one of the
// configured addresses, they mean the same on this machine. Otherwise the servers' zxids must show that.
void Roster::dropNonMembers(std::vector<Candidate>& configured, std::vector<client::Address>& probes) {
    bool direct = false, someInStep = false;
    for (const Candidate& server : configured) {
        someInStep = someInStep || server.facts->inStep;
        for (const client::Address& given : givenAddresses())
            direct = direct || server.hasAddressOf(candidate(given));
    }

    std::erase_if(configured, [&](const Candidate& server) {
        const Facts& facts = *server.facts;
        const bool plausible = direct || facts.inStep || (someInStep && (facts.reportedId || !facts.hasZxid));
        const bool stranger =
            facts.responded && (!plausible || (facts.reportedId && facts.reportedId != server.info.id));
        if (stranger) probes.push_back(server.info.address);
        return stranger;
    });
}

std::vector<Roster::Candidate> Roster::givenCandidates(const std::vector<Candidate>& configured,
                                                       std::vector<client::Address>& probes) {
    std::vector<Candidate> distinct;
    for (const client::Address& address : givenAddresses()) {
        Candidate given = candidate(address);
        given.info.addedByUser = std::ranges::find(added_, address) != added_.end();

        std::optional<Sid> namedId;
        // A configuration names a pod with or without its domain, or by a service of its own.
        for (const ConfiguredServer& server : servers_)
            if (podsOnly_ && ("." + address.host + ".").find("." + server.host + ".") != std::string::npos)
                namedId = server.id;
        for (const Candidate& server : configured) {
            if (server.key == given.key) namedId = server.info.id;
            if (server.isSameAs(given)) given.facts->matchedId = server.info.id;
        }

        for (const auto& id :
             {given.facts->reportedId, namedId, given.facts->sessionId, given.facts->matchedId})
            if (!given.info.id && !given.info.shared) given.info.id = id;
        const Facts& facts = *given.facts;
        given.idIsCertain = podsOnly_ || given.info.id == namedId || given.info.id == facts.matchedId ||
                            (facts.singleServer && (facts.reportedId || !facts.sessionIsOld));

        const auto twin =
            std::ranges::find_if(distinct, [&](const auto& other) { return given.isSameAs(other); });
        if (twin == distinct.end()) {
            distinct.push_back(std::move(given));
            continue;
        }

        if (!twin->info.id) {
            twin->info.id = given.info.id;
            twin->idIsCertain = given.idIsCertain;
        }
        if (twin->key != given.key) probes.push_back(address);
    }
    return distinct;
}

// Decides whether to list a server of the configuration that no listed address is known to represent.
bool Roster::mayList(const Candidate& server, const std::vector<Candidate>& configured,
                     const std::vector<Candidate>& listed) {
    // An unidentified address might be this server under another name.
    if (server.facts->responded)
        return std::ranges::none_of(listed, [](const Candidate& each) {
            return each.isUnidentified() && !each.info.addedByUser &&
                   (each.facts->responded || !each.facts->polled);
        });
    if (std::ranges::any_of(listed, &Candidate::isUnidentified)) return false;
    // A server that never responded is down if the addresses of others work. One right guess proves nothing,
    // because the guess was derived from that server.
    const auto working =
        std::ranges::count_if(configured, [](const auto& each) { return each.facts->responded; });
    return working >= (server.guessed ? 2 : 1);
}

// Decides which member the server is. The address that the configuration names may lead to another server.
MemberInfo Roster::identify(const Candidate& server) const {
    const Facts& facts = *server.facts;
    MemberInfo info = server.info;
    const bool sessionDecides = facts.sessionId && !facts.reportedId && !facts.standalone && !facts.shared;
    const bool isIdOutdated = facts.sessionIsOld && std::ranges::count(servers_, facts.sessionId.value_or(0),
                                                                       &ConfiguredServer::id) > 0;
    if (sessionDecides && !isIdOutdated) info.id = facts.sessionId;

    const auto line = std::ranges::find_if(servers_, [&](const auto& each) { return each.id == info.id; });
    info.outsider = info.id && line == servers_.end() && !servers_.empty() && !facts.leads;
    if (!server.idIsCertain) info.id.reset();
    info.inConfiguration = info.id && line != servers_.end();
    info.observer = info.inConfiguration && line->observer;
    return info;
}

Roster::Plan Roster::plan() {
    if (facts_.size() > kMaxRememberedAddresses)
        std::erase_if(facts_, [](const auto& each) { return !each.second.responded; });
    if (facts_.size() > kMaxRememberedAddresses) facts_.clear();
    std::erase_if(sightings_, [this](const auto& each) { return !facts_.contains(each.first); });

    // A standalone server can still have the configuration znode of an ensemble that it once belonged to.
    if (facts_[rosterKey(source_)].standalone) servers_.clear();
    replaceOutdatedList();

    Plan made;
    const std::vector<Candidate> configured = configuredCandidates(made.probes);
    std::vector<Candidate> listed = givenCandidates(configured, made.probes);
    const auto representativeOf = [&listed](const Candidate& server) {
        return std::ranges::find_if(listed, [&](const Candidate& each) { return each.represents(server); });
    };

    // An incomplete connect string may name a load balancer, which is not always the same server. The
    // server's own address is therefore preferred if it works.
    const bool incomplete = listed.size() < servers_.size();
    for (const Candidate& server : configured) {
        const auto given = representativeOf(server);
        if (!incomplete || given == listed.end() || given->key == server.key || given->info.addedByUser)
            continue;
        made.probes.push_back(server.facts->responded ? given->info.address : server.info.address);
        if (server.facts->responded) *given = server;
    }

    for (const Candidate& server : configured) {
        if (representativeOf(server) != listed.end()) continue;
        if (mayList(server, configured, listed))
            listed.push_back(server);
        else
            made.probes.push_back(server.info.address);
    }

    const bool hasOwnAddress = std::ranges::any_of(
        listed, [](const Candidate& each) { return each.facts->responded && !each.info.shared; });
    for (const Candidate& member : listed) {
        if (member.info.shared && hasOwnAddress) {
            made.probes.push_back(member.info.address);
            continue;
        }

        std::erase_if(made.probes, [&](const auto& probe) { return rosterKey(probe) == member.key; });
        made.membership.members.push_back(identify(member));
    }

    members_ = made.membership.members;
    made.configured = servers_.size();
    if (!servers_.empty())
        made.membership.voters =
            static_cast<std::size_t>(std::ranges::count(servers_, false, &ConfiguredServer::observer));
    return made;
}

} // namespace zk::health
