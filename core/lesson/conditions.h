// Parses and evaluates conditions on an ensemble and on the output of a lesson's clients. Each is one line:
// "3 is LEADING", "1 and 2 vote for 3", "B is told NodeDataChanged /config".
#pragma once

#include "base/result.h"
#include "ensemble/election_scene.h"
#include "lesson/phrase.h"

#include <functional>
#include <span>

namespace zk::lesson {

// A command that a client ran, or output that it received.
struct Said {
    Instant at{};
    std::string client;
    std::string text;
    bool typed = false;
    bool operator==(const Said&) const = default;
};

// The state that conditions are evaluated against.
struct Situation {
    const ensemble::ElectionScene& scene;
    std::span<const Said> said; // Since the start of the step.
    Duration passed{0};         // Since the step's last action finished.
};

struct Condition {
    std::string line;   // The line as written.
    std::string client; // The client whose output is tested. Empty if the condition is not about a client.
    std::function<bool(const Situation&)> holds;
};

std::span<const Form> conditionForms();
// Fails with Errc::Malformed and a description of the error if the line is not a valid condition.
Result<Condition> parseCondition(const std::string& line, const Seats& seats);
// Returns the lines of the conditions that are not met, separated by commas.
std::string unmet(const std::vector<Condition>& all, const Situation& now);

} // namespace zk::lesson
