// Handles servers that are too old for a request. The handshake does not reveal a server's version. Such a
// server replies Unimplemented, ahead of the replies to earlier requests, and closes the connection (see
// UnimplementedRequestProcessor). If a multi contains an unknown operation, it replies MarshallingError.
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

std::optional<Error> SessionMachine::tooNew(OpCode op) const {
    if (!lacking_ || releaseOf(op) < *lacking_) return std::nullopt;
    return Error{toErrorCode(ErrorCode::Unimplemented),
                 Core::tr("%1 requires ZooKeeper 3.%2 or later, but these servers are older", jute::name(op),
                          releaseOf(op))};
}

void SessionMachine::offerOlder(OpCode op, std::string_view body) {
    Pending& asked = pending_.back();
    asked.older = frameOf(asked.xid, op, body);
    if (lacking_ == kCreate2Release) asked.useOlder();
}

// Fills in the Stat that an old server does not return. The reply to a write carries the write's own zxid.
void SessionMachine::completeStat(jute::Stat& stat, jute::CreateMode mode) const {
    if (stat.czxid != Zxid()) return;
    stat.czxid = stat.mzxid = stat.pzxid = lastZxid_;
    if (jute::isEphemeral(mode)) stat.ephemeralOwner = session_;
}

// If the reply shows that the server is too old for the request, returns the minor version that it needs.
std::optional<int> SessionMachine::releaseLacking(const jute::ReplyHeader& header) const {
    const auto code = static_cast<ErrorCode>(header.err);
    if (code != ErrorCode::Unimplemented && code != ErrorCode::MarshallingError) return std::nullopt;
    const auto end = pending_.begin() + static_cast<std::ptrdiff_t>(awaited_);
    const auto asked = std::ranges::find(pending_.begin(), end, header.xid, &Pending::xid);
    if (asked == end || (code == ErrorCode::MarshallingError) != (asked->op == OpCode::Multi))
        return std::nullopt;
    if (!asked->older.empty()) return kCreate2Release;
    // A current server also replies Unimplemented, but in order, if extendedTypesEnabled is off.
    if (asked->op == OpCode::CreateTtl && asked == pending_.begin()) return std::nullopt;
    const int release = releaseOf(asked->op);
    return release > kFirstRelease ? std::optional(release) : std::nullopt;
}

// Converts unsupported requests to their older form, or fails them. Unanswered requests are resent on the
// next connection. A write may already have been applied, so it fails, as do the requests sent before it.
bool SessionMachine::doWithout(int release) {
    lacking_ = release;
    std::size_t lost = 0;
    for (std::size_t index = 0; index < pending_.size(); ++index) {
        Pending& pending = pending_[index];
        if (!pending.refusal) pending.refusal = tooNew(pending.op);
        if (pending.refusal) continue;
        if (release == kCreate2Release && !pending.older.empty())
            pending.useOlder();
        else if (index < awaited_ && !isRead(pending.op))
            lost = index + 1;
    }
    awaited_ = lost;
    hosts_.worked();
    return drop(
        Core::tr("%1 is older than ZooKeeper 3.%2; reconnecting and using only the requests that it supports",
                 toString(server_), release));
}

} // namespace zk::client
