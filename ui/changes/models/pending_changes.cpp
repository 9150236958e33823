#include "ui/changes/models/pending_changes.h"

#include "acts/lost_write.h"
#include "ui/bridge/requests.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/value/models/value_display.h"

#include <algorithm>

namespace viv {

using zk::client::CheckOp;
using zk::client::CreateOp;
using zk::client::DeleteOp;
using zk::client::Op;
using zk::client::OpOutcome;
using zk::client::SetDataOp;
using zk::jute::ErrorCode;

namespace {

std::size_t sizeOf(const Op& op) {
    if (const auto* set = std::get_if<SetDataOp>(&op)) return set->data ? set->data->size() : 0;
    if (const auto* create = std::get_if<CreateOp>(&op)) return create->data ? create->data->size() : 0;
    return 0;
}
// By itself, and not because another one did.
bool hasFailed(const OpOutcome& outcome) {
    return outcome.err != ErrorCode::Ok && outcome.err != ErrorCode::RuntimeInconsistency;
}

} // namespace

PendingChanges::PendingChanges(Session& session) : TableModel(ColumnCount, &session), session_(session) {}

PendingChanges& PendingChanges::of(Session& session) {
    auto* there = session.findChild<PendingChanges*>(QString(), Qt::FindDirectChildrenOnly);
    return there != nullptr ? *there : *new PendingChanges(session);
}

QString PendingChanges::add(Op op, Image before) {
    if (session_.readOnly()) return tr("Pending changes cannot be added on a read-only connection.");
    if (underWay_) return tr("The pending changes are being committed. Try again in a moment.");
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
            drafts.push_back({Kind::PendingCreate, {}, *create});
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
    append({std::move(op), draft.base, {}});
}

int PendingChanges::rowOf(const std::string& path) const {
    const auto found = std::find_if(all_.begin(), all_.end(), [&](const Pending& each) {
        return std::holds_alternative<SetDataOp>(each.op) && pathOfOp(each.op) == path;
    });
    return found == all_.end() ? -1 : int(found - all_.begin());
}

void PendingChanges::remove(int row) {
    if (underWay_ || row < 0 || row >= int(all_.size())) return;
    beginRemoveRows({}, row, row);
    all_.erase(all_.begin() + row);
    endRemoveRows();
}

void PendingChanges::clear() {
    if (underWay_ || all_.empty()) return;
    beginRemoveRows({}, 0, int(all_.size()) - 1);
    all_.clear();
    endRemoveRows();
}

void PendingChanges::commit() {
    if (underWay_ || all_.empty()) return;
    underWay_ = true;
    std::vector<Op> ops;
    std::vector<zk::Zxid> czxids; // of the znodes that they stand on
    for (const Pending& each : all_) {
        ops.push_back(each.op);
        czxids.push_back(each.before.stat.czxid);
    }
    const auto before = std::make_shared<std::map<std::size_t, Image>>();
    const auto back = guarded(this, [this, before](const auto& result) { answered(result, *before); });
    session_.write([=](zk::client::Client& client) {
        const auto seen = std::make_shared<std::vector<OpOutcome>>(ops.size());
        for (std::size_t at = 0; at < ops.size(); ++at) {
            if (std::holds_alternative<CreateOp>(ops[at])) continue;
            checkSame(client, pathOfOp(ops[at]), czxids[at], [seen, at](const zk::Result<void>& same) {
                if (!same) (*seen)[at].err = zk::client::toErrorCode(same.error());
            });
            // What is about to go is read once more: its ACL may have been changed since.
            if (const auto* gone = std::get_if<DeleteOp>(&ops[at]))
                readBefore(client, {.path = gone->path, .version = gone->version, .czxid = czxids[at]},
                           [before, at](const zk::Result<Image>& image) {
                               if (image) before->emplace(at, *image);
                           });
        }
        // Answers come in the order of the requests: with this one, all of those have come.
        client.sync("/", [=, &client](const zk::Result<void>& synced) {
            if (!synced) return back(zk::Result<std::vector<OpOutcome>>(synced.error()));
            if (std::any_of(seen->begin(), seen->end(), hasFailed))
                return back(zk::Result<std::vector<OpOutcome>>(*seen));
            client.multi(ops, back);
        });
    });
}

void PendingChanges::answered(const zk::Result<std::vector<OpOutcome>>& result,
                              const std::map<std::size_t, Image>& before) {
    underWay_ = false;
    if (!result)
        return Q_EMIT refused(failureSentence(
            tr("Nothing was written."), {OperationType::Write, pathOfOp(all_.front().op), result.error()}));
    const auto failed = std::find_if(result->begin(), result->end(), hasFailed);
    if (failed == result->end()) {
        for (std::size_t i = 0; i < all_.size(); ++i)
            enter(all_[i], (*result)[i], before.contains(i) ? Images{before.at(i)} : Images());
        const int count = int(all_.size());
        clear();
        return Q_EMIT committed(count);
    }
    const std::size_t at = std::size_t(failed - result->begin());
    for (Pending& each : all_)
        each.problem.clear();
    const Op& op = all_[at].op;
    const OperationType operationType = std::holds_alternative<CreateOp>(op)   ? OperationType::Create
                                        : std::holds_alternative<DeleteOp>(op) ? OperationType::Delete
                                                                               : OperationType::Write;
    all_[at].problem =
        failureSentence(operationType, pathOfOp(op), zk::Error{zk::client::toErrorCode(failed->err), {}});
    Q_EMIT dataChanged(index(0, 0), index(int(all_.size()) - 1, ColumnCount - 1));
    Q_EMIT refused(tr("Nothing was written. %1").arg(all_[at].problem));
}

void PendingChanges::enter(const Pending& pending, const OpOutcome& outcome, Images before) {
    Journal& journal = Journal::of(session_);
    if (std::holds_alternative<SetDataOp>(pending.op)) {
        zk::jute::Stat after = outcome.stat;
        journal.wrote(pathOfOp(pending.op), pending.before.bytes, after);
    } else if (std::holds_alternative<CreateOp>(pending.op))
        journal.created(outcome.path, outcome.stat);
    else
        journal.deleted({pathOfOp(pending.op)}, 1, std::move(before));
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

std::vector<Op> PendingChanges::ops() const {
    std::vector<Op> ops;
    for (const Pending& each : all_)
        ops.push_back(each.op);
    return ops;
}

Images PendingChanges::going() const {
    Images going;
    for (const Pending& each : all_)
        if (std::holds_alternative<DeleteOp>(each.op)) going.push_back(each.before);
    return going;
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
    default: return pending.problem;
    }
}

QStringList PendingChanges::titles() const {
    return {tr("Change"), tr("Path"), tr("Details"), tr("Problem")};
}

} // namespace viv
