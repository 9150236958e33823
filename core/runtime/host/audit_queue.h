// AuditQueue writes a server's audit log on a thread of its own, and keeps each line until it is written.
// Positions count the bytes that have been submitted, so that the server can hold a response until its line
// has been written.
// Call all functions on the server's thread.
#pragma once

#include "host/audit_log.h"
#include "host/file_thread.h"

#include <atomic>
#include <condition_variable>
#include <deque>
#include <vector>

namespace zk::host {

class AuditQueue {
  public:
    // If more than this is waiting, the server must stop serving.
    static constexpr std::uint64_t kLimitBytes = std::uint64_t{64} << 20;

    struct Progress {
        std::uint64_t written = 0;      // The lines before this position are in the file.
        std::vector<Sentence> warnings; // Those that have arisen since the last call.
        Sentence failure;               // If it is set, the server must stop serving.
    };

    // `progressed` is called on any thread when takeProgress() has news.
    explicit AuditQueue(std::function<void()> progressed) : progressed_(std::move(progressed)) {}

    // These wait for the file, and fail like the functions of AuditLog. Call open() first.
    Result<void> open(storage::Disk& disk, const config::ServerConfig& config);
    Result<void> started() { return log_->started(); }
    Result<void> stopped();

    // Queues whole lines.
    void submit(std::string lines);
    // Returns the position after the last submitted line.
    std::uint64_t submitted() const { return submitted_; }
    Progress takeProgress();
    // Returns how long the current write has been in progress, or 0 if the log is idle.
    Duration writeAge() const;
    // Waits until every submitted line has been written, or the log has failed.
    void drain() { thread_.drain(); }
    // Waits like drain(), but at most for `timeout`. Returns the lines that are still not written, without
    // their line breaks. They remain queued.
    std::vector<std::string> awaitUnwritten(Duration timeout);

  private:
    void writeNext();

    const std::function<void()> progressed_;
    std::uint64_t submitted_ = 0;
    std::mutex mutex_; // It guards progress_ and unwritten_.
    std::condition_variable changed_;
    Progress progress_;
    std::deque<std::string> unwritten_; // Each element has the lines of one call of submit().
    std::atomic<Instant> writingSince_ = kNever;
    std::unique_ptr<AuditLog> log_;
    FileThread thread_; // It is last, because its jobs use the other members.
};

} // namespace zk::host
