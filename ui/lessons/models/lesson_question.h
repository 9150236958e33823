// Describes a lesson's current question for the slide. Use these functions on the GUI thread only.
#pragma once

#include "ui/diagram/models/diagram.h"
#include "ui/lessons/models/lesson_playback.h"

#include <QStringList>

namespace viv {

// Returns the keys that choose these answers. They are the numbers 1, 2, 3 and so on. If every answer is a
// different single digit, each key is that digit. If a number would contradict an answer that is a digit,
// the keys are letters.
QStringList answerKeys(const QStringList& answers);
// Returns the question of the lesson's current step, which must have one.
SlideQuestion questionOf(const LessonPlayback& lesson);

} // namespace viv
