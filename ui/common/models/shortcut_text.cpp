#include "ui/common/models/shortcut_text.h"

#include <QRegularExpression>

namespace viv {

bool isAssignable(const QKeySequence& keys) {
    if (keys.count() != 1 || keys[0].key() == Qt::Key_unknown) return false;
    return (keys[0].key() >= Qt::Key_F1 && keys[0].key() <= Qt::Key_F35) ||
           keys[0].keyboardModifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier);
}

std::optional<QList<QKeySequence>> parseShortcuts(QString text) {
    static const QRegularExpression kModifier(QStringLiteral(R"((?i)(ctrl|alt|shift|meta)\s*[-+]\s*)"));
    // Directly after a modifier, a comma or semicolon is the key itself.
    static const QRegularExpression kSeparator(QStringLiteral(R"((?<!\w\+)[,;])"));
    text.replace(kModifier, QStringLiteral("\\1+"));
    QList<QKeySequence> all;
    for (const QString& each : text.trimmed().split(kSeparator, Qt::SkipEmptyParts)) {
        all += QKeySequence::fromString(each.trimmed());
        if (!isAssignable(all.back())) return std::nullopt;
    }
    return all;
}

} // namespace viv
