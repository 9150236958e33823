#include "ui/tree/views/znode_mime_data.h"

#include <QDataStream>
#include <QIODevice>
#include <QMimeData>

namespace viv {

static const QString kZnodes = QStringLiteral("application/x-vivarium-znodes");

QMimeData* toMime(const ZnodeMimeData& znodes, const QString& text) {
    QByteArray bytes;
    QDataStream stream(&bytes, QIODevice::WriteOnly);
    QByteArrayList paths;
    for (const std::string& path : znodes.paths)
        paths += QByteArray::fromStdString(path);
    stream << znodes.tree << znodes.moves << paths;
    auto* mime = new QMimeData;
    mime->setText(text);
    mime->setData(kZnodes, bytes);
    return mime;
}

std::optional<ZnodeMimeData> znodesOf(const QMimeData* mime) {
    if (mime == nullptr || !mime->hasFormat(kZnodes)) return {};
    ZnodeMimeData znodes;
    QByteArrayList paths;
    QDataStream stream(mime->data(kZnodes));
    stream >> znodes.tree >> znodes.moves >> paths;
    for (const QByteArray& path : paths)
        znodes.paths.push_back(path.toStdString());
    if (stream.status() != QDataStream::Ok || znodes.paths.empty()) return {};
    return znodes;
}

} // namespace viv
