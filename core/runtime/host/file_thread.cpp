#include "host/file_thread.h"

namespace zk::host {

FileThread::FileThread() : thread_([this] { run(); }) {}

FileThread::~FileThread() {
    {
        const std::lock_guard lock(mutex_);
        ending_ = true;
    }
    changed_.notify_all();
    thread_.join();
}

void FileThread::post(std::function<void()> job) {
    {
        const std::lock_guard lock(mutex_);
        jobs_.push_back(std::move(job));
    }
    changed_.notify_all();
}

void FileThread::drain() {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return jobs_.empty(); });
}

void FileThread::run() {
    std::unique_lock lock(mutex_);
    for (;;) {
        changed_.wait(lock, [this] { return ending_ || !jobs_.empty(); });
        if (jobs_.empty()) return;

        const std::function<void()> job = std::move(jobs_.front());
        lock.unlock();
        job();
        lock.lock();

        jobs_.pop_front();
        if (jobs_.empty()) changed_.notify_all();
    }
}

} // namespace zk::host
