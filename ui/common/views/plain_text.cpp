#include "ui/common/views/plain_text.h"

#include <QApplication>
#include <QEvent>
#include <QLabel>
#include <QStringList>
#include <QTextLayout>

#include <algorithm>

namespace viv {
namespace {

// Every widget is polished before it is measured or drawn for the first time; a tooltip is a label, too.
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

QString inLines(const QString& text, const QFont& font, int width) {
    QStringList lines;
    for (const QString& paragraph : text.split(QLatin1Char('\n'))) {
        QTextLayout layout(paragraph, font);
        layout.beginLayout();
        QTextLine line = layout.createLine();
        if (!line.isValid()) lines += paragraph; // an empty one
        for (; line.isValid(); line = layout.createLine()) {
            line.setLineWidth(std::max(width, 1));
            lines += paragraph.mid(line.textStart(), line.textLength()).trimmed();
        }
        layout.endLayout();
    }
    return lines.join(QLatin1Char('\n'));
}

} // namespace viv
