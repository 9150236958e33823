// Parses and evaluates conditions on an ensemble and on the output of a lesson's clients. Each is one line:
// "3 is LEADING", "1 and 2 vote for 3", "B is told NodeDataChanged /config".
#pragma once

#include "base/result.h"
#include "ensemble/election_scene.h"
#include "lesson/phrase.h"

#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace zk::lesson {

// A command that a client ran, or output that it received.
struct TranscriptLine {
    Instant at{};
    std::string client;
    std::string text;
    bool typed = false;
    bool operator==(const TranscriptLine&) const = default;
};

// A message between two servers, which has been sent or received.
struct Message {
    std::string_view name; // One of messageNames().
    Sid from = 0, to = 0;
    bool received = false; // This is true if the receiver reported it, and false if the sender did.
    bool operator==(const Message&) const = default;
};

// The state that conditions are evaluated against.
struct Situation {
    const ensemble::ElectionScene& scene;
    std::span<const TranscriptLine> transcript; // This covers the time since the start of the step.
    Duration passed{0};                         // The time counts from the end of the step's last action.
    std::span<const Message> messages{};        // Each message since the previous step is listed once.
    // This output of earlier steps also counts as received in this step, because it may have arrived early.
    std::span<const TranscriptLine> earlyTranscript{};
};

struct Condition {
    // Zxids compares the last zxids of servers, and Log tests for one entry.
    enum class Topic { Servers, Votes, Zxids, Log, Message, Client, Time };
    std::string line;   // The line as written.
    std::string client; // The condition tests this client's output, unless the name is empty.
    std::function<bool(const Situation&)> holds;
    Topic topic = Topic::Servers;
    std::string_view message{}; // The name of the message, if that is the topic.
};

std::span<const Form> conditionForms();
// Fails with Errc::Malformed and a description of the error if the line is not a valid condition.
Result<Condition> parseCondition(const std::string& line, const ServerCounts& seats);
// Returns true if one of the conditions is about a message between servers, or about an entry in a log.
bool followsProtocol(const std::vector<Condition>& all);
// Returns the lines of the conditions that are not met, separated by commas.
std::string unmet(const std::vector<Condition>& all, const Situation& now);

} // namespace zk::lesson
