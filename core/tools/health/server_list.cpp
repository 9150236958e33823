#include "health/server_list.h"

#include "base/address.h"
#include "base/parse.h"
#include "config/config.h"

#include <algorithm>
#include <set>
#include <tuple>

namespace zk::health {

namespace {

// The part of a server.N line that elections depend on.
struct PeerEntry {
    bool observer = false, hasWildcard = false, isLocalhost = false;
    // Each address has either an IP address or a name, and then the ports.
    std::set<std::tuple<std::optional<IpAddress>, std::string, std::string>> addresses;
};

// The form is "host:2888:3888|[::1]:2888:3888:participant;0.0.0.0:2181".
PeerEntry parsePeerEntry(std::string_view value) {
    PeerEntry entry;
    std::string_view peer = takeUntil(value, ';');
    entry.observer = peer.ends_with(":observer");
    if (entry.observer || peer.ends_with(":participant")) peer = peer.substr(0, peer.rfind(':'));

    while (!peer.empty()) {
        std::string_view address = takeUntil(peer, '|');
        const bool bracketed = address.starts_with('[');
        if (bracketed) address.remove_prefix(1);
        const std::string_view written = takeUntil(address, bracketed ? ']' : ':');
        if (bracketed) takeUntil(address, ':');

        const std::string host = normalisedHost(isLoopback(written) && bracketed ? "localhost" : written);
        const auto ip = parseIpAddress(host);
        entry.hasWildcard = entry.hasWildcard || isWildcard(host);
        entry.isLocalhost = entry.isLocalhost || host == "127.0.0.1";
        entry.addresses.emplace(ip, ip ? std::string() : host, address);
    }
    return entry;
}

bool haveSameHosts(const PeerEntry& one, const PeerEntry& other) {
    return std::ranges::equal(one.addresses, other.addresses, [](const auto& first, const auto& second) {
        return std::get<0>(first) == std::get<0>(second) && std::get<1>(first) == std::get<1>(second);
    });
}

bool describeSamePeer(const PeerEntry& one, const PeerEntry& other, bool isOwner) {
    if (one.observer != other.observer) return false;

    // NAT changes the host, and a tunnel or a proxy has its own ports on localhost.
    const bool mayBeForwarded = isOwner && (other.isLocalhost || !haveSameHosts(one, other));
    return mayBeForwarded || one.hasWildcard || other.hasWildcard || one.addresses == other.addresses;
}

// Reads the lines as a server reads those of its peers.
std::optional<zk::Quorum> votingGroupsOf(const ServerSettings& lines) {
    const auto isGroup = [](const auto& line) { return line.first.starts_with("group."); };
    if (std::ranges::none_of(lines, isGroup)) return std::nullopt;

    std::string text;
    for (const auto& [key, value] : lines)
        if (key.starts_with("server.") || key.starts_with("group.") || key.starts_with("weight."))
            text.append(key).append("=").append(value).append("\n");
    const auto members = config::parseMembers(text);
    return members ? std::optional(members->quorum()) : std::nullopt;
}

} // namespace

ServerList::ServerList(const ServerSettings& lines) {
    const auto version = lines.find("version");
    if (version == lines.end()) return;

    version_ = version->second;
    groups_ = votingGroupsOf(lines);
    for (const auto& [key, value] : lines) {
        if (key == "serverId") owner_ = parseInteger<Sid>(value);
        std::string_view rest = key;
        if (takeUntil(rest, '.') != "server") continue;
        if (const auto id = parseInteger<Sid>(rest)) servers_.emplace(*id, value);
    }
}

bool ServerList::hasObserver() const {
    return std::ranges::any_of(servers_,
                               [](const auto& each) { return parsePeerEntry(each.second).observer; });
}

std::string ServerList::lineOf(Sid id) const {
    const auto found = servers_.find(id);
    return found == servers_.end() ? std::string() : "server." + std::to_string(id) + '=' + found->second;
}

bool ServerList::listsOwnerElsewhereThan(const ServerList& other) const {
    if (!owner_ || !servers_.contains(*owner_) || !other.servers_.contains(*owner_)) return false;
    return !describeSamePeer(parsePeerEntry(servers_.at(*owner_)), parsePeerEntry(other.servers_.at(*owner_)),
                             false);
}

std::vector<Sid> ServerList::differences(const ServerList& other) const {
    const bool reconfigured = version_ != other.version_ && !isStatic() && !other.isStatic();
    if (empty() || other.empty() || reconfigured || servers_ == other.servers_) return {};

    std::vector<Sid> ids;
    for (const auto& [id, value] : servers_) {
        const auto found = other.servers_.find(id);
        const bool isOwner = id == owner_ || id == other.owner_;
        if (found == other.servers_.end() ||
            !describeSamePeer(parsePeerEntry(value), parsePeerEntry(found->second), isOwner))
            ids.push_back(id);
    }
    for (const auto& [id, value] : other.servers_)
        if (!servers_.contains(id)) ids.push_back(id);
    return ids;
}

} // namespace zk::health
