// tests/manual/help_test.py runs every example, and fails if a command has none.
#include "viv/help/topics.h"

#include "viv/help/formatter.h"

#include <algorithm>

namespace zk::viv {

namespace {

// The scripts that generate the reference and the man pages find the commands under headings that end like
// these.
constexpr const char* kOnlyTopic = "Commands";
constexpr const char* kLocalTopic = "Lab and server commands";
constexpr const char* kClientTopic = "Client commands";
constexpr const char* kDiagnosisTopic = "Diagnostic commands";
constexpr const char* kTeachingTopic = "Simulation commands";
constexpr const char* kLabTopic = "Lab commands";
constexpr const char* kServerTopic = "Server commands";
constexpr const char* kSessionTopic = "Session commands";
constexpr const char* kNetworkTopic = "Network and disk commands";
constexpr const char* kOtherTopic = "Other commands";

struct CommandTopic {
    std::string_view command;
    const char* topic;
    std::string_view example;
};

constexpr CommandTopic kCommandTopics[] = {
    {"viv", kOnlyTopic, "viv ensemble up --name shop --detach\nviv shell --lab shop ls /"},
    {"viv ensemble", kLocalTopic,
     "viv ensemble up --name shop --detach\nviv ensemble kill leader --name shop\nviv ensemble rm --name "
     "shop"},
    {"viv server", kLocalTopic, "viv server run zoo.cfg"},
    {"viv shell", kClientTopic, "viv shell --lab shop ls /"},
    {"viv health", kClientTopic, "viv health --lab shop"},
    {"viv bench", kClientTopic, "viv ensemble run -- viv bench --workload mixed --rounds 1 --seconds 1"},
    {"viv explain", kDiagnosisTopic, "viv explain zookeeper.log"},
    {"viv inspect", kDiagnosisTopic, "viv inspect log data /app"},
    {"viv lesson", kTeachingTopic, "viv lesson run leader-killed"},
    {"viv simulate", kTeachingTopic, "viv simulate --seeds 1-5"},
    {"viv ensemble up", kLabTopic, "viv ensemble up --name billing --servers 5 --detach"},
    {"viv ensemble run", kLabTopic,
     "viv ensemble run -- ./test.sh\nviv ensemble run --faults each --expect ConnectionLoss --junit "
     "faults.xml -- ./test.sh"},
    {"viv ensemble status", kLabTopic, "viv ensemble status --name shop"},
    {"viv ensemble list", kLabTopic, "viv ensemble list --all"},
    {"viv ensemble logs", kLabTopic, "viv ensemble logs --name shop"},
    {"viv ensemble settings", kLabTopic, "viv ensemble settings --set maxClientCnxns=0 --name shop"},
    {"viv ensemble client-settings", kLabTopic, "viv ensemble client-settings --for python --name shop"},
    {"viv ensemble down", kLabTopic, "viv ensemble down --name shop"},
    {"viv ensemble clone", kLabTopic,
     "viv ensemble down --name shop\nviv ensemble clone shop-copy --name shop"},
    {"viv ensemble reset", kLabTopic, "viv ensemble reset --name shop"},
    {"viv ensemble rm", kLabTopic, "viv ensemble rm --name shop"},
    {"viv ensemble start", kServerTopic,
     "viv ensemble stop all --name shop\nviv ensemble start all --wait --name shop"},
    {"viv ensemble stop", kServerTopic, "viv ensemble stop 2 --name shop"},
    {"viv ensemble restart", kServerTopic, "viv ensemble restart follower --wait --name shop"},
    {"viv ensemble kill", kServerTopic, "viv ensemble kill leader --name shop"},
    {"viv ensemble pause", kServerTopic, "viv ensemble pause leader --name shop"},
    {"viv ensemble resume", kServerTopic,
     "viv ensemble pause 2 --name shop\nviv ensemble resume 2 --name shop"},
    {"viv ensemble wipe", kServerTopic, "viv ensemble stop 2 --name shop\nviv ensemble wipe 2 --name shop"},
    {"viv ensemble advance", kServerTopic,
     "viv ensemble stop all --name shop\nviv ensemble advance 3 --name shop"},
    {"viv ensemble add-server", kServerTopic, "viv ensemble add-server --observer --name shop"},
    {"viv ensemble remove-server", kServerTopic, "viv ensemble remove-server 3 --name shop"},
    {"viv ensemble move-ports", kServerTopic, "viv ensemble move-ports 2281 --name shop"},
    {"viv ensemble sessions", kSessionTopic, "viv ensemble sessions --name shop"},
    {"viv ensemble trace", kSessionTopic, "viv ensemble trace /leader --name shop"},
    {"viv ensemble expire", kSessionTopic, "viv ensemble expire /leader --name shop"},
    {"viv ensemble disconnect", kSessionTopic, "viv ensemble disconnect all --name shop"},
    {"viv ensemble stall", kSessionTopic, "viv ensemble stall /leader --name shop"},
    {"viv ensemble delay", kSessionTopic, "viv ensemble delay /leader 500 --jitter 100 --name shop"},
    {"viv ensemble lose-reply", kSessionTopic, "viv ensemble lose-reply /leader --name shop"},
    {"viv ensemble cut", kNetworkTopic, "viv ensemble cut 1 2 --name shop"},
    {"viv ensemble heal", kNetworkTopic,
     "viv ensemble cut 1 2 --name shop\nviv ensemble heal 1 2 --name shop"},
    {"viv ensemble split", kNetworkTopic, "viv ensemble split leader --name shop"},
    {"viv ensemble delay-link", kNetworkTopic, "viv ensemble delay-link leader follower 200 --name shop"},
    {"viv ensemble slow-disk", kNetworkTopic, "viv ensemble slow-disk leader 200 --name shop"},
    {"viv ensemble faults", kOtherTopic, "viv ensemble faults --name shop"},
    {"viv ensemble clear-faults", kOtherTopic, "viv ensemble clear-faults --name shop"},
    {"viv ensemble record", kOtherTopic, "viv ensemble record election.jsonl --seconds 1 --name shop"},
    {"viv server run", kOnlyTopic, "viv server run zoo.cfg"},
    {"viv server start", kOnlyTopic, "viv server start zoo.cfg"},
    {"viv server stop", kOnlyTopic, "viv server stop zoo.cfg"},
    {"viv server restart", kOnlyTopic, "viv server restart zoo.cfg"},
    {"viv server status", kOnlyTopic, "viv server start zoo.cfg\nviv server status zoo.cfg"},
    {"viv server check", kOnlyTopic, "viv server check zoo.cfg"},
    {"viv server list", kOnlyTopic, "viv server list"},
    {"viv server install", kOnlyTopic, "viv server install zoo.cfg"},
    {"viv server uninstall", kOnlyTopic, "viv server uninstall"},
    {"viv inspect log", kOnlyTopic, "viv inspect log data /app --op setData"},
    {"viv inspect get", kOnlyTopic, "viv inspect get data /app"},
    {"viv inspect ls", kOnlyTopic, "viv inspect ls data /"},
    {"viv inspect history", kOnlyTopic, "viv inspect history data /app"},
    {"viv inspect deleted", kOnlyTopic, "viv inspect deleted data lock"},
    {"viv inspect export", kOnlyTopic, "viv inspect export data /app --output app.json"},
    {"viv inspect check", kOnlyTopic, "viv inspect check data"},
    {"viv inspect diff", kOnlyTopic, "viv inspect diff server1/data server2/data server3/data"},
    {"viv bench nodes", kOnlyTopic, "viv ensemble run -- viv bench nodes --count 1000"},
    {"viv bench ceiling", kOnlyTopic, "viv bench ceiling"},
    {"viv bench outage", kOnlyTopic, "viv bench outage --steps --seconds 2"},
    {"viv lesson list", kOnlyTopic, "viv lesson list --long"},
    {"viv lesson check", kOnlyTopic, "viv lesson check lesson.yaml"},
    {"viv lesson run", kOnlyTopic, "viv lesson run leader-killed"},
};

} // namespace

void groupByTopic(CLI::App& program) {
    for (CLI::App* const command :
         program.get_subcommands([](CLI::App* each) { return !each->get_group().empty(); })) {
        const std::size_t position = topicPosition(*command);
        command->group(position < std::size(kCommandTopics) ? kCommandTopics[position].topic : kOnlyTopic);
        groupByTopic(*command);
    }
}

std::size_t topicPosition(const CLI::App& command) {
    const auto* const row = std::ranges::find(kCommandTopics, fullNameOf(command), &CommandTopic::command);
    return static_cast<std::size_t>(row - std::begin(kCommandTopics));
}

std::string_view exampleOf(const CLI::App& command) {
    const std::size_t position = topicPosition(command);
    return position < std::size(kCommandTopics) ? kCommandTopics[position].example : "";
}

} // namespace zk::viv
