// SharedLog lets two threads use an OperationLog: one starts and finishes it in the background, while the
// client's thread announces changes. Whichever comes first creates the log.
//
// The constructor does not touch the disk. All other calls block, and may be made on any thread.
#pragma once

#include "plan/plan.h"
#include "undo/operation.h"

#include <mutex>

namespace zk::undo {

class SharedLog {
  public:
    // The log records the selected rows of `plan`, which may be null. `failed` is called once if the log
    // cannot be written. The operation continues in that case, but it cannot be fully recovered after a
    // crash. A missing key is not reported as a failure, because the log records what it omits.
    SharedLog(ChangeHistory history, Operation operation, std::shared_ptr<const plan::Plan> plan,
              std::function<void(const Error&)> failed);

    // Creates the log, unless that has been done.
    void start();
    // Appends a record, before the request that it describes is sent.
    void announce(const LogRecord& record);
    // Deletes the log. If the object is destroyed without this call, the operation counts as interrupted.
    void finish();

  private:
    void startLocked();
    void writePlanLocked();
    void check(const Result<void>& result);

    std::mutex mutex_;
    const ChangeHistory history_;
    const Operation operation_;
    std::shared_ptr<const plan::Plan> plan_; // It is kept until it has been logged, which may need a key.
    std::function<void(const Error&)> failed_;
    std::unique_ptr<OperationLog> log_;
    bool started_ = false;
};

} // namespace zk::undo
