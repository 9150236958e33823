// Compares a past tree with the end of the logs, without building a second tree.
#include "inspect/past_changes.h"
#include "inspect/past_replay.h"
#include "inspect/versions.h"
#include "storage/disk.h"

#include <boost/unordered/unordered_flat_map.hpp>
#include <boost/unordered/unordered_flat_set.hpp>

namespace zk::inspect {

struct LaterChanges::Marks {
    boost::unordered_flat_map<const tree::Znode*, Mark> byZnode;
};

namespace {

// Follows the fate of each znode that later transactions change.
struct LaterFates {
    struct Fate {
        const tree::Znode* znode = nullptr; // The znode in the past tree, or its closest ancestor there.
        SessionId owner = 0;                // Set while it is ephemeral.
        bool deleted = false;
    };

    void take(const jute::Txn& txn) {
        forEachZnodeChange(txn, [&](const ZnodeChange& change) {
            const tree::Znode* const znode = tree.find(change.path);
            const SessionId owner = change.ephemeral ? txn.header.clientId : 0;
            if (znode != nullptr)
                changeExisting(*znode, change.kind, owner);
            else
                changeNew(change, owner);
        });
        if (!closesWithoutPaths(txn)) return;
        closed.insert(txn.header.clientId);
        for (const std::string& path : tree.ephemerals(txn.header.clientId))
            if (const tree::Znode* const znode = tree.find(path)) fateOf(*znode);
    }
    bool isDeleted(const Fate& fate) const {
        return fate.deleted || (fate.owner != 0 && closed.contains(fate.owner));
    }

    Fate& fateOf(const tree::Znode& znode) {
        return existing.try_emplace(&znode, Fate{&znode, znode.stat().ephemeralOwner}).first->second;
    }
    void changeExisting(const tree::Znode& znode, ZnodeChange::Kind kind, SessionId owner) {
        Fate& fate = fateOf(znode);
        fate.deleted = kind == ZnodeChange::Kind::Delete;
        if (kind == ZnodeChange::Kind::Create) fate.owner = owner;
    }
    void changeNew(const ZnodeChange& change, SessionId owner) {
        const std::size_t hash = std::hash<std::string_view>()(change.path);
        if (change.kind == ZnodeChange::Kind::Delete) created.erase(hash);
        if (change.kind != ZnodeChange::Kind::Create) return;
        const tree::Znode* ancestor = nullptr;
        for (std::string_view path = change.path; ancestor == nullptr;)
            ancestor = tree.find(path = tree::parentOf(path));
        created[hash] = {ancestor, owner};
    }

    const tree::DataTree& tree;
    boost::unordered_flat_map<const tree::Znode*, Fate> existing = {};
    boost::unordered_flat_map<std::size_t, Fate> created = {}; // The keys are hashes of paths.
    boost::unordered_flat_set<SessionId> closed = {};          // Sessions that ended without a list of paths.
};

// Returns true if the logs contain every transaction from `zxid` to the directory's latest state.
bool logsContinueFrom(const DataDirectory& directory, Zxid zxid) {
    if (zxid >= directory.lastZxid()) return true;

    const bool reachesBack = loggedPosition(directory, zxid) || loggedPosition(directory, zxid.next()) ||
                             (zxid == Zxid() && logsStartAtOrigin(directory));
    const LogCoverage coverage = logCoverage(directory, zxid, directory.lastZxid());
    return reachesBack && !coverage.gap && !coverage.doubt;
}

} // namespace

Result<std::shared_ptr<const LaterChanges>> LaterChanges::of(std::shared_ptr<const PastTree> tree,
                                                             const OnProgress& progress) {
    const DataDirectory& directory = *tree->directory();
    if (!logsContinueFrom(directory, tree->zxid()))
        return Error{storage::Errc::Missing,
                     Core::tr("The logs do not cover the whole period from zxid %1 to zxid %2, so later "
                              "changes are not marked.",
                              hex(tree->zxid()), hex(directory.lastZxid()))};

    LaterFates fates{tree->tree()};
    const auto take = [&fates](Position, const jute::Txn& txn) {
        fates.take(txn);
        return true;
    };
    if (const auto done = directory.scan(directory.countUpTo(tree->zxid()), directory.size(), take, progress);
        !done)
        return done.error();

    const auto marks = std::make_shared<Marks>();
    Progress state{Core::tr("Comparing with the latest state"), 0,
                   fates.existing.size() + fates.created.size()};
    const auto countInAncestors = [&](const tree::Znode& znode, bool deleted) {
        const std::string whole = znode.diskPath();
        for (std::string_view path = whole; !path.empty();) {
            path = path.substr(0, path.rfind('/'));
            Mark& mark = marks->byZnode[fates.tree.find(path)];
            ++(deleted ? mark.deletedBelow : mark.changedBelow);
        }
        return state.done++ % 4096 != 0 || !progress || progress(state);
    };
    for (const auto& [znode, fate] : fates.existing) {
        Mark& mark = marks->byZnode[znode];
        (fates.isDeleted(fate) ? mark.deleted : mark.changed) = true;
        if (!countInAncestors(*znode, fates.isDeleted(fate))) return cancelled();
    }
    for (const auto& [hash, fate] : fates.created) {
        if (fates.isDeleted(fate)) continue;
        ++marks->byZnode[fate.znode].changedBelow;
        if (!countInAncestors(*fate.znode, false)) return cancelled();
    }
    std::shared_ptr<LaterChanges> changes(new LaterChanges);
    changes->tree_ = std::move(tree);
    changes->marks_ = marks;
    return std::shared_ptr<const LaterChanges>(std::move(changes));
}

LaterChanges::Mark LaterChanges::markOf(std::string_view path) const {
    const auto found = marks_->byZnode.find(tree_->tree().find(path));
    return found != marks_->byZnode.end() ? found->second : Mark();
}

} // namespace zk::inspect
