// What a server tells about itself, for the four-letter words, the admin commands and the window. Each part
// describes what is its own.
#include "server/node_impl.h"

#include "config/server_line.h"
#include "tree/quota.h"

namespace zk::server {

namespace {

std::vector<std::pair<std::string, std::string>> configuration(const config::ServerConfig& config,
                                                               const config::Server& own) {
    const auto number = [](auto value) { return std::to_string(value); };
    const std::string data = config.dataDir + "/version-2";
    const std::string log = (config.dataLogDir.empty() ? config.dataDir : config.dataLogDir) + "/version-2";
    std::vector<std::pair<std::string, std::string>> lines{
        {"clientPort", own.client ? number(own.client->port) : "-1"},
        {"secureClientPort", config.secureClient ? number(config.secureClient->port) : "-1"},
        {"dataDir", data},
        {"dataDirSize", "0"},
        {"dataLogDir", log},
        {"dataLogSize", "0"},
        {"tickTime", number(config.tickTime.count())},
        {"maxClientCnxns", number(config.maxClientCnxns)},
        {"minSessionTimeout", number(config.minTimeout().count())},
        {"maxSessionTimeout", number(config.maxTimeout().count())},
        {"clientPortListenBacklog", number(config.clientPortListenBacklog)},
        {"serverId", number(config.standalone() ? 0 : own.sid)},
    };
    if (config.standalone()) return lines;
    lines.insert(lines.end(), {{"initLimit", number(config.initLimit)},
                               {"syncLimit", number(config.syncLimit)},
                               {"electionAlg", "3"}});
    lines.emplace_back("electionPort", number(own.election.port));
    lines.emplace_back("quorumPort", number(own.quorum.port));
    lines.emplace_back("peerType", own.role == config::Role::Observer ? "1" : "0");
    return lines;
}

// Adds up the quotas below each top-level znode, as Apache's QuotaMetricsUtils does: a hard limit overrides
// the soft one, and a limit that is not set counts as -1.
void addQuotaGauges(admin::NodeStatus& status, const tree::DataTree& tree) {
    auto& countLimits = status.gaugeSets["quota_count_limit_per_namespace"];
    auto& byteLimits = status.gaugeSets["quota_bytes_limit_per_namespace"];
    auto& counts = status.gaugeSets["quota_count_usage_per_namespace"];
    auto& bytes = status.gaugeSets["quota_bytes_usage_per_namespace"];
    // Clients choose the limits, so a sum may overflow. It wraps, as in Java.
    const auto add = [](std::int64_t& sum, std::int64_t value) {
        sum = static_cast<std::int64_t>(static_cast<std::uint64_t>(sum) + static_cast<std::uint64_t>(value));
    };
    std::vector<std::string> waiting{std::string(tree::kQuotaRoot)};
    while (!waiting.empty()) {
        const std::string path = std::move(waiting.back());
        waiting.pop_back();
        const tree::Znode* const node = tree.find(path);
        if (node == nullptr) continue;
        for (const std::string_view child : node->children())
            waiting.push_back(path + "/" + std::string(child));
        const auto subject = tree::quotaSubject(path);
        if (!subject || subject->empty() || node->childCount() > 0) continue;
        const std::string top(subject->substr(1, subject->find('/', 1) - 1));
        const tree::QuotaNumbers numbers = tree.quotaNumbers(path);
        if (path.ends_with(tree::kQuotaLimits)) {
            add(countLimits[top], numbers.countHardLimit() > -1 ? numbers.countHardLimit() : numbers.count());
            add(byteLimits[top], numbers.byteHardLimit() > -1 ? numbers.byteHardLimit() : numbers.bytes());
        } else {
            add(counts[top], numbers.count());
            add(bytes[top], numbers.bytes());
        }
    }
}

} // namespace

void Node::Impl::describeCounters(admin::NodeStatus& status) const {
    const Measures& measures = common.measures;
    status.counters = common.counters;
    status.quotaRefusals = common.quotaRefusals;
    status.counters[Counter::SyncProcessorRequestQueued] = measures.appends();
    status.counters[Counter::LearnerProposalReceivedCount] = measures.proposalsReceived();
    if (!common.config.standalone()) status.quorumSize = common.members.quorum().voters().size();
    status.summaries = measures.summaries();
    status.summarySets["read_per_namespace"].insert(measures.reads().begin(), measures.reads().end());
    status.summarySets["write_per_namespace"].insert(measures.writes().begin(), measures.writes().end());
    status.summarySets["ack_latency"].insert(measures.acks().begin(), measures.acks().end());
    addQuotaGauges(status, history.tree());
    status.digests.assign(measures.digests().begin(), measures.digests().end());
}

void Node::Impl::describeConfiguration(admin::NodeStatus& status) const {
    const config::ServerConfig& config = common.config;
    status.configuration = configuration(config, common.members.own());
    if (config.standalone())
        status.initialConfiguration = config::withoutSecrets(config.text);
    else
        status.ensembleText = config::quorumText(common.members.agreed());
    const auto text = [](const config::Endpoint& endpoint) {
        return config::text(
            config::Endpoint{endpoint.host.empty() ? "0.0.0.0" : endpoint.host, endpoint.port});
    };
    for (const auto& [sid, server] : common.members.agreed().servers) {
        admin::MemberStatus& one = status.members.emplace_back();
        one.sid = sid;
        one.quorum = text(server.quorum);
        one.election = text(server.election);
        one.participant = server.role == config::Role::Participant;
        if (server.client)
            one.client = text(*server.client);
        else if (sid == common.sid)
            one.client = text(common.members.own().client.value_or(config.client));
    }
    for (const auto& [key, value] : config.properties)
        status.systemProperties["zookeeper." + key] = config::isSecret(key) ? "***" : value;
}

admin::NodeStatus Node::Impl::status(admin::Parts parts) const {
    admin::NodeStatus status;
    status.version = "3.9.5-vivarium-" VIV_VERSION ", built on " VIV_BUILT;
    status.environment["zookeeper.version"] = status.version;
    status.sid = common.sid;
    status.uptimeMs =
        std::chrono::duration_cast<std::chrono::milliseconds>(common.now - common.startedAt).count();
    status.startedWallMs = startedWall.ms;
    status.traceMask = traceMask;
    if (parts.has(admin::Part::Measures)) describeCounters(status);
    if (parts.has(admin::Part::Configuration)) describeConfiguration(status);
    clients.describe(status, parts);
    history.describe(status, parts);
    status.state = role.state();
    status.condition = role.condition();
    status.diskWriteAgeMs = role.diskWriteAge().count();
    role.current().describe(status, parts);
    if (completeStatus) completeStatus(status, parts);
    for (auto& [key, value] : status.configuration) {
        if (key == "dataDirSize") value = std::to_string(status.dataDirSize);
        if (key == "dataLogSize") value = std::to_string(status.logDirSize);
    }
    return status;
}

} // namespace zk::server
