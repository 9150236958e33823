// A Lesson is a step-by-step demonstration on an ensemble, with actions, explanations and questions. These
// are plain values: read() creates them from a file, and Player runs them.
#pragma once

#include "lesson/actions.h"
#include "lesson/conditions.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace zk::lesson {

// A text in English and Chinese. If one language is missing, the other is used.
struct Text {
    std::string en, zh;
    const std::string& in(bool chinese) const { return (chinese && !zh.empty()) || en.empty() ? zh : en; }
    bool empty() const { return en.empty() && zh.empty(); }
    bool operator==(const Text&) const = default;
};

// A question is asked at the end of its step, before the next step reveals the outcome.
struct Question {
    static constexpr std::size_t kMostAnswers = 9; // One for each digit key.
    Text ask;
    std::vector<Text> answers;
    std::size_t right = 0; // The index of the correct answer, from 0.
    Text why;
};

// A view selects what the classroom shows during a step. The first three also show the servers.
// Overview shows the clients and the servers together, with each server's values.
enum class View { Votes, Logs, Timeline, Clients, Overview };
inline constexpr std::size_t kMaxOverviewServers = 5;

// The optional parts of a slide, which a lesson can introduce one at a time. Versions belongs to
// View::Clients, and the others belong to View::Overview. Heartbeats are those of the leader, and Sessions
// are those of the clients.
enum class Part { Clients, Values, States, Zxids, Epochs, Heartbeats, Sessions, Versions };
struct Drawing {
    std::set<Part> parts{Part::Clients, Part::Values, Part::States};
    std::set<Sid> servers{}; // If this is not empty, the overview has only these servers.
    bool has(Part part) const { return parts.contains(part); }
};

// A goal of an exercise. It is met when all its conditions are true at the end of a turn, provided that the
// earlier goals have been met. It then stays met.
struct Goal {
    Text text;
    std::vector<Condition> when;
};

// A turn is a step of an attempt at an exercise. It lasts for a fixed time, and then the goals are checked.
struct Turn {
    std::string line;        // The student's action or wait. It is empty for the exercise's set-up.
    Duration length{};       // The time that passes after the step's actions.
    std::vector<Goal> goals; // The set-up has none.
};

struct Step {
    Text title, text;
    std::vector<Action> actions;
    std::vector<Condition> until; // The step ends when all of these are true at the same time.
    Duration within = std::chrono::seconds(30);
    int slower = 100; // The factor by which playback is slowed down.
    std::optional<Question> question;
    View view = View::Votes; // The key `show`. If the file omits it, read() chooses a view from the actions.
    Drawing drawing;         // The key `draw`. If the file omits it, the step has that of the previous step.
    // The messages that remain as labelled arrows on the step's last frame, such as "TRUNC" or "VOTE".
    std::vector<std::string> messages;
    // A short status for a client, such as "holds the lock". It appears when the step ends, and remains until
    // a later step replaces it.
    std::map<std::string, Text> labels;
    // If this is set, exactly these clients are marked with a padlock from the end of the step onwards.
    std::optional<std::vector<std::string>> holders;
    // If true, a simulation stops within 0.1 ms of the event that meets `until`, before any message that this
    // event sent can arrive. read() sets it if followsProtocol() is true for this step or the next one,
    // or if the step shows the overview.
    bool precise = false;
    std::optional<Turn> turn;

    // Returns true if the title is the whole caption, which is then one large sentence.
    bool isSentence() const { return (view == View::Overview || view == View::Clients) && text.empty(); }
};

// The task at the end of a lesson, which read() creates from a step with goals. See exercise.h.
struct Exercise {
    // These steps prepare a new ensemble. The last one is a turn, and has the exercise's title and view.
    std::vector<Step> start;
    std::vector<Goal> goals;
    std::vector<Text> hints;
    std::vector<std::string> allowed;  // Each entry is one of actionKinds(), or a whole action.
    std::optional<std::size_t> fewest; // The smallest number of actions that meets the goals.
    std::vector<std::string> solution; // It is empty in a copy for students.
    Text success;                      // One sentence that explains why the solution works.
    int line = 0;                      // The line of the step in its file.

    const Text& title() const { return start.back().title; }
};

struct Lesson {
    Text title, about;
    Text group; // The heading under which the gallery lists the lesson. It may be empty.
    ServerCounts seats;
    std::uint64_t seed = 1;     // The random seed of the simulated ensemble.
    bool olderElection = false; // The servers use PolledElection instead of FastElection.
    std::vector<Step> steps;
    std::vector<Condition> atEnd; // These conditions must be true after the last step.
    std::optional<Exercise> exercise;

    // Returns true if the steps are an attempt at the exercise. A file with only an exercise is read as one.
    bool isAttempt() const { return !steps.empty() && steps.back().turn.has_value(); }
    ensemble::SimulationOptions simulation() const {
        ensemble::SimulationOptions options;
        options.servers = seats.servers;
        options.observers = seats.observers;
        options.seed = seed;
        options.olderElection = olderElection;
        return options;
    }
};

} // namespace zk::lesson
