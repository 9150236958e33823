#include "host/audit_queue.h"

#include "net/clock.h"

#include <sstream>

namespace zk::host {

Result<void> AuditQueue::open(storage::Disk& disk, const config::ServerConfig& config) {
    auto opened = AuditLog::open(disk, config, [this](Sentence warning) {
        const std::lock_guard lock(mutex_);
        progress_.warnings.push_back(std::move(warning));
    });
    if (!opened) return opened.error();
    log_ = std::move(*opened);
    return {};
}

Result<void> AuditQueue::stopped() {
    drain();
    return log_->stopped();
}

void AuditQueue::submit(std::string lines) {
    const std::uint64_t earlier = submitted_;
    submitted_ += lines.size();
    {
        // One turn can produce any number of lines, so the limit applies only to the earlier ones.
        const std::lock_guard lock(mutex_);
        if (earlier - progress_.written > kLimitBytes && !progress_.failure) {
            progress_.failure =
                Core::tr("more than %1 MiB are waiting to be written to the audit log; check its disk",
                         kLimitBytes >> 20);
            progressed_();
        }
        unwritten_.push_back(std::move(lines));
    }

    thread_.post([this] { writeNext(); });
}

void AuditQueue::writeNext() {
    std::unique_lock lock(mutex_);
    const std::string& lines = unwritten_.front(); // Appending to a deque does not move its elements.
    lock.unlock();

    writingSince_ = net::now();
    const auto appended = log_->append(lines);
    writingSince_ = kNever;

    lock.lock();
    if (appended) {
        progress_.written += lines.size();
        unwritten_.pop_front();
    } else {
        progress_.failure = appended.error().sentence();
    }
    lock.unlock();

    changed_.notify_all();
    progressed_();
}

std::vector<std::string> AuditQueue::awaitUnwritten(Duration timeout) {
    std::unique_lock lock(mutex_);
    changed_.wait_for(lock, timeout, [this] { return unwritten_.empty() || !progress_.failure.empty(); });

    std::vector<std::string> lines;
    for (const std::string& batch : unwritten_) {
        std::istringstream stream(batch);
        for (std::string line; std::getline(stream, line);)
            lines.push_back(line);
    }
    return lines;
}

Duration AuditQueue::writeAge() const {
    const Instant now = net::now();
    return now - std::min(now, writingSince_.load());
}

AuditQueue::Progress AuditQueue::takeProgress() {
    const std::lock_guard lock(mutex_);
    return {progress_.written, std::exchange(progress_.warnings, {}), progress_.failure};
}

} // namespace zk::host
