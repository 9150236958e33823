#include "host/log_queue.h"

#include <utility>

namespace zk::host {

namespace {

constexpr std::size_t kQueuedLineOverhead = 128; // The memory of a queued line, apart from its text.

} // namespace

void LogQueue::add(trace::Severity severity, std::string text) {
    if (bytes_ >= (severity == trace::Severity::Error ? 2 * kLimitBytes : kLimitBytes)) {
        if (dropped_++ > 0) return;
        bytes_ += kQueuedLineOverhead;
        ++queuedLines_;
        return thread_.post([this] { reportDropped(); });
    }

    bytes_ += kQueuedLineOverhead + text.size();
    ++queuedLines_;
    thread_.post([this, line = Line{std::chrono::system_clock::now(), severity, std::move(text)}] {
        write_(line);
        bytes_ -= kQueuedLineOverhead + line.text.size();
        ++writtenLines_;
    });
}

void LogQueue::reportDropped() {
    const Sentence warning =
        Core::tr("dropped %1 log {line|lines}, because the log could not be written fast enough",
                 dropped_.exchange(0));
    write_({std::chrono::system_clock::now(), trace::Severity::Warning, warning.english()});
    bytes_ -= kQueuedLineOverhead;
    ++writtenLines_;
}

bool LogQueue::flush(std::chrono::milliseconds timeout) const {
    const std::size_t wanted = queuedLines_;
    std::size_t seen = writtenLines_;
    auto deadline = std::chrono::steady_clock::now() + timeout;
    while (seen < wanted) {
        if (std::chrono::steady_clock::now() >= deadline) return false;
        std::this_thread::sleep_for(std::chrono::milliseconds(1));

        const std::size_t written = writtenLines_;
        if (std::exchange(seen, written) != written) deadline = std::chrono::steady_clock::now() + timeout;
    }
    return true;
}

} // namespace zk::host
