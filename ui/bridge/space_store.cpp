#include "ui/bridge/space_store.h"

#include "formats/space_file.h"
#include "storage/disk.h"
#include "ui/bridge/guarded.h"
#include "ui/bridge/text.h"

#include <QDir>
#include <QFile>

#include <algorithm>
#include <map>

namespace viv {

SpaceStore::SpaceStore(const QString& directory, QObject* parent)
    : QObject(parent), directory_(directory), loaded_(directory.isEmpty()) {
    thread_.setMaxThreadCount(1);
    if (!loaded_) load();
}

std::vector<SpaceScanResult> SpaceStore::scans() const {
    std::vector<SpaceScanResult> all;
    for (const Saved& each : saved_)
        all.push_back(each.scan);
    return all;
}

void SpaceStore::load() {
    const auto back = guarded(this, [this](const std::vector<Saved>& read, const zk::Sentence& problem) {
        saved_.insert(saved_.end(), read.begin(), read.end()); // Any scan that was added meanwhile is newer.
        loaded_ = true;
        Q_EMIT loaded();
        if (problem) Q_EMIT failed(tr("A saved scan was skipped. %1").arg(fromCore(problem)));
    });

    thread_.start([directory = directory_, back] {
        const QDir files(directory, QStringLiteral("space-*.json"), QDir::Name | QDir::Reversed, QDir::Files);
        std::vector<Saved> read;
        zk::Sentence problem;
        // Two consoles that share the directory can exceed the limit. The next add() deletes the excess.
        for (const QString& name : files.entryList().mid(0, 2 * kScans)) {
            const QString file = files.filePath(name);
            auto scan = zk::formats::openSpaceFile(file.toStdString());
            if (scan)
                read.push_back({std::make_shared<const zk::queries::SpaceSummary>(std::move(*scan)), file});
            else if (!problem)
                problem = scan.error().sentence();
        }
        back(std::move(read), problem);
    });
}

void SpaceStore::add(const std::shared_ptr<zk::queries::SpaceSummary>& scan) {
    if (!saved_.empty()) scan->time.ms = std::max(scan->time.ms, saved_.front().scan->time.ms + 1);
    const QString name = QStringLiteral("space-%1.json").arg(qint64(scan->time.ms));
    const QString file = directory_.isEmpty() ? QString() : QDir(directory_).filePath(name);
    saved_.insert(saved_.begin(), {scan, file});
    deleteOldest();
    if (file.isEmpty()) return;

    const auto back = guarded(this, [this](const zk::Sentence& problem) {
        Q_EMIT failed(tr("The scan could not be saved, so it will be lost when the connection is closed. %1")
                          .arg(fromCore(problem)));
    });
    thread_.start([directory = directory_.toStdString(), path = file.toStdString(), scan, back] {
        const auto disk = zk::storage::privateDisk();
        zk::Result<void> written = disk->makeDirectories(directory);
        if (written)
            written = zk::storage::replaceFile(*disk, path, zk::formats::writeSpaceFile(*scan),
                                               zk::storage::kPrivateFile);
        if (!written) back(written.error().sentence());
    });
}

void SpaceStore::deleteOldest() {
    std::map<std::string, std::size_t> perRoot;
    std::vector<Saved> kept;
    for (Saved& each : saved_) {
        if (++perRoot[each.scan->root] <= kScansPerRoot && kept.size() < kScans)
            kept.push_back(std::move(each));
        else if (!each.file.isEmpty())
            thread_.start([file = each.file] { QFile::remove(file); });
    }
    saved_ = std::move(kept);
}

} // namespace viv
