// The steps from the entries of the logs to an Explanation, in the order in which explainLogs() calls them.
// The functions perform no I/O, and may be called on any thread.
#pragma once

#include "explain/reader.h"

#include <algorithm>

namespace zk::explain {

// A healthy election takes less time than this.
inline constexpr LogTime kLongElection = std::chrono::seconds(10);
// If a log shows nothing else, failures that are further apart than this belong to different incidents.
inline constexpr LogTime kUnrelatedTime = std::chrono::hours(6);

// Clocks that could be compared may still differ by this much.
inline constexpr LogTime kClockError = std::chrono::seconds(2);

// What a server's log has shown up to some entry.
struct Status {
    std::optional<trace::ServerState> state = {};
    std::optional<bool> hasJoined = {}; // True if the server is part of a quorum, or is standalone.
    std::optional<Sid> leader = {};

    bool isDown() const {
        return state == trace::ServerState::Stopped || state == trace::ServerState::Crashed;
    }
};

// Everything that one server or client has logged. Either all entries have a time, or none has.
struct Server {
    std::optional<Sid> id;
    std::string source, label;
    std::vector<Entry> entries;       // There is at least one entry.
    Sentence name = {}, subject = {}; // These are "server 1" and, for the start of a sentence, "Server 1".
    std::string twin = {};            // Names the log of another server that had this ID at the same time.
    std::size_t clock = 0;            // Servers whose clocks could be compared have the same number.
    bool isClient = false;

    // followStates() sets the remaining members.
    bool omitsStates = false;          // True if the log has no states or votes, as at the level WARN.
    std::vector<Status> statuses = {}; // Status n applies before entry n. The last one applies at the end.
    std::vector<Leader> leaders = {};
    std::vector<Outage> outages = {};
    // The indices of the entries at which the server started, joined a quorum, and lost another server.
    std::vector<std::size_t> starts = {}, joinings = {}, losses = {};
    // The zxids that it had while serving, which are committed: those of its snapshots and synchronisations.
    std::map<LogTime, Zxid> committed = {};
    // True if the server has lacked a leader for longer than a healthy election takes, and no later entry
    // shows a recovery. Gaps in the log, and the time in which the server loads its data or is not running,
    // neither count nor reset the duration.
    bool hasLastingOutage = false;

    std::optional<LogTime> from() const { return entries.front().time; }
    std::optional<LogTime> to() const { return entries.back().time; }
    const Status& status() const { return statuses.back(); }
    const std::string& origin() const { return label.empty() ? source : label; }
    // Returns the time from an entry to the end of the log, or 0 if there are no timestamps.
    LogTime timeAfter(std::size_t index) const {
        return to() ? *to() - entries[index].time.value() : LogTime();
    }
    std::span<const Entry> after(std::size_t index) const { return std::span(entries).subspan(index + 1); }
    bool joinsAt(std::size_t index) const { return std::ranges::binary_search(joinings, index); }
    // Returns true if the log shows that the lasting outage continues until its end.
    bool isStuck() const { return hasLastingOutage && status().hasJoined == false; }
    // Returns the other server that an entry is about, if it is known.
    std::optional<Sid> peerAt(std::size_t index) const {
        const Entry& entry = entries[index];
        const bool isAboutLeader = entry.kind == Kind::LeaderLost || entry.kind == Kind::QuorumDialFailed;
        return entry.peer || !isAboutLeader ? entry.peer : statuses[index].leader;
    }
    // Returns true if the entry is a vote that this server has sent. Apache also sends each vote to itself.
    bool isOwnVote(const Entry& entry) const {
        return entry.kind == Kind::VoteSent || (entry.kind == Kind::VoteReceived && entry.peer == id);
    }
};

// Further servers are ignored, because the later steps compare each server with all others.
inline constexpr std::size_t kMostServers = 100;

// Separates the servers within each stream, and joins the rotated logs of each server. Sorts them by ID.
// Ignores the streams of clients. Records in `result` what it has reordered or omitted.
std::vector<Server> groupByServer(std::vector<Stream>& streams, Explanation& result);

// Returns one element for each stream of a client.
std::vector<Server> clientsIn(std::vector<Stream>& streams);

// Shifts the times of servers whose votes prove that their clocks differ, and adds a note for each.
void alignClocks(std::vector<Server>& servers, std::vector<Sentence>& notes);

// Derives the server's statuses, the leaders that it has seen, and its outages. The entries of `all` can
// show that it has completed a synchronisation.
void followStates(Server& server, const std::vector<Server>& all);

// Sets the findings and the diagnoses of the result.
void diagnose(const std::vector<Server>& servers, const std::vector<Server>& clients, Explanation& result);

// These return Explanation::events, Explanation::states and Explanation::elections.
std::vector<Event> loggedEvents(const std::vector<Server>& servers);
health::MetricHistory stateHistory(const std::vector<Server>& servers);
std::vector<Election> loggedElections(const std::vector<Server>& servers);

// Returns the times at which the other servers lost this one.
std::set<LogTime> timesOfLosing(const Server& lost, const std::vector<Server>& all);

// Returns a text such as "1, 2 and 3". There must be at least one ID.
Sentence idListText(const std::set<Sid>& ids);

// Returns the only server with this ID, or null.
const Server* findServer(const std::vector<Server>& servers, std::optional<Sid> id);

} // namespace zk::explain
