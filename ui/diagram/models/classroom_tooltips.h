// ClassroomTooltips provides the tooltips that explain each element of the classroom to a newcomer, in a few
// sentences.
#pragma once

#include "ui/replay/models/protocol_text.h"

#include <QCoreApplication>

namespace viv {

class ClassroomTooltips {
    Q_DECLARE_TR_FUNCTIONS(ClassroomTooltips)

  public:
    enum class InDiagram {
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
    static QString of(InDiagram thing);
    enum class InVotes { Voter, For, Zxid, Epoch, Round, Reason, Weight, Tally };
    static QString of(InVotes thing);
    static QString of(zk::trace::ServerState state);
    static QString of(Phase phase);
    static QString of(MessageCategory category); // Explains a category of messages.
};

} // namespace viv
