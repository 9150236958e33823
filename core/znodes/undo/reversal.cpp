#include "undo/reversal.h"

#include "plan/undo_record.h"
#include "subtrees/sequence_counter.h"
#include "subtrees/walk.h"
#include "tree/path.h"

#include <algorithm>
#include <map>

namespace zk::undo {

static plan::WantedZnodes previousStatesOf(const Change& change) {
    const std::string& path = change.roots.front();
    const plan::Versions left{change.left.czxid, change.left.version};

    switch (change.kind) {
    case Change::Kind::Create: return {{.path = path, .goal = plan::Goal::Delete, .expected = left}};
    case Change::Kind::Set:
        return plan::reversalOfEdit(change.before->front(), change.left.czxid, change.left.version);
    case Change::Kind::Acl: return plan::reversalOf(plan::RecordKind::Acls, *change.before);
    case Change::Kind::Delete: return plan::reversalOf(plan::RecordKind::Deletions, *change.before);
    default: return plan::reversalOf(plan::RecordKind::Writes, *change.before);
    }
}

void planReversal(client::Client& client, const Change& change, plan::PlanningOptions options,
                  plan::OnPlan done) {
    // Earlier releases recorded only the roots of the znodes that an undo had restored.
    if (change.kind == Change::Kind::Restore)
        return plan::planDeletion(client, change.roots, std::move(options), std::move(done));

    const bool wasAtomic = change.origin.kind == Origin::Kind::Commit;
    plan::planUndo(client, std::make_shared<const plan::WantedZnodes>(previousStatesOf(change)),
                   std::move(options), [wasAtomic, done = std::move(done)](acts::OrFailure<plan::Plan> made) {
                       if (made && wasAtomic) {
                           made->prefersTransaction = true;
                           evaluate(*made);
                       }
                       done(std::move(made));
                   });
}

void findOnlyCopies(client::Client& source, const Change& removal, const Change& copy,
                    scheduling::Stopped stopped, client::Callback<subtrees::PathSet> done) {
    const auto copies = std::make_shared<std::map<std::string, std::string>>(); // The key is the source.
    if (copy.before)
        for (const acts::Image& image : *copy.before)
            if (std::string path = sourcePathOf(removal, copy, image.path); !path.empty())
                copies->emplace(std::move(path), image.path);
    if (removal.before)
        for (const acts::Image& restored : *removal.before)
            copies->erase(restored.path);

    std::vector<std::string> paths;
    for (const auto& each : *copies)
        paths.push_back(each.first);
    if (paths.empty()) return done(subtrees::PathSet());

    const auto found = std::make_shared<subtrees::PathSet>();
    const auto check = [copies, found](scheduling::BulkClient& bulk, const std::string& path,
                                       const client::Callback<void>& next) {
        bulk.exists(path, {}, [copies, found, path, next](const Result<std::optional<jute::Stat>>& now) {
            // ZooKeeper 3.9 refuses to report the stat of an existing znode that the session cannot read.
            if (!now && !client::is(now.error(), jute::ErrorCode::NoAuth)) return next(now.error());
            if (now && !*now) found->insert(copies->at(path));
            next({});
        });
    };

    source.sync("/", [](const auto&) {}); // The server that responds may lag behind the leader.
    subtrees::forEach(source, std::move(paths), std::move(stopped), check,
                      [found, done = std::move(done)](const Result<bool>& finished) {
                          if (!finished) return done(finished.error());
                          if (*finished) done(std::move(*found));
                      });
}

std::optional<Change> withCountersOfCopy(const Change& removal, const Change& copy,
                                         const plan::Plan& reversal) {
    if (!removal.before) return {};

    std::map<std::string, std::int32_t> counters; // The key is the source.
    for (const plan::Row& row : reversal.rows)
        if (row.action == plan::Action::Delete && row.seen.counter > 0)
            counters.emplace(sourcePathOf(removal, copy, row.path), row.seen.counter);

    const auto isLower = [&counters](const acts::Image& image) {
        const auto used = counters.find(image.path);
        return used != counters.end() && subtrees::counterOf(image.stat) < used->second;
    };
    if (std::ranges::none_of(*removal.before, isLower)) return {};

    Change raised = removal;
    raised.before = std::make_shared<acts::Images>(*removal.before);
    for (acts::Image& image : *raised.before)
        if (isLower(image)) subtrees::recordCounter(image, counters.at(image.path));
    return raised;
}

// The history does not pair the roots of a move, but a move of several roots keeps their names.
std::string sourcePathOf(const Change& removal, const Change& copy, const std::string& path) {
    const bool hasOneRoot = removal.roots.size() == 1;
    for (const std::string& target : hasOneRoot ? std::vector{removal.movedTo} : copy.roots) {
        const auto isItsSource = [&](const std::string& source) {
            return hasOneRoot || tree::nameOf(source) == tree::nameOf(target);
        };
        if (!tree::isAtOrBelow(path, target) || std::ranges::count_if(removal.roots, isItsSource) != 1)
            continue;

        const std::string& root = *std::ranges::find_if(removal.roots, isItsSource);
        return path == target ? root : tree::join(root, path.substr(target == "/" ? 1 : target.size() + 1));
    }
    return {};
}

bool mayHaveRemovedSource(const Change& removal, const Change& copy) {
    return isMovedCopy(copy) && removal.movedTo == copy.roots.front() && removal.atMs >= copy.atMs;
}

} // namespace zk::undo
