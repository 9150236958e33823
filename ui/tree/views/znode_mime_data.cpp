#include "ui/tree/views/znode_mime_data.h"

#include "base/parse.h"

#include <QDataStream>
#include <QIODevice>
#include <QMimeData>

namespace viv {

static const QString kZnodes = QStringLiteral("application/x-vivarium-znodes");

QMimeData* toMime(const ZnodeMimeData& znodes, const QString& text) {
    QByteArray bytes;
    QDataStream stream(&bytes, QIODevice::WriteOnly);
    std::string paths; // Each one ends with a null character.
    for (const std::string& path : znodes.paths)
        paths.append(path).push_back('\0');
    stream << znodes.tree << znodes.moves << QByteArray::fromStdString(paths);
    auto* mime = new QMimeData;
    mime->setText(text);
    mime->setData(kZnodes, bytes);
    return mime;
}

std::optional<ZnodeMimeData> znodesOf(const QMimeData* mime) {
    if (mime == nullptr || !mime->hasFormat(kZnodes)) return {};
    ZnodeMimeData znodes;
    QByteArray paths;
    QDataStream stream(mime->data(kZnodes));
    stream >> znodes.tree >> znodes.moves >> paths;
    for (std::string_view rest(paths.constData(), std::size_t(paths.size())); !rest.empty();)
        znodes.paths.emplace_back(zk::takeUntil(rest, '\0'));
    if (stream.status() != QDataStream::Ok || znodes.paths.empty()) return {};
    return znodes;
}

} // namespace viv
