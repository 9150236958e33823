// What operators ask of a server: four-letter words and the AdminServer's commands, and what these change.
// Rules: Apache's Commands, FourLetterCommands and SnapshotCommand.
#include "server/node_impl.h"

#include "server/identities.h"

#include <algorithm>

namespace zk::server {

using admin::Effect;

namespace {

constexpr std::size_t kWordBytes = 4, kTraceMaskBytes = 8;

// The identities that the header Authorization proves: "digest user:password", or "ip" for whence it comes.
// Empty: none.
std::vector<jute::Id> identitiesOf(const admin::CommandRequest& request, const config::ServerConfig& config) {
    const std::string& header = *request.authorization;
    const auto blank = header.find(' ');
    const tree::Scheme scheme = tree::schemeOf(header.substr(0, blank));
    const std::string secret = blank == std::string::npos ? std::string() : header.substr(blank + 1);
    if (secret.find(' ') != std::string::npos) return {};
    if (scheme == tree::Scheme::Ip) return {tree::makeId(scheme, request.address)};
    if (scheme != tree::Scheme::Digest || secret.empty()) return {};
    return digestIdentities(config, secret);
}

} // namespace

// The answer to a four-letter word; null: it is not whole yet.
std::optional<std::string> Node::Impl::word(std::string_view bytes) {
    const std::string_view word = bytes.substr(0, kWordBytes);
    std::vector<std::string> whitelist = common.config.whitelist;
    // Clients of a read-only server use isro to find a writable one, so Apache ZooKeeper always allows it.
    if (common.config.readOnlyMode) whitelist.emplace_back("isro");
    if (!admin::isAllowed(word, whitelist)) return admin::answer(word, {}, whitelist);
    if (word == "crst" && role.isServing()) carryOut(Effect::ResetConnections, 0);
    if (word == "srst" && role.isServing()) carryOut(Effect::ResetServer, 0);
    if (word == "stmk") { // the mask follows the word
        if (bytes.size() < kWordBytes + kTraceMaskBytes) return {};
        carryOut(Effect::SetTraceMask, loadBigEndian<std::int64_t>(bytes.data() + kWordBytes));
    }
    return admin::answer(word, status(admin::partsOf(word)), whitelist);
}

void Node::Impl::carryOut(Effect effect, std::int64_t mask) {
    switch (effect) {
    case Effect::ResetConnections: clients.resetConnectionCounts(); break;
    case Effect::ResetServer:
        clients.resetCounts();
        history.resetCounts();
        common.counters.reset();
        common.measures.reset();
        if (resetDriver) resetDriver();
        break;
    case Effect::ResetObservers: role.current().forgetObserversPackets(); break;
    case Effect::SetTraceMask: traceMask = mask; break;
    case Effect::None:
    case Effect::Snapshot:
    case Effect::Restore: break;
    }
}

// Why a command that asks for authority is not carried out; null: it may be.
std::optional<admin::CommandResponse> Node::Impl::refusal(const admin::CommandRow& row,
                                                          const admin::CommandRequest& request) {
    const std::string_view name = row.names.front();
    if (!row.authenticated) return {};
    if (!request.authorization)
        return admin::failed(request.name, 401, "Auth info is missing for the command");
    const std::vector<jute::Id> identities = identitiesOf(request, common.config);
    if (identities.empty()) return admin::failed(request.name, 401, "Not authenticated");
    const tree::DataTree& tree = history.tree();
    const tree::Znode* const root = tree.find("/");
    for (std::int32_t permission = 1; permission <= jute::kPermAll; permission *= 2)
        if (!tree::permits(tree.acl(*root), permission, identities))
            return admin::failed(request.name, 403, "Not authorized");
    if (row.effect != Effect::Snapshot) return {};
    // It holds what the ACLs of single znodes keep from everybody else.
    if (std::ranges::find(identities, tree::makeId(tree::Scheme::Super)) == identities.end())
        return admin::failed(request.name, 403, "Not authorized: only the super user can take snapshots");
    if (!common.config.admin.snapshotEnabled) return admin::plain(name, 503);
    if (common.now < snapshotsAllowedFrom) {
        ++common.counters[Counter::SnapshotRateLimitedCount];
        const auto wait = std::chrono::ceil<std::chrono::seconds>(snapshotsAllowedFrom - common.now);
        return admin::failed(name, 429,
                             "Snapshots are limited by admin.rateLimiterIntervalInMS. Try again in " +
                                 std::to_string(wait.count()) + " s");
    }
    snapshotsAllowedFrom = common.now + common.config.admin.rateLimit;
    return {};
}

Node::Commanded Node::Impl::command(const admin::CommandRequest& request) {
    const admin::CommandRow* const row = admin::findCommand(request.name);
    if (row != nullptr && (role.isServing() || !row->needsServer)) {
        if (auto refused = refusal(*row, request)) return {std::move(*refused), false};
        if (row->effect == Effect::Snapshot) return {{}, true};
        const auto mask = admin::traceMaskOf(request);
        if (row->effect != Effect::SetTraceMask || mask) carryOut(row->effect, mask.value_or(0));
    }
    return {admin::answer(request, status(admin::partsOfCommand(request.name))), false};
}

} // namespace zk::server
