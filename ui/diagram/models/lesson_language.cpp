#include "ui/diagram/models/lesson_language.h"

#include "ui/bridge/text.h"

#include <QCoreApplication>
#include <QStringList>

namespace viv {

namespace {

struct LessonLanguage {
    Q_DECLARE_TR_FUNCTIONS(LessonLanguage)

  public:
    static bool isChinese() {
        //: Which of a lesson's texts are shown: those in English (en) or in Chinese (zh).
        return tr("en") == QLatin1String("zh");
    }
};

} // namespace

QString plainTextOf(const zk::lesson::Text& text) {
    const QString whole = fromUtf8(text.in(LessonLanguage::isChinese())).trimmed();
    return whole.split(QLatin1Char('\n'), Qt::SkipEmptyParts).join(QLatin1Char('\n'));
}

} // namespace viv
