#include "undo/shared_log.h"

#include "plan/plan.h"
#include "plan/undo_record.h"

#include <algorithm>

namespace zk::undo {

static Result<void> writeSelectedRows(OperationLog& log, const plan::Plan& plan) {
    std::vector<writes::Revision> seen;
    for (const plan::Row& each : plan.rows)
        if (each.isApplied()) seen.push_back(each.seen.revision);

    auto row = plan.rows.begin();
    const auto nextIntent = [&] {
        row = std::ranges::find_if(row, plan.rows.end(), &plan::Row::isApplied);
        return plan::intentOf(*row++);
    };
    return log.plan(seen.size(), nextIntent, seen);
}

SharedLog::SharedLog(ChangeHistory history, Operation operation, std::shared_ptr<const plan::Plan> plan,
                     std::function<void(const Error&)> failed)
    : history_(std::move(history)), operation_(std::move(operation)),
      writePlan_([rows = std::move(plan)](OperationLog& log) { return writeSelectedRows(log, *rows); }),
      failed_(std::move(failed)) {}

SharedLog::SharedLog(ChangeHistory history, Operation operation, acts::Image wanted,
                     std::function<void(const Error&)> failed)
    : history_(std::move(history)), operation_(std::move(operation)),
      writePlan_(
          [image = std::move(wanted)](OperationLog& log) { return log.plan(1, [&] { return image; }); }),
      failed_(std::move(failed)) {}

void SharedLog::start() {
    const std::lock_guard lock(mutex_);
    startLocked();
}

void SharedLog::announce(const acts::Image& before) {
    const std::lock_guard lock(mutex_);
    startLocked();
    if (log_) check(log_->announce(before));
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
    check(std::exchange(writePlan_, nullptr)(*log_));
}

void SharedLog::check(const Result<void>& result) {
    if (!result && failed_) std::exchange(failed_, nullptr)(result.error());
}

} // namespace zk::undo
