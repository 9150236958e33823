// Lesson: what a teacher shows with an ensemble, step by step: what happens, what is said of it, and what is
// asked. Plain values; read() makes them from a file, Player plays them.
#pragma once

#include "lesson/acts.h"
#include "lesson/conditions.h"

#include <optional>
#include <string>
#include <vector>

namespace zk::lesson {

// The same in both languages. Where one is missing, the other stands for it.
struct Text {
    std::string en, zh;
    const std::string& in(bool chinese) const { return (chinese && !zh.empty()) || en.empty() ? zh : en; }
    bool empty() const { return en.empty() && zh.empty(); }
    bool operator==(const Text&) const = default;
};

// Asked when its step is over, before what decides it.
struct Question {
    static constexpr std::size_t kMostAnswers = 9; // one for each key
    Text ask;
    std::vector<Text> answers;
    std::size_t right = 0; // which of them, from 0
    Text why;
};

struct Step {
    Text title, text;
    std::vector<Act> acts;
    std::vector<Condition> until; // it is over once all of them hold, and they do so now
    Duration within = std::chrono::seconds(30);
    int slower = 100; // so many times the picture is slower than what happened
    std::optional<Question> question;
};

struct Lesson {
    Text title, about;
    Seats seats;
    std::uint64_t seed = 1;     // of the simulated ensemble
    bool olderElection = false; // that of the textbooks
    std::vector<Step> steps;
    std::vector<Condition> atEnd; // what the lesson has shown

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
