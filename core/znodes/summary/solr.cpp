// A SolrCloud collection: ROOT/collections/NAME/state.json, checked against ROOT/live_nodes.
// Sources: Solr's DocCollection, Replica and PerReplicaStates.
#include "base/join.h"
#include "base/parse.h"
#include "summary/structures.h"

#include <algorithm>

namespace zk::summary {

namespace {

struct SolrState {
    std::string state = "down";
    bool leader = false;
    std::int64_t version = -1;
};
using SolrStates = std::map<std::string, SolrState>;

// Parses per-replica states, which are named REPLICA:VERSION:STATE[:L]. The highest version counts.
SolrStates perReplicaStates(const Names& names) {
    constexpr std::pair<std::string_view, std::string_view> kStates[] = {
        {"A", "active"}, {"D", "down"}, {"R", "recovering"}, {"F", "recovery_failed"}};
    SolrStates states;
    for (const std::string& name : names) {
        const auto parts = splitAt(name, ':');
        const auto version = parts.size() >= 3 ? parseInteger(parts[1]) : std::nullopt;
        if (!version || *version <= states[std::string(parts[0])].version) continue;
        std::string_view state = parts[2];
        for (const auto& [letter, word] : kStates)
            if (parts[2] == letter) state = word;
        states[std::string(parts[0])] = {std::string(state), parts.size() > 3 && parts[3] == "L", *version};
    }
    return states;
}

// A crashed node cannot update its state, so the state counts only while the node is live.
Cell solrReplicaState(const std::string& state, const std::string& node, const Read<Names>& liveNodes) {
    if (liveNodes && std::ranges::count(*liveNodes, node) == 0)
        return statusCell(Core::tr("node not live"), Tone::Bad);
    if (state.empty() || (!liveNodes && state == "active")) return unknownCell();
    if (state == "active") return textCell(state, Tone::Good);
    return textCell(state, state == "recovering" ? Tone::Warning : Tone::Bad);
}

struct SolrCheck {
    std::string statePath;
    Read<Names> liveNodes;
    std::optional<SolrStates> separateStates = {}; // Set if the replicas' states are children of state.json.
    bool statesKnown = true, certain = true;
    std::vector<Row> rows = {};
    Names leaderless = {};
    std::size_t notActive = 0;
};

// The state can outlast the leader's ephemeral znode, without which a shard accepts no updates.
bool lacksLeaderZnode(Reader& reader, const std::string& collection, const std::string& shard) {
    const std::string path = tree::join(collection, "leaders/" + shard);
    if (!tree::isValidPath(path)) return false;

    const auto names = reader.children(path);
    return names && std::ranges::count(*names, "leader") == 0;
}

void checkSolrShard(SolrCheck& check, const std::string& name, const JsonObject* shard, bool lacksLeader) {
    // The parent of a split shard stays in the state as inactive, and serves no requests.
    const bool serves = textAt(shard, "state") == "active" || textAt(shard, "state").empty();
    const JsonObject* const replicas = objectAt(shard, "replicas");
    bool mayHaveLeader = false;
    const JsonObject none;
    for (const auto& each : replicas != nullptr ? *replicas : none) {
        const JsonObject* const replica = each.value().if_object();
        const std::string id(each.key()), node = textAt(replica, "node_name");
        SolrState stored{textAt(replica, "state"), textAt(replica, "leader") == "true"};
        if (check.separateStates) stored = check.statesKnown ? (*check.separateStates)[id] : SolrState{""};
        if (lacksLeader) stored.leader = false;
        Cell state = solrReplicaState(stored.state, node, check.liveNodes);

        const bool unknown = state.type == Cell::Type::Unknown, active = state.tone == Tone::Good;
        mayHaveLeader = mayHaveLeader || unknown || (active && stored.leader);
        check.certain = check.certain && !unknown;
        check.notActive += serves && !unknown && !active;

        if (!serves)
            state = statusCell(Core::tr("shard is %1", textCell(textAt(shard, "state")).text),
                               textAt(shard, "state") == "recovery_failed" ? Tone::Bad : Tone::Normal);
        const Cell role = active && stored.leader ? statusCell(Core::tr("leader")) : Cell();
        check.rows.push_back(
            {check.statePath,
             {textCell(name), textCell(id), state, unknown ? unknownCell() : role, textCell(node),
              textCell(textAt(replica, "type")), textCell(textAt(replica, "core"))},
             name + "/" + id});
    }

    if (serves && !mayHaveLeader) check.leaderless.push_back(name);
}

} // namespace

std::optional<Summary> summariseSolr(Reader& reader, const std::string& path) {
    const std::string collection = rootFrom(path, {"state.json"});
    if (collection == "/" || !tree::parentOf(collection).ends_with("/collections") ||
        !reader.hasChildren(collection, {"state.json"}))
        return std::nullopt;
    const std::string livePath = tree::join(tree::parentOf(tree::parentOf(collection)), "live_nodes");
    SolrCheck check{tree::join(collection, "state.json"), reader.children(livePath)};
    const auto document = reader.json(check.statePath);
    const JsonObject* const state = objectAt(document.item, tree::nameOf(collection));
    const JsonObject* const shards = objectAt(state, "shards");
    if (shards == nullptr && check.liveNodes.missing()) return std::nullopt;
    if (shards == nullptr && document.known()) reader.reportInvalid(check.statePath);
    if (textAt(state, "perReplicaState") == "true") {
        const auto names = reader.children(check.statePath);
        check.statesKnown = bool(names);
        check.separateStates = perReplicaStates(names ? *names : Names());
    }
    if (shards != nullptr)
        for (const auto& shard : *shards) {
            const std::string name(shard.key());
            checkSolrShard(check, name, shard.value().if_object(),
                           lacksLeaderZnode(reader, collection, name));
        }

    const auto shown = reader.limited(check.rows);
    const bool listed = shards != nullptr;
    Summary summary{{"solr", Core::tr("Solr collection")},
                    {{{"shards", Core::tr("Shards")}, countCell(listed ? shards->size() : 0, listed)},
                     {{"replicas", Core::tr("Replicas")}, countCell(check.rows.size(), listed)},
                     {{"notActive", Core::tr("Not active")},
                      countCell(check.notActive, listed && check.certain, Tone::Bad)}},
                    {{{"replicas", Core::tr("Replicas")},
                      {{"shard", Core::tr("Shard")},
                       {"replica", Core::tr("Replica")},
                       {"state", Core::tr("State")},
                       {"role", Core::tr("Role")},
                       {"node", Core::tr("Solr node")},
                       {"type", Core::tr("Type")},
                       {"core", Core::tr("Core")}},
                      {shown.begin(), shown.end()}}}};
    if (!check.leaderless.empty())
        summary.warnings = {
            Core::tr("Shards without an active leader: %1", textCell(joinWith(check.leaderless, ", ")).text)};
    if (check.liveNodes.missing())
        summary.gaps = {
            Core::tr("%1 does not exist, so the live nodes are unknown.", textCell(livePath).text)};
    return summary;
}

} // namespace zk::summary
