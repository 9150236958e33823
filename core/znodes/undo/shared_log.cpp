#include "undo/shared_log.h"

#include "plan/plan.h"
#include "plan/undo_record.h"
#include "undo/confidential.h"

#include <algorithm>

namespace zk::undo {

// A value that is copied from a protected znode stays confidential, even if its destination is open.
static bool writesConfidentialData(const plan::Row& row) {
    if (!row.isApplied()) return false;
    if (row.action == plan::Action::Delete) return hasSecret(row.path);

    const bool hasProtectedSource = row.sourceAcl != nullptr && !acts::letsEveryoneRead(*row.sourceAcl);
    if (hasProtectedSource && row.value() && !row.value()->empty()) return true;
    return isConfidential(row.path, row.value(), row.acl != nullptr ? *row.acl : plan::Acl());
}

static Result<void> writeSelectedRows(OperationLog& log, const plan::Plan& plan) {
    std::vector<writes::Revision> seen;
    for (const plan::Row& each : plan.rows)
        if (each.isApplied()) seen.push_back(each.seen.revision);

    auto row = plan.rows.begin();
    const auto nextIntent = [&] {
        row = std::ranges::find_if(row, plan.rows.end(), &plan::Row::isApplied);
        return plan::intentOf(*row++);
    };
    const Secrecy secrecy = confidentialIf(std::ranges::any_of(plan.rows, writesConfidentialData));
    return log.plan(secrecy, seen.size(), nextIntent, seen);
}

SharedLog::SharedLog(ChangeHistory history, Operation operation, std::shared_ptr<const plan::Plan> plan,
                     std::function<void(const Error&)> failed)
    : history_(std::move(history)), operation_(std::move(operation)),
      writePlan_([rows = std::move(plan)](OperationLog& log) { return writeSelectedRows(log, *rows); }),
      failed_(std::move(failed)) {}

SharedLog::SharedLog(ChangeHistory history, Operation operation, const acts::Image& before,
                     acts::Image wanted, std::function<void(const Error&)> failed)
    : history_(std::move(history)), operation_(std::move(operation)), failed_(std::move(failed)) {
    const std::vector<jute::Acl>& acl = wanted.acl.empty() ? before.acl : wanted.acl;
    const Secrecy secrecy = confidentialIf(isConfidential(wanted.path, wanted.bytes, acl));
    writePlan_ = [secrecy, image = std::move(wanted)](OperationLog& log) {
        return log.plan(secrecy, 1, [&] { return image; });
    };
}

void SharedLog::start() {
    const std::lock_guard lock(mutex_);
    startLocked();
}

void SharedLog::announce(const acts::Image& before) {
    const std::lock_guard lock(mutex_);
    startLocked();
    if (!log_) return;

    if (writePlan_ && history_.keys()->has()) writePlanLocked();
    check(log_->announce(before));
}

void SharedLog::finish() {
    const std::lock_guard lock(mutex_);
    started_ = true;
    if (log_) log_->finish();
    log_.reset();
}

void SharedLog::startLocked() {
    if (std::exchange(started_, true)) return;
    auto log = OperationLog::begin(history_, operation_);
    if (!log) return check(log.error());

    log_ = std::move(*log);
    writePlanLocked();
}

void SharedLog::writePlanLocked() {
    const Result<void> written = writePlan_(*log_);
    if (written || written.error().code != KeyErrc::Missing) writePlan_ = nullptr;
    check(written);
}

void SharedLog::check(const Result<void>& result) {
    if (result || result.error().code == KeyErrc::Missing) return;
    if (failed_) std::exchange(failed_, nullptr)(result.error());
}

} // namespace zk::undo
