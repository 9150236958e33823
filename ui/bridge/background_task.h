// BackgroundTask runs one blocking, cancellable function at a time in the background, such as those in
// tools/inspect, and delivers its progress and result on the GUI thread. Use it on the GUI thread only.
//
//     task_.start([directory](const zk::inspect::OnProgress& report) { return findBursts(*directory, report);
//     },
//                 [this](zk::Result<std::vector<Burst>> bursts) { ... });
#pragma once

#include <QObject>

#include "inspect/progress.h"

#include <memory>
#include <optional>
#include <type_traits>

namespace viv {

class BackgroundTask : public QObject {
    Q_OBJECT

  public:
    explicit BackgroundTask(QObject* parent = nullptr);
    // Cancels the work in progress without waiting for it.
    ~BackgroundTask() override;

    // Cancels the earlier work, and runs `work` once that has returned. `work` takes a
    // zk::inspect::OnProgress and returns a zk::Result. It runs on another thread, so it must capture only
    // values and shared const data. If it throws, the result is an error.
    //
    // `then` receives the result on the GUI thread, and may call start() or destroy the task. It is never
    // called after cancel(), another start() or the destructor, so it needs no check for outdated results.
    template <class Work, class Then>
    void start(Work work, Then then) {
        using Outcome = std::invoke_result_t<Work&, const zk::inspect::OnProgress&>;
        auto outcome = std::make_shared<std::optional<Outcome>>();
        enqueue([outcome, function = std::move(work)](
                    const zk::inspect::OnProgress& report) mutable { outcome->emplace(function(report)); },
                [outcome, receiver = std::move(then)](const zk::Error& thrown) mutable {
                    receiver(outcome->has_value() ? std::move(**outcome) : Outcome(thrown));
                });
    }
    void cancel();

    // Returns true from start() until cancel() or until just before `then` is called.
    bool isRunning() const { return progress_.has_value(); }
    // Returns the latest progress, or nothing if the task is not running. Its stage is empty at first.
    const std::optional<zk::inspect::Progress>& progress() const { return progress_; }

    // Drops a reference on another thread, because destroying a large tree takes a long time.
    static void release(std::shared_ptr<const void> object);
    // Blocks until the background work of all tasks has returned.
    static void waitForAll();

  Q_SIGNALS:
    // Emitted when the task starts, at most ten times per second while it runs, on cancel(), and after
    // `then` has returned.
    void progressChanged();

  private:
    struct Job;
    void enqueue(std::function<void(const zk::inspect::OnProgress&)> work,
                 std::function<void(const zk::Error&)> then);
    void runNext();
    void finish();

    std::shared_ptr<Job> running_, next_; // The first may have been cancelled.
    std::optional<zk::inspect::Progress> progress_;
};

} // namespace viv
