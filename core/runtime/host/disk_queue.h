// DiskQueue: one server's disk thread. Batches are carried out in order; while one is under way with its one
// sync, the next ones gather and become one batch with one sync again.
//
// Routine snapshots and purges run on a second thread, so that a slow snapshot disk does not hold up the log.
// A batch that truncates the log or stores a leader's snapshot first waits until that thread is idle.
#pragma once

#include "net/wait_awake.h"
#include "server/background_duties.h"
#include "storage/store.h"

#include <atomic>
#include <condition_variable>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <thread>
#include <vector>

namespace zk::host {

class DiskQueue {
  public:
    // One gathered batch that is durable, or has failed: which batches, and what came of them.
    struct Done {
        std::vector<std::uint64_t> batches; // Empty for the work of the snapshot thread.
        server::Performed performed; // of the last of them
    };
    // `finished` is called on either thread, each time that takeDone() has something new.
    DiskQueue(std::unique_ptr<storage::Store> store, config::ServerConfig config,
              std::function<void()> finished);
    // Abandons what has not begun and waits for what is under way.
    ~DiskQueue();

    void submit(std::uint64_t batch, std::vector<server::StoreDuty> duties);
    // What was carried out since the last call, in order.
    std::vector<Done> takeDone();
    // Waits until everything submitted is durable (or has failed).
    void drain();
    // Returns how long the snapshot thread has been working on its current write, or 0 if it is idle.
    Duration backgroundWriteAge() const;

  private:
    struct Batch {
        std::uint64_t number = 0;
        std::vector<server::StoreDuty> duties;
    };
    void run();
    void runSnapshots();
    // Removes and returns the duties for the snapshot thread. If the batch needs the whole store, it instead
    // waits until that thread is idle, and returns none.
    std::vector<server::StoreDuty> takeBackground(std::vector<server::StoreDuty>& duties);
    // Takes what has gathered, up to and with a batch that truncates the log. Precondition: the lock is held.
    std::vector<Batch> gather();

    std::unique_ptr<storage::Store> store_;
    const config::ServerConfig config_;
    const std::function<void()> finished_;
    std::mutex mutex_;
    std::condition_variable changed_;
    std::vector<Batch> waiting_;
    std::vector<Done> done_;
    bool busy_ = false, ending_ = false;
    std::deque<std::vector<server::StoreDuty>> background_; // The first one is removed when it is done.
    std::condition_variable backgroundChanged_;
    std::atomic<Instant> backgroundSince_ = kNever;
    server::BatchClassifier classifier_; // Only the log's thread uses it.
    std::atomic<bool> more_ = false; // there is something to do
    net::WaitAwake awake_;           // the disk thread's, as is the next
    net::Promptness next_{net::kNextAwake}; // of a batch behind the last
    std::thread snapshotThread_;            // Started when it is first needed.
    std::thread thread_;                    // last: it uses all of the above
};

} // namespace zk::host
