#include "undo/reversal.h"

#include "subtrees/sequence_counter.h"
#include "subtrees/walk.h"
#include "tree/path.h"

#include <algorithm>
#include <map>
#include <unordered_map>

namespace zk::undo {

static plan::WantedZnodes previousStatesOf(const Change& change) {
    plan::WantedZnodes previous = plan::reversalOf(*change.steps);
    for (plan::Wanted& wanted : previous) {
        const auto link = change.links.find(wanted.path);
        auto* const expected = std::get_if<plan::Versions>(&wanted.expected);
        if (link == change.links.end() || expected == nullptr) continue;

        // If only one part has come back in a recreated znode, the old expectation reports the conflict.
        const auto& [value, acl] = link->second;
        if (expected->value && expected->acl && value.czxid != acl.czxid) continue;

        expected->czxid = expected->value ? value.czxid : acl.czxid;
        if (expected->value) expected->value = value.version;
        if (expected->acl) expected->acl = acl.aversion;
    }
    return previous;
}

bool needsReview(const Change& change) {
    using enum Origin::Kind;
    const Origin::Kind kind = change.origin.kind;
    const bool isEdit =
        kind == SetValue || kind == SetAcl || kind == SetQuota || kind == Create || kind == Delete;
    if (!isEdit || change.count > 1 || isRemoval(change)) return true;

    // A deleted znode that once had children has a sequence counter, about which the review may have to warn.
    const plan::Step* const step = change.onlyStep();
    return step != nullptr && step->isDeletion() && step->before.value().stat.cversion > 0;
}

Change changeOfUndo(const Change& undone, plan::Steps undo) {
    using enum Origin::Kind;
    const Origin::Kind kind = undone.origin.kind;
    const bool isSingle = undo.size() == 1 && undone.count == 1 && kind != Commit;
    const bool onlyDeletes = !undo.empty() && std::ranges::all_of(undo, &plan::Step::isDeletion);

    // After a partial deletion, the restored znodes need not include the roots that the user selected.
    std::vector<std::string> roots = kind == Delete && !undo.empty() ? topmostPaths(undo) : undone.roots;

    Origin origin;
    if (kind == Commit || kind == SetAcl) {
        origin = undone.origin;
    } else if (onlyDeletes) {
        origin.kind = Delete;
    } else if (isSingle && undo.front().isCreation() && !isRemoval(undone)) {
        origin.kind = Create;
    } else if (isSingle && kind == SetValue) {
        origin.kind = SetValue;
        undo.front().parts = plan::Parts::Value; // The undo of an edit keeps the ACL.
    }

    Change change = changeOf(origin, std::move(roots), std::move(undo));
    change.reverts = !undone.reverts;
    return change;
}

void planReversal(client::Client& client, const Change& change, plan::PlanningOptions options,
                  plan::OnPlan done) {
    if (change.listsOnlyRoots)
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
    const MoveSources sources(removal, copy);
    if (copy.steps)
        for (const plan::Step& step : *copy.steps)
            if (std::string path = sources.sourceOf(step.path); !path.empty())
                copies->emplace(std::move(path), step.path);
    if (removal.steps)
        for (const plan::Step& restored : *removal.steps)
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
    const auto hasCounter = [](const plan::Row& row) {
        return row.action == plan::Action::Delete && row.seen.counter > 0;
    };
    if (!removal.steps || std::ranges::none_of(reversal.rows, hasCounter)) return {};

    std::map<std::string, std::int32_t> counters; // The key is the source.
    const MoveSources sources(removal, copy);
    for (const plan::Row& row : reversal.rows)
        if (hasCounter(row)) counters.emplace(sources.sourceOf(row.path), row.seen.counter);

    const auto isLower = [&counters](const plan::Step& step) {
        const auto used = counters.find(step.path);
        return used != counters.end() && step.before &&
               subtrees::counterOf(step.path, step.before->stat) < used->second;
    };
    if (std::ranges::none_of(*removal.steps, isLower)) return {};

    plan::Steps steps = *removal.steps;
    for (plan::Step& step : steps) {
        if (!isLower(step)) continue;
        jute::Stat& stat = step.before.value().stat;
        stat.cversion = stat.numChildren = counters.at(step.path);
        if (subtrees::countsWrites(step.path)) stat.version = stat.cversion;
    }

    Change raised = removal;
    raised.steps = std::make_shared<const plan::Steps>(std::move(steps));
    return raised;
}

// The history does not pair the roots of a move, but a move of several roots keeps their names.
MoveSources::MoveSources(const Change& removal, const Change& copy)
    : targets_(removal.roots.size() == 1 ? std::vector{removal.movedTo} : copy.roots), index_(targets_) {
    if (removal.roots.size() == 1) {
        sources_ = removal.roots;
        return;
    }

    // A name that several roots have has no source.
    std::unordered_map<std::string_view, std::string_view> sourceOfName(removal.roots.size());
    for (const std::string& root : removal.roots)
        if (const auto [entry, isNew] = sourceOfName.try_emplace(tree::nameOf(root), root); !isNew)
            entry->second = {};
    for (const std::string& target : targets_)
        sources_.emplace_back(sourceOfName[tree::nameOf(target)]);
}

std::string MoveSources::sourceOf(const std::string& path) const {
    for (const std::size_t index : index_.containing(path))
        if (!sources_[index].empty())
            return subtrees::movedFrom(targets_[index], {path}, sources_[index]).front();
    return {};
}

bool mayHaveRemovedSource(const Change& removal, const Change& copy) {
    return isMovedCopy(copy) && removal.movedTo == copy.roots.front() && removal.atMs >= copy.atMs;
}

} // namespace zk::undo
