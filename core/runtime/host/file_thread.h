// FileThread runs file operations in order on a thread of its own, so that a hung volume does not block the
// thread that requests them. Its users limit how much they queue. All functions may be called on any thread.
#pragma once

#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>

namespace zk::host {

class FileThread {
  public:
    FileThread();
    // Waits until all jobs have run.
    ~FileThread();

    // Queues a job, which must not throw.
    void post(std::function<void()> job);
    // Waits until all jobs have run.
    void drain();

  private:
    void run();

    std::mutex mutex_;
    std::condition_variable changed_;
    std::deque<std::function<void()>> jobs_; // The first one is removed when it has run.
    bool ending_ = false;
    std::thread thread_; // It is last, because it uses the other members.
};

} // namespace zk::host
