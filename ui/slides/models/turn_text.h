// Describes the actions of an exercise. Use it on the GUI thread only.
#pragma once

#include "lesson/lesson.h"

#include <QString>

namespace viv {

// Returns an instruction in the current language, such as "Crash server 3". An unusual action is returned as
// it is written in the lesson's file.
QString actionText(const zk::lesson::Action& action);
// Does the same for a step, which must be a turn with an action or a wait.
QString turnText(const zk::lesson::Step& step);

} // namespace viv
