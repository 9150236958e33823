#include "ui/changes/models/pending_changes.h"

#include "plan/creation_acl.h"
#include "tree/path.h"
#include "ui/bridge/requests.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/review.h"
#include "ui/changes/models/session_models.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/value/models/acl_model.h"
#include "ui/value/models/value_display.h"
#include "writes/lost_write.h"

#include <algorithm>

namespace viv {

using zk::client::CreateOp;
using zk::client::DeleteOp;
using zk::client::Op;
using zk::client::SetDataOp;

namespace {

std::size_t sizeOf(const Op& op) {
    if (const auto* set = std::get_if<SetDataOp>(&op)) return set->data ? set->data->size() : 0;
    if (const auto* create = std::get_if<CreateOp>(&op)) return create->data ? create->data->size() : 0;
    return 0;
}
} // namespace

PendingChanges::PendingChanges(Session& session, QObject* parent)
    : TableModel(ColumnCount, parent), session_(session) {}

PendingChanges& PendingChanges::of(Session& session) {
    return SessionModels::of(session).pendingChanges();
}

QString PendingChanges::add(Op op, Image before) {
    if (session_.readOnly()) return tr("Pending changes cannot be added on a read-only connection.");
    if (underWay()) return tr("The pending changes are being committed. Try again in a moment.");
    const int same = std::holds_alternative<SetDataOp>(op) ? rowOf(pathOfOp(op)) : -1;
    std::size_t bytes = sizeOf(op);
    for (const Pending& each : all_)
        bytes += sizeOf(each.op);
    if (same >= 0) bytes -= sizeOf(all_[std::size_t(same)].op);
    if (same < 0 && all_.size() >= kAtMost)
        return tr("The limit of %1 pending changes has been reached. Commit or discard them first.")
            .arg(kAtMost);
    if (bytes > kBytesAtMost)
        return tr("The pending changes would exceed the server's request size limit. Commit or discard them "
                  "first.");
    if (same >= 0) {
        all_[std::size_t(same)] = {std::move(op), std::move(before), {}}; // it stands on what was read last
        Q_EMIT dataChanged(index(same, 0), index(same, ColumnCount - 1));
        return {};
    }
    append({std::move(op), std::move(before), {}});
    return {};
}

void PendingChanges::append(Pending pending) {
    const int row = int(all_.size());
    beginInsertRows({}, row, row);
    all_.push_back(std::move(pending));
    endInsertRows();
}

std::vector<zk::undo::Draft> PendingChanges::drafts() const {
    using Kind = zk::undo::Draft::Kind;
    std::vector<zk::undo::Draft> drafts;
    for (const Pending& each : all_) {
        if (const auto* create = std::get_if<CreateOp>(&each.op))
            drafts.push_back({Kind::PendingCreate,
                              each.before.path.empty() ? Image{create->path, {}, {}, {}} : each.before,
                              *create});
        else if (const auto* set = std::get_if<SetDataOp>(&each.op))
            drafts.push_back({Kind::PendingSet, each.before, {set->path, set->data, {}}});
        else
            drafts.push_back({Kind::PendingDelete, each.before, {pathOfOp(each.op), {}, {}}});
    }
    return drafts;
}

void PendingChanges::restore(const zk::undo::Draft& draft) {
    using Kind = zk::undo::Draft::Kind;
    const CreateOp& wanted = draft.wanted;
    Op op = wanted;
    if (draft.kind == Kind::PendingSet) op = SetDataOp{wanted.path, wanted.data, draft.base.stat.version};
    if (draft.kind == Kind::PendingDelete) op = DeleteOp{wanted.path, draft.base.stat.version};

    // The base of a creation is its parent if the ACL is inherited, and otherwise has its own path. Earlier
    // versions stored no base, so the safer case is assumed.
    Image before = draft.base;
    if (draft.kind == Kind::PendingCreate && before.path.empty())
        before.path = zk::tree::parentOf(wanted.path + "0");
    append({std::move(op), std::move(before), {}});
}

int PendingChanges::rowOf(const std::string& path) const {
    const auto found = std::find_if(all_.begin(), all_.end(), [&](const Pending& each) {
        return std::holds_alternative<SetDataOp>(each.op) && pathOfOp(each.op) == path;
    });
    return found == all_.end() ? -1 : int(found - all_.begin());
}

void PendingChanges::remove(int row) {
    if (underWay() || row < 0 || row >= int(all_.size())) return;
    beginRemoveRows({}, row, row);
    all_.erase(all_.begin() + row);
    endRemoveRows();
}

void PendingChanges::clear() {
    if (underWay() || all_.empty()) return;
    beginRemoveRows({}, 0, int(all_.size()) - 1);
    all_.clear();
    endRemoveRows();
}

void PendingChanges::returnToEditor(const std::string& path) {
    const int row = rowOf(path);
    if (row < 0 || underWay()) return;

    ZnodeEdit* const edit = &ZnodeEdits::of(session_).editOf(path);
    const Image base = all_[std::size_t(row)].before;
    edit->restore({zk::undo::Draft::Kind::Text, base, {path, values(row).second, {}}});
    remove(row);

    session_.stat(path, edit, [edit, read = base.stat](const auto& now) {
        if (now && *now && !isSameValue(**now, read)) edit->compare();
    });
}

bool PendingChanges::underWay() const {
    return std::ranges::any_of(SessionModels::of(session_).activeRuns(),
                               [](const PlanRun* run) { return !run->result().plan->transaction.empty(); });
}

void PendingChanges::markAsSent(const plan::Plan& commit) {
    if (commit.transaction.empty()) return; // The plan saves edited values, not the pending changes.

    for (std::size_t at = 0; at < std::min(all_.size(), commit.rows.size()); ++at)
        all_[at].isSent = commit.rows[at].isApplied();
    Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
}

QString PendingChanges::sentText() const {
    if (std::ranges::none_of(all_, &Pending::isSent)) return {};
    return tr("The commit has been sent, and its result is not known yet.");
}

// The user may have entered another password since choosing the ACL of a pending creation.
static std::optional<zk::acts::Failure> authFailureOf(const Op& op, const Session& session) {
    const auto* create = std::get_if<CreateOp>(&op);
    if (create == nullptr) return std::nullopt;

    const QString fault = authEntryFault(create->acl, identitiesOf({}, session.options()));
    if (fault.isEmpty()) return std::nullopt;
    return zk::acts::Failure{zk::acts::OperationType::Create,
                             create->path,
                             {make_error_code(zk::Errc::Malformed), zk::Sentence::data(fault.toStdString())}};
}

ReviewRequest PendingChanges::commitRequest() {
    ReviewRequest request{Review::Kind::Commit, tr("Commit the pending changes to %1"), {}};
    std::vector<plan::TransactionStep> steps;
    std::optional<zk::acts::Failure> failure;
    for (const Pending& each : all_) {
        if (!failure) failure = authFailureOf(each.op, session_);
        steps.push_back({each.op, each.before});
        request.roots.push_back(pathOfOp(each.op));
    }

    request.isSimple = steps.size() == 1;
    if (steps.size() > 1)
        request.notes +=
            tr("A commit writes the selected changes in one transaction, and leaves the others pending.");
    request.produce = [steps, failure](zk::client::Client& client, const auto&, const plan::OnPlan& done) {
        if (failure) return done(*failure);
        plan::planWithCurrentAcls(client, steps, done);
    };
    request.operation = {
        .origin = {Journal::Kind::Commit}, .roots = withoutDescendants(request.roots), .isOneRequest = true};
    request.record = [this](Journal&, const RunResult& result, plan::Steps made) {
        record(result, std::move(made));
    };
    return request;
}

// The plan has a row for each change.
void PendingChanges::record(const RunResult& result, plan::Steps steps) {
    if (!result.errors.empty()) return refuse(result);

    std::vector<std::string> paths;
    for (std::size_t index = 0; index < result.outcomes.size(); ++index) {
        const int row = int(index - paths.size());
        if (result.outcomes[index] != plan::Outcome::Applied || row >= rowCount()) continue;
        paths.push_back(pathAt(row));
        remove(row);
    }

    if (!paths.empty()) enter(paths, std::move(steps));
    Q_EMIT committed(int(paths.size()));
}

void PendingChanges::refuse(const RunResult& result) {
    const auto& [failed, error] = *result.errors.begin();
    const plan::Row& row = result.plan->rows[failed];
    QString problem = failureSentence(plan::operationOf(row), row.path, error);
    if (result.outcomes[failed] == plan::Outcome::Changed && row.action == plan::Action::Change)
        problem = tr("Another client has changed %1. To merge both changes, open it and click “Edit pending "
                     "value”.")
                      .arg(fromUtf8(row.path));

    for (std::size_t at = 0; at < all_.size(); ++at) {
        all_[at].problem = at == failed ? problem : QString();
        all_[at].isSent = false;
    }
    Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
    Q_EMIT refused(result.outcomes[failed] == plan::Outcome::Unknown
                       ? problem
                       : tr("Nothing was written. %1").arg(problem));
}

// A commit is one change in the history. `steps` is empty if a znode could not be read just before it.
void PendingChanges::enter(const std::vector<std::string>& paths, plan::Steps steps) {
    Journal& journal = Journal::of(session_);
    if (steps.empty()) return journal.add({{Journal::Kind::Commit}, withoutDescendants(paths), paths.size()});
    if (paths.size() == 1) return journal.add(zk::undo::changeOf(std::move(steps.front())));

    const std::vector<std::string> roots = zk::undo::topmostPaths(steps);
    journal.add(zk::undo::changeOf({Journal::Kind::Commit}, roots, std::move(steps)));
}

std::pair<zk::Buffer, zk::Buffer> PendingChanges::values(int row) const {
    const Pending& pending = all_[std::size_t(row)];
    if (const auto* set = std::get_if<SetDataOp>(&pending.op)) return {pending.before.bytes, set->data};
    if (const auto* create = std::get_if<CreateOp>(&pending.op)) return {std::string(), create->data};
    return {pending.before.bytes, std::string()};
}

std::string PendingChanges::pathAt(int row) const {
    return pathOfOp(all_[std::size_t(row)].op);
}

QVariant PendingChanges::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || (role != Qt::DisplayRole && role != kCopyRole)) return {};
    const Pending& pending = all_[std::size_t(index.row())];
    const auto* set = std::get_if<SetDataOp>(&pending.op);
    const auto* create = std::get_if<CreateOp>(&pending.op);
    switch (index.column()) {
    case What: return set ? tr("set value") : create ? tr("create") : tr("delete");
    case Path: return fromUtf8(pathOfOp(pending.op));
    case Detail:
        if (role == kCopyRole && (set || create))
            return clipboardText(decoderFor(ZnodeEdits::of(session_).choices())(
                set ? set->data : create->data, pathOfOp(pending.op)));
        if (set)
            return tr("version %1, %2 \u2192 %3")
                .arg(QString::number(set->version),
                     sizeText(qint64(pending.before.bytes.value_or("").size())),
                     sizeText(qint64(set->data.value_or("").size())));
        if (create) return sizeText(qint64(create->data.value_or("").size()));
        return tr("version %1").arg(std::get<DeleteOp>(pending.op).version);
    default: return pending.isSent ? sentText() : pending.problem;
    }
}

QStringList PendingChanges::titles() const {
    return {tr("Change"), tr("Path"), tr("Details"), tr("Problem")};
}

} // namespace viv
