// Catches up a learner that is far behind, from the transaction log on disk. The learner gets a snapshot
// instead if the log does not continue from its zxid, takes too long to scan, or is too large compared with
// a snapshot (snapshotSizeFactor, as in Apache's LearnerHandler).
#include "server/role.h"

namespace zk::server {

namespace {

// The size of a znode in a snapshot, excluding its path and data.
constexpr std::size_t kZnodeBytes = 76;

bool isWorthIt(std::size_t bytes, const tree::DataTree& tree, double factor) {
    const std::size_t snapshot = tree.approximateDataSize() + tree.znodeCount() * kZnodeBytes;
    return factor == 0 || static_cast<double>(bytes) <= static_cast<double>(snapshot) * factor;
}

} // namespace

void Role::readMissed(const zab::MissedAsk& wanted) {
    const auto link = links_.find(wanted.link);
    if (link == links_.end()) return;
    std::optional<Missed>& missed = link->second.missed;
    if (!missed) missed = Missed{{wanted.after}, {wanted.after}, common_.now};
    common_.store.push(ReadLog{wanted.link, missed->next, missed->isWeighed});
}

void Role::missedRead(LogPiece piece) {
    auto* const leading = as<Leading>();
    const auto link = links_.find(piece.learner);
    if (leading == nullptr || link == links_.end() || !link->second.missed) return;
    Missed& missed = *link->second.missed;
    missed.next = piece.next;
    if (!missed.isWeighed) {
        missed.bytes += piece.bytes;
        const config::ServerConfig& config = common_.config;
        const double factor = config.snapshotSizeFactor;
        // The learner receives nothing during the scan, and times out after initLimit.
        const bool isLate = common_.now - missed.since > config.tickTime * config.initLimit / 2;
        if (!piece.leadsOn || isLate || factor < 0 || !isWorthIt(missed.bytes, history_.tree(), factor))
            return leading->leader.missed(common_.now, piece.learner, {});
        missed.isWeighed = !piece.more;
        if (missed.isWeighed) missed.next = missed.begin;
        common_.store.push(ReadLog{piece.learner, missed.next, missed.isWeighed});
    } else if (piece.kept.empty() && piece.more) {
        common_.store.push(ReadLog{piece.learner, missed.next, true});
    } else {
        leading->leader.missed(common_.now, piece.learner, piece.kept);
    }
}

} // namespace zk::server
