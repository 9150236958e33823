#include "ui/tree/models/bookmarks.h"

#include "ui/common/models/shared_file.h"

#include <algorithm>
#include <utility>

namespace viv {

namespace {
const QString kBookmarks = QStringLiteral("bookmarks"), kConnection = QStringLiteral("connection"),
              kPath = QStringLiteral("path");
} // namespace

Bookmarks::Bookmarks(QSettings& settings, QObject* parent)
    : QObject(parent), settings_(settings), all_(readAll(settings)) {}

Bookmarks::All Bookmarks::readAll(QSettings& settings) {
    All all;
    const int count = settings.beginReadArray(kBookmarks);
    for (int each = 0; each < count; ++each) {
        settings.setArrayIndex(each);
        // As bytes: a path may hold what a line of text may not.
        const std::string path = settings.value(kPath).toByteArray().toStdString();
        auto& paths = all[settings.value(kConnection).toString()];
        if (!path.empty() && paths.size() < kAtMost) paths.push_back(path);
    }
    settings.endArray();
    return all;
}

void Bookmarks::writeAll(QSettings& settings, const All& all) {
    settings.remove(kBookmarks);
    settings.beginWriteArray(kBookmarks);
    int each = 0;
    for (const auto& [connection, paths] : all)
        for (const std::string& path : paths) {
            settings.setArrayIndex(each++);
            settings.setValue(kConnection, connection);
            settings.setValue(kPath, QByteArray::fromStdString(path));
        }
    settings.endArray();
}

const std::vector<std::string>& Bookmarks::of(const QString& connection) const {
    static const std::vector<std::string> none;
    const auto at = all_.find(connection);
    return at == all_.end() ? none : at->second;
}

bool Bookmarks::has(const QString& connection, const std::string& path) const {
    const auto& paths = of(connection);
    return std::find(paths.begin(), paths.end(), path) != paths.end();
}

void Bookmarks::toggle(const QString& connection, const std::string& path) {
    if (path.empty()) return;
    const bool wasSet = has(connection, path);
    const bool kept = changeShared(settings_, [&] {
        all_ = readAll(settings_);
        auto& paths = all_[connection];
        std::erase(paths, path);
        if (!wasSet) {
            if (paths.size() >= kAtMost) paths.erase(paths.begin());
            paths.push_back(path);
        }
        writeAll(settings_, all_);
    });
    Q_EMIT changed();
    if (!kept) Q_EMIT notKept();
}

void Bookmarks::transfer(const QString& connection, const QString& to, bool keeps) {
    if (of(connection).empty() || connection == to) return;
    const bool kept = changeShared(settings_, [&] {
        all_ = readAll(settings_);
        auto& paths = all_[to];
        for (const std::string& path : all_[connection])
            if (std::ranges::find(paths, path) == paths.end() && paths.size() < kAtMost)
                paths.push_back(path);
        if (!keeps) all_.erase(connection);
        writeAll(settings_, all_);
    });
    Q_EMIT changed();
    if (!kept) Q_EMIT notKept();
}

void Bookmarks::readAgain() {
    All all = readAll(settings_);
    if (all == all_) return;
    all_ = std::move(all);
    Q_EMIT changed();
}

} // namespace viv
