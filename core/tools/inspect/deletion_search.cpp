#include "inspect/deletion_search.h"

#include "inspect/moment.h"
#include "inspect/txn_index.h"

#include <boost/unordered/unordered_flat_set.hpp>

#include <algorithm>
#include <map>

namespace zk::inspect {

namespace {

// Receives the changes newest first, and therefore finds the root of a recursive delete before its
// descendants. It holds only znodes that existed at the current position, so its memory is limited by the
// size of the tree.
class DeletionSearch {
  public:
    DeletionSearch(const DataDirectory& directory, const DeletionQuery& query)
        : directory_(directory), query_(query) {}

    // Returns false if the query needs no more deletions.
    bool examine(const LoggedChange& change) {
        if (std::abs(sweptAtMs_ - change.timeMs) > kLongestDeletePauseMs) closeGroupsAfter(change.timeMs);
        if (const auto same = open_.find(change.path); same != open_.end() && endsGroup(same->second, change))
            close(same);

        const bool absorbed = applyToAncestors(change);
        if (change.kind == Kind::Delete && !absorbed)
            open_.emplace(change.path, Group{deletionOf(change), query_.matches(change.path), change.timeMs});

        if (change.kind == Kind::Create) created_.insert(std::hash<std::string>()(change.path));
        if (change.kind == Kind::Delete) created_.erase(std::hash<std::string>()(change.path));
        return continues_;
    }

    void closeAll() {
        while (!open_.empty())
            close(open_.begin());
    }

  private:
    using Kind = ZnodeChange::Kind;
    // A highest matching znode in a group whose root does not match.
    struct Part {
        Deletion deletion;
        Zxid created = {}; // It is 0 until the search has reached the znode's creation.
    };
    // A deletion to which earlier deletions of descendants can still be added.
    struct Group {
        Deletion root;
        bool matches = false;
        std::int64_t earliestMs = 0;
        std::map<std::string, Part, std::less<>> parts = {};
    };
    using Groups = std::map<std::string, Group, std::less<>>;

    Deletion deletionOf(const LoggedChange& change) const {
        const bool recreated = created_.contains(std::hash<std::string>()(change.path));
        return {change.path,      change.zxid, {change.timeMs},
                change.session,   1,           zxidBefore(directory_, change.zxid),
                change.ephemeral, recreated};
    }

    // Takes a change to the group's root.
    static bool endsGroup(const Group& group, const LoggedChange& change) {
        return change.kind == Kind::Create || change.kind == Kind::Delete ||
               change.session == group.root.session;
    }

    // Adds a deletion to that of an ancestor and returns true, if it belongs to it. Any other write shows
    // that the session was not yet deleting the subtree.
    bool applyToAncestors(const LoggedChange& change) {
        for (std::string_view path = change.path; path.size() > 1 && !open_.empty();) {
            path = tree::parentOf(path);
            const auto open = open_.find(path);
            if (open == open_.end()) continue;

            Group& group = open->second;
            const bool isSameSession = change.session == group.root.session;
            const bool isRecent = group.earliestMs - change.timeMs <= kLongestDeletePauseMs;
            if (change.kind == Kind::Delete && isSameSession && isRecent) {
                absorb(group, change);
                return true;
            }
            if (const auto part = group.parts.find(change.path);
                part != group.parts.end() && change.kind == Kind::Create)
                part->second.created = change.zxid;
            if (change.kind != Kind::Delete && isSameSession) close(open);
        }
        return false;
    }

    void absorb(Group& group, const LoggedChange& change) {
        ++group.root.znodes;
        group.root.lastIntact = zxidBefore(directory_, change.zxid);
        group.earliestMs = change.timeMs;
        if (group.matches || !query_.matches(change.path)) return;

        for (std::string_view path = change.path; path != group.root.path; path = tree::parentOf(path)) {
            const auto part = group.parts.find(path);
            if (part == group.parts.end()) continue;

            ++part->second.deletion.znodes;
            part->second.deletion.lastIntact = group.root.lastIntact;
            part->second.created = {};
            return;
        }
        group.parts.emplace(change.path, Part{deletionOf(change)});
    }

    void closeGroupsAfter(std::int64_t timeMs) {
        sweptAtMs_ = timeMs;
        for (auto open = open_.begin(); open != open_.end();)
            open = open->second.earliestMs - timeMs > kLongestDeletePauseMs ? close(open) : std::next(open);
    }

    // Reports the group's matching znodes, and returns the next group.
    Groups::iterator close(Groups::iterator open) {
        Group& group = open->second;
        for (auto& [path, part] : group.parts) {
            // A znode that was created during the deletion is not in the tree before it.
            if (part.created <= group.root.lastIntact) {
                part.deletion.lastIntact = group.root.lastIntact;
                part.deletion.deletedWith = Deletion::Ancestor{group.root.path, group.root.znodes};
            }
            report(std::move(part.deletion));
        }

        if (group.matches) report(std::move(group.root));
        return open_.erase(open);
    }

    void report(Deletion deletion) { continues_ = continues_ && query_.take(std::move(deletion)); }

    const DataDirectory& directory_;
    const DeletionQuery& query_;
    Groups open_;
    boost::unordered_flat_set<std::size_t> created_; // The hashes of the paths that were created later.
    std::int64_t sweptAtMs_ = 0;
    bool continues_ = true;
};

} // namespace

bool looksSequential(std::string_view path) {
    constexpr std::size_t kDigits = 10;
    return path.size() - path.find_last_not_of("0123456789") > kDigits;
}

Result<void> scanBackwards(const DataDirectory& directory, Position end,
                           const std::function<bool(const LoggedChange&)>& take, const OnProgress& progress) {
    constexpr Position kStep = 16'384; // The number of transactions that are read at a time.
    Progress state{Core::tr("Searching for deleted znodes"), 0, end};
    const OnProgress forward = [&](const Progress&) { return !progress || progress(state); };

    std::vector<LoggedChange> changes;
    const auto collect = [&changes](Position, const jute::Txn& txn) {
        forEachZnodeChange(txn, [&](const ZnodeChange& change) {
            changes.push_back({txn.header.zxid, TxnIndex::plausibleTime(txn.header.timeMs),
                               txn.header.clientId, change.kind, std::string(change.path), change.ephemeral,
                               change.expired});
        });
        return true;
    };

    while (end > 0) {
        const Position first = end - std::min(end, kStep);
        if (!forward(state)) return cancelled();
        if (auto scanned = directory.scan(first, end, collect, forward); !scanned) return scanned;

        for (; !changes.empty(); changes.pop_back())
            if (!take(changes.back())) return {};
        state.done += end - first;
        end = first;
    }
    return {};
}

Result<void> searchDeletions(const DataDirectory& directory, Position end, const DeletionQuery& query,
                             const OnProgress& progress) {
    DeletionSearch search(directory, query);
    const auto examine = [&search](const LoggedChange& change) { return search.examine(change); };
    if (auto scanned = scanBackwards(directory, end, examine, progress); !scanned) return scanned;
    search.closeAll();
    return {};
}

} // namespace zk::inspect
