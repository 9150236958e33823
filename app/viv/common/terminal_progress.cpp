#include "viv/common/terminal_progress.h"

#include "viv/common/terminal.h"

#include <fmt/format.h>

#include <iostream>
#include <utility>

namespace zk::viv {

TerminalProgress::TerminalProgress(std::ostream& terminal, std::function<std::string()> describe)
    : terminal_(terminal), thread_(&TerminalProgress::keepDrawing, this, std::move(describe)) {}

TerminalProgress::~TerminalProgress() {
    std::unique_lock lock(mutex_);
    hasEnded_ = true;
    draw({});
    lock.unlock();

    ended_.notify_one();
    thread_.join();
}

void TerminalProgress::show(const std::string& line) {
    const std::lock_guard lock(mutex_);
    hasOwnLine_ = !line.empty();
    draw(line);
}

bool TerminalProgress::suspendFor(const std::function<bool()>& ask) {
    std::unique_lock lock(mutex_);
    isSuspended_ = true;
    draw({});
    lock.unlock();

    const bool answer = ask();
    lock.lock();
    isSuspended_ = false;
    return answer;
}

void TerminalProgress::draw(const std::string& line) {
    const std::size_t previous = std::exchange(width_, line.size());
    if (previous + width_ > 0) terminal_ << fmt::format("\r{:<{}}\r", line, previous) << std::flush;
}

void TerminalProgress::keepDrawing(const std::function<std::string()>& describe) {
    std::unique_lock lock(mutex_);
    for (auto pause = kDelay; !ended_.wait_for(lock, pause, [this] { return hasEnded_; }); pause = kInterval)
        if (!isSuspended_ && !hasOwnLine_) draw(describe());
}

std::unique_ptr<TerminalProgress> progressOnTerminal(std::function<std::string()> describe) {
    return terminals().err ? std::make_unique<TerminalProgress>(std::cerr, std::move(describe)) : nullptr;
}

std::unique_ptr<TerminalProgress> elapsedTimeOnTerminal(std::string activity) {
    using Clock = std::chrono::steady_clock;
    return progressOnTerminal([activity = std::move(activity), start = Clock::now()] {
        return fmt::format("{} ({} s)", activity, (Clock::now() - start) / std::chrono::seconds(1));
    });
}

} // namespace zk::viv
