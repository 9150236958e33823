// Decides what the logs prove if they show no problem. The verdict is clean only if there is a log of every
// server that the logs mention, each log shows that its server serves, and no other log contradicts that.
#include "explain/servers.h"
#include "health/rules_wording.h"

namespace zk::explain {

using health::rules::followedBy;

namespace {

using trace::ServerState;

// Returns the last entry that proves that the server serves, or null if it may not serve at the end. Apache
// announces the standalone mode before it loads its data.
const Entry* proofOfService(const Server& server) {
    if (server.status().hasJoined != true) return nullptr;

    const bool isStandalone = server.status().state == ServerState::Standalone;
    for (std::size_t index = server.entries.size(); index-- > server.joinings.back();) {
        const Entry& entry = server.entries[index];
        if (entry.kind == Kind::RoleEnded) break;

        const bool hasLoaded =
            isStandalone && (entry.kind == Kind::DataLoaded || entry.kind == Kind::Serving);
        const bool hasJoined =
            !isStandalone && index == server.joinings.back() && entry.kind != Kind::ProposalReceived;
        if (entry.kind == Kind::SessionOpened || hasLoaded || hasJoined) return &entry;
    }
    return nullptr;
}

// Returns true if the last thing that `witness` has logged about the server is a lost connection or a new
// election, and the server's proof of service is older.
bool contradicts(const Server& witness, const Server& server, const Entry& proof) {
    std::size_t index = witness.entries.size();
    while (index > 0 && witness.peerAt(index - 1) != server.id)
        --index;
    if (index == 0) return false;

    const Entry& last = witness.entries[index - 1];
    const bool endsLink = last.kind == Kind::LearnerClosed || last.kind == Kind::LearnerLost;
    const bool isDropped = endsLink && witness.status().state == ServerState::Leading;
    const bool isLoss = isDropped || last.kind == Kind::ChannelBroken ||
                        last.kind == Kind::ElectionDialFailed || last.kind == Kind::LeaderLost ||
                        last.kind == Kind::QuorumDialFailed;
    if (witness.clock != server.clock) return isLoss;

    const bool isRejoining = last.peerState == ServerState::Looking || last.kind == Kind::LearnerCompared;
    return isLoss ? last.time >= proof.time : isRejoining && last.time > proof.time.value() + kClockError;
}

// Returns true if the last thing that a leader has logged about its learners is the loss of one, which may be
// any of those that have no later proof of service. Older versions do not log its ID. All servers must have a
// proof.
bool lacksLearner(const Server& leader, const std::vector<Server>& all) {
    const auto term = leader.after(leader.joinings.back());
    const auto last = std::find_if(term.rbegin(), term.rend(), [](const Entry& each) {
        return each.kind == Kind::LearnerLost || each.kind == Kind::LearnerConnected;
    });
    if (last == term.rend() || last->kind != Kind::LearnerLost) return false;

    return std::ranges::any_of(all, [&](const Server& other) {
        return &other != &leader &&
               (other.clock != leader.clock || proofOfService(other)->time <= last->time);
    });
}

// Returns true if the learner has joined the leader after the end of the leader's log. If their clocks could
// not be compared, that log must also lack one of the learner's connections.
bool joinsAfterLog(const Server& learner, const Server& leader) {
    const auto end = leader.to();
    if (!end || !leader.id || learner.status().leader != leader.id || learner.joinings.empty()) return false;

    const auto connections = std::ranges::count_if(leader.entries, [&learner](const Entry& each) {
        return each.kind == Kind::LearnerConnected && each.peer == learner.id;
    });
    const bool isLater = learner.entries[learner.joinings.back()].time > *end + kClockError;
    return isLater && (learner.clock == leader.clock || connections < std::ssize(learner.joinings));
}

// Returns the servers that the logs mention as members, but whose own logs are missing.
std::set<Sid> missingServers(const std::vector<Server>& servers) {
    std::set<Sid> missing;
    for (const Server& server : servers) {
        for (const Entry& entry : server.entries) {
            // A connection that never identified itself is closed as that of learner 0.
            const bool namesMember = entry.kind != Kind::UnknownPeer && entry.kind != Kind::LearnerClosed;
            if (entry.peer >= 0 && namesMember) missing.insert(entry.peer.value());
            if (entry.kind == Kind::VoteReceived && entry.vote.leader >= 0) missing.insert(entry.vote.leader);
        }
    }

    for (const Server& server : servers)
        if (server.id) missing.erase(*server.id);
    return missing;
}

void omitMissingLogs(const std::vector<Server>& servers, Verdict& verdict) {
    const Sentence remedy = Core::tr("Add the logs of all servers, from their last start.");
    const std::set<Sid> missing = missingServers(servers);

    // Every election involves all voters, so its log mentions each of them. Ensembles usually have three.
    constexpr std::size_t kUsualSize = 3;
    const auto showsMembers = [](const Server& each) {
        const auto isFromPeer = [&each](const Entry& entry) {
            return entry.kind == Kind::VoteReceived && !each.isOwnVote(entry);
        };
        return each.status().state == ServerState::Standalone ||
               std::ranges::any_of(each.entries, isFromPeer);
    };

    const auto hasLeader = [](const Server& each) {
        return each.status().state == ServerState::Following || each.status().state == ServerState::Observing;
    };

    // These doubts are worth stating only if nothing else prevents a clean verdict.
    const bool isOtherwiseClean = verdict.omissions().empty() && verdict.outcome() != Verdict::Outcome::Found;
    const bool mayLackServers = servers.size() < kUsualSize && std::ranges::none_of(servers, showsMembers);

    if (missing.size() == 1)
        verdict.omit({"missing-log",
                      Core::tr("No log was identified as that of server %1.", *missing.begin()), remedy});
    else if (!missing.empty())
        verdict.omit({"missing-log",
                      Core::tr("No logs were identified as those of servers %1.", idListText(missing)),
                      remedy});
    else if (servers.empty())
        verdict.omit({"missing-log", Core::tr("No log of a server was found."), remedy});
    else if (mayLackServers && isOtherwiseClean)
        verdict.omit(
            {"missing-log", Core::tr("The logs do not show whether there are other servers."), remedy});
    else if (isOtherwiseClean && std::ranges::all_of(servers, hasLeader))
        verdict.omit({"missing-log", Core::tr("No log was identified as that of the leader."), remedy});
}

// Returns true if the log is a short excerpt, or has only warnings and errors.
bool isFiltered(const Server& server) {
    return server.omitsStates && server.status().state != ServerState::Crashed &&
           proofOfService(server) == nullptr;
}

void omitFilteredLogs(const std::vector<Server>& servers, Verdict& verdict) {
    const auto count = std::ranges::count_if(servers, isFiltered);
    if (count == 0) return;

    verdict.omit({"no-states",
                  count > 1
                      ? Core::tr("Several logs have no states or votes, which are logged at the level INFO.")
                      : Core::tr("The log of %1 has no states or votes, which are logged at the level INFO.",
                                 std::ranges::find_if(servers, isFiltered)->name),
                  Core::tr("Add the logs of all servers, from their last start.")});
}

// Records why the logs do not show that the server is well. Returns true if they do.
bool examineServer(const Server& server, const std::vector<Server>& all, Explanation& result) {
    const Entry* const proof = proofOfService(server);
    const Sentence remedy = Core::tr("Add later lines, or check the present state with \"viv health\".");
    if (proof == nullptr) {
        if (!isFiltered(server))
            result.verdict.omit(
                {"not-serving",
                 Core::tr("The log of %1 does not show that it is serving at the end.", server.name),
                 remedy});
        return false;
    }

    const auto hasLaterNews = [&](const Server& other) {
        return server.id && &other != &server && other.status().hasJoined == true &&
               contradicts(other, server, *proof);
    };
    if (successorOf(server, result.leaders) || std::ranges::any_of(all, hasLaterNews)) {
        result.verdict.omit({"outdated-log",
                             Core::tr("Another log shows that %1 was unreachable or had no leader, and none "
                                      "shows that it recovered.",
                                      server.name),
                             remedy});
        return false;
    }

    // An idle server logs nothing, but its failure would appear in the other logs if they covered that time.
    const auto startsLater = [&](const Server& other) {
        const LogTime error = other.clock == server.clock ? kClockError : kUnrelatedTime;
        return server.to() && other.from() > *server.to() + error;
    };
    if (const auto later = std::ranges::find_if(all, startsLater); later != all.end()) {
        result.verdict.omit(
            {"outdated-log",
             Core::tr("The log of %1 ends before that of %2 begins.", server.name, later->name), remedy});
        return false;
    }

    const auto joinsLater = [&server](const Server& other) { return joinsAfterLog(other, server); };
    if (const auto later = std::ranges::find_if(all, joinsLater); later != all.end()) {
        result.verdict.omit({"outdated-log",
                             Core::tr("The log of %1 ends before %2 joins it.", server.name, later->name),
                             remedy});
        return false;
    }
    return true;
}

// Records if a leader has lost one of the servers that seem to serve. Returns true if none has.
bool examineLearners(const std::vector<Server>& servers, Verdict& verdict) {
    const auto leader =
        std::ranges::find_if(servers, [&](const Server& each) { return lacksLearner(each, servers); });
    if (leader == servers.end()) return true;

    verdict.omit({"outdated-log",
                  Core::tr("%1 lost a connection on its quorum port, and no later line shows that all "
                           "followers are still connected.",
                           leader->subject),
                  Core::tr("Add later lines, or check the present state with \"viv health\".")});
    return false;
}

Sentence servingText(const std::vector<Server>& servers) {
    if (servers.size() == 1) return Core::tr("%1 is serving at the end of its log.", servers.front().subject);

    std::set<Sid> ids;
    for (const Server& server : servers)
        if (server.id) ids.insert(*server.id);
    return ids.size() == servers.size()
               ? Core::tr("Servers %1 are serving at the end of their logs.", idListText(ids))
               : Core::tr("All %1 logs show a server that is serving at the end.", servers.size());
}

} // namespace

void assess(const std::vector<Server>& servers, Explanation& result) {
    Verdict& verdict = result.verdict;
    const bool hasProblem =
        !result.findings.empty() && result.findings.front().severity > health::Severity::Info;
    if (hasProblem) verdict.setFound(Core::tr("%1.", result.diagnoses.front().cause.title));

    bool allServe = !servers.empty();
    for (const Server& server : servers)
        if (!hasProblem && !examineServer(server, servers, result)) allServe = false;
    if (!hasProblem && allServe && !examineLearners(servers, verdict)) allServe = false;
    omitFilteredLogs(servers, verdict);
    omitMissingLogs(servers, verdict);

    const auto isUnexplained = [](const Finding& each) { return each.id == "other-error" && !each.clearing; };
    if (!hasProblem && std::ranges::any_of(result.findings, isUnexplained)) {
        verdict.omit({"unknown-error", Core::tr("A recent error in the logs is unknown to Vivarium.")});
        allServe = false;
    }

    const Sentence inconclusive = Core::tr("The result is inconclusive.");
    if (!allServe) return verdict.setExamined(inconclusive, inconclusive);

    // "No problem" must not contradict a minor finding that is shown with it.
    const Sentence serving = servingText(servers);
    verdict.setExamined(result.hasCurrentDiagnosis()
                            ? serving
                            : followedBy(Core::tr("No current problem was found."), serving),
                        serving);
}

Sentence omissionsText(const Verdict& verdict) {
    Sentence text;
    for (const Verdict::Omission& omission : verdict.omissions())
        text = followedBy(text, omission.reason);
    return followedBy(text, verdict.remedy());
}

Sentence verdictText(const Verdict& verdict) {
    const bool hasProblem = verdict.outcome() == Verdict::Outcome::Found;
    return followedBy(hasProblem ? Sentence() : verdict.headline(), omissionsText(verdict));
}

} // namespace zk::explain
