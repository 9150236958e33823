// Finds deleted subtrees. The logs are searched backwards, so the root of a recursive delete is found before
// its descendants.
#include "base/characters.h"
#include "inspect/moment.h"
#include "inspect/operations.h"
#include "inspect/past_changes.h"
#include "inspect/past_replay.h"
#include "inspect/versions.h"

#include <boost/unordered/unordered_flat_set.hpp>

namespace zk::inspect {

namespace {

constexpr std::int64_t kLongestDeletePauseMs = 10'000;
constexpr Position kDeletionSearchStep = 16'384; // The number of transactions that are read at a time.

// Times in a damaged log can be arbitrary, so they are not subtracted as signed numbers.
bool exceedsDeletePause(WallTime earlier, WallTime later) {
    const auto pauseMs = static_cast<std::uint64_t>(later.ms) - static_cast<std::uint64_t>(earlier.ms);
    return earlier.ms < later.ms && pauseMs > kLongestDeletePauseMs;
}

class DeletionSearch {
  public:
    // If `matches` is true for a path, it must also be true for its descendants.
    DeletionSearch(const DataDirectory& directory, std::function<bool(std::string_view path)> matches,
                   std::size_t limit)
        : directory_(directory), matches_(std::move(matches)), limit_(limit) {}

    // Searches the transactions before `end`.
    Result<std::vector<Deletion>> run(Position end, const OnProgress& progress) {
        Progress state{Core::tr("Searching for deleted znodes"), 0, end};
        const OnProgress forward = [&](const Progress&) { return !progress || progress(state); };
        std::vector<Event> events;
        const auto take = [&](Position, const jute::Txn& txn) {
            forEachZnodeChange(txn, [&](const ZnodeChange& change) {
                if (matches_(change.path))
                    events.push_back({txn.header, change.kind, std::string(change.path), change.ephemeral});
            });
            return true;
        };
        while (end > 0 && !isFinished(directory_.timeAt(end - 1))) {
            const Position first = end - std::min(end, kDeletionSearchStep);
            if (!forward(state)) return cancelled();
            if (const auto scanned = directory_.scan(first, end, take, forward); !scanned)
                return scanned.error();
            for (; !events.empty(); events.pop_back())
                examine(events.back());
            state.done += end - first;
            end = first;
        }
        return std::move(found_);
    }

  private:
    struct Event {
        jute::TxnHeader header;
        ZnodeChange::Kind kind = ZnodeChange::Kind::Delete;
        std::string path;
        bool ephemeral = false;
    };
    // A deletion to which earlier deletions of descendants can still be added.
    struct Open {
        std::size_t index = 0; // The index in found_.
        WallTime earliest;
    };

    bool isFinished(WallTime now) {
        std::erase_if(open_,
                      [now](const auto& entry) { return exceedsDeletePause(now, entry.second.earliest); });
        return found_.size() >= limit_ && open_.empty();
    }

    void examine(const Event& event) {
        const WallTime time{event.header.timeMs};
        const std::size_t hash = std::hash<std::string>()(event.path);
        const bool absorbed = applyToAncestors(event);
        if (event.kind == ZnodeChange::Kind::Create) {
            open_.erase(event.path);
            if (found_.size() < limit_) created_.insert(hash);
        }
        if (event.kind != ZnodeChange::Kind::Delete || absorbed || found_.size() >= limit_) return;
        open_[event.path] = {found_.size(), time};
        found_.push_back({event.path, event.header.zxid, time, event.header.clientId, 1,
                          zxidBefore(directory_, event.header.zxid), event.ephemeral,
                          created_.contains(hash)});
    }

    // Adds a deletion to that of an ancestor and returns true, if it belongs to it. Any other write shows
    // that the session was not yet deleting the subtree.
    bool applyToAncestors(const Event& event) {
        const WallTime time{event.header.timeMs};
        for (std::string_view path = event.path; path.size() > 1 && !open_.empty();
             path = tree::parentOf(path)) {
            const auto open = open_.find(path);
            if (open == open_.end() || found_[open->second.index].session != event.header.clientId) continue;
            if (event.kind != ZnodeChange::Kind::Delete || path == event.path ||
                exceedsDeletePause(time, open->second.earliest)) {
                open_.erase(open);
                continue;
            }
            Deletion& deletion = found_[open->second.index];
            ++deletion.znodes;
            deletion.lastIntact = zxidBefore(directory_, event.header.zxid);
            open->second.earliest = time;
            return true;
        }
        return false;
    }

    const DataDirectory& directory_;
    const std::function<bool(std::string_view path)> matches_;
    const std::size_t limit_;
    std::vector<Deletion> found_;
    std::map<std::string, Open, std::less<>> open_;
    boost::unordered_flat_set<std::size_t> created_; // The hashes of the paths that were created later.
};

} // namespace

Result<std::vector<Deletion>> findDeleted(const DataDirectory& directory, std::string_view text,
                                          std::size_t limit, const OnProgress& progress) {
    Filter filter;
    filter.words.emplace_back(text);
    if (const auto possible = checkCanMatch(filter); !possible) return possible.error();
    const auto matches = [wanted = lowered(text)](std::string_view path) {
        return lowered(path).find(wanted) != std::string::npos;
    };
    return DeletionSearch(directory, matches, limit).run(directory.size(), progress);
}

Result<std::optional<Deletion>> deletionBefore(const DataDirectory& directory, const std::string& path,
                                               Zxid zxid, const OnProgress& progress) {
    VersionLimits limits;
    limits.versions = 1;
    limits.upTo = zxid;
    const auto versions = versionsOf(directory, path, limits, progress);
    if (!versions) return versions.error();
    if (versions->list.empty()) return std::optional<Deletion>();
    const Version& last = versions->list.back();
    if (last.change != Version::Change::Deleted && last.change != Version::Change::Expired)
        return std::optional<Deletion>();
    Deletion deletion{path, last.zxid, last.time, last.session, 1, zxidBefore(directory, last.zxid)};
    deletion.ephemeral = last.ephemeral && last.change == Version::Change::Expired;
    if (last.ephemeral) return std::optional(deletion); // It had no descendants.
    const auto matches = [&path](std::string_view other) { return tree::isAtOrBelow(other, path); };
    const auto found = DeletionSearch(directory, matches, 1).run(directory.countUpTo(last.zxid), progress);
    if (!found) return found.error();
    return std::optional(!found->empty() && found->front().path == path ? found->front() : deletion);
}

} // namespace zk::inspect
