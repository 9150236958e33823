#include "ui/history/models/open_directories.h"

#include "ui/bridge/text.h"

#include <QDir>

#include <algorithm>

namespace viv {

OpenDirectories::OpenDirectories(OpenDirectory::FindClients findClients, QObject* parent)
    : QObject(parent), findClients_(std::move(findClients)) {}

OpenDirectory& OpenDirectories::open(zk::inspect::Location location) {
    for (std::string* const path : {&location.path, &location.logPath})
        if (!path->empty()) *path = QDir::cleanPath(QDir(fromUtf8(*path)).absolutePath()).toStdString();
    const auto known = std::ranges::find(all_, location, &OpenDirectory::location);
    if (known != all_.end()) {
        (*known)->reload();
        return **known;
    }
    OpenDirectory& opened = *all_.emplace_back(std::make_unique<OpenDirectory>(std::move(location)));
    opened.setClientSource(findClients_);
    connect(&opened, &OpenDirectory::progressChanged, this, &OpenDirectories::changed);
    Q_EMIT changed();
    return opened;
}

QString OpenDirectories::labelOf(const OpenDirectory& directory) const {
    QStringList namesakes;
    for (const auto& other : all_)
        if (other.get() != &directory && other->name() == directory.name())
            namesakes += fromUtf8(other->location().path);
    if (namesakes.isEmpty()) return directory.name();

    const QString path = fromUtf8(directory.location().path);
    for (int parts = 2; parts <= path.count(u'/'); ++parts) {
        const QString end = path.section(u'/', -parts);
        const auto hasSameEnd = [&](const QString& other) { return other.section(u'/', -parts) == end; };
        if (std::ranges::none_of(namesakes, hasSameEnd)) return QDir::toNativeSeparators(end);
    }
    return QDir::toNativeSeparators(path);
}

void OpenDirectories::close(const OpenDirectory& directory) {
    Q_EMIT aboutToClose(&directory);
    const auto at = std::ranges::find_if(all_, [&](const auto& each) { return each.get() == &directory; });
    if (at == all_.end()) return;
    const std::unique_ptr<OpenDirectory> closed = std::move(*at);
    all_.erase(at);
    Q_EMIT changed();
}

} // namespace viv
