// Endings lists the alternative histories of a simulation. It starts with one, and each fork adds another.
// The current ending is the one that the Recording holds. The others are stored here.
#pragma once

#include "ensemble/forkable.h"
#include "ui/replay/models/recording.h"

#include <optional>
#include <vector>

namespace viv {

class Endings {
  public:
    static constexpr std::size_t kMaxEndings = 8;

    // Saved holds everything that is needed to show an ending again and to continue it.
    struct Saved {
        Recording::Contents contents{};
        zk::ensemble::Forkable::Restore restore{};
    };
    struct Ending {
        int number = 1;                    // Numbers are not reused.
        std::optional<Instant> forkedAt{}; // This is empty for the first ending.
        Saved saved{};                     // This is empty for the current ending.
    };

    // Returns the endings in the order in which they were started.
    const std::vector<Ending>& all() const { return all_; }
    const Ending& current() const { return *find(current_); }
    // Returns null if there is no such ending.
    const Ending* find(int number) const;
    // Returns true if an ending other than the current one has unsaved notes.
    bool hasNewNotes() const;

    // Returns false if the list is full and removing any ending would lose a note. `current` is the recording
    // of the current ending.
    bool canFork(const Recording& current) const;
    // Stores the current ending and starts a new one. If the list is full, removes the oldest ending that has
    // no unsaved notes of its own, and returns its number. canFork() must be true.
    std::optional<int> fork(Saved current, Instant moment);
    // Stores the current ending, makes another one current, and returns what was stored for it.
    Saved switchTo(int number, Saved current);

  private:
    Ending& at(int number);
    std::optional<int> oldestRemovable(const std::vector<Recording::Note>& keptNotes) const;

    std::vector<Ending> all_{Ending{}};
    int current_ = 1;
};

} // namespace viv
