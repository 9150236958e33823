#include "ui/monitoring/models/lab_findings.h"

#include <algorithm>

namespace viv {

static constexpr std::string_view kStoppedLabServer = "lab-server-stopped",
                                  kPausedLabServer = "lab-server-paused";

static bool isHaltedByUser(const zk::ensemble::ServerView& server) {
    return server.problem.empty() && !zk::ensemble::isAwake(server.state);
}

static zk::health::Finding findingOfHaltedServer(const zk::ensemble::ServerView& server) {
    zk::health::Finding finding;
    finding.member = zk::client::Address{server.host, server.clientPort};

    if (server.state == zk::trace::ServerState::Paused) {
        finding.id = kPausedLabServer;
        finding.title = zk::Core::tr("You paused server %1", server.sid);
        finding.evidence = zk::Core::tr("It does not respond until you resume it.");
        return finding;
    }

    finding.id = kStoppedLabServer;
    finding.title = server.state == zk::trace::ServerState::Crashed
                        ? zk::Core::tr("You crashed server %1", server.sid)
                        : zk::Core::tr("Server %1 is stopped", server.sid);
    finding.evidence = zk::Core::tr("It accepts no connections until you start it.");
    return finding;
}

void explainHaltedServers(zk::health::Report& report, const std::vector<zk::ensemble::ServerView>& servers) {
    using zk::health::Finding;
    std::vector<Finding> halted;
    for (const zk::ensemble::ServerView& server : servers) {
        if (!isHaltedByUser(server)) continue;

        Finding& finding = halted.emplace_back(findingOfHaltedServer(server));
        for (zk::health::Member& member : report.members) {
            if (member.address != finding.member || zk::health::isServing(member.state)) continue;
            member.problem = finding.title;
            finding.since = member.since;
        }
        std::erase_if(report.findings, [&finding](const Finding& other) {
            return other.member == finding.member && (other.id == "member-down" || other.id == "member-hung");
        });
    }

    // The monitor suspects the network if it reaches no server.
    for (Finding& finding : report.findings) {
        if (finding.id != "quorum-unknown" || halted.size() < servers.size()) continue;
        finding.evidence = zk::Core::tr("All servers of this lab are stopped, crashed or paused.");
        finding.remedy = {};
        finding.page = Finding::Page::None;
    }

    // The causes precede the other warnings, which are usually their effects.
    const auto firstWarning = std::ranges::find_if(
        report.findings, [](const Finding& each) { return each.severity != zk::health::Severity::Critical; });
    report.findings.insert(firstWarning, halted.begin(), halted.end());
}

std::optional<zk::ensemble::Verb> labRemedyOf(const zk::health::Finding& finding) {
    if (finding.id == kStoppedLabServer) return zk::ensemble::Verb::Start;
    if (finding.id == kPausedLabServer) return zk::ensemble::Verb::Resume;
    return {};
}

} // namespace viv
