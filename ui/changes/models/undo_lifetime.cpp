#include "ui/changes/models/undo_lifetime.h"

#include "ui/changes/models/journal.h"
#include "undo/confidential.h"

namespace viv {

void UndoLifetime::examine(Session& session, const zk::plan::Plan& plan) {
    using zk::plan::Parts;
    const Journal& journal = Journal::of(session);
    const bool storesUndo =
        journal.folder() != nullptr && !plan.isForFolder && plan.summary.undoBytes <= journal.budget();
    if (!storesUndo || check_->keys) return;
    const QPointer<EncryptionKeys> keys = &journal.folder()->keys();
    if (keys->ring()->has()) return;

    std::vector<bool>& covered = check_->coveredRows[&plan];
    covered.resize(plan.rows.size());
    std::vector<std::string> paths;
    paths.reserve(plan.rows.size());
    Parts parts = Parts::Acl;
    for (std::size_t index = 0; index < plan.rows.size(); ++index) {
        const zk::plan::Row& row = plan.rows[index];
        if (covered[index] || !row.isApplied() || row.action == zk::plan::Action::Create) continue;
        covered[index] = true;
        paths.push_back(row.path);
        if (row.goal != zk::plan::Goal::SetAcl) parts = Parts::ValueAndAcl;
    }
    if (paths.empty()) return;

    ++check_->unfinishedReads;
    const auto done = guarded(check_.get(), [this, keys](const zk::Result<bool>& found) {
        if (!found) return;
        --check_->unfinishedReads;
        if (*found && keys) requestKey(*keys);
        Q_EMIT changed();
    });
    session.use([paths = std::move(paths), parts, isCancelled = check_->isCancelled,
                 done](zk::client::Client& client) {
        zk::undo::findConfidential(client, paths, parts, [isCancelled] { return isCancelled->load(); }, done);
    });
}

void UndoLifetime::requestKey(EncryptionKeys& keys) {
    check_->keys = &keys;
    connect(&keys, &EncryptionKeys::added, this, &UndoLifetime::changed, Qt::UniqueConnection);
    connect(&keys, &EncryptionKeys::failed, this, &UndoLifetime::changed, Qt::UniqueConnection);
    keys.request();
}

void UndoLifetime::clear() {
    *check_->isCancelled = true;
    check_ = std::make_unique<Check>();
}

QString UndoLifetime::promise() const {
    const EncryptionKeys* const keys = check_->keys;
    if (keys != nullptr && !keys->problem().isEmpty())
        return tr("You can undo this. Without a keychain, secrets and protected values can be restored only "
                  "until the connection is closed.");

    const bool isCertain = keys != nullptr ? keys->ring()->has() : check_->unfinishedReads == 0;
    return isCertain ? tr("You can undo this.") : tr("You can undo this while the connection is open.");
}

} // namespace viv
