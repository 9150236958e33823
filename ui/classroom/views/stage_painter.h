// Paints the ensemble view for one point in time: the servers on a ring, their timers, the messages in
// flight, and the quorum summary in the centre. The target can be a widget or an image.
#pragma once

#include "ui/classroom/models/recording.h"
#include "ui/classroom/models/ring.h"
#include "ui/common/models/theme.h"

#include <QFont>

#include <vector>

class QPainter;

namespace viv {

struct StagePicture {
    const Recording& recording;
    Instant moment;
    Duration shortest{}; // The minimum time that a message is visible, in recording time.
    const Theme& theme;
    QFont font, fixed;
    std::optional<Sid> chosen; // The selected server.
    bool hasFocus = false;
    bool still = false; // Reduced motion: a message in flight stays in the middle of its link.
    bool rests = false; // Playback is paused, so overlapping messages are moved apart.
};

// A message as it is drawn. As the number of messages grows, envelopes shrink and finally become dots.
struct Envelope {
    enum class Look { Whole, Small, Dot };
    Recording::Flight flight;
    Look look = Look::Whole;
    QRectF paper;
};
// Returns the envelopes in painting order, so the message sent last is on top.
std::vector<Envelope> envelopesOf(const Ring& ring, const StagePicture& picture);

Ring ringOf(const ElectionScene& scene, const QRectF& area);
// Returns the position of a message in flight.
QPointF placeOf(const Ring& ring, const Recording::Flight& flight, bool still);
// Returns the position, next to the server, of a client that has lost its connection to it.
QPointF clientOf(const Ring& ring, Sid server);
inline constexpr double kClient = 9; // The radius of a client's marker.
void paintStage(QPainter& painter, const Ring& ring, const StagePicture& picture);

} // namespace viv
