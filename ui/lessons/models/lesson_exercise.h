// Describes an attempt at an exercise for the slide. Use this function on the GUI thread only.
#pragma once

#include "ui/diagram/models/diagram_goals.h"
#include "ui/lessons/models/lesson_playback.h"

namespace viv {

// Returns the goals and their check marks at the playback position. The lesson must be an attempt.
SlideExercise exerciseOf(const LessonPlayback& lesson);

} // namespace viv
