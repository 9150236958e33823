// Generates votes between seven servers, one every 90 us. This is the heaviest load that the classroom shows.
#pragma once

#include "trace/trace.h"

#include <vector>

namespace viv::test {

inline std::vector<zk::trace::Event> manyVotes(std::size_t count) {
    using namespace zk::trace;
    std::vector<Event> told;
    for (std::size_t each = 0; each < count; ++each) {
        const auto from = zk::Sid(each % 7 + 1), to = zk::Sid((each + 1 + each / 7 % 5) % 7 + 1);
        const Vote vote{from, zk::Zxid(std::int64_t(each)), 1, 0};
        const zk::Instant at(std::chrono::microseconds(each * 90));
        told.push_back({at, {}, from, VoteSent{to, ServerState::Looking, vote}});
        told.push_back(
            {at + std::chrono::milliseconds(1), {}, to, VoteReceived{from, ServerState::Looking, vote}});
    }
    return told;
}

} // namespace viv::test
