// MetricHistory is the stored record of an ensemble's members over a span of time. Archive (archive.h) loads
// it, and the charts and exports show it. These are plain values that may be passed between threads.
#pragma once

#include "health/report.h"
#include "trace/trace.h"

#include <chrono>

namespace zk::health {

// The lowest and the highest value of a metric during a period.
struct Extremes {
    double low = 0, high = 0;
    bool operator==(const Extremes&) const = default;
};

// A HistoryPoint summarises the polls of one member during one period.
struct HistoryPoint {
    WallTime time;                        // The start of the period.
    std::chrono::milliseconds interval{}; // The longest configured time between polls.
    unsigned states = 0;                  // Bit n is set if the member was in State n.
    std::optional<Zxid> zxid;             // The highest zxid.
    std::array<std::optional<Extremes>, kMetrics> values;

    bool was(State state) const { return (states >> static_cast<int>(state) & 1U) != 0; }
    const std::optional<Extremes>& value(Metric metric) const {
        return values[static_cast<std::size_t>(metric)];
    }
    // Extends this point by the states, the zxid and the extremes of another. Its time does not change.
    void merge(const HistoryPoint& other);
};

// A span of time that a server spent in one state.
struct StatePhase {
    WallTime from, to;
    trace::ServerState state = trace::ServerState::Stopped;
};

// Describes an election or, if `member` is set, an event of that member.
struct HistoryNote {
    WallTime from, to;
    Sentence text;
    std::optional<std::size_t> member = {}; // An index into MetricHistory::members.
    std::vector<Sentence> shorter = {};     // These texts are for narrow places. The shortest is first.
    // The exact times of an outage whose events were recorded, and otherwise kNever. It begins with the loss
    // of the leader or the quorum, and ends when a new leader serves. `ended` is kNever until then.
    Instant began = kNever, ended = kNever;
    Instant voted = kNever; // A time between those two at which a server was voting, if any has voted yet.
};

struct MemberHistory {
    client::Address address;
    std::optional<Sid> id;               // The latest known myid.
    std::vector<HistoryPoint> points;    // The oldest point is first. A period without polls has none.
    std::vector<StatePhase> phases = {}; // Only a recorded history has phases. The oldest is first.

    // Returns the last phase that began at or before `time`, or null.
    const StatePhase* phaseAt(WallTime time) const;
};

struct MetricHistory {
    WallTime from, to;                    // `from` is later than requested if the record starts later.
    std::chrono::milliseconds step{1000}; // The length of each point's period.
    std::vector<MemberHistory> members;   // The members are sorted by id, then by address.
    std::vector<WallTime> elections;      // The oldest election is first.
    // True if the history comes from a ZxidRecorder. Such a history does not use wall-clock times, and it
    // describes elections in notes instead of in `elections`.
    bool recorded = false;
    bool polled = true; // False if the servers reported their own events.
    std::vector<HistoryNote> notes = {};
};

// Returns the time that a recorded history uses for a time on the clock of the events.
WallTime recordedTime(Instant at);

// Returns the part of a history between two times.
MetricHistory cropped(MetricHistory history, WallTime from, WallTime to);

// Returns the start of the period of length `step` that contains `time`. Periods are counted from 1970.
WallTime periodStart(WallTime time, std::chrono::milliseconds step);

// Returns the names of the point's states, separated by spaces.
std::string stateNames(const HistoryPoint& point);

// Returns a time in UTC in the format of ISO 8601, such as "2025-03-01T14:05:00Z".
std::string isoUtcTime(WallTime time);

// The largest magnitude of a value that is stored or formatted.
inline constexpr double kLargestValue = 1e15;

// Returns a number with a decimal point in any locale, without an exponent and without trailing zeros.
// `decimals` is between 0 and 3.
std::string plainNumber(double value, int decimals = 3);

// Returns the text as one line of valid UTF-8. Control characters become spaces, and invalid bytes become
// U+FFFD. Text that is longer than `limit` bytes is shortened, and ends with an ellipsis.
std::string singleLineUtf8(std::string_view text, std::size_t limit = std::string_view::npos);

} // namespace zk::health
