// Selects a lesson's text in the language of the user interface.
#pragma once

#include "lesson/lesson.h"

#include <QString>

namespace viv {

// Returns the text for display, with an empty line between paragraphs.
QString textOf(const zk::lesson::Text& text);

} // namespace viv
