// Lists the information that the monitor cannot obtain, and how to provide it.
#include "health/command_risk.h"
#include "health/rules_wording.h"
#include "health/tracker_situation.h"

#include <algorithm>

namespace zk::health::rules {

namespace {

// Returns "server 1" or "servers 1, 2" for the members that meet the condition, or an empty message.
template <class Condition>
Sentence serversThat(const Situation& situation, Condition condition) {
    std::vector<std::string> names;
    for (const MemberTrend& each : situation.members)
        if (condition(each)) names.push_back(shortName(each.member));
    if (names.empty()) return {};
    return names.size() == 1 ? Core::tr("server %1", names.front()) : Core::tr("servers %1", listText(names));
}

// Returns true if the member is known to run a release of Apache ZooKeeper before this one.
bool predates(const MemberTrend& trend, const RequestRow::Version& release) {
    const RequestRow::Version version = apacheVersionOf(trend.member.product, trend.member.version);
    return version != RequestRow::Version{} && version < release;
}

bool lacksDirs(const MemberTrend& trend) {
    return predates(trend, {3, 5, 1});
}

// ZooKeeper 3.5 introduced the AdminServer, and the server list in conf and in /zookeeper/config.
bool isRelease34(const MemberTrend& trend) {
    return predates(trend, {3, 5, 0});
}

bool hasAdminServer(const MemberTrend& trend) {
    return trend.member.dialect().hasAdminServer && !isRelease34(trend);
}

// The members of an ensemble have the same dialect, but one that has never responded does not reveal it.
const jute::Dialect& ensembleDialect(const Situation& situation) {
    for (const MemberTrend& each : situation.members)
        if (each.member.product != Product::Unknown) return each.member.dialect();
    return dialectOf(Product::Unknown);
}

// Returns the line of the servers' configuration that allows every command that a monitor sends.
std::string whitelistLine(const jute::Dialect& dialect) {
    // Liveness probes send ruok, so a line without it would make Kubernetes restart the servers.
    const std::string key(dialect.whitelistSetting), words = "srvr,mntr,cons,conf,dirs,ruok";
    return dialect.xmlSettingsSection.empty() ? key + "=" + words
                                              : "<" + key + ">" + words + "</" + key + ">";
}

Sentence whitelistRemedy(const Situation& situation, const std::string& commands) {
    if (const jute::Dialect& dialect = ensembleDialect(situation); !dialect.xmlSettingsSection.empty())
        return Core::tr(
            "Add %1 to %2 in the %3 section. Keep the commands that are allowed now, because probes "
            "may need them. Restart one server at a time, and wait for it to rejoin.",
            commands, std::string(dialect.whitelistSetting), std::string(dialect.xmlSettingsSection));

    Sentence remedy =
        Core::tr("Add %1 to 4lw.commands.whitelist in zoo.cfg. Keep the commands that are "
                 "allowed now, because probes may need them. Restart one server at a time, and wait for it "
                 "to rejoin. Anyone who can reach the client port can then send these commands.",
                 commands);
    if (!std::ranges::all_of(situation.members, hasAdminServer)) return remedy;
    return followedBy(Core::tr("Specify the AdminServer port, which is 8080 by default and needs no restart. "
                               "If the AdminServer is disabled, allow the commands instead."),
                      remedy);
}

void addUnsupportedCommands(const Situation& situation, std::vector<Gap>& gaps) {
    if (const auto who = serversThat(situation, lacksDirs))
        gaps.push_back(gapInChecks("no-directory-sizes", Core::tr("Directory sizes are missing for %1.", who),
                                   Core::tr("Directory sizes require ZooKeeper 3.5.1 or later.")));

    if (const auto who = serversThat(situation, [](const auto& each) {
            return each.member.state != State::Standalone && each.metric("watch_count") &&
                   !each.metric("digest_mismatches_count");
        }))
        gaps.push_back(
            gapInChecks("no-digests",
                        Core::tr("Digests were not checked for %1, because mntr does not count mismatches "
                                 "there. Different data on the servers can go unnoticed.",
                                 who),
                        Core::tr("Checking the digests requires ZooKeeper 3.6 or later.")));

    const Sentence who = serversThat(situation, isRelease34);
    if (!who || situation.voting.standalone) return;
    gaps.push_back(gapInChecks(
        "no-server-list",
        Core::tr("The server list was not checked for %1, because ZooKeeper 3.4 does not report it.", who),
        Core::tr("Before you restart a server, compare the server.N lines in all zoo.cfg files.")));
}

// A list is read with conf or through a session, and the servers may refuse both.
void addUnreadServerLists(const Situation& situation, std::vector<Gap>& gaps) {
    const auto hasList = [](const MemberTrend& each) {
        return each.serves() && each.member.state != State::Standalone && !each.isAlias &&
               each.member.dialect().membersHaveOwnServerLists && !isRelease34(each);
    };
    if (std::ranges::count_if(situation.members, hasList) < 2) return;

    const Sentence who = serversThat(situation, [&](const MemberTrend& each) {
        return hasList(each) && each.serverList.empty() && each.readings.size() >= kRoundsOfACheck;
    });
    if (who)
        gaps.push_back(gapInChecks(
            "unread-server-list",
            Core::tr(
                "The server list of %1 could not be read. If the lists differ, the next election may fail.",
                who),
            Core::tr("Allow the command conf. Without it, reading a list needs a session on that server.")));

    if (const Sentence leader =
            serversThat(situation, [&](const auto& each) { return situation.hasDoubtfulServerList(each); }))
        gaps.push_back(gapInChecks(
            "unread-server-list",
            Core::tr("The server list of the leader, %1, is unknown. Its /zookeeper/config differs from "
                     "that of a follower, but may only be outdated.",
                     leader),
            Core::tr("Before you restart a server, compare the server.N lines in all zoo.cfg files.")));
}

// A server that was replaced has its new address only in its own list, until the others are restarted.
void addMovedServers(const Situation& situation, std::vector<Gap>& gaps) {
    const Sentence who = serversThat(situation, [&](const auto& each) { return situation.hasMoved(each); });
    if (who && !situation.voting.listsDiffer)
        gaps.push_back(gapInChecks(
            "own-address-differs",
            Core::tr(
                "The own server.N line of %1 has another address than the other servers use. Unless that "
                "address is forwarded, the next election may fail.",
                who),
            Core::tr("Before you restart a server, compare the server.N lines in all zoo.cfg files.")));
}

// Apache ZooKeeper refuses most commands by default, so the verdict states all of them in one short sentence.
Verdict::Omission refusedCommandsOmission(const Situation& situation, const Sentence& topics,
                                          const std::string& commands) {
    const Sentence remedy =
        std::ranges::all_of(situation.members, hasAdminServer)
            ? Core::tr("Specify the AdminServer port, or add %1 to 4lw.commands.whitelist.", commands)
            : Core::tr("Add %1 to %2.", commands, std::string(ensembleDialect(situation).whitelistSetting));

    return {"commands-not-allowed", Core::tr("Missing information: %1.", topics), remedy,
            Verdict::Omission::Effect::NarrowsScope};
}

// Must be the first function that adds to `gaps`.
void addRefusedCommands(const Situation& situation, std::vector<Gap>& gaps) {
    Sentence topics;
    std::string commands;
    const auto add = [&](Sentence missing, const Sentence& topic, std::string_view command) {
        topics = topics ? Core::tr("%1, %2", topics, topic) : topic;
        commands.append(commands.empty() ? "" : ",").append(command);

        gaps.push_back(
            {std::move(missing), {}, whitelistLine(ensembleDialect(situation)), command == "cons"});
    };

    const auto servingThat = [&](auto lacks) {
        return serversThat(situation, [&](const MemberTrend& each) {
            return each.serves() && !each.member.shared && lacks(each);
        });
    };
    // One poll may lack a response because of a timeout or an election.
    const auto always = [](const MemberTrend& each, std::size_t pollsWithout) {
        return pollsWithout >= std::min<std::size_t>(each.readings.size(), 3);
    };

    if (const auto who =
            servingThat([](const auto& each) { return each.readings.size() > 1 && !each.member.zxid; }))
        add(Core::tr("The zxid and lag are missing for %1, because srvr is not allowed.", who),
            Core::tr("replication lag"), "srvr");

    if (const auto who =
            servingThat([&](const auto& each) { return always(each, each.pollsWithoutMetrics); }))
        add(Core::tr(
                "Latency, disk, watch and expiry metrics are missing for %1, and digests were not checked, "
                "because mntr is not allowed.",
                who),
            Core::tr("disks, digests, watches"), "mntr");

    if (const auto who =
            servingThat([&](const auto& each) { return always(each, each.pollsWithoutClients); }))
        add(Core::tr("Sessions are missing for %1, because cons is not allowed.", who), Core::tr("sessions"),
            "cons");

    if (const auto who =
            servingThat([](const auto& each) { return each.readings.size() > 2 && each.settings.empty(); }))
        add(Core::tr("Limits are missing for %1, because conf is not allowed.", who), Core::tr("limits"),
            "conf");

    if (const auto who = servingThat([](const auto& each) {
            return each.readings.size() > 2 && !each.directoryBytes && !lacksDirs(each);
        }))
        add(Core::tr("Directory sizes are missing for %1, because dirs is not allowed.", who),
            Core::tr("directory sizes"), "dirs");

    for (Gap& gap : gaps) {
        gap.remedy = whitelistRemedy(situation, commands);
        gap.omission = refusedCommandsOmission(situation, topics, commands);
    }
}

} // namespace

std::vector<Gap> Situation::gaps() const {
    std::vector<Gap> all;
    addRefusedCommands(*this, all);
    addUnsupportedCommands(*this, all);
    addUnreadServerLists(*this, all);
    addMovedServers(*this, all);

    const auto withCounts = [this](ZnodeCounts::Result result) {
        return serversThat(*this, [&](const auto& each) { return compareZnodes(each).result == result; });
    };
    if (const auto who = withCounts(ZnodeCounts::Result::Apart))
        all.push_back(gapInChecks("znode-counts",
                                  Core::tr("The number of znodes on %1 differs from the leader's, but writes "
                                           "prevent an exact comparison.",
                                           who),
                                  Core::tr("Check again when there are fewer writes, or compare the data "
                                           "directories with \"viv inspect diff\"."),
                                  false, Verdict::Omission::Effect::Inconclusive));
    else if (const auto skipped = withCounts(ZnodeCounts::Result::Skipped))
        all.push_back(gapInChecks(
            "znode-counts",
            Core::tr("The number of znodes on %1 could not be compared with the leader's.", skipped), {}));

    if (const auto who =
            serversThat(*this, [](const auto& each) { return each.serves() && each.hasUnlistedClients(); }))
        all.push_back(gapInChecks(
            "unlisted-sessions",
            Core::tr("Some sessions are missing for %1, because cons lists only the clients of one port, "
                     "plain or TLS.",
                     who),
            Core::tr("Specify the AdminServer port. The AdminServer lists the clients of both ports."),
            true));

    for (const MemberTrend& each : members) {
        const std::string name = fullName(each.member);
        if (voting.silentLeader == each.member.address)
            all.push_back(gapInChecks(
                "silent-leader",
                Core::tr("Server %1 is assumed to be the leader with leaderServes=no, because it serves no "
                         "clients and the other voters follow a leader. Its metrics and the followers' "
                         "lag are missing.",
                         name),
                Core::tr("Specify the AdminServer port.")));
        else if (each.member.shared)
            all.push_back(gapInChecks(
                kMembersNotMonitored,
                Core::tr("%1 leads to several servers in turn, so their metrics are missing, their "
                         "digests were not checked, and their sessions are incomplete.",
                         client::toString(each.member.address)),
                Core::tr("Add the client address of every server to the connect string."), true));
        else if (each.isAlias && each.readings.size() > 1)
            all.push_back(gapInChecks(
                "second-address",
                Core::tr(
                    "%1 seems to be a second address of another member, so it is not counted as a voter.",
                    client::toString(each.member.address)),
                Core::tr("List each server once, under an address of its own.")));
    }
    return all;
}

} // namespace zk::health::rules
