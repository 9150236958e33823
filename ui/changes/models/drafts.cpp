#include "ui/changes/models/drafts.h"

#include "ui/bridge/text.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/changes/models/session_models.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/value/models/acl_model.h"

namespace viv {

using zk::undo::Draft;

Drafts::Drafts(Session& session, QObject* parent) : TableModel(ColumnCount, parent), session_(session) {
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
    std::vector<Row> rows;
    for (const ZnodeEdit* edit : edits.modified())
        rows.push_back({edit->path(), false});
    for (const auto& [path, draft] : edits.aclDrafts())
        rows.push_back({path, true});
    if (rows == rows_) return;
    beginResetModel();
    rows_ = std::move(rows);
    endResetModel();
}

std::set<std::string> Drafts::paths() const {
    std::set<std::string> paths;
    for (const Row& row : rows_)
        paths.insert(row.path);
    return paths;
}

void Drafts::discard(const Row& row) {
    ZnodeEdits& edits = ZnodeEdits::of(session_);
    const std::string path = row.path; // Discarding removes the row.
    if (row.isAcl) return edits.discardAclDraft(path);
    edits.editOf(path).discard();
}

QVariant Drafts::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || role != Qt::DisplayRole) return {};
    if (index.column() == Path) return fromUtf8(at(index.row()).path);
    return at(index.row()).isAcl ? tr("ACL") : tr("Value");
}

void Drafts::storeIn(HistoryFolder& folder, const std::string& key) {
    if (folder_ == &folder && key_ == key) return;
    stopStoring();
    folder_ = &folder;
    key_ = key;
    const auto files = std::make_shared<zk::undo::DraftStore>(zk::undo::ChangeHistory(folder.path(), key),
                                                              QDateTime::currentMSecsSinceEpoch());
    const auto found = guarded(this, [this, key, files](const std::vector<Draft>& drafts) {
        if (key != key_ || store_) return;
        store_ = files;
        restore(drafts);
    });
    folder.post([files, found] { found(files->recover()); });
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

bool Drafts::shouldOutliveTab() const {
    return folder_ && store_ && !failed_ && !session_.connected();
}

void Drafts::finishClosing() {
    if (!outlivesTab_) stopStoring();
}

void Drafts::flush() {
    if (delay_.isActive()) store();
}

void Drafts::store() {
    delay_.stop();
    if (!folder_ || !store_) return;

    const ZnodeEdits& edits = ZnodeEdits::of(session_);
    std::vector<Draft> drafts = PendingChanges::of(session_).drafts();
    for (const ZnodeEdit* edit : edits.modified())
        drafts.push_back(edit->draft());
    for (const auto& [path, draft] : edits.aclDrafts())
        drafts.push_back({Draft::Kind::Acl,
                          {path, {}, draft.read.acl, draft.read.stat},
                          {path, {}, withHashedPasswords(draft.acl)}});

    const auto saved = guarded(this, [this](const zk::Result<void>& result) {
        if (std::exchange(failed_, !result) || result) return;
        Q_EMIT storageFailed(tr("Your unsaved edits could not be stored on disk, so they would not survive a "
                                "crash. Cause: %1")
                                 .arg(fromCore(result.error().sentence())));
    });
    folder_->post([files = store_, drafts = std::move(drafts), saved] { saved(files->save(drafts)); });
}

} // namespace viv
