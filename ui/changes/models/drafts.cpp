#include "ui/changes/models/drafts.h"

#include "ui/bridge/text.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/changes/models/session_models.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/value/models/acl_model.h"

namespace viv {

using zk::undo::Draft;

Drafts::Drafts(Session& session, QObject* parent) : QObject(parent), session_(session) {
    delay_.setSingleShot(true);
    delay_.setInterval(kStoreDelayMs);
    connect(&delay_, &QTimer::timeout, this, &Drafts::store);
    connect(&ZnodeEdits::of(session), &ZnodeEdits::edited, this, &Drafts::refresh);
    const PendingChanges* const pending = &PendingChanges::of(session);
    connect(pending, &PendingChanges::rowsInserted, this, &Drafts::refresh);
    connect(pending, &PendingChanges::rowsRemoved, this, &Drafts::refresh);
    connect(pending, &PendingChanges::dataChanged, this, &Drafts::refresh);
    refresh();
}

Drafts& Drafts::of(Session& session) {
    return SessionModels::of(session).drafts();
}

void Drafts::refresh() {
    if (store_ && !delay_.isActive()) delay_.start();
    const ZnodeEdits& edits = ZnodeEdits::of(session_);
    std::multiset<std::string> paths;
    for (const ZnodeEdit* edit : edits.modified())
        paths.insert(edit->path());
    for (const auto& [path, draft] : edits.aclDrafts())
        paths.insert(path);

    if (std::exchange(paths_, paths) != paths) Q_EMIT changed();
}

void Drafts::storeIn(HistoryFolder& folder, const std::string& key) {
    if (folder_ == &folder && key_ == key) return;
    stopStoring();
    folder_ = &folder;
    key_ = key;

    connect(&folder.keys(), &EncryptionKeys::added, this, &Drafts::useNewKey, Qt::UniqueConnection);
    connect(&folder.keys(), &EncryptionKeys::failed, this, &Drafts::reportDraftsInMemory,
            Qt::UniqueConnection);
    recover(std::make_shared<zk::undo::DraftStore>(folder.history(key), QDateTime::currentMSecsSinceEpoch()),
            {});
}

// Nothing is stored until the recovery ends, because that would overwrite the recovered drafts.
void Drafts::recover(const std::shared_ptr<zk::undo::DraftStore>& files, std::vector<Draft> known) {
    const auto found = guarded(this, [this, key = key_, files](const std::vector<Draft>& drafts) {
        if (key != key_ || store_) return;
        store_ = files;
        restore(drafts);
    });
    store_.reset();
    folder_->post([files, known = std::move(known), found] { found(files->recover(known)); });
}

// A recovery that is in progress was posted after the key had been added, and need not be repeated.
void Drafts::useNewKey() {
    if (!folder_ || !store_) return;
    store();
    recover(std::shared_ptr(store_), current());
}

void Drafts::reportDraftsInMemory() {
    if (!folder_ || storage_ != Storage::LacksKey || folder_->keys().problem().isEmpty()) return;
    Q_EMIT folder_->keys().missing(&session_,
                                   tr("Unsaved edits of secrets and protected values would not survive a "
                                      "crash, nor would a list of pending changes that contains one. They "
                                      "cannot be encrypted, because %1.")
                                       .arg(folder_->keys().problem()));
}

void Drafts::restore(const std::vector<Draft>& drafts) {
    ZnodeEdits& edits = ZnodeEdits::of(session_);
    for (const Draft& draft : drafts) {
        const std::string& path = draft.wanted.path;
        if (draft.kind == Draft::Kind::Text || draft.kind == Draft::Kind::Bytes)
            edits.editOf(path).restore(draft);
        else if (draft.kind == Draft::Kind::Acl)
            edits.setAclDraft(path, {draft.wanted.acl, {draft.base.acl, draft.base.stat}});
        else
            PendingChanges::of(session_).restore(draft);
    }
    refresh();
    if (!drafts.empty()) Q_EMIT recovered(int(drafts.size()));
}

void Drafts::stopStoring() {
    if (folder_ && store_) folder_->post([files = store_] { (void)files->save({}); });
    folder_.clear();
    key_.clear();
    store_.reset();
}

bool Drafts::shouldOutlive(Closing closing) const {
    const bool isOnDisk = folder_ && store_ && storage_ == Storage::Complete;
    return isOnDisk && (closing == Closing::Console || !session_.connected());
}

void Drafts::finishClosing() {
    if (!outlivesTab_) stopStoring();
}

void Drafts::flush() {
    if (delay_.isActive()) store();
}

std::vector<Draft> Drafts::current() const {
    const ZnodeEdits& edits = ZnodeEdits::of(session_);
    std::vector<Draft> drafts = PendingChanges::of(session_).drafts();
    for (const ZnodeEdit* edit : edits.modified())
        drafts.push_back(edit->draft());
    for (const auto& [path, draft] : edits.aclDrafts())
        drafts.push_back({Draft::Kind::Acl,
                          {path, {}, draft.read.acl, draft.read.stat},
                          {path, {}, withHashedPasswords(draft.acl)}});
    return drafts;
}

void Drafts::store() {
    delay_.stop();
    if (!folder_ || !store_) return;

    const auto saved = guarded(this, [this](const zk::Result<void>& result) {
        const Storage before = std::exchange(storage_, Storage::Complete);
        if (result) return;

        storage_ = result.error().code == zk::undo::KeyErrc::Missing ? Storage::LacksKey : Storage::Failed;
        if (storage_ == before) return;
        if (storage_ == Storage::LacksKey) return reportDraftsInMemory();
        Q_EMIT storageFailed(tr("Your unsaved edits could not be stored on disk, so they would not survive a "
                                "crash. Cause: %1")
                                 .arg(fromCore(result.error().sentence())));
    });
    folder_->post([files = store_, drafts = current(), saved] { saved(files->save(drafts)); });
}

} // namespace viv
