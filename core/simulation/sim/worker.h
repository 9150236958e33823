// Worker is a thread that runs posted functions in order.
#pragma once

#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>

namespace zk::sim {

class Worker {
  public:
    Worker() : thread_([this] { run(); }) {}
    ~Worker() { finish(); }

    // May be called on any thread. Work posted after finish() never runs.
    void post(std::function<void()> work) {
        {
            const std::lock_guard lock(mutex_);
            if (finished_) return;
            work_.push_back(std::move(work));
        }
        posted_.notify_one();
    }

    // Runs the remaining work and joins the thread. Must not be called on the worker thread.
    void finish() {
        {
            const std::lock_guard lock(mutex_);
            finished_ = true;
        }
        posted_.notify_one();
        if (thread_.joinable()) thread_.join();
    }

  private:
    void run() {
        std::unique_lock lock(mutex_);
        for (;;) {
            posted_.wait(lock, [this] { return finished_ || !work_.empty(); });
            if (work_.empty()) return;
            std::function<void()> work = std::move(work_.front());
            work_.pop_front();
            lock.unlock();
            work();
            work = nullptr; // Destroyed without the lock, because its destructor may call post().
            lock.lock();
        }
    }

    std::mutex mutex_;
    std::condition_variable posted_;
    std::deque<std::function<void()>> work_;
    bool finished_ = false;
    std::thread thread_; // Declared last, because it uses all the other members.
};

} // namespace zk::sim
