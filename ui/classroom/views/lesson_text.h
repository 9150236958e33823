// The texts of a lesson in the language that the window speaks.
#pragma once

#include "lesson/lesson.h"

#include <QString>

namespace viv {

// As a text has it: paragraphs with an empty line between them.
QString textOf(const zk::lesson::Text& text);

} // namespace viv
