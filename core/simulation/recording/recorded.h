// Recorded is the content of a recording: the initial state of the servers, the events that they reported,
// the changes to links and members, and the user's writes and notes. It is a plain value. ElectionScene
// computes the state at a given time from it.
//
// Timestamps can come from any clock. In a file, the recording starts at 0.
#pragma once

#include "ensemble/ensemble.h"

#include <map>
#include <string>
#include <vector>

namespace zk::recording {

// At this time, the link from `from` to `to` was cut or restored.
struct Link {
    Instant at{};
    Sid from = 0, to = 0;
    bool cut = false;
    bool operator==(const Link&) const = default;
};

// From this time on, the ensemble consists of these servers.
struct Members {
    Instant at{};
    std::map<Sid, ensemble::Seat> seats;
    bool operator==(const Members&) const = default;
};

// A user's note about a point in time.
struct Note {
    Instant at{};
    std::string text;
    bool operator==(const Note&) const = default;
};

// A write that the user sent through one server, as its client saw it.
struct Write {
    enum class Outcome { Waiting, Succeeded, Rejected, ConnectionLost, NoSession };

    Instant at{}; // The client sent it at this time. No two writes of a recording have the same.
    Sid server = 0;
    SessionId session = 0; // The session is used for nothing else, so it identifies the transaction.
    Outcome outcome = Outcome::Waiting;
    Duration took{}; // The time until the client learned the outcome.
    bool operator==(const Write&) const = default;
};

struct Recorded {
    static constexpr std::size_t kMostEvents = 200'000;
    // The limit for the servers of a file, including those that join later. More cannot be drawn legibly.
    static constexpr std::size_t kMaxServers = 32;

    Instant start{}, end{};
    std::vector<ensemble::ServerView> servers;
    std::vector<trace::Event> events; // This list and the following ones are in chronological order.
    std::vector<Link> links;
    std::vector<Members> members;
    std::vector<Note> notes;
    bool hasNewNotes = false; // Some notes have not been saved.
    std::vector<Write> writes{};
    // The addresses of the polled servers whose IDs are unknown. Their `sid` only connects them with their
    // events, and must not be shown.
    std::map<Sid, client::Address> unidentified{};
};

// Adds `by` to every timestamp.
void shift(Recorded& recorded, Duration by);
// Returns the time at which the first server becomes LOOKING. Returns the start if a server is already
// LOOKING then, or if none ever is.
Instant firstLooking(const Recorded& recorded);
// Prepares two recordings for comparison. Shifts `other` so that both have the same firstLooking(), and
// extends both to the same start and end.
void align(Recorded& one, Recorded& other);

} // namespace zk::recording
