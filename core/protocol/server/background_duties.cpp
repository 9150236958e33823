#include "server/background_duties.h"

#include <algorithm>
#include <iterator>

namespace zk::server {
namespace {

bool writesSnapshot(const StoreDuty& duty) {
    return std::holds_alternative<BeginSnapshot>(duty) || std::holds_alternative<SnapshotPiece>(duty) ||
           std::holds_alternative<FinishSnapshot>(duty) || std::holds_alternative<AbandonSnapshot>(duty);
}

bool shortensLog(const StoreDuty& duty) {
    return std::holds_alternative<TruncateLog>(duty) || std::holds_alternative<CutLog>(duty);
}

} // namespace

BatchKind BatchClassifier::classify(const std::vector<StoreDuty>& duties) {
    bool isExclusive = false, hasBackgroundDuty = false;
    for (const StoreDuty& duty : duties) {
        if (const auto* const begin = std::get_if<BeginSnapshot>(&duty)) isRoutineSnapshot_ = begin->routine;
        if (shortensLog(duty) || (writesSnapshot(duty) && !isRoutineSnapshot_)) isExclusive = true;
        if (isBackgroundDuty(duty)) hasBackgroundDuty = true;
    }

    if (isExclusive) return BatchKind::Exclusive;
    return hasBackgroundDuty ? BatchKind::Divided : BatchKind::LogOnly;
}

bool isBackgroundDuty(const StoreDuty& duty) {
    return writesSnapshot(duty) || std::holds_alternative<Purge>(duty);
}

std::vector<StoreDuty> takeBackgroundDuties(std::vector<StoreDuty>& duties) {
    const auto rest = std::stable_partition(duties.begin(), duties.end(),
                                            [](const StoreDuty& duty) { return !isBackgroundDuty(duty); });
    std::vector<StoreDuty> taken(std::make_move_iterator(rest), std::make_move_iterator(duties.end()));
    duties.erase(rest, duties.end());
    return taken;
}

} // namespace zk::server
