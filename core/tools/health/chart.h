// Turns a MetricHistory into the lines, axes and labels of a chart. The console and the HTML report draw the
// same charts from these values. The functions may be called on any thread.
#pragma once

#include "health/history.h"

#include <functional>

namespace zk::health {

// Returns the title of the metric's chart, with its unit.
Sentence metricTitle(Metric metric);
// Returns a value as charts and reports show it, such as "0.05", "1.2" or "1,204".
std::string valueLabel(double value);
// Returns a zxid as its epoch and counter, such as "7·918,402".
std::string zxidLabel(Zxid zxid);

struct ChartPoint {
    WallTime time;
    double value = 0;
};

// A part of a member's line without a gap. It has at least one point.
struct ChartRun {
    std::size_t member = 0; // An index into MetricHistory::members.
    std::vector<ChartPoint> points;
    bool halted = false; // True if the server is known to have been paused, stopped or crashed.
    bool shared = false; // True if the run is also the line of other members. See sharedRuns().
};

// A label on the value axis.
struct ChartLabel {
    double value = 0;
    std::string text;
};

struct Chart {
    WallTime from, to; // The time axis. For an archived history, it spans at least a minute.
    double low = 0, high = 2;
    std::vector<ChartLabel> labels; // The labels are ordered from the bottom to the top.
    std::vector<ChartRun> runs;
};

// Returns the chart of one metric. Lines follow the highest value of each period. For connections, znodes and
// watches, they also pass through the lowest one. Metric::Zxid shows the transactions since the start of the
// chart, so its lines continue across epochs. Its labels are zxids.
Chart chartOf(const MetricHistory& history, Metric metric);

// Returns the lines of a chart with each part that several members have in common only once. Such a part is
// halted only if all of its members are. Members that are in sync count as equal.
std::vector<ChartRun> sharedRuns(const MetricHistory& history, std::vector<ChartRun> runs);
// Returns true if the member was leading, or was following or observing without a lag.
bool isInSync(const MemberHistory& member, const HistoryPoint& point);

// Returns the state of a lab server whose shape and colour represent this polled state. Crashed then means
// only that the server did not respond, and Stopped that its state is unknown.
trace::ServerState memberShape(State state);
// Returns the states of one of the history's members, oldest first, with gaps for times without polls.
std::vector<StatePhase> chartLane(const MetricHistory& history, const MemberHistory& member);
// Returns the history's notes and elections. Polls reveal neither the cause nor the duration of an election.
std::vector<HistoryNote> chartNotes(const MetricHistory& history);

// The label at the end of one or more zxid lines.
struct ChartEnd {
    std::vector<std::size_t> members;
    Zxid zxid;            // The latest zxid that all of these members are known to have reached.
    Sentence status = {}; // The status is a text such as "640 behind", or empty.
    bool inSync = false;
    bool isBehind = false; // True if the status states a lag.
};
// Returns the labels, the highest zxid first. The members that are in sync with the leader share one.
std::vector<ChartEnd> chartEnds(const MetricHistory& history);
// Returns true if the latest write rate is known to be zero.
bool isIdle(const MetricHistory& history);

// Identifies a member in a chart.
struct ChartKey {
    Sid style = 0;         // Selects the line's colour: the member's id or, if it has none, its row from 1.
    std::string shortName; // The member's id or, if it has none, its address.
    std::string name;      // The id and the address.
};
// Returns one key for each member of the history. `rows` has the current members, in their displayed order.
std::vector<ChartKey> chartKeys(const MetricHistory& history, const std::vector<Member>& rows);

// A label on a time axis.
struct ChartTick {
    enum class Unit { Seconds, Minutes, Date };
    WallTime time;
    Unit shows = Unit::Minutes;
};
// Returns at most `limit` ticks at round local times. `utcOffset` returns the time zone's offset at a time.
std::vector<ChartTick> chartTicks(WallTime from, WallTime to, int limit,
                                  const std::function<std::chrono::seconds(WallTime)>& utcOffset);

} // namespace zk::health
