#include "client/recipes/progress.h"

#include "base/parse.h"

namespace zk::client::recipes {

std::string toString(const Progress& progress) {
    return std::to_string(progress.done) + "/" + std::to_string(progress.total) +
           (progress.text.empty() ? "" : " " + progress.text);
}

std::optional<Progress> parseProgress(std::string_view text) {
    const auto done = parseInteger(takeUntil(text, '/'));
    const auto total = parseInteger(takeUntil(text, ' '));
    if (!done || !total) return std::nullopt;
    return Progress{*done, *total, std::string(text)};
}

void ProgressBoard::start(Callback<Tasks> changed) {
    roster_.start([changed = std::move(changed)](const Result<Roster::Members>& members) {
        if (!members) return changed(members.error());
        Tasks tasks;
        for (const auto& [name, text] : *members)
            if (const auto progress = parseProgress(text)) tasks[name] = *progress;
        changed(std::move(tasks));
    });
}

} // namespace zk::client::recipes
