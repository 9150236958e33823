#include "ensemble/seats.h"

#include <set>
#include <utility>

namespace zk::ensemble {

std::map<Sid, Seat> seatsOf(const std::vector<ServerView>& servers) {
    std::map<Sid, Seat> seats;
    for (const ServerView& server : servers)
        seats[server.sid] = static_cast<const Seat&>(server);
    return seats;
}

Quorum quorumOf(const std::map<Sid, Seat>& seats) {
    std::set<Sid> voters;
    std::map<Sid, std::int64_t> weights, groups;
    for (const auto& [sid, seat] : seats) {
        if (seat.observer) continue;
        voters.insert(sid);
        if (seat.weight != 1) weights[sid] = seat.weight;
        if (seat.group) groups[sid] = *seat.group;
    }
    return {std::move(voters), std::move(weights), std::move(groups)};
}

} // namespace zk::ensemble
