#include "ui/bridge/written_file.h"

#include "storage/disk.h"
#include "ui/bridge/text.h"

#include <QCoreApplication>
#include <QDir>
#include <QSaveFile>

namespace viv {

QString writeFile(const QString& file, QByteArrayView bytes) {
    QSaveFile into(file);
    if (into.open(QIODevice::WriteOnly) && into.write(bytes.data(), bytes.size()) == bytes.size() &&
        into.commit())
        return {};
    return QCoreApplication::translate("WrittenFile", "%1 could not be written: %2. Choose another location.")
        .arg(file, into.errorString());
}

QString writePrivateFile(const QString& file, QByteArrayView bytes) {
    const auto disk = zk::storage::systemDisk();
    const auto written = zk::storage::replaceFilePrivately(
        *disk, QDir::fromNativeSeparators(file).toStdString(), {bytes.data(), std::size_t(bytes.size())});
    if (written) return {};
    return QCoreApplication::translate("WrittenFile", "%1 could not be written: %2. Choose another location.")
        .arg(file, fromCore(written.error().sentence()));
}

} // namespace viv
