#include "server/membership.h"

#include <algorithm>

namespace zk::server {

namespace {

using Servers = std::map<Sid, config::Server>;

// Ignores host names and client ports: a host can have several names, and client ports can be set elsewhere.
bool sameRoles(const Servers& some, const Servers& others) {
    return std::equal(some.begin(), some.end(), others.begin(), others.end(),
                      [](const auto& one, const auto& other) {
                          return one.first == other.first && one.second.role == other.second.role &&
                                 one.second.quorum.port == other.second.quorum.port &&
                                 one.second.election.port == other.second.election.port;
                      });
}

} // namespace

Membership::Membership(const config::ServerConfig& config)
    : config_(config), agreed_(static_cast<const config::Members&>(config)) {
    count();
}

void Membership::count() {
    quorum_ = proposed_ ? Quorum(agreed_.quorum(), proposed_->quorum()) : agreed_.quorum();
}

std::map<Sid, config::Server> Membership::everyone() const {
    std::map<Sid, config::Server> all = newest().servers;
    all.insert(agreed_.servers.begin(), agreed_.servers.end());
    return all;
}

Result<void> Membership::propose(std::string_view text) {
    auto members = config::parseMembers(text);
    if (!members) return members.error();
    if (members->servers.empty() || members->version <= newest().version) return {};
    if (proposed_) agreed_ = std::move(*proposed_); // Only one change is in progress at a time.
    proposed_ = std::move(*members);
    count();
    return {};
}

void Membership::agree(config::Members members) {
    if (members.servers.empty() || members.version <= agreed_.version) return;
    if (proposed_ && proposed_->version <= members.version) proposed_.reset();
    agreed_ = std::move(members);
    changed_ = true;
    count();
}

bool Membership::agreeUpTo(Zxid zxid) {
    if (!proposed_ || proposed_->version > static_cast<std::uint64_t>(zxid.value)) return false;
    agreed_ = std::move(*proposed_);
    proposed_.reset();
    changed_ = true;
    count();
    return true;
}

bool Membership::isOurs(const config::Members& members) const {
    return std::any_of(members.servers.begin(), members.servers.end(), [this](const auto& entry) {
        const auto known = agreed_.servers.find(entry.first);
        return known != agreed_.servers.end() && known->second.quorum == entry.second.quorum;
    });
}

void Membership::recover(std::string_view agreed, std::string_view proposed) {
    proposed_.reset();
    if (auto members = config::parseMembers(agreed); members && isOurs(*members)) agree(std::move(*members));
    if (const auto members = config::parseMembers(proposed); members && isOurs(*members))
        (void)propose(proposed);
    count();
}

Sentence Membership::outdatedConfigWarning() const {
    if (sameRoles(newest().servers, config_.servers)) return {};
    std::string lines = config::quorumText(newest());
    std::replace(lines.begin(), lines.end(), '\n', ' ');
    return Core::tr("the server list in %1 is out of date because the ensemble was reconfigured; update it "
                    "to the list in use (%2), or give it a higher version to override that list",
                    config_.file.empty() ? "zoo.cfg" : config_.file, lines);
}

} // namespace zk::server
