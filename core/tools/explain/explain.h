// Explains an ensemble's problems and elections from the text logs of its servers and clients.
//
// The results are plain values that may be passed between threads. All text that comes from a log is valid
// UTF-8 without control characters. The functions block, use no network, and may be called on any thread.
#pragma once

#include "ensemble/ensemble.h"
#include "explain/layout.h"
#include "health/history.h"
#include "inspect/progress.h"

#include <set>

namespace zk::explain {

struct SourceLine {
    std::shared_ptr<const std::string> source; // The name of the input. It is never null.
    std::uint64_t number = 0;                  // The first line has the number 1.
    std::string text;                          // The line without its prefix and header.
};

// If the problem has ended, `clearing` is true and the severity is Info. `since` is on the log's clock.
struct Finding : health::Finding {
    std::optional<Sid> server, peer; // The server that logged the problem, and the other server involved.
    bool isLikely = false;           // True if the logs suggest the finding, but do not prove it.
    std::uint64_t count = 0;
    Sentence extent; // States how often and until when, such as "41 times, until the end".
    std::vector<SourceLine> lines;
    std::size_t diagnosis = 0; // The index of the Diagnosis that includes this finding.
};

// One cause, as it is shown to the user.
struct Diagnosis {
    Finding cause;
    std::vector<Finding> related = {}; // The same problem with other servers or other measurements.
};

// A leader that a quorum has accepted.
struct Leader {
    Sid server = 0;
    std::int64_t epoch = 0;
    std::optional<LogTime> since = {}; // Empty unless the leader's own log shows the time.
};

// A period in which a server's own log shows that it was not part of a quorum. The server may have been down
// or unreachable long before `from`, so the period's length is not that of the downtime.
struct Outage {
    enum class End { Recovery, Gap, EndOfLog };

    std::optional<Sid> server = {};
    std::optional<LogTime> from = {}, to = {}; // Both are empty if the log has no timestamps.
    End end = End::EndOfLog;                   // What the log has at the time `to`.
};

// A start, a stop, a lost connection, a change of role or a burst of expiries, at the time of its first line.
struct Event {
    std::string_view id; // resources/help/json.md lists the IDs.
    std::optional<LogTime> time;
    std::optional<Sid> server, peer; // The server that logged the event, and the server that it lost.
    Sentence text;
};

// A part of the logs that is missing or was not read.
struct Omission {
    std::string id; // resources/help/json.md lists the IDs.
    Sentence reason, remedy = {};
};

struct ServerSummary {
    std::optional<Sid> id;
    std::string source;
    std::optional<trace::ServerState> state; // The state at the end of the log.
    bool isServing = false;                  // True if the log shows that it serves at that point.
    bool isLost = false;                     // True if another server lost it after that point.
    std::optional<LogTime> from, to;
    Sentence text;
};

// The logged events of one election, which the classroom can replay.
struct Election {
    Sentence title;
    // The servers and their states before the election. A server whose log is missing has no events.
    std::map<Sid, ensemble::ServerView> members;
    std::vector<trace::Event> events; // The events are in chronological order, and there is at least one.
};

// If the logs' clocks could be compared, all times are on the clock of the first server.
struct Explanation {
    std::vector<ServerSummary> servers;
    std::vector<Diagnosis> diagnoses; // Current problems are first, in the order of their severity.
    std::vector<Finding> findings;    // Has each server's own findings, in the order of the diagnoses.
    Sentence summary; // States when the logs end, and that they have no known error if that is so.
    std::vector<Omission> omissions;
    std::vector<Event> events;   // The earliest event is first.
    std::vector<Leader> leaders; // The earliest leader is first.
    std::vector<Outage> outages;
    std::vector<Sentence> harmless;  // Each explains a message in the logs that only looks like an error.
    std::vector<Sentence> notes;     // These state which files were skipped, and which times were adjusted.
    health::MetricHistory states;    // Has the phases of each server whose log has timestamps.
    std::vector<Election> elections; // The latest elections whose votes were logged, oldest first.

    // Returns true if there is a warning or a critical finding.
    bool hasProblem() const { return !findings.empty() && findings[0].severity > health::Severity::Info; }
};

// The ID of the findings that only quote an error, because its cause is unknown.
inline constexpr std::string_view kUnknownError = "other-error";
// The ID of the omission for an input that was not read to its end.
inline constexpr std::string_view kUnreadLog = "unread-log";

// A log, which may be compressed with gzip.
struct Input {
    // Receives the next piece of the log. If it returns false, reading must stop.
    using Consumer = std::function<bool(std::string_view bytes)>;

    std::string name;
    std::function<Result<void>(const Consumer&)> read;
    std::uint64_t bytes = 0; // The size, or 0 if it is unknown.
    bool isOptional = false; // If true, a failure to read it is an omission instead of an error.
};

inline constexpr std::size_t kMostFiles = 10'000;

Input textInput(std::string name, std::string text);

// Returns the file, or all files below the directory except ZooKeeper's data and JAR files. Fails if a
// directory cannot be listed, is empty, or has more than kMostFiles files.
Result<std::vector<Input>> inputsAt(const std::string& path);

// Fails if an input cannot be read or is an archive, with inspect::cancelled(), or with Errc::Malformed if no
// input contains messages of a ZooKeeper server or client.
Result<Explanation> explainLogs(const std::vector<Input>& inputs, const inspect::OnProgress& progress = {});

// Returns the reasons for the omissions, each followed by its remedy. The result may be empty.
Sentence omissionsText(const std::vector<Omission>& omissions);

// Returns the event's sentence after its time, if it has one.
Sentence eventText(const Event& event);

// Returns a time such as "2026-03-01 10:02:11", without the date if the log has none.
std::string timeText(LogTime time);

// Returns a sentence such as "Epoch 2: server 3, from 2026-03-01 10:02:11".
Sentence leaderText(const Leader& leader);

} // namespace zk::explain
