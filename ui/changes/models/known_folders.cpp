#include "ui/changes/models/known_folders.h"

#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/review.h"
#include "ui/changes/models/session_models.h"

#include <QFileInfo>

namespace viv {

static zk::formats::FolderStore folderStoreOf(const HistoryFolder& home, const std::string& key) {
    return zk::formats::FolderStore(zk::undo::ChangeHistory(home.path(), key).folder() + "/folders");
}

KnownFolders& KnownFolders::of(Session& session) {
    return SessionModels::of(session).knownFolders();
}

void KnownFolders::eraseCopies(HistoryFolder& home, const std::string& key) {
    home.post(
        [store = folderStoreOf(home, key), copies = zk::formats::FolderStore(home.exportRecords()), key] {
            for (const Link& link : store.links(key))
                copies.removeEverywhere(link);
        });
}

// Returns false if the history is not on disk.
bool KnownFolders::post(std::function<void(const zk::formats::FolderStore&)> work) {
    const Journal& journal = Journal::of(session_);
    HistoryFolder* const home = journal.folder();
    if (home == nullptr) return false;

    home->post(std::bind_front(std::move(work), folderStoreOf(*home, journal.key())));
    return true;
}

KnownFolders::Link KnownFolders::linkOf(const QString& folder, const std::string& znode) const {
    return {Journal::of(session_).key(), znode, QFileInfo(folder).canonicalFilePath().toStdString()};
}

void KnownFolders::reload() {
    const auto loaded = guarded(this, [this](std::vector<Link> links) { links_ = std::move(links); });
    post([key = Journal::of(session_).key(), loaded](const auto& store) { loaded(store.links(key)); });
}

std::optional<KnownFolders::Link> KnownFolders::containing(const std::string& path) const {
    for (const Link& link : links_)
        if (!path.empty() && zk::tree::isAtOrBelow(path, link.znode)) return link;
    return {};
}

QString KnownFolders::folderOf(const std::string& znode) const {
    const auto link = std::ranges::find(links_, znode, &Link::znode);
    return link == links_.end() ? QString() : fromUtf8(link->folder);
}

std::optional<std::string> KnownFolders::znodeOf(const QString& folder, const std::string& selected) const {
    const std::string name = linkOf(folder, {}).folder;
    for (const Link& link : links_) {
        const bool isNear = selected.empty() || zk::tree::isAtOrBelow(selected, link.znode) ||
                            zk::tree::parentOf(link.znode) == selected;
        if (link.folder == name && isNear) return link.znode;
    }
    return {};
}

// A subfolder without a record of its own uses that of the folder that contains it.
KnownFolders::Link KnownFolders::recordedLink(const Link& link) const {
    const auto contains = [&](const Link& outer) {
        if (!zk::tree::isAtOrBelow(link.znode, outer.znode)) return false;
        return link.folder == outer.folder + movedFrom(outer.znode, {link.znode}, "/").front();
    };
    if (std::ranges::count(links_, link) > 0) return link;

    const auto outer = std::ranges::find_if(links_, contains);
    return outer == links_.end() ? link : *outer;
}

void KnownFolders::load(const QString& folder, const std::string& znode, QObject* receiver,
                        std::function<void(Record)> done) {
    const auto deliver = guarded(receiver, std::move(done));
    const auto read = [link = recordedLink(linkOf(folder, znode)), deliver](const auto& store) {
        auto record = store.load(link);
        deliver(record ? std::move(*record) : Record());
    };
    if (!post(read)) deliver(Record());
}

void KnownFolders::update(const QString& folder, const std::string& znode,
                          std::optional<zk::plan::Identity> root,
                          std::function<Record(const Record&)> change) {
    const Link link = linkOf(folder, znode), recorded = recordedLink(link);
    std::erase(links_, link);
    links_.insert(links_.begin(), link);

    const auto failed = guarded(this, [this, folder](const zk::Error& error) {
        Q_EMIT storageFailed(tr("The state of the folder %1 could not be saved, so the next upload may not "
                                "recognise changes on the server. Cause: %2")
                                 .arg(folder, fromCore(error.sentence())));
    });
    const HistoryFolder* const home = Journal::of(session_).folder();
    const std::string copies = home == nullptr ? std::string() : home->exportRecords();
    post([link, recorded, failed, root, copies, next = std::move(change)](const auto& store) {
        const auto before = store.load(recorded);
        const Record record = next(before ? *before : Record());

        zk::Result<void> saved = store.save(link, record);
        if (saved && root && !copies.empty())
            saved = zk::formats::FolderStore(copies).save(
                zk::formats::exportLinkOf(*root, link.znode, link.folder), record);
        if (!saved) failed(saved.error());
    });
}

void KnownFolders::recordUploads(ReviewRequest& request, const QString& folder, const AfterUpload& next) {
    const Operation operation{{Journal::Kind::Import, request.source.toStdString()}, request.roots};
    request.operation = operation;
    request.record = [this, operation, folder, next](Journal& journal, const RunResult& result,
                                                     plan::Steps steps) {
        Revisions written;
        for (const plan::Step& step : steps)
            if (step.after) written[step.path] = *step.after;

        const plan::Row* const root = findRow(result.executor->plan(), operation.roots.front());
        update(folder, operation.roots.front(),
               root == nullptr ? std::nullopt : std::optional(root->seen.identity()),
               [next, upload = result.executor, written](const Record& record) {
                   return next(record, *upload, written);
               });
        recorderOf(operation)(journal, result, std::move(steps));
    };
}

void KnownFolders::noteUndo(const zk::undo::Change& change, const zk::plan::Steps& undo) {
    const QString folder = fromUtf8(change.origin.source);
    const std::string& root = change.roots.front();
    if (change.origin.kind != zk::undo::Origin::Kind::Import) return;
    if (std::ranges::count(links_, linkOf(folder, root)) == 0) return;

    PathSet undone;
    for (const zk::plan::Step& step : undo)
        undone.insert(step.path);
    update(folder, root, std::nullopt,
           [undone](const Record& record) { return zk::formats::recordAfterUndo(record, undone); });
}

} // namespace viv
