// Servers that are older than a request. No handshake tells their version: they answer Unimplemented, ahead
// of the answers that they still owe, and end the connection (UnimplementedRequestProcessor). A multi with a
// part that they do not know they cannot read, and answer MarshallingError.
#include "client/session_machine.h"

#include <algorithm>

namespace zk::client {

using jute::ErrorCode;
using jute::OpCode;

namespace {

constexpr int kFirstRelease = 4, kCreate2Release = 5;

// The release that an operation came with. Create2 counts as old: there is another form of it for all.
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
    return Error{
        toErrorCode(ErrorCode::Unimplemented),
        Core::tr("%1 came with ZooKeeper 3.%2, and these servers are older", jute::name(op), releaseOf(op))};
}

void SessionMachine::offerOlder(OpCode op, std::string_view body) {
    Pending& asked = pending_.back();
    asked.older = frameOf(asked.xid, op, body);
    if (lacking_ == kCreate2Release) asked.useOlder();
}

// A write is answered with its own zxid.
void SessionMachine::completeStat(jute::Stat& stat, jute::CreateMode mode) const {
    if (stat.czxid != Zxid()) return;
    stat.czxid = stat.mzxid = stat.pzxid = lastZxid_;
    if (jute::isEphemeral(mode)) stat.ephemeralOwner = session_;
}

// The release that this answer shows its server to be older than.
std::optional<int> SessionMachine::releaseLacking(const jute::ReplyHeader& header) const {
    const auto code = static_cast<ErrorCode>(header.err);
    if (code != ErrorCode::Unimplemented && code != ErrorCode::MarshallingError) return std::nullopt;
    const auto end = pending_.begin() + static_cast<std::ptrdiff_t>(awaited_);
    const auto asked = std::ranges::find(pending_.begin(), end, header.xid, &Pending::xid);
    if (asked == end || (code == ErrorCode::MarshallingError) != (asked->op == OpCode::Multi))
        return std::nullopt;
    if (!asked->older.empty()) return kCreate2Release;
    // In its turn that is what any server says whose extendedTypesEnabled is off.
    if (asked->op == OpCode::CreateTtl && asked == pending_.begin()) return std::nullopt;
    const int release = releaseOf(asked->op);
    return release > kFirstRelease ? std::optional(release) : std::nullopt;
}

// What is too new gets its older form, or is refused. The next connection is asked for all that this one
// still owes; but a write may have been carried out, so it is lost, and with it what was asked before it.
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
    return drop(Core::tr("%1 is older than ZooKeeper 3.%2: it is asked in its own way from now on",
                         toString(server_), release));
}

} // namespace zk::client
