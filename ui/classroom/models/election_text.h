// The translatable texts that describe an election and its steps during a replay.
#pragma once

#include "ui/classroom/models/protocol_text.h"

#include <QCoreApplication>
#include <QString>

namespace viv {

class ElectionText {
    Q_DECLARE_TR_FUNCTIONS(ElectionText)

  public:
    // Returns what happened in a step, and why. `scene` is the scene at the end of the step.
    static ProtocolText::Caption captionOf(const ElectionStep& step, const ElectionScene& scene);
    // Returns the name of the stage to which a step belongs, such as "First votes". Successive steps can
    // have the same.
    static QString stageOf(const ElectionStep& step);
    // Returns the text of the banner that says which election is being replayed, and how long it took.
    static QString bannerOf(const Election& election);
    // Like zk::durationText(), but with two decimals below a millisecond, because a step can take "0.04 ms".
    static QString stepDurationText(Duration length);
};

} // namespace viv
