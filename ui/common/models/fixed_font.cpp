#include "ui/common/models/fixed_font.h"
#include "ui/common/models/zoom.h"

#include <QFontDatabase>
#include <QStringList>

namespace viv {

QFont fixedFont() {
    return zoomed(unzoomedFixedFont());
}

QFont unzoomedFixedFont() {
    QFont font = QFontDatabase::systemFont(QFontDatabase::FixedFont);
    if (font.family() == QLatin1String("Courier New")) // Qt's choice on Windows, and thin on a screen
        font.setFamilies({QStringLiteral("Consolas"), font.family()});
    return font;
}

} // namespace viv
