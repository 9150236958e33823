#include "plan/move.h"

#include "subtrees/sequence_counter.h"
#include "subtrees/walk.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::plan {
namespace {

// Returns, for each znode of the source, whether the destination has its value.
std::vector<bool> copiedSources(const Executor& copy) {
    const Plan& plan = copy.plan();
    std::vector<bool> isCopied(plan.wanted->size());
    for (std::size_t index = 0; index < plan.rows.size(); ++index) {
        const Row& row = plan.rows[index];
        if (row.goal == Goal::Write && (row.isIdentical() || copy.outcome(index) == Outcome::Applied))
            isCopied[row.wanted->sourceIndex] = true;
    }
    return isCopied;
}

// If a subtree moves onto its ancestor, one znode can be both a source and a destination. The connections may
// reach it through different chroots.
bool isAlsoDestination(const Plan& copy, const Plan& deletion, const Row& source) {
    const std::string whole = deletion.chroot + source.path;
    if (!copy.chroot.empty() && !tree::isAtOrBelow(whole, copy.chroot)) return false;

    const Row* const destination =
        findRow(copy, whole == copy.chroot ? "/" : whole.substr(copy.chroot.size()));
    return destination != nullptr && destination->seen.identity() == source.seen.identity();
}

// A child that remains is reported itself, so a higher counter counts only if there is none.
bool isModified(const SourceState& copied, const jute::Stat& now) {
    const bool hasUsedNumbers =
        now.numChildren == 0 && subtrees::counterOf(copied.path, now) > copied.counter;
    return hasUsedNumbers || writes::revisionOf(now) != copied.revision;
}

} // namespace

WantedZnodes deletionsOf(const SourceStates& source) {
    WantedZnodes deletions;
    deletions.reserve(source.size());
    for (const SourceState& znode : source)
        deletions.push_back({.path = znode.path,
                             .goal = Goal::Delete,
                             .sourceIndex = static_cast<std::uint32_t>(deletions.size()),
                             .copiedCounter = znode.counter,
                             .expected = unchangedSince(znode.revision, Goal::Delete)});
    return deletions;
}

void checkIdenticalRows(client::Client& client, std::shared_ptr<const Plan> plan, scheduling::Stopped stopped,
                        std::function<void(bool areIntact)> done) {
    std::vector<std::string> paths;
    std::vector<writes::Revision> seen;
    for (const Row& row : plan->rows) {
        if (!row.isIdentical()) continue;
        paths.push_back(row.path);
        seen.push_back(row.seen.revision);
    }

    const auto areIntact = std::make_shared<bool>(true);
    subtrees::ZnodeReading reading;
    reading.stopped = std::move(stopped);
    reading.read = [seen, areIntact](std::size_t index, const Result<client::Data>& now) {
        if (!now || writes::revisionOf(now->stat) != seen[index]) *areIntact = false;
    };
    reading.ended = [areIntact, done = std::move(done)] { done(*areIntact); };
    subtrees::readZnodes(client, std::move(paths), std::move(reading));
}

void keepUncopiedSources(const Executor& copy, Plan& deletion) {
    const std::vector<bool> isCopied = copiedSources(copy);

    // Deleting a source that has no copy, or that is itself a copy, would lose its value.
    const auto mustRemain = [&](const Row& row) {
        if (!copy.lowCounters().empty()) return true; // Only the source knows which numbers have been used.
        if (row.wanted == nullptr || !isCopied[row.wanted->sourceIndex]) return true;
        return isAlsoDestination(copy.plan(), deletion, row);
    };
    selectIf(deletion, mustRemain, false);
}

void findRemainder(client::Client& client, const std::vector<std::string>& roots, const SourceStates& source,
                   const Executor& copy, client::Callback<Remainder> done) {
    struct Tally {
        std::map<std::string, SourceState> copied;
        Remainder remainder;
        std::optional<Error> error;
    };

    const auto tally = std::make_shared<Tally>();
    const std::vector<bool> isCopied = copiedSources(copy);
    for (std::size_t index = 0; index < source.size(); ++index)
        if (isCopied[index]) tally->copied[source[index].path] = source[index];

    const auto listed = [tally](const std::string& path, const Result<client::Children>& children) {
        // A deleted znode does not remain. An unreadable one does, and only other errors leave that unknown.
        if (!children && client::is(children.error(), jute::ErrorCode::NoNode)) return;
        if (!children && !client::is(children.error(), jute::ErrorCode::NoAuth))
            tally->error = children.error();

        ++tally->remainder.znodes;
        const auto read = tally->copied.find(path);
        if (read == tally->copied.end())
            tally->remainder.onlyAtSource.push_back(path);
        else if (children && isModified(read->second, children->stat))
            tally->remainder.modified.push_back(path);
    };

    const auto over = [tally, done = std::move(done)](bool) {
        if (tally->error) return done(*tally->error);
        std::ranges::sort(tally->remainder.onlyAtSource, tree::inTreeOrder);
        std::ranges::sort(tally->remainder.modified, tree::inTreeOrder);
        done(std::move(tally->remainder));
    };

    subtrees::walk(client, roots,
                   {.stopped = [tally] { return tally->error.has_value(); },
                    .listed = listed,
                    .over = over,
                    .retries = scheduling::kLossRetries});
}

} // namespace zk::plan
