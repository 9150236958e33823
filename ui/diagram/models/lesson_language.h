// Selects the language of a lesson's texts.
#pragma once

#include "lesson/lesson.h"

#include <QString>

namespace viv {

// Returns a lesson's text in the language of the user interface. A line feed separates its paragraphs.
QString plainTextOf(const zk::lesson::Text& text);

} // namespace viv
