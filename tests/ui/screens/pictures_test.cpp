// Pictures of every screen in every theme, for a person to look at: `cmake --build --preset release --target
// pictures` writes them, with a page that shows the themes side by side. That all of them can be painted is
// tested always, and that no text is cut off in them.
// VIV_PICTURES_SIZE=1024x700 makes the window so large.
// VIV_PICTURES_ZOOM=150 sets the zoom.
#include "tests/ui/screens/inspection.h"
#include "tests/ui/screens/tour.h"

#include "ui/common/models/theme.h"

#include <QDir>
#include <QFile>

namespace viv::test {
namespace {

constexpr QSize kSmallScreen(1024, 700);

// In every theme; and in Chinese, whose signs are wider and higher.
const QString kChinese = QStringLiteral("chinese");

class Pictures : public testing::TestWithParam<std::string> {};

QStringList looks() {
    QStringList all;
    for (const Theme* theme : themes())
        all += theme->name;
    return all << kChinese;
}

// The page knows the pictures by what lies in the folder, so that it is right after one theme as after all.
void writePage(const QDir& folder) {
    QStringList names =
        folder.entryList({QStringLiteral("*-light.png")}, QDir::Files, QDir::Time | QDir::Reversed);
    QString page = QStringLiteral(
        "<!doctype html><meta charset=utf-8><title>Vivarium</title>"
        "<style>body{font:14px sans-serif;background:#888}img{max-width:24vw;vertical-align:top}</style>");
    for (const QString& name : names) {
        const QString screen = name.chopped(int(qstrlen("-light.png")));
        page += QStringLiteral("<h3>%1</h3>").arg(screen);
        for (const QString& look : looks())
            page += QStringLiteral("<a href=%1-%2.png><img src=%1-%2.png></a> ").arg(screen, look);
    }
    QFile file(folder.filePath(QStringLiteral("index.html")));
    EXPECT_TRUE(file.open(QIODevice::WriteOnly) && file.write(page.toUtf8()) > 0)
        << file.errorString().toStdString();
}

TEST_P(Pictures, OfEveryScreen) {
    const QString look = QString::fromStdString(GetParam()), into = qEnvironmentVariable("VIV_PICTURES");
    const bool chinese = look == kChinese;
    std::map<QString, int> taken;
    {
        const auto take = [&](const QString& name, QWidget& widget) {
            const QString cut = cutOffIn(widget).join(QLatin1Char('\n')); // first: it lays everything out
            const QPixmap picture = widget.grab();
            EXPECT_FALSE(picture.isNull()) << name.toStdString();
            EXPECT_EQ(cut.toStdString(), "") << name.toStdString();
            if (const QSize size = widget.size(); widget.inherits("QMainWindow") && into.isEmpty()) {
                widget.resize(kSmallScreen);
                EXPECT_EQ(cutOffIn(widget).join(QLatin1Char('\n')).toStdString(), "")
                    << name.toStdString() << " on a small screen";
                widget.resize(size);
            }
            if (into.isEmpty()) return;
            const int before = taken[name]++;
            const QString file = before == 0 ? name : QStringLiteral("%1-%2").arg(name).arg(before + 1);
            EXPECT_TRUE(picture.save(QDir(into).filePath(QStringLiteral("%1-%2.png").arg(file, look))))
                << "nothing can be written to " << into.toStdString();
        };
        Tour tour(chinese ? QStringLiteral("light") : look, Tour::Letters::Latin, take,
                  chinese ? QStringLiteral("zh_CN") : QStringLiteral("system"));
        const QStringList size = qEnvironmentVariable("VIV_PICTURES_SIZE").split(QLatin1Char('x'));
        if (size.size() == 2) tour.window().resize(size[0].toInt(), size[1].toInt());
        if (const int zoom = qEnvironmentVariableIntValue("VIV_PICTURES_ZOOM"))
            tour.console->settings().set(Choice::Zoom, zoom);
        goRound(tour);
    }
    if (!into.isEmpty()) writePage(QDir(into));
}

INSTANTIATE_TEST_SUITE_P(All, Pictures, testing::Values("light", "dark", "contrast", "chinese"),
                         [](const auto& test) { return test.param; });

} // namespace
} // namespace viv::test
