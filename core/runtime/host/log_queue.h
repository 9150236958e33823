// LogQueue passes the lines of a text log to a thread that writes them. If that thread is too far behind, new
// lines are dropped, and a warning in their place reports how many. All functions may be called on any
// thread.
#pragma once

#include "host/file_thread.h"
#include "trace/trace.h"

#include <atomic>
#include <chrono>
#include <string>

namespace zk::host {

class LogQueue {
  public:
    struct Line {
        std::chrono::system_clock::time_point time;
        trace::Severity severity = trace::Severity::Info;
        std::string text;
    };
    // Errors may use twice this limit, so that the cause of a crash is not dropped.
    static constexpr std::size_t kLimitBytes = std::size_t{4} << 20;

    // `write` is called on the queue's thread. The destructor waits until every queued line is written.
    explicit LogQueue(std::function<void(const Line&)> write) : write_(std::move(write)) {}

    // Queues a line with the current time. It never waits for `write`.
    void add(trace::Severity severity, std::string text);
    // Waits until the lines that are queued now have been written. Returns false if no line is written for
    // as long as `timeout`.
    bool flush(std::chrono::milliseconds timeout) const;

  private:
    void reportDropped();

    const std::function<void(const Line&)> write_;
    std::atomic<std::size_t> bytes_ = 0, dropped_ = 0;
    std::atomic<std::size_t> queuedLines_ = 0, writtenLines_ = 0; // These count from the start.
    FileThread thread_; // It is last, because its jobs use the other members.
};

} // namespace zk::host
