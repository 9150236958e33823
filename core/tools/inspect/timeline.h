// Summarises the write activity of a data directory for a chart. Only findBursts() reads the disk.
#pragma once

#include "inspect/directory.h"

namespace zk::inspect {

// Many deletions in a short time, by one session: at least five more than it created, with no pause of more
// than five seconds.
struct Burst {
    Position first = 0, last = 0;
    std::size_t deletes = 0;
    SessionId session = 0;
    std::string path; // The deepest common ancestor of the deleted znodes.
};
// Returns the 20 most significant bursts, in order. This function reads the deletions from the disk.
Result<std::vector<Burst>> findBursts(const DataDirectory& directory, const OnProgress& progress = {});

struct Landmark {
    enum class Kind { Epoch, Snapshot, Gap };
    Kind kind = Kind::Epoch;
    Zxid zxid;
    WallTime time;
};

struct Timeline {
    WallTime from, to;
    struct Bar {
        std::uint32_t transactions = 0, deletes = 0;
    };
    std::vector<Bar> bars;           // The bars divide the time from `from` to `to` into equal intervals.
    std::vector<Landmark> landmarks; // These are sorted by zxid. A gap has the zxid that follows it.
};
// Returns the activity in a range of time, or in the whole directory if no range is given.
Timeline timelineOf(const DataDirectory& directory, std::size_t bars,
                    std::optional<std::pair<WallTime, WallTime>> range = {});

} // namespace zk::inspect
