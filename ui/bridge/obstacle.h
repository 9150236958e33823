// Describes what a command needs from its session, and why it cannot run now. Session::whyNot() is the only
// function that decides this.
#pragma once

#include <QString>

#include <cstdint>

namespace viv {

enum class Need : std::uint8_t {
    Nothing,
    Read,
    Review, // The command writes after a review, which offers to unlock a locked connection.
    Write,
};

struct Obstacle {
    enum class Kind : std::uint8_t { Unavailable, Locked };

    Kind kind;
    QString reason;      // A short sentence.
    QString advice = {}; // A sentence that says what to do. It may be empty if there is a remedy.
    QString remedy = {}; // If set, the label of a button that emits Session::remedyAsked().

    // Returns the obstacle of a read-only connection.
    static Obstacle locked();
    // Returns the reason, followed by the advice.
    QString text() const;
    bool operator==(const Obstacle&) const = default;
};

} // namespace viv
