// What the overview of a lesson needs in addition to the recording. All types are plain values.
#pragma once

#include "base/time.h"
#include "lesson/clients.h"

#include <optional>
#include <vector>

namespace viv {

struct OverviewInput {
    // The whole step is known before it is played, so each of its movements can take an equal share of it.
    struct Step {
        zk::Instant until{};
        zk::Instant cause{}; // The start of the latest step with actions. Older messages are not drawn.
        std::vector<zk::lesson::Action::ByClient> requests{};
        zk::lesson::ClientScene clientsAtEnd{};
    };

    zk::lesson::Drawing drawing{};
    std::optional<Step> step{}; // This is empty for a set-up and during an experiment, when nothing travels.
};

} // namespace viv
