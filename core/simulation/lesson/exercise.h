// The rules of an exercise. An attempt is a Lesson whose steps are the exercise's start, followed by one turn
// for each of the student's actions. The console and `viv lesson grade` play the same steps with the same
// seed, so they award the same check marks.
//
// The functions keep no state and may be called on any thread. Each Lesson must have an exercise.
#pragma once

#include "base/result.h"
#include "ensemble/election_scene.h"
#include "lesson/lesson.h"

#include <chrono>
#include <cstddef>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace zk::lesson {

// The time that passes after an action. It is enough for an election, but not for a timeout.
inline constexpr Duration kActionTime = std::chrono::seconds(1);
// This line lets kWaitTime pass. It is always allowed, and does not count as an action.
inline constexpr std::string_view kWait = "wait";
inline constexpr Duration kWaitTime = std::chrono::seconds(60);
// An attempt has at most this many turns, including waits, which also limits its simulated time.
inline constexpr std::size_t kMostTurns = 100;

// Returns the words that allow every action of one kind, such as "crash" and "split".
std::vector<std::string> actionKinds();
// Returns true if the exercise lists this kind of action or this whole line.
bool allows(const Exercise& exercise, std::string_view entry);
// Returns the allowed actions that would change something in this scene. Partitions with `split` are
// omitted unless they are listed as whole lines, because there are too many.
std::vector<Action> availableActions(const Lesson& lesson, const ensemble::ElectionScene& scene);

// Returns an attempt without actions.
Lesson beginAttempt(Lesson lesson);
// Appends a turn. Fails with Errc::Malformed if the line is invalid or not allowed, or the attempt is full.
Result<void> addTurn(Lesson& attempt, const std::string& line);
// Returns the lines of an attempt's turns, including its waits.
std::vector<std::string> linesOf(const Lesson& attempt);
// Returns the number of lines that count as actions.
std::size_t countActions(std::span<const std::string> lines);

struct Mark {
    std::size_t goalsMet = 0;
    std::size_t actions = 0; // The actions after the last goal has been met are not counted.
    bool isSolved = false;
    Sentence refusal; // The error of the first action that the servers refused. Such an action still counts.
};

// Opens a new ensemble, whose servers are stopped.
using OpenEnsemble = std::function<Result<ensemble::Stage::Opened>(const ensemble::SimulationOptions&)>;
// Plays these lines on a new ensemble, and blocks until that is done. Fails if addTurn() rejects a line, or
// if the exercise's start fails.
Result<Mark> mark(const Lesson& lesson, std::span<const std::string> lines, const OpenEnsemble& open);
// Fails unless the exercise has a solution that meets all goals, with the stated number of actions.
Result<void> checkSolution(const Lesson& lesson, const OpenEnsemble& open);
// Works like checkSolution(), and also fails if waiting is enough to meet all goals.
Result<void> checkExercise(const Lesson& lesson, const OpenEnsemble& open);

} // namespace zk::lesson
