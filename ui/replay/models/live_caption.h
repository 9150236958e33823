// Words the caption of a live ensemble's present: the latest event, and its effect on the quorum. For polled
// servers, it states only what the polls observed. GUI thread only.
#pragma once

#include "ui/replay/models/protocol_text.h"

namespace viv {

struct LiveCaption {
    ProtocolText::Caption text{};
    // The election that the caption describes, or null. The pointer is valid until the recording changes.
    const Replay* election = nullptr;
};

// Describes the scene at `moment`. Ages are measured up to `now`, because the recording of an idle ensemble
// does not grow. If `predicts` is false, the caption does not name the next leader.
LiveCaption liveCaptionOf(const Recording& recording, Instant moment, Instant now, bool predicts = true);

} // namespace viv
