// BackgroundTask runs a blocking function on another thread, and delivers its result on the GUI thread. The
// function must capture only values and shared const data. Use this class on the GUI thread only.
//
// Work that always runs to its end, such as saving a file, needs no object: call run(). An object runs one
// function at a time, reports its progress and can cancel it: call start().
#pragma once

#include <QObject>

#include "inspect/progress.h"

#include <any>
#include <functional>
#include <memory>
#include <optional>
#include <type_traits>

namespace viv {

class BackgroundTask : public QObject {
    Q_OBJECT

  public:
    static constexpr std::size_t kInlineBytes = 256 * 1024; // Processing this many bytes takes a few ms.

    // Runs `work` in the background, and passes its result to `then` unless `receiver` has been destroyed.
    // `work` must not throw. If its input can change in the meantime, `then` must check for that.
    template <class Work, class Then>
    static void run(QObject* receiver, Work work, Then then) {
        run(kInlineBytes + 1, receiver, std::move(work), std::move(then));
    }
    // Like the overload above, but calls both functions at once if `bytes` is at most kInlineBytes.
    template <class Work, class Then>
    static void run(std::size_t bytes, QObject* receiver, Work work, Then then) {
        dispatch(bytes, receiver, std::move(work), [deliver = std::move(then)](std::any&& outcome) mutable {
            deliver(std::any_cast<std::invoke_result_t<Work&>>(std::move(outcome)));
        });
    }

    explicit BackgroundTask(QObject* parent = nullptr);
    // Cancels the work in progress without waiting for it.
    ~BackgroundTask() override;

    // Cancels the earlier work, and runs `work` once that has returned. `work` takes a
    // zk::inspect::OnProgress and returns a zk::Result. If it throws, the result is an error.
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
    // Blocks until all background work has returned.
    static void waitForAll();

  Q_SIGNALS:
    // Emitted when the task starts, at most ten times per second while it runs, on cancel(), and after
    // `then` has returned.
    void progressChanged();

  private:
    struct Job;
    static void dispatch(std::size_t bytes, QObject* receiver, std::function<std::any()> work,
                         std::function<void(std::any&&)> then);
    void enqueue(std::function<void(const zk::inspect::OnProgress&)> work,
                 std::function<void(const zk::Error&)> then);
    void runNext();
    void finish();

    std::shared_ptr<Job> running_, next_; // running_ may be a cancelled job that has not returned yet.
    std::optional<zk::inspect::Progress> progress_;
};

} // namespace viv
