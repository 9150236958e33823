#include "ui/lessons/views/lesson_text.h"

#include "ui/diagram/models/lesson_language.h"

namespace viv {

QString textOf(const zk::lesson::Text& text) {
    QString whole = plainTextOf(text);
    // Prevents a line break after a path's first slash.
    whole.replace(QLatin1String(" /"), QStringLiteral(" /\u2060"));
    return whole.replace(QLatin1Char('\n'), QLatin1String("\n\n"));
}

} // namespace viv
