#include "ui/changes/models/known_folders.h"

#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/review.h"
#include "ui/changes/models/session_models.h"

#include <QFileInfo>

namespace viv {

// The functions block.
struct KnownFolders::Stores {
    Stores(const HistoryFolder& home, const std::string& connection)
        : key(connection), own(zk::undo::ChangeHistory(home.path(), connection).folder() + "/folders") {
        if (!home.exportRecords().empty()) shared.emplace(home.exportRecords());
    }

    // The record is empty if it is missing or unreadable.
    zk::formats::ExportRecord load(const Links& links) const {
        if (shared)
            if (auto known = findExportRecord(*shared, links); known && !known->record.empty())
                return std::move(*known);

        for (const Link& link : links)
            if (auto record = own.load({key, link.znode, link.folder}); record && !record->empty())
                return {link, std::move(*record)};
        return {links.front()};
    }

    zk::Result<void> save(const zk::formats::ExportRecord& known) const {
        zk::Result<void> saved = own.save({key, known.link.znode, known.link.folder}, known.record);
        if (!saved || !shared || known.link.connection.empty()) return saved;
        return shared->save(known.link, known.record);
    }

    std::string key;
    zk::formats::FolderStore own;
    std::optional<zk::formats::FolderStore> shared;
};

KnownFolders& KnownFolders::of(Session& session) {
    return SessionModels::of(session).knownFolders();
}

void KnownFolders::eraseSharedRecords(HistoryFolder& home, const std::string& key) {
    home.post([stores = Stores(home, key)] {
        if (!stores.shared) return;
        for (const Link& link : stores.own.links(stores.key))
            stores.shared->removeEverywhere(link);
    });
}

// Returns false if the history is not on disk.
bool KnownFolders::post(std::function<void(const Stores&)> work) {
    const Journal& journal = Journal::of(session_);
    HistoryFolder* const home = journal.folder();
    if (home == nullptr) return false;

    home->post(std::bind_front(std::move(work), Stores(*home, journal.key())));
    return true;
}

KnownFolders::Link KnownFolders::linkOf(const QString& folder, const std::string& znode) const {
    return {Journal::of(session_).key(), znode, QFileInfo(folder).canonicalFilePath().toStdString()};
}

void KnownFolders::reload() {
    const auto loaded = guarded(this, [this](std::vector<Link> links) { links_ = std::move(links); });
    post([loaded](const Stores& stores) { loaded(stores.own.links(stores.key)); });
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

static auto beginsWithPlaceOf(const KnownFolders::Link& link) {
    return [link](const zk::formats::FolderLinks& links) {
        return links.front().znode == link.znode && links.front().folder == link.folder;
    };
}

// If the server does not respond, only the connection's own record is found.
void KnownFolders::findLinks(const Link& link, std::function<void(const Links&)> then) {
    const auto done = guarded(this, [this, link, then = std::move(then)](const zk::Result<Links>& result) {
        const Links links = result ? *result : Links{{{}, link.znode, link.folder}};
        std::erase_if(found_, beginsWithPlaceOf(links.front()));
        if (!links.front().connection.empty()) found_.push_back(links);
        then(links);
    });
    session_.use([link, done](zk::client::Client& client) {
        zk::formats::findFolderLinks(client, link.folder, link.znode, done);
    });
}

void KnownFolders::load(const QString& folder, const std::string& znode, QObject* receiver,
                        std::function<void(Record)> done) {
    const auto deliver = guarded(receiver, std::move(done));
    if (Journal::of(session_).folder() == nullptr) return deliver(Record());

    findLinks({{}, znode, folder.toStdString()}, [this, deliver](const Links& links) {
        if (!post([links, deliver](const Stores& stores) { deliver(stores.load(links).record); }))
            deliver(Record());
    });
}

void KnownFolders::update(const QString& folder, const std::string& znode,
                          std::function<Record(const Record&)> change) {
    const Link link = linkOf(folder, znode);
    std::erase(links_, link);
    links_.insert(links_.begin(), link);

    const auto failed = guarded(this, [this, folder](const zk::Error& error) {
        Q_EMIT storageFailed(tr("The state of the folder %1 could not be saved, so the next upload may not "
                                "recognise changes on the server. Cause: %2")
                                 .arg(folder, fromCore(error.sentence())));
    });
    // The function is shared, because it can hold every path of the subtree.
    const auto next = std::make_shared<const decltype(change)>(std::move(change));
    const auto store = [this, znode, failed, next](const Links& links) {
        post([links, znode, failed, next](const Stores& stores) {
            zk::formats::ExportRecord known = stores.load(links);
            known.replaceSubtree(znode, (*next)(known.record));
            if (const auto saved = stores.save(known); !saved) failed(saved.error());
        });
    };

    const auto found = std::ranges::find_if(found_, beginsWithPlaceOf(link));
    found != found_.end() ? store(*found) : findLinks(link, store);
}

void KnownFolders::recordUploads(ReviewRequest& request, const QString& folder, const AfterUpload& next) {
    const Operation operation{{Journal::Kind::Import, request.source.toStdString()}, request.roots};
    request.operation = operation;
    request.record = [this, operation, folder, next](Journal& journal, const RunResult& result,
                                                     plan::Steps steps) {
        Revisions written;
        for (const plan::Step& step : steps)
            if (step.after) written.insert_or_assign(written.end(), step.path, *step.after);
        update(folder, operation.roots.front(),
               [next, upload = result.executor, written = std::move(written)](const Record& record) {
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
    update(folder, root,
           [undone](const Record& record) { return zk::formats::recordAfterUndo(record, undone); });
}

} // namespace viv
