#include "plan/replica_loss.h"

#include "subtrees/walk.h"
#include "tree/path.h"

#include <boost/json/parse.hpp>

#include <algorithm>
#include <limits>
#include <set>

namespace zk::plan {
namespace {

// Solr can compress a state with zlib at its fastest level, whose streams start with these bytes.
constexpr std::string_view kCompressedStateStart = "\x78\x01";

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
    std::string_view name = tree::nameOf(tree::parentOf(path));
    const bool isNameInChroot = path == "/state.json" && parsed.is_object() && !parsed.get_object().empty();
    if (isNameInChroot) name = parsed.get_object().begin()->key();

    const boost::json::object& collection = memberOf(parsed, name);
    if (const auto* shards = collection.if_contains("shards"); shards != nullptr && shards->is_object())
        for (const auto& shard : shards->get_object())
            for (const auto& replica : memberOf(shard.value(), "replicas"))
                replicas.emplace(shard.key(), replica.key());
    return replicas;
}

bool isInCollectionsFolder(std::string_view state) {
    return tree::parentOf(state) != "/" && tree::parentOf(tree::parentOf(state)).ends_with("/collections");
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
    if (!path.ends_with("/state.json")) return false;
    return isInCollectionsFolder(path) || std::ranges::count(path, '/') <= 2;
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
    std::vector<std::string> states;
    for (const auto& [path, value] : writes)
        if (isSolrState(path) && isInCollectionsFolder(client.status().chroot + path)) states.push_back(path);
    if (states.empty()) return done({});

    const auto losses = std::make_shared<subtrees::PathSet>();
    subtrees::ZnodeReading reading;
    reading.maxValueBytes = std::numeric_limits<std::int32_t>::max();
    reading.read = [states, losses, writes = std::move(writes)](std::size_t index,
                                                                const Result<client::Data>& now) {
        const std::string& path = states[index];
        if (isMissingZnode(now)) return;
        if (!now || removesReplicas(path, now->bytes.value_or(""), writes.at(path))) losses->insert(path);
    };
    reading.ended = [losses, done = std::move(done)] { done(*losses); };
    subtrees::readZnodes(client, std::move(states), std::move(reading));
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

    // A collection is of no use without the rest of its subtree, such as its configset.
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
