// Paints the stage of an ensemble at one moment: servers on a ring, what they and their clients wait for, the
// messages between them, and in the middle the majority. On a widget or into a picture.
#pragma once

#include "ui/classroom/models/recording.h"
#include "ui/classroom/views/ring.h"
#include "ui/common/models/theme.h"

#include <QFont>

#include <vector>

class QPainter;

namespace viv {

struct StagePicture {
    const Recording& recording;
    Instant moment;
    Duration shortest{}; // a message is to be seen for so long of the recording's time
    const Theme& theme;
    QFont font, fixed;
    std::optional<Sid> chosen; // by the keyboard or the pointer
    bool hasFocus = false;
    bool still =
        false; // nothing is to move: a message stands between the two for as long as it is on its way
    bool rests = false; // the time stands: messages that would hide one another make room
};

// A message as it is drawn: where there are many each is smaller, and where they would hide the stage a dot.
struct Envelope {
    enum class Look { Whole, Small, Dot };
    Recording::Flight flight;
    Look look = Look::Whole;
    QRectF paper;
};
// Who was sent last comes last, and lies on top.
std::vector<Envelope> envelopesOf(const Ring& ring, const StagePicture& picture);

Ring ringOf(const ElectionScene& scene, const QRectF& area);
// Where a message is on its way.
QPointF placeOf(const Ring& ring, const Recording::Flight& flight, bool still);
// Where a client stands that has lost this server, beside it.
QPointF clientOf(const Ring& ring, Sid server);
inline constexpr double kClient = 9; // its radius
void paintStage(QPainter& painter, const Ring& ring, const StagePicture& picture);

} // namespace viv
