#include "vivarium/home.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QStandardPaths>

namespace viv {

Home homeOf(const QString& program, bool portable, const QString& wanted) {
    const QString beside = QDir(program).filePath(QStringLiteral("vivarium-data"));
    if (wanted.isEmpty() && !portable && !QFileInfo(beside).isDir()) return {};
    const QDir home(wanted.isEmpty() ? beside : QDir(wanted).absolutePath());
    if (!home.mkpath(QStringLiteral(".")))
        return {
            {},
            {},
            QStringLiteral(
                "Cannot create the settings directory %1. Choose a writable directory with --settings DIR.")
                .arg(QDir::toNativeSeparators(home.path()))};
    return {home.filePath(QStringLiteral("vivarium.ini")), home.path(), {}};
}

QString programFolder() {
    if (const QString image = qEnvironmentVariable("APPIMAGE"); !image.isEmpty())
        return QFileInfo(image).path();
    QDir folder(QCoreApplication::applicationDirPath());
#ifdef Q_OS_MACOS
    if (folder.path().endsWith(QLatin1String(".app/Contents/MacOS"))) folder.cd(QStringLiteral("../../.."));
#endif
    return folder.path();
}

QString usualSettingsFile() {
    return QStandardPaths::writableLocation(QStandardPaths::AppConfigLocation) +
           QStringLiteral("/vivarium.ini");
}

} // namespace viv
