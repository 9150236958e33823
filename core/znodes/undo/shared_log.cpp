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

// The plan is written in parts, so that its values are not held in memory a second time.
static Result<void> writeSelectedRows(OperationLog& log, const plan::Plan& plan) {
    constexpr std::size_t kPartBytes = std::size_t{1} << 20;
    const Secrecy secrecy = confidentialIf(std::ranges::any_of(plan.rows, writesConfidentialData));

    plan::WantedZnodes part;
    std::size_t partBytes = 0;
    for (const plan::Row& row : plan.rows) {
        if (!row.isApplied()) continue;
        part.push_back(plan::intentOf(row));
        partBytes += sizeof(plan::Wanted) + row.path.size() + (row.value() ? row.value()->size() : 0);
        if (partBytes < kPartBytes) continue;

        if (auto added = log.add(Intents{std::exchange(part, {}), false}, secrecy); !added) return added;
        partBytes = 0;
    }
    return log.add(Intents{std::move(part)}, secrecy);
}

SharedLog::SharedLog(ChangeHistory history, Operation operation, std::shared_ptr<const plan::Plan> plan,
                     std::function<void(const Error&)> failed)
    : history_(std::move(history)), operation_(std::move(operation)), plan_(std::move(plan)),
      failed_(std::move(failed)) {}

void SharedLog::start() {
    const std::lock_guard lock(mutex_);
    startLocked();
}

void SharedLog::announce(const LogRecord& record) {
    const std::lock_guard lock(mutex_);
    startLocked();
    if (!log_) return;

    if (history_.keys()->has()) writePlanLocked();
    check(log_->add(record, confidentialIf(isConfidential(record))));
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
    if (!plan_) return;

    const Result<void> written = writeSelectedRows(*log_, *plan_);
    if (written || written.error().code != KeyErrc::Missing) plan_.reset();
    check(written);
}

void SharedLog::check(const Result<void>& result) {
    if (result || result.error().code == KeyErrc::Missing) return;
    if (failed_) std::exchange(failed_, nullptr)(result.error());
}

} // namespace zk::undo
