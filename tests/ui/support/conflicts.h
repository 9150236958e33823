// Inspects the conflict dialog.
#pragma once

#include "ui/value/views/code_editor.h"

#include <QDialog>

namespace viv::test {

// Returns the differences that the dialog lists for one side, which is "mine" or "theirs".
inline std::string conflictChanges(const QWidget& dialog, const char* side) {
    return dialog.findChild<CodeEditor*>(QLatin1String(side))->text();
}

// Returns the version of one side without its final line break. It must be short enough to be listed in full.
inline std::string conflictVersion(const QWidget& dialog, const char* side) {
    QStringList lines;
    for (const QString& line : QString::fromStdString(conflictChanges(dialog, side)).split(u'\n'))
        if (line.startsWith(u"+ ") || line.startsWith(u"  ")) lines += line.mid(2);
    return lines.join(u'\n').toStdString();
}

} // namespace viv::test
