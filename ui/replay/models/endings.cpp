#include "ui/replay/models/endings.h"

#include <algorithm>
#include <utility>

namespace viv {

const Endings::Ending* Endings::find(int number) const {
    const auto found = std::ranges::find(all_, number, &Ending::number);
    return found == all_.end() ? nullptr : &*found;
}

Endings::Ending& Endings::at(int number) {
    return *std::ranges::find(all_, number, &Ending::number);
}

bool Endings::hasNewNotes() const {
    return std::ranges::any_of(all_,
                               [](const Ending& each) { return each.saved.contents.recorded.hasNewNotes; });
}

// A note from before a fork is in several endings, so it is not lost while the current ending has it.
std::optional<int> Endings::oldestRemovable(const std::vector<Recording::Note>& keptNotes) const {
    for (const Ending& ending : all_) {
        const Recording::Contents& contents = ending.saved.contents;
        const auto isSafe = [&](const Recording::Note& note) {
            return std::ranges::count(contents.savedNotes, note) + std::ranges::count(keptNotes, note) > 0;
        };
        if (ending.number != current_ && std::ranges::all_of(contents.recorded.notes, isSafe))
            return ending.number;
    }
    return {};
}

bool Endings::canFork(const Recording& current) const {
    return all_.size() < kMaxEndings || oldestRemovable(current.notes()).has_value();
}

std::optional<int> Endings::fork(Saved current, Instant moment) {
    const int number = all_.back().number + 1;
    const auto removed =
        all_.size() < kMaxEndings ? std::nullopt : oldestRemovable(current.contents.recorded.notes);
    std::erase_if(all_, [&removed](const Ending& each) { return each.number == removed; });
    at(current_).saved = std::move(current);
    all_.push_back({number, moment, {}});
    current_ = number;
    return removed;
}

Endings::Saved Endings::switchTo(int number, Saved current) {
    at(std::exchange(current_, number)).saved = std::move(current);
    return std::exchange(at(number).saved, {});
}

} // namespace viv
