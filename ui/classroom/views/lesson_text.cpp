#include "ui/classroom/views/lesson_text.h"

#include "ui/bridge/text.h"

#include <QCoreApplication>
#include <QStringList>

namespace viv {
namespace {

struct LessonText {
    Q_DECLARE_TR_FUNCTIONS(LessonText)

  public:
    static bool isChinese() {
        //: Which of a lesson's texts are shown: those in English (en) or in Chinese (zh).
        return tr("en") == QLatin1String("zh");
    }
};

} // namespace

QString textOf(const zk::lesson::Text& text) {
    QString whole = fromUtf8(text.in(LessonText::isChinese())).trimmed();
    // Prevents a line break after a path's first slash.
    whole.replace(QLatin1String(" /"), QStringLiteral(" /\u2060"));
    return whole.split(QLatin1Char('\n'), Qt::SkipEmptyParts).join(QLatin1String("\n\n"));
}

} // namespace viv
