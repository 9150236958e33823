#include "host/audit_queue.h"

#include "net/clock.h"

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
    {
        // One turn can produce any number of lines, so the limit applies only to the earlier ones.
        const std::lock_guard lock(mutex_);
        if (submitted_ - progress_.written > kLimitBytes && !progress_.failure) {
            progress_.failure =
                Core::tr("more than %1 MiB are waiting to be written to the audit log; check its disk",
                         kLimitBytes >> 20);
            progressed_();
        }
    }

    submitted_ += lines.size();
    thread_.post([this, lines = std::move(lines)] { write(lines); });
}

void AuditQueue::write(const std::string& lines) {
    writingSince_ = net::now();
    const auto appended = log_->append(lines);
    writingSince_ = kNever;
    {
        const std::lock_guard lock(mutex_);
        if (appended)
            progress_.written += lines.size();
        else
            progress_.failure = appended.error().sentence();
    }
    progressed_();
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
