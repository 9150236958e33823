// A Kafka cluster that keeps its metadata in ZooKeeper. Sources: Kafka 3.9's ZkData.scala, Partition.scala
// and ControllerContext.scala.
#include "base/join.h"
#include "base/parse.h"
#include "summary/structures.h"

#include <algorithm>
#include <set>
#include <tuple>

namespace zk::summary {

namespace {

// Returns the dynamic configuration of a broker.
Cell kafkaOverrides(Reader& reader, const std::string& path) {
    const auto config = reader.json(path);
    if (!config.known()) return unknownCell();
    const JsonObject* const settings = objectAt(config.item, "config");
    return settings == nullptr || settings->empty() ? Cell() : textCell(textAt(config.item, "config"));
}

Table kafkaBrokers(Reader& reader, const std::string& root) {
    Table table{{"brokers", Core::tr("Brokers")},
                {{"id", Core::tr("ID")},
                 {"endpoints", Core::tr("Endpoints")},
                 {"rack", Core::tr("Rack")},
                 {"registered", Core::tr("Registered")},
                 {"session", Core::tr("Session")},
                 {"configuration", Core::tr("Dynamic configuration")}}};

    for (const std::string& id : reader.limited(reader.children(tree::join(root, "brokers/ids")))) {
        const std::string path = tree::join(root, "brokers/ids/" + id);
        const auto broker = reader.json(path);
        if (broker.missing()) continue;

        const Names endpoints =
            listAt(broker.item, "endpoints")
                .value_or(Names{textAt(broker.item, "host") + ":" + textAt(broker.item, "port")});
        table.rows.push_back({path,
                              {numberCell(Cell::Type::Id, parseInteger(id)),
                               broker ? textCell(joinWith(endpoints, ", ")) : unknownCell(),
                               textCell(textAt(broker.item, "rack")), createdCell(reader.stat(path)),
                               sessionCell(reader.stat(path)),
                               kafkaOverrides(reader, tree::join(root, "config/brokers/" + id))}});
    }
    return table;
}

struct PartitionCounts {
    std::size_t all = 0, offline = 0, underReplicated = 0, reassigning = 0;
    bool listed = true, checked = true; // False if some assignments or states could not be read.
};

struct KafkaCluster {
    Read<Names> brokers, deletedTopics;
    Read<JsonObject> reassignments; // Before Kafka 2.4, only this znode identifies a reassignment.
    // True if a KRaft controller has taken over. Brokers that have migrated do not register in ZooKeeper.
    bool isKraft = false;

    bool mayBeLive(const std::string& broker) const {
        return isKraft || !brokers || std::ranges::count(*brokers, broker) > 0;
    }
};

// Returns the partitions of the topic that admin/reassign_partitions lists.
std::set<std::string> requestedReassignments(const KafkaCluster& cluster, std::string_view topic) {
    std::set<std::string> partitions;
    const auto* const list =
        cluster.reassignments ? cluster.reassignments->if_contains("partitions") : nullptr;
    if (list != nullptr && list->is_array())
        for (const auto& each : list->get_array())
            if (textAt(each.if_object(), "topic") == topic)
                partitions.insert(textAt(each.if_object(), "partition"));
    return partitions;
}

// A partition is offline if it has no live leader. That includes one without a state, which the controller
// has yet to create. As in Kafka's metrics, the replicas that a reassignment adds need not be in sync, and a
// topic that is being deleted is not checked.
PartitionCounts checkKafkaTopic(Reader& reader, const std::string& topic, const KafkaCluster& cluster,
                                std::vector<Row>& problems) {
    const auto assignment = reader.json(topic);
    const JsonObject* const partitions = objectAt(assignment.item, "partitions");
    if (assignment && partitions == nullptr) reader.reportInvalid(topic);
    if (partitions == nullptr) return {.listed = false, .checked = false};

    PartitionCounts counts{.all = partitions->size(), .checked = bool(cluster.brokers)};
    if (cluster.deletedTopics && std::ranges::count(*cluster.deletedTopics, tree::nameOf(topic)) > 0)
        return counts;

    const JsonObject* const adding = objectAt(assignment.item, "adding_replicas");
    const JsonObject* const removing = objectAt(assignment.item, "removing_replicas");
    const std::set<std::string> requested = requestedReassignments(cluster, tree::nameOf(topic));
    for (const auto& partition : *partitions) {
        const auto number = parseInteger(partition.key());
        const std::string path = topic + "/partitions/" + std::to_string(number.value_or(0)) + "/state";
        const auto state = reader.json(path);
        const auto replicas = listAt(partitions, partition.key()), inSync = listAt(state.item, "isr");
        const auto leader = integerAt(state.item, "leader");
        const bool isValid = number && replicas && (state.missing() || (leader && inSync));
        if (!isValid) {
            if (state.known()) reader.reportInvalid(number && replicas ? path : topic);
            counts.checked = false;
            continue;
        }

        const std::size_t added = listAt(adding, partition.key()).value_or(Names()).size();
        const bool movesUnknownReplicas =
            adding == nullptr && requested.contains(std::string(partition.key()));
        counts.reassigning +=
            added > 0 || movesUnknownReplicas || !listAt(removing, partition.key()).value_or(Names()).empty();

        const bool offline = !leader || *leader < 0 || !cluster.mayBeLive(std::to_string(*leader));
        const bool underReplicated =
            inSync && !movesUnknownReplicas && inSync->size() + added < replicas->size();
        if (!offline && !underReplicated) continue;

        ++(offline ? counts.offline : counts.underReplicated);
        problems.push_back(
            {state ? path : topic,
             {textCell(tree::nameOf(topic)), numberCell(Cell::Type::Id, number),
              offline ? statusCell(Core::tr("offline"), Tone::Bad)
                      : statusCell(Core::tr("under-replicated"), Tone::Warning),
              leader && *leader >= 0 ? numberCell(Cell::Type::Id, leader) : Cell(),
              textCell(joinWith(*replicas, ", ")), textCell(joinWith(inSync.value_or(Names()), ", "))},
             std::to_string(*number)});
    }
    return counts;
}

std::vector<Fact> partitionFacts(const PartitionCounts& counts) {
    return {{{"partitions", Core::tr("Partitions")}, countCell(counts.all, counts.listed)},
            {{"offline", Core::tr("Offline")}, countCell(counts.offline, counts.checked, Tone::Bad)},
            {{"underReplicated", Core::tr("Under-replicated")},
             countCell(counts.underReplicated, counts.checked, Tone::Warning)}};
}

void addKafkaTopics(Reader& reader, const std::string& root, bool isKraft, Summary& summary) {
    const auto names = reader.children(tree::join(root, "brokers/topics"));
    const KafkaCluster cluster{reader.children(tree::join(root, "brokers/ids")),
                               reader.children(tree::join(root, "admin/delete_topics")),
                               reader.json(tree::join(root, "admin/reassign_partitions")), isKraft};

    Table topics{{"topics", Core::tr("Topics")}, {{"topic", Core::tr("Topic")}}};
    PartitionCounts total;
    total.listed = total.checked = bool(names);
    std::vector<Row> problems;
    const Names none;
    for (const std::string& name : names ? *names : none) {
        const std::string topic = tree::join(root, "brokers/topics/" + name);
        if (reader.value(topic).missing()) continue;

        const PartitionCounts counts = checkKafkaTopic(reader, topic, cluster, problems);
        topics.rows.push_back({topic, {textCell(name)}});
        for (const Fact& fact : partitionFacts(counts))
            topics.rows.back().cells.push_back(fact.value);
        total = {total.all + counts.all,
                 total.offline + counts.offline,
                 total.underReplicated + counts.underReplicated,
                 total.reassigning + counts.reassigning,
                 total.listed && counts.listed,
                 total.checked && counts.checked};
    }

    summary.facts.push_back({topics.label, childCountCell(reader.stat(tree::join(root, "brokers/topics")))});
    for (const Fact& fact : partitionFacts(total)) {
        summary.facts.push_back(fact);
        topics.columns.push_back(fact.label);
    }
    if (total.reassigning > 0)
        summary.facts.push_back(
            {{"reassigning", Core::tr("Being reassigned")}, countCell(total.reassigning, total.checked)});
    if (cluster.deletedTopics && !cluster.deletedTopics->empty())
        summary.facts.push_back(
            {{"deleting", Core::tr("Topics being deleted")}, countCell(cluster.deletedTopics->size())});

    // Offline partitions come first, because a long table is cut off.
    std::ranges::sort(problems, {}, [](const Row& row) {
        return std::tuple(row.cells[2].tone != Tone::Bad, row.cells[0].text.english(), row.cells[1].number);
    });
    const auto shown = reader.limited(problems);
    topics.rows.resize(reader.limited(topics.rows).size());
    summary.tables.push_back(std::move(topics));
    summary.tables.push_back({{"problems", Core::tr("Partitions with problems")},
                              {{"topic", Core::tr("Topic")},
                               {"partition", Core::tr("Partition")},
                               {"state", Core::tr("State")},
                               {"leader", Core::tr("Leader")},
                               {"replicas", Core::tr("Replicas")},
                               {"inSync", Core::tr("In sync")}},
                              {shown.begin(), shown.end()}});
}

} // namespace

std::optional<Summary> summariseKafka(Reader& reader, const std::string& path) {
    const std::string root = rootFrom(path, {"brokers"});
    if (!reader.hasChildren(root, {"brokers", "controller_epoch"})) return std::nullopt;

    const std::string controllerPath = tree::join(root, "controller");
    const auto controller = reader.json(controllerPath);
    const auto id = integerAt(controller.item, "brokerid");
    if (controller && !id) reader.reportInvalid(controllerPath);

    Summary summary{{"kafka", Core::tr("Kafka cluster")}};
    summary.tables = {kafkaBrokers(reader, root)};
    summary.facts = {{{"controller", Core::tr("Controller")},
                      controller.missing() ? Cell() : numberCell(Cell::Type::Id, id)},
                     {summary.tables[0].label, childCountCell(reader.stat(tree::join(root, "brokers/ids")))}};
    if (controller.missing()) summary.warnings.push_back(Core::tr("The cluster has no controller."));

    const bool isKraft = controller.known()
                             ? integerAt(controller.item, "kraftControllerEpoch").value_or(-1) >= 0
                             : reader.hasChildren(root, {"migration"});
    if (isKraft) {
        summary.facts[1].value = countCell(static_cast<std::size_t>(summary.facts[1].value.number), false);
        summary.facts.push_back({{"kraft", Core::tr("KRaft migration")},
                                 statusCell(Core::tr("the copy in ZooKeeper may be out of date"))});
    }

    addKafkaTopics(reader, root, isKraft, summary);
    return summary;
}

} // namespace zk::summary
