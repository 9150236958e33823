#include "plan/replica_loss.h"

#include "subtrees/walk.h"
#include "tree/path.h"

#include <boost/json/parse.hpp>

#include <algorithm>
#include <limits>
#include <set>

namespace zk::plan {
namespace {

// Solr can compress a state with zlib, whose streams start with this byte.
constexpr char kCompressedStateStart = 0x78;

// Each element has the name of a shard and that of a replica.
using Replicas = std::set<std::pair<std::string, std::string>>;

const boost::json::object& memberOf(const boost::json::value& value, std::string_view name) {
    static const boost::json::object kNone;
    const boost::json::value* const member =
        value.is_object() ? value.get_object().if_contains(name) : nullptr;
    return member != nullptr && member->is_object() ? member->get_object() : kNone;
}

// Returns nothing if the state is not valid JSON.
std::optional<Replicas> replicasOf(std::string_view path, std::string_view state) {
    boost::json::parse_options lenient;
    lenient.allow_comments = lenient.allow_trailing_commas = lenient.allow_invalid_utf8 = true;
    boost::system::error_code error;
    const boost::json::value parsed = boost::json::parse(state, error, {}, lenient);
    if (error) return {};

    Replicas replicas;
    const boost::json::object& collection = memberOf(parsed, tree::nameOf(tree::parentOf(path)));
    if (const auto* shards = collection.if_contains("shards"); shards != nullptr && shards->is_object())
        for (const auto& shard : shards->get_object())
            for (const auto& replica : memberOf(shard.value(), "replicas"))
                replicas.emplace(shard.key(), replica.key());
    return replicas;
}

std::string liveNodesOf(std::string_view state) {
    return tree::join(tree::parentOf(tree::parentOf(tree::parentOf(state))), "live_nodes");
}

bool isMissingZnode(const Result<client::Data>& read) {
    return !read && client::is(read.error(), jute::ErrorCode::NoNode);
}

bool isDeletionGoal(const Row& row) {
    return row.goal == Goal::Delete || row.goal == Goal::DeleteExtra;
}

// The other znodes of a collection are marked too, so that no shortcut selects a part of it.
void markRows(Plan& plan, const subtrees::PathSet& states) {
    if (states.empty()) return;

    subtrees::PathSet deletedCollections;
    for (const Row& row : plan.rows)
        if (isDeletionGoal(row) && states.contains(row.path))
            deletedCollections.emplace(tree::parentOf(row.path));

    for (Row& row : plan.rows)
        row.erasesIndexes = states.contains(row.path) ||
                            (isDeletionGoal(row) && subtrees::containsAncestor(deletedCollections, row.path));
}

bool isMarkedState(const Row& row) {
    return row.erasesIndexes && row.action != Action::None && isSolrState(row.path);
}

} // namespace

bool isSolrState(std::string_view path) {
    return path.ends_with("/state.json") && path != "/state.json" &&
           tree::parentOf(tree::parentOf(path)).ends_with("/collections");
}

bool removesReplicas(std::string_view path, std::string_view before, std::string_view after) {
    if (!isSolrState(path) || before == after) return false;
    if (before.starts_with(kCompressedStateStart)) return true;

    const Replicas current = replicasOf(path, before).value_or(Replicas());
    if (const std::optional<Replicas> remaining = replicasOf(path, after))
        return !std::ranges::includes(*remaining, current);

    // Solr's parser accepts some invalid JSON, so a replica counts as removed if its name is missing.
    return std::ranges::any_of(current, [after](const auto& replica) {
        return after.find('"' + replica.second + '"') == std::string_view::npos;
    });
}

Sentence replicaLossWarning(std::string_view path) {
    return Core::tr("This change can make Solr erase indexes, which no undo can restore: a running Solr "
                    "deletes each replica that is missing from %1. Use Solr's Collections API instead "
                    "(DELETEREPLICA, DELETE or RENAME).",
                    std::string(path));
}

void findReplicaLosses(client::Client& client, NewValues writes,
                       std::function<void(const subtrees::PathSet& paths)> done) {
    struct Search {
        std::vector<std::string> states, liveNodes; // They have one element for each write to a state.
        std::vector<std::string> used = {};         // The states whose clusters may have a live node.
        subtrees::PathSet losses = {};
    };
    const auto search = std::make_shared<Search>();
    for (const auto& [path, value] : writes) {
        if (!isSolrState(path)) continue;
        search->states.push_back(path);
        search->liveNodes.push_back(liveNodesOf(path));
    }
    if (search->states.empty()) return done({});

    subtrees::ZnodeReading states;
    states.maxValueBytes = std::numeric_limits<std::int32_t>::max();
    states.read = [search, writes = std::move(writes)](std::size_t index, const Result<client::Data>& now) {
        const std::string& path = search->used[index];
        if (isMissingZnode(now)) return;
        if (!now || removesReplicas(path, now->bytes.value_or(""), writes.at(path)))
            search->losses.insert(path);
    };
    states.ended = [search, done = std::move(done)] { done(search->losses); };

    subtrees::ZnodeReading clusters;
    clusters.read = [search](std::size_t index, const Result<client::Data>& liveNodes) {
        const bool mayRun = liveNodes ? liveNodes->stat.numChildren > 0 : !isMissingZnode(liveNodes);
        if (mayRun) search->used.push_back(search->states[index]);
    };
    clusters.ended = [&client, search, states = std::move(states)] {
        subtrees::readZnodes(client, search->used, states);
    };
    subtrees::readZnodes(client, search->liveNodes, std::move(clusters));
}

void markReplicaLosses(client::Client& client, Plan& plan, std::function<void()> done) {
    NewValues writes;
    for (const Row& row : plan.rows) {
        if (!isSolrState(row.path)) continue;
        if (isDeletionGoal(row))
            writes.try_emplace(row.path);
        else if (row.seen.valueDiffers)
            writes.try_emplace(row.path, row.value().value_or(""));
    }

    findReplicaLosses(client, std::move(writes),
                      [&plan, done = std::move(done)](const subtrees::PathSet& states) {
                          markRows(plan, states);
                          done();
                      });
}

void deselectReplicaLosses(Plan& plan) {
    if (!possibleReplicaLossOf(plan)) return;

    // The rest of a deleted subtree may include live_nodes, without which Solr would seem to have stopped.
    subtrees::PathSet deletedRoots;
    for (const Row& row : plan.rows) {
        if (!isMarkedState(row) || row.action != Action::Delete) continue;
        const Row* root = &row;
        while (root->parent != Row::kNoParent && isDeletionGoal(plan.rows[root->parent]))
            root = &plan.rows[root->parent];
        deletedRoots.insert(root->path);
    }

    const auto isAffected = [&](const Row& row) {
        return row.erasesIndexes || !plan.transaction.empty() ||
               subtrees::containsAncestor(deletedRoots, row.path);
    };
    selectIf(plan, isAffected, false);
}

Sentence possibleReplicaLossOf(const Plan& plan) {
    const auto row = std::ranges::find_if(plan.rows, isMarkedState);
    return row == plan.rows.end() ? Sentence() : replicaLossWarning(row->path);
}

Sentence replicaLossOf(const Plan& plan) {
    const auto row =
        std::ranges::find_if(plan.rows, [](const Row& each) { return each.selected && isMarkedState(each); });
    return row == plan.rows.end() ? Sentence() : replicaLossWarning(row->path);
}

} // namespace zk::plan
