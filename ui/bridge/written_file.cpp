#include "ui/bridge/written_file.h"

#include <QCoreApplication>
#include <QSaveFile>

namespace viv {

QString writeFile(const QString& file, QByteArrayView bytes) {
    QSaveFile into(file);
    if (into.open(QIODevice::WriteOnly) && into.write(bytes.data(), bytes.size()) == bytes.size() &&
        into.commit())
        return {};
    return QCoreApplication::translate("WrittenFile", "%1 could not be written: %2. Choose another place.")
        .arg(file, into.errorString());
}

} // namespace viv
