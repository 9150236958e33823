#include "server/membership.h"

#include <algorithm>

namespace zk::server {

namespace {

using Servers = std::map<Sid, config::Server>;

constexpr std::string_view kPendingPrefix = "#pending ";

// Ignores host names and client ports: a host can have several names, and client ports can be set elsewhere.
bool sameRoles(const Servers& some, const Servers& others) {
    return std::equal(some.begin(), some.end(), others.begin(), others.end(),
                      [](const auto& one, const auto& other) {
                          return one.first == other.first && one.second.role == other.second.role &&
                                 one.second.quorum.port == other.second.quorum.port &&
                                 one.second.election.port == other.second.election.port;
                      });
}

// Returns true if a history that ends with this zxid contains the list's transaction.
bool isWithin(const config::Members& members, Zxid zxid) {
    return static_cast<std::int64_t>(members.version) <= zxid.value;
}

// Lists can arrive repeatedly and out of order, from logs, snapshots, votes and leaders. Only a higher
// version may therefore replace one. A list without servers, as in a standalone server's data, replaces none.
bool supersedes(const config::Members& members, const config::Members& other) {
    return !members.servers.empty() && members.version > other.version;
}

bool hasRole(const config::Members& members, Sid sid, config::Role role) {
    const auto found = members.servers.find(sid);
    return found != members.servers.end() && found->second.role == role;
}

} // namespace

Membership::Membership(const config::ServerConfig& config)
    : config_(config), agreed_(static_cast<const config::Members&>(config)) {
    const Sid sid = config.self.value_or(1);
    if (const auto self = config.servers.find(sid); self != config.servers.end()) own_ = self->second;
    own_.sid = sid;

    if (config.pendingMembers) setProposed(config.pendingMembers);
    update();
    own_.client = config.plainClients ? std::optional(config.client) : std::nullopt;
    changed_ = unsaved_ = false;
}

// Recomputes everything that depends on the lists.
void Membership::update() {
    // A pending change may already be committed elsewhere, or may never be. Only a quorum of both lists
    // overlaps every other quorum in both cases. The planted bug shows that the simulator's checkers detect a
    // breach of this rule.
    const bool isJoint = proposed_ && config_.plantedBug != config::PlantedBug::ElectionIgnoresPending;
    quorum_ = isJoint ? Quorum(agreed_.quorum(), newest().quorum()) : agreed_.quorum();
    changed_ = unsaved_ = true;
}

const config::Members& Membership::at(Zxid zxid) const {
    return proposed_ && isWithin(*proposed_, zxid) ? *proposed_ : agreed_;
}

bool Membership::observes(Zxid lastLogged) const {
    if (!hasRole(agreed_, own_.sid, config::Role::Observer)) return false;

    // An observer that is being promoted must vote, because the new list's quorum may need it.
    const bool isPromotedInLog = hasRole(at(lastLogged), own_.sid, config::Role::Participant);
    const bool isPromotedByReport = reported_ && hasRole(*reported_, own_.sid, config::Role::Participant);
    return !isPromotedInLog && !isPromotedByReport;
}

std::map<Sid, config::Server> Membership::everyone() const {
    // insert() keeps existing entries, so a committed address takes precedence over a pending one.
    std::map<Sid, config::Server> all = agreed_.servers;
    all.insert(newest().servers.begin(), newest().servers.end());
    if (reported_) all.insert(reported_->servers.begin(), reported_->servers.end());

    const Quorum voters = electionQuorum();
    for (auto& [sid, server] : all) {
        if (voters.isVoter(sid)) server.role = config::Role::Participant;
        if (sid == own_.sid) server.client = own_.client;
    }
    return all;
}

std::map<Sid, config::Endpoint> Membership::pendingElectionAddresses() const {
    std::map<Sid, config::Endpoint> moved;
    for (const auto& [sid, server] : newest().servers) {
        const auto old = agreed_.servers.find(sid);
        const bool hasMoved = old != agreed_.servers.end() && old->second.election != server.election;
        if (hasMoved) moved[sid] = server.election;
    }
    return moved;
}

void Membership::setProposed(std::optional<config::Members> members) {
    if (members && !supersedes(*members, agreed_)) members.reset();

    // A version identifies its list, so the same version needs no new quorum and no write to the disk.
    const config::Members& next = members ? *members : agreed_;
    if (next.version == newest().version) return;

    proposed_ = std::move(members);
    update();
}

void Membership::propose(config::Members members, Zxid lastLogged) {
    if (!supersedes(members, agreed_)) return;

    // A leader proposes one change at a time, so a later proposal proves that the logged one is committed.
    if (supersedes(members, newest())) agreeUpTo(lastLogged);
    setProposed(std::move(members));
}

void Membership::adoptFromLeader(config::Members members, Zxid lastLogged) {
    if (members.servers.empty()) return;

    // The leader's history replaces ours, so a pending change that the leader lacks will never be committed.
    if (!supersedes(members, agreed_)) setProposed({});
    propose(std::move(members), lastLogged);
}

void Membership::adoptFromSnapshot(std::string_view text) {
    auto members = config::parseMembers(text);
    setProposed(members ? std::optional(std::move(*members)) : std::nullopt);
}

void Membership::dropBeyond(Zxid lastLogged) {
    if (proposed_ && !isWithin(*proposed_, lastLogged)) setProposed({});
}

void Membership::agree(config::Members members) {
    if (!supersedes(members, agreed_)) return;

    if (proposed_ && !supersedes(*proposed_, members)) proposed_.reset();
    agreed_ = std::move(members);
    reported_.reset();
    update();

    // A removed server keeps its addresses, so that a later change can add it again.
    const auto self = agreed_.servers.find(own_.sid);
    if (self == agreed_.servers.end()) return;

    // A running server that accepts only TLS never opens a port for unencrypted clients.
    const bool acceptsOnlyTls = config_.secureClient && !config_.plainClients;
    const bool moves = self->second.client && config_.reconfigEnabled && !acceptsOnlyTls;
    const std::optional<config::Endpoint> client = moves ? self->second.client : own_.client;
    own_ = self->second;
    own_.client = client;
}

void Membership::agreeUpTo(Zxid zxid) {
    if (proposed_ && isWithin(*proposed_, zxid)) agree(*proposed_);
}

std::string Membership::voteText() const {
    std::string text;
    if (proposed_) {
        text = kPendingPrefix;
        for (const char character : config::quorumText(*proposed_)) {
            text += character;
            if (character == '\n') text += kPendingPrefix;
        }
        text += '\n';
    }
    return text + config::quorumText(agreed_);
}

void Membership::noteReported(Sid from, std::string_view text) {
    std::string lines;
    while (text.starts_with(kPendingPrefix)) {
        const std::size_t end = text.find('\n');
        if (end == std::string_view::npos) return;
        lines += text.substr(kPendingPrefix.size(), end + 1 - kPendingPrefix.size());
        text.remove_prefix(end + 1);
    }
    if (lines.empty()) return;

    auto members = config::parseMembers(lines);
    const config::Members& newestKnown = reported_ ? *reported_ : newest();
    if (!members || members->version <= newestKnown.version) return;

    // If all of its voters are known, this server can already support and reach every candidate.
    const Quorum theirs = members->quorum();
    if (std::ranges::includes(quorum_.voters(), theirs.voters())) return;

    reported_ = std::move(*members);
    reporter_ = from;
    changed_ = true;
}

void Membership::forgetReported() {
    if (std::exchange(reported_, {})) changed_ = true;
}

bool Membership::isOurs(const config::Members& members) const {
    return std::any_of(members.servers.begin(), members.servers.end(), [this](const auto& entry) {
        const auto known = agreed_.servers.find(entry.first);
        return known != agreed_.servers.end() && known->second.quorum == entry.second.quorum;
    });
}

void Membership::recover(const Recovered& recovered) {
    const std::optional<SavedMembers>& saved = recovered.savedMembers;

    // A copy of another ensemble's data must not make this server contact that ensemble. But every address
    // may have changed since zoo.cfg was last written, so data that was saved with this zoo.cfg is trusted
    // too.
    const bool hasSameConfig = saved && config::quorumText(saved->configured) == config::quorumText(config_);
    const bool isTrusted = hasSameConfig || (saved && isOurs(saved->committed));
    const auto parse = [&](const std::string& text) -> std::optional<config::Members> {
        auto members = config::parseMembers(text);
        if (!members || !(isTrusted || isOurs(*members))) return {};
        return std::move(*members);
    };

    // A crash can leave either the saved lists or the logged ones behind, so the newer of each applies.
    if (saved && isTrusted) {
        agree(saved->committed);
        if (saved->pending && saved->pending->version > newest().version) setProposed(saved->pending);
    }
    if (auto members = parse(recovered.members)) agree(std::move(*members));
    auto logged = parse(recovered.proposedMembers);
    if (logged && logged->version > agreed_.version) setProposed(std::move(logged));

    dropBeyond(recovered.lastLogged);
    if (config_.plantedBug == config::PlantedBug::RestartForgetsPending) setProposed({});
}

std::shared_ptr<const SavedMembers> Membership::save() {
    unsaved_ = false;
    return std::make_shared<const SavedMembers>(
        SavedMembers{static_cast<const config::Members&>(config_), agreed_, proposed_, own_.client});
}

Sentence Membership::takeOutdatedConfigWarning() {
    if (std::exchange(reportedVersion_, agreed_.version) == agreed_.version) return {};

    // With reconfigEnabled, the server rewrites zoo.cfg itself. Without files, there is nothing to update.
    const bool isEditedByUser = config_.writesConfigFiles && !config_.reconfigEnabled;
    if (!isEditedByUser || sameRoles(agreed_.servers, config_.servers)) return {};

    std::string lines = config::quorumText(agreed_);
    std::replace(lines.begin(), lines.end(), '\n', ' ');
    return Core::tr("the server list in %1 is out of date because the ensemble was reconfigured; update it "
                    "to the list in use (%2), or give it a higher version to override that list",
                    config_.file.empty() ? "zoo.cfg" : config_.file, lines);
}

} // namespace zk::server
