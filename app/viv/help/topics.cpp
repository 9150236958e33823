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
constexpr const char* kEverydayTopic = "Everyday commands";
constexpr const char* kLabTopic = "Lab management commands";
constexpr const char* kInspectionTopic = "Inspection commands";
constexpr const char* kServerTopic = "Server fault commands";
constexpr const char* kNetworkTopic = "Network fault commands";
constexpr const char* kSessionTopic = "Session fault commands";
constexpr const char* kRecoveryTopic = "Recovery commands";
constexpr const char* kOtherTopic = "Other commands";

struct CommandTopic {
    std::string_view command;
    const char* topic;
    std::string_view example;
};

constexpr CommandTopic kCommandTopics[] = {
    {"viv", kOnlyTopic, "viv ensemble up --lab shop --detach\nviv shell --lab shop ls /"},
    {"viv ensemble", kLocalTopic,
     "viv ensemble up --lab shop --detach\nviv ensemble kill leader --lab shop\nviv ensemble rm --lab "
     "shop"},
    {"viv server", kLocalTopic, "viv server run zoo.cfg"},
    {"viv shell", kClientTopic, "viv shell --lab shop ls /"},
    {"viv health", kClientTopic, "viv health --lab shop"},
    {"viv bench", kClientTopic, "viv ensemble run -- viv bench --workload mixed --rounds 1 --seconds 1"},
    {"viv explain", kDiagnosisTopic, "viv explain zookeeper.log"},
    {"viv inspect", kDiagnosisTopic, "viv inspect log data /app"},
    {"viv lesson", kTeachingTopic, "viv lesson run leader-crashes"},
    {"viv simulate", kTeachingTopic, "viv simulate --seeds 1-5"},
    {"viv completion", kOtherTopic, "viv completion bash"},
    {"viv ensemble init", kEverydayTopic, "viv ensemble init\nviv ensemble up"},
    {"viv ensemble up", kEverydayTopic, "viv ensemble up --lab billing --servers 5 --detach"},
    {"viv ensemble status", kEverydayTopic, "viv ensemble status --lab shop"},
    {"viv ensemble run", kEverydayTopic,
     "viv ensemble run -- ./test.sh\nviv ensemble run --faults each --junit faults.xml -- ./test.sh"},
    {"viv ensemble reset", kEverydayTopic, "viv ensemble reset --lab shop"},
    {"viv ensemble down", kEverydayTopic, "viv ensemble down --lab shop"},
    {"viv ensemble list", kLabTopic, "viv ensemble list --all"},
    {"viv ensemble settings", kLabTopic, "viv ensemble settings --set maxClientCnxns=0 --lab shop"},
    {"viv ensemble client-settings", kLabTopic, "viv ensemble client-settings --for python --lab shop"},
    {"viv ensemble move-ports", kLabTopic, "viv ensemble move-ports 2281 --lab shop"},
    {"viv ensemble add-server", kLabTopic, "viv ensemble add-server --observer --lab shop"},
    {"viv ensemble remove-server", kLabTopic, "viv ensemble remove-server 3 --lab shop"},
    {"viv ensemble clone", kLabTopic,
     "viv ensemble down --lab shop\nviv ensemble clone shop-copy --lab shop"},
    {"viv ensemble rm", kLabTopic, "viv ensemble rm --lab shop"},
    {"viv ensemble logs", kInspectionTopic, "viv ensemble logs --tail 20 --lab shop"},
    {"viv ensemble sessions", kInspectionTopic, "viv ensemble sessions --lab shop"},
    {"viv ensemble trace", kInspectionTopic, "viv ensemble trace --last 50 --lab shop"},
    {"viv ensemble faults", kInspectionTopic, "viv ensemble faults --lab shop"},
    {"viv ensemble record", kInspectionTopic, "viv ensemble record election.jsonl --seconds 1 --lab shop"},
    {"viv ensemble kill", kServerTopic, "viv ensemble kill leader --lab shop"},
    {"viv ensemble stop", kServerTopic, "viv ensemble stop 2 --lab shop"},
    {"viv ensemble restart", kServerTopic, "viv ensemble restart follower --wait --lab shop"},
    {"viv ensemble pause", kServerTopic, "viv ensemble pause leader --lab shop"},
    {"viv ensemble slow-disk", kServerTopic, "viv ensemble slow-disk leader 200 --lab shop"},
    {"viv ensemble wipe", kServerTopic, "viv ensemble stop 2 --lab shop\nviv ensemble wipe 2 --lab shop"},
    {"viv ensemble advance", kServerTopic,
     "viv ensemble stop all --lab shop\nviv ensemble advance 3 --lab shop"},
    {"viv ensemble split", kNetworkTopic, "viv ensemble split leader --lab shop"},
    {"viv ensemble cut", kNetworkTopic, "viv ensemble cut 1 2 --lab shop"},
    {"viv ensemble delay-link", kNetworkTopic, "viv ensemble delay-link leader follower 200 --lab shop"},
    {"viv ensemble expire", kSessionTopic, "viv ensemble expire /leader --lab shop"},
    {"viv ensemble disconnect", kSessionTopic, "viv ensemble disconnect all --lab shop"},
    {"viv ensemble stall", kSessionTopic, "viv ensemble stall /leader --lab shop"},
    {"viv ensemble delay", kSessionTopic, "viv ensemble delay /leader 500 --jitter 100 --lab shop"},
    {"viv ensemble lose-reply", kSessionTopic, "viv ensemble lose-reply /leader --lab shop"},
    {"viv ensemble start", kRecoveryTopic,
     "viv ensemble stop all --lab shop\nviv ensemble start all --wait --lab shop"},
    {"viv ensemble resume", kRecoveryTopic,
     "viv ensemble pause 2 --lab shop\nviv ensemble resume 2 --lab shop"},
    {"viv ensemble heal", kRecoveryTopic,
     "viv ensemble cut 1 2 --lab shop\nviv ensemble heal 1 2 --lab shop"},
    {"viv ensemble clear-faults", kRecoveryTopic, "viv ensemble clear-faults --lab shop"},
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
    {"viv lesson run", kOnlyTopic, "viv lesson run leader-crashes"},
    {"viv lesson grade", kOnlyTopic, "viv lesson grade stale-read attempt.json"},
    {"viv lesson watch", kOnlyTopic, "viv lesson watch zoo1.cfg zoo2.cfg zoo3.cfg"},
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
