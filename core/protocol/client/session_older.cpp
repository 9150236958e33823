// Handles servers that are too old for a request. The handshake does not reveal a server's version. Such a
// server replies Unimplemented, ahead of the replies to earlier requests, and closes the connection (see
// UnimplementedRequestProcessor). If a multi contains an unknown operation, it replies MarshallingError.
//
// Third-party servers, such as ClickHouse Keeper, send no reply to an unknown request. They close the
// connection, and Keeper also ends the session (see its KeeperTCPHandler.cpp).
#include "client/dialect_rules.h"
#include "client/session_machine.h"

#include <algorithm>

namespace zk::client {

using jute::ErrorCode;
using jute::OpCode;

namespace {

constexpr int kFirstRelease = 4, kCreate2Release = 5;

// Returns the minor version that introduced an operation. Create2 counts as old because it has a fallback.
int releaseOf(OpCode op) {
    switch (op) {
    case OpCode::CreateContainer:
    case OpCode::CreateTtl:
    case OpCode::CheckWatches:
    case OpCode::RemoveWatches: return 5;
    case OpCode::MultiRead:
    case OpCode::GetEphemerals:
    case OpCode::GetAllChildrenNumber:
    case OpCode::AddWatch: return 6;
    case OpCode::WhoAmI: return 7;
    default: return kFirstRelease;
    }
}

} // namespace

bool isNewer(OpCode op) {
    return op == OpCode::Create2 || releaseOf(op) > kFirstRelease;
}

std::optional<Error> SessionMachine::tooNew(OpCode op) const {
    if (releaseOf(op) == kFirstRelease) return std::nullopt;
    if (!dialect_->toleratesNewerRequests)
        return Error{toErrorCode(ErrorCode::Unimplemented),
                     Core::tr("%1 is not available with ClickHouse Keeper and other third-party servers",
                              jute::name(op))};
    if (rejected_.contains(op))
        return Error{toErrorCode(ErrorCode::Unimplemented),
                     Core::tr("the server does not support %1: it closes the connection instead of replying",
                              jute::name(op))};
    if (!lacking_ || releaseOf(op) < *lacking_) return std::nullopt;
    return Error{toErrorCode(ErrorCode::Unimplemented),
                 Core::tr("%1 requires ZooKeeper 3.%2 or later, but these servers are older", jute::name(op),
                          releaseOf(op))};
}

void SessionMachine::offerOlder(OpCode op, std::string_view body) {
    Pending& asked = pending_.back();
    asked.older = frameOf(asked.xid, op, body);
    adapt(asked);
}

bool SessionMachine::adapt(Pending& pending) const {
    if (!pending.refusal) pending.refusal = tooNew(pending.contains.value_or(pending.op));
    if (pending.refusal) return true;
    const bool lacksCreate2 = !dialect_->toleratesNewerRequests || lacking_ == kCreate2Release ||
                              rejected_.contains(OpCode::Create2);
    if (!lacksCreate2 || pending.older.empty()) return false;
    pending.useOlder();
    return true;
}

bool SessionMachine::mayBeUnknownRead(OpCode op) const {
    return isRead(op) && isNewer(op) && !supported_.contains(op);
}

// A write that is in flight when the server closes the connection has an unknown outcome. Waiting costs a
// round trip only until the server has replied to that kind of read.
bool SessionMachine::endangersWrite(OpCode op) const {
    if (awaited_ == 0) return false;

    const RequestNumber oldestInFlight = pending_.front().number;
    if (!isRead(op)) return oldestInFlight <= lastUnknownReadSent_;
    return mayBeUnknownRead(op) && oldestInFlight <= lastWriteSent_;
}

// Since 3.4, ZooKeeper returns the read-only flag that the client has sent, and it derives a password for
// each session. Keeper omits the flag and sends zeros.
void SessionMachine::adaptTo(const jute::ConnectResponse& response) {
    const bool hasPassword = response.password.value_or("").find_first_not_of('\0') != std::string::npos;
    if (response.readOnly.has_value() && hasPassword) return;
    dialect_ = &jute::kKeeperDialect;

    // The requests that have waited for this handshake were checked against ZooKeeper's dialect.
    constexpr std::size_t kFrameHeaderBytes = 3 * sizeof(std::int32_t);
    for (Pending& pending : pending_) {
        adapt(pending);
        if (pending.refusal || pending.frame.empty()) continue;

        const std::string_view body = std::string_view(pending.frame).substr(kFrameHeaderBytes);
        if (const auto stored = checkAclsAreStored(pending.op, body, *dialect_); !stored)
            pending.refusal = stored.error();
    }
}

// A server can also close the connection because it is stopping. An operation is therefore given up only if
// no server has ever replied to it, and two connections in a row were closed right after it was sent. Writes
// without an older form are never given up, because the caller must learn that their outcome is unknown.
void SessionMachine::noteClosedByServer() {
    std::optional<OpCode> culprit;
    for (std::size_t index = 0; index < awaited_ && !culprit; ++index) {
        const Pending& pending = pending_[index];
        const OpCode op = pending.op;
        if (!pending.refusal && !pending.isOlder && isNewer(op) && !supported_.contains(op) &&
            (isRead(op) || !pending.older.empty()) && now_ - pending.sentAt < kSettled)
            culprit = op;
    }
    if (std::exchange(suspect_, culprit) != culprit || !culprit) return;
    rejected_.insert(*culprit);
    for (Pending& pending : pending_)
        adapt(pending);
}

// Fills in the Stat that a plain create does not return. The reply to a write carries the write's own zxid.
void SessionMachine::completeStat(jute::Stat& stat, jute::CreateMode mode) const {
    if (stat.czxid != Zxid()) return;
    stat.czxid = stat.mzxid = stat.pzxid = replyZxid_;
    if (jute::isEphemeral(mode)) stat.ephemeralOwner = session_;
}

// If the reply shows that the server is too old for the request, returns the minor version that it needs.
std::optional<int> SessionMachine::releaseLacking(const jute::ReplyHeader& header) const {
    if (static_cast<ErrorCode>(header.err) != ErrorCode::Unimplemented) return std::nullopt;
    const auto end = pending_.begin() + static_cast<std::ptrdiff_t>(awaited_);
    const auto asked = std::ranges::find(pending_.begin(), end, header.xid, &Pending::xid);
    if (asked == end) return std::nullopt;
    if (!asked->older.empty()) return kCreate2Release;
    // A current server also replies Unimplemented, but in order, if extendedTypesEnabled is off.
    if (asked->op == OpCode::CreateTtl && asked == pending_.begin()) return std::nullopt;
    const int release = releaseOf(asked->op);
    return release > kFirstRelease ? std::optional(release) : std::nullopt;
}

// Converts unsupported requests to their older form, or fails them. Unanswered requests are resent on the
// next connection. A write may already have been applied, so it fails, as do the requests sent before it.
//
// If nothing is lost, the session stays connected for its callers. Otherwise a program that writes only while
// it is connected would refuse a write because of this client's own request.
bool SessionMachine::doWithout(int release) {
    lacking_ = release;
    std::size_t lost = 0;
    for (std::size_t index = 0; index < pending_.size(); ++index) {
        Pending& pending = pending_[index];
        if (!adapt(pending) && index < awaited_ && !isRead(pending.op)) lost = index + 1;
    }
    awaited_ = lost;
    hosts_.worked();
    hosts_.prefer(server_);

    const bool losesNothing = lost == 0 && !watches_.hasPersistent();
    return drop(
        Core::tr("%1 is older than ZooKeeper 3.%2; reconnecting and using only the requests that it supports",
                 toString(server_), release),
        losesNothing ? SessionState::Connected : SessionState::Connecting);
}

} // namespace zk::client
