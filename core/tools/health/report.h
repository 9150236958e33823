// A Report describes the health of an ensemble at one moment. Tracker produces it. The console, `viv health`
// and the archive consume it. A report is immutable once published, so any thread may read it.
#pragma once

#include "base/verdict.h"
#include "health/sample.h"
#include "health/sessions.h"

#include <algorithm>
#include <array>

namespace zk::health {

// These metrics are shown, charted and archived for each member. The archive stores them by name.
enum class Metric {
    Zxid,        // The counter of the zxid, which restarts with each epoch.
    Lag,         // The transactions by which the member is behind the leader.
    Latency,     // The mean latency of its clients' writes since the previous poll, in milliseconds.
    Fsync,       // The mean time of a log sync since the previous poll, in milliseconds.
    Outstanding, // The requests that are waiting for a response.
    Connections, // The connections of clients, without those of the monitor.
    Znodes,
    Watches,
    Writes,   // Transactions per second.
    Requests, // Received packets per second.
};
inline constexpr std::size_t kMetrics = 10;
// Returns the metric's name in JSON and CSV output and in the archive.
constexpr std::string_view name(Metric metric) {
    constexpr std::string_view kNames[kMetrics] = {
        "zxid_counter", "lag",    "latency_ms", "fsync_ms",          "outstanding",
        "connections",  "znodes", "watches",    "writes_per_second", "requests_per_second"};
    return kNames[static_cast<int>(metric)];
}

// The pod or container in which a member runs.
struct Pod {
    std::string name;
    std::optional<bool> ready; // `ready` and `restarts` are empty while the pods cannot be listed.
    std::optional<std::int64_t> restarts;
};

// How long a request of the monitor took. Opening a session is a write, unless the session is local. A sync
// writes nothing, but waits for the writes in flight.
struct Timing {
    enum class Request { OpenSession, Sync };
    // A request is slow if it takes this much longer than the round trip.
    static constexpr std::chrono::seconds kSlow{1};

    Request request = Request::OpenSession;
    client::Address server;
    Duration took{};
    bool isComplete = true; // If it is false, `took` is the time for which the request has been waiting.

    // Returns a sentence such as "Opening a session took 12 ms."
    Sentence text() const;
};

struct Member : MemberInfo {
    // The polls of all members decide the state. For example, a leader with leaderServes=no is Leading.
    State state = State::Unknown;
    bool isLooking = false; // See Sample::isLooking().
    bool reachable = true;  // False if the latest poll received no valid response.
    WallTime since;         // The monitor first saw this state at this time.
    WallTime polled;        // The latest poll ended at this time, which is 0 before the first poll.
    Sentence problem;       // The cause, if the state is Unknown, Down or NotResponding.
    bool noAccess = false;  // See Sample::noAccess.
    ServerCertificate certificate;
    std::optional<Pod> pod;
    Product product = Product::Unknown;
    std::string version;
    Sources sources;
    std::optional<Zxid> zxid; // Empty unless the latest poll reported it.
    std::optional<Duration> uptime;
    std::optional<Timing> timing; // Empty if no recent request was timed on this member.
    std::array<std::optional<double>, kMetrics> values; // A value is empty if it is unknown.

    // Returns name(state), or "LOOKING" if that is known to be the reason why the member is not serving.
    std::string_view stateName() const {
        return state == State::NotServing && isLooking ? "LOOKING" : name(state);
    }
    const jute::Dialect& dialect() const { return dialectOf(product); }
    std::optional<double> value(Metric metric) const { return values[static_cast<std::size_t>(metric)]; }
};

enum class Severity { Info, Warning, Critical };
// Returns "info", "warning" or "critical".
constexpr std::string_view name(Severity severity) {
    constexpr std::string_view kNames[] = {"info", "warning", "critical"};
    return kNames[static_cast<int>(severity)];
}

// A Finding describes a current problem, with the evidence and the remedy.
struct Finding {
    // The page that helps to investigate the finding.
    enum class Page { None, Sessions, Activity, Space, Commands, Logs };

    std::string id; // The id of the rule, such as "member-down". The ids are stable.
    Severity severity = Severity::Warning;
    Sentence title;    // States the problem in one line without a full stop.
    Sentence evidence; // States the measurements in whole sentences.
    Sentence remedy;   // States what to do in whole sentences.
    WallTime since;
    std::optional<client::Address> member; // The member that the finding is about, if any.
    std::optional<Metric> metric;          // If set, this metric of the member is highlighted.
    std::string path;                      // Names the affected znode, if any, without the chroot.
    std::string client;                    // Holds the IP address of the affected client, if any.
    Page page = Page::None;
    // True if the condition has ended, and the finding remains only so that it does not flap. The title and
    // the evidence are then worded accordingly.
    bool clearing = false;

    // Returns true for a warning or a critical finding.
    bool isProblem() const { return severity > Severity::Info; }
};

// An Event records a change in the ensemble. The archive stores kinds by number, so add new ones at the end.
struct Event {
    enum class Kind { Started, Election, StateChanged, FindingRaised, FindingCleared, SessionsEnded };
    WallTime time;
    Kind kind = Kind::Started;
    Severity severity = Severity::Info;
    Sentence text;
};

// Orders events by time, the latest first. An event can be recorded long after its time.
void sortLatestFirst(std::vector<Event>& events);

// Information that the servers do not provide, and how to enable it.
struct Gap {
    Sentence missing;    // A whole sentence that names the members and what is missing.
    Sentence remedy;     // Explains in whole sentences how to enable the information.
    std::string setting; // The line to add to the servers' configuration, if there is one.
    bool affectsSessions = false;
    // How the verdict states the gap. Several gaps may share one omission. It is empty if no check is
    // affected.
    std::optional<Verdict::Omission> omission = {};
};

// Returns a gap whose omission has the same wording.
inline Gap gapInChecks(std::string id, Sentence missing, Sentence remedy, bool affectsSessions = false,
                       Verdict::Omission::Effect effect = Verdict::Omission::Effect::NarrowsScope) {
    return {missing, remedy, {}, affectsSessions, Verdict::Omission{std::move(id), missing, remedy, effect}};
}

// The ID of the omission for servers whose metrics cannot be read.
inline constexpr const char* kMembersNotMonitored = "members-not-monitored";
// The ID of the finding that describes the servers' software instead of their state.
inline constexpr const char* kKnownDefects = "known-defects";
// Rates need two polls, and some findings need two rates.
inline constexpr std::size_t kRoundsOfACheck = 3;

struct Quorum {
    std::size_t voters = 0;    // The size of the ensemble, as far as it is known.
    std::size_t serving = 0;   // The voters that are known to be leading or following.
    bool exists = false;       // True if the ensemble is known to accept writes.
    std::size_t tolerated = 0; // The serving voters remain a quorum after this many failures.
    Sentence summary;          // An example is "Quorum: 3 of 3 voters are serving".
    bool sizeKnown = true;     // False if `voters` is only the number of known members.
    // The number of listed voters that may be a second address of another one, and are therefore not counted.
    std::size_t duplicates = 0;
};

struct Report {
    WallTime time;
    Duration interval{}; // The time between polls.
    // The number of polls that every member has completed, successfully or not. Rates need two.
    std::size_t rounds = 0;
    bool surveyed = false;      // True once the first survey of the tree has ended, or if there will be none.
    bool awaitsSession = false; // True until two polls after the monitor has opened its sessions.
    std::vector<Member> members; // The members are sorted by id, then by address.
    Quorum quorum;
    std::optional<Timing> timing;  // The longest of the members' timings, if there is one.
    std::vector<Finding> findings; // The most severe finding is first.
    std::vector<Event> events;     // The events recorded since the previous report, in that order.
    std::vector<Gap> gaps;
    std::vector<Verdict::Omission> unchecked; // What the monitor itself has left out, such as in its survey.
    std::optional<std::uint16_t> adminPort;   // The AdminServer port in use, which a pod may have declared.
    SessionList sessions;                     // Never null in a report from a Tracker.

    // Returns what was measured, such as "Quorum: 3 of 3 voters are serving. A sync took 1.2 ms."
    Sentence headline() const;
    // Returns the verdict. If there is no warning or critical finding, its statement is the headline.
    Verdict verdict() const;
    // Returns the gaps, followed by the verdict's other omissions in the same form.
    std::vector<Gap> gapsAndOmissions() const;
};

} // namespace zk::health
