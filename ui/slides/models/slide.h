// A Slide adds a header and the user's note to a diagram. The window, presentation mode and exported images
// all lay it out as a frame. Use these functions on the GUI thread only.
#pragma once

#include "ui/diagram/models/diagram.h"

#include <optional>

namespace viv {

class LessonPlayback;
class ClassroomEnsemble;

// All texts are plain text in the current language. A slide without a title and a status has no header.
struct Slide {
    QString title{};  // The title of the lesson, or the name of the ensemble.
    QString status{}; // See statusOf().
    // The latest note. It is set, even before the first one, if the recording has notes, so that the diagram
    // does not move.
    std::optional<QString> note{};
};

// Returns the latest note up to this time, or an empty string.
QString latestNoteOf(const Recording& recording, Instant moment);
// Works like latestNoteOf(), but omits a note that belongs to a replay other than `shown`, which may be null.
QString noteForReplay(const Recording& recording, Instant moment, const Replay* shown);

// These two describe the playback position. They ignore `lesson` if it is null or suspended. The input has
// the view of the lesson's step, or else View::Votes, and refers to the recording of `ensemble`.
DiagramInput diagramInputOf(const ClassroomEnsemble& ensemble, const LessonPlayback* lesson);
Slide slideOf(const ClassroomEnsemble& ensemble, const LessonPlayback* lesson);

// Returns the size in units at which a slide fills a projector with this many pixels.
QSizeF projectedSize(const Slide& slide, const DiagramInput& input, QSizeF screen);
// Returns the whole slide with its diagram. If the content needs more room than `size`, the frame is larger,
// and a view must scale it down. It keeps the proportions of `size` unless a text is extremely long.
Frame layOutSlide(const Slide& slide, const DiagramInput& input, QSizeF size);

} // namespace viv
