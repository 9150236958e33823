// Meanings provides the tooltips that explain each element of the classroom to a newcomer, in a few
// sentences.
#pragma once

#include "ui/classroom/models/words.h"

#include <QCoreApplication>

namespace viv {

class Meanings {
    Q_DECLARE_TR_FUNCTIONS(Meanings)

  public:
    enum class OnStage {
        Resend,
        LastWait,
        SyncTimeout,
        Session,
        Link,
        CutLink,
        LostMessage,
        Majority,
        Time,
        Inferred,
    };
    static QString of(OnStage thing);
    enum class OfVotes { Voter, For, Zxid, Epoch, Round, Reason, Weight, Tally, Prediction };
    static QString of(OfVotes thing);
    enum class InHistory { Life, Silence, NewEpoch, Cut, Moment };
    static QString of(InHistory thing);
    static QString of(zk::trace::ServerState state);
    static QString of(Phase phase);
    static QString of(Matter matter); // Explains a category of messages.
};

} // namespace viv
