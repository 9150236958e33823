#include "ui/common/views/plain_text.h"

#include <QApplication>
#include <QEvent>
#include <QLabel>
#include <QStringList>
#include <QTextLayout>

#include <algorithm>

namespace viv {
namespace {

// Qt polishes every widget before it is first measured or drawn. Tooltips are labels, so they are covered.
class PlainLabels : public QObject {
  public:
    using QObject::QObject;

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override {
        if (event->type() == QEvent::Polish)
            if (auto* label = qobject_cast<QLabel*>(watched)) label->setTextFormat(Qt::PlainText);
        return QObject::eventFilter(watched, event);
    }
};

} // namespace

void keepLabelsPlain(QApplication& application) {
    static const QString kName = QStringLiteral("plainLabels");
    if (application.findChild<QObject*>(kName, Qt::FindDirectChildrenOnly) != nullptr) return;
    auto* filter = new PlainLabels(&application);
    filter->setObjectName(kName);
    application.installEventFilter(filter);
}

QString wrappedText(const QString& text, const QFont& font, int width) {
    QStringList lines;
    for (const QString& paragraph : text.split(QLatin1Char('\n'))) {
        QTextLayout layout(paragraph, font);
        layout.beginLayout();
        QTextLine line = layout.createLine();
        if (!line.isValid()) lines += paragraph; // The paragraph is empty.
        for (; line.isValid(); line = layout.createLine()) {
            line.setLineWidth(std::max(width, 1));
            lines += paragraph.mid(line.textStart(), line.textLength()).trimmed();
        }
        layout.endLayout();
    }
    return lines.join(QLatin1Char('\n'));
}

QString breakableText(const QString& text, int longWord) {
    QString result;
    int length = 0;
    for (const QChar character : text) {
        // Chinese text has no spaces, but wraps by itself.
        length = character.isSpace() || character.script() == QChar::Script_Han ? 0 : length + 1;
        if (length > longWord && !character.isLowSurrogate() && !character.isMark()) result += u'\u200b';
        result += character;
    }
    return result;
}

} // namespace viv
