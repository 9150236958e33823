// Decides whether an ensemble can accept writes, and if not, why. The lab's header and the zxid chart use
// this rule, which is built on the classroom's ElectionScene::predict(). It may be called on any thread.
#pragma once

#include "ensemble/ensemble.h"

namespace zk::ensemble {

struct Availability {
    enum class Kind {
        TooFew,      // The voters that are running and not paused are not a quorum.
        Partitioned, // Those voters are a quorum, but too few can reach each other or their candidate.
        Waiting,     // The leader is lost, but too few servers have noticed that to elect another.
        Electing,    // A quorum is voting, or is synchronising with the leader that it has elected.
        Serving,
    };
    Kind kind = Kind::TooFew;
    Sid leader = 0; // The leader or standalone server if the kind is Serving, and otherwise 0.
};

// A leader counts only while it serves and can reach a quorum of followers. An inferred server that does not
// respond is assumed to follow the leader, if there is one.
Availability availabilityOf(const std::vector<ServerView>& servers, const Links& cuts);

} // namespace zk::ensemble
