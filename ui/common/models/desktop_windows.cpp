#include "ui/common/models/desktop.h"

#include <QSettings>

namespace viv {

bool desktopIsDark() {
    const QSettings colours(
        QStringLiteral(
            "HKEY_CURRENT_USER\\Software\\Microsoft\\Windows\\CurrentVersion\\Themes\\Personalize"),
        QSettings::NativeFormat);
    return !colours.value(QStringLiteral("AppsUseLightTheme"), true).toBool();
}

} // namespace viv
