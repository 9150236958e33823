// ServerLog: what a server says, on standard output or in a file that is rotated.
// Another thread writes the lines (see host/log_queue.h), and the destructor waits for it unless it is stuck.
#pragma once

#include "base/result.h"
#include "host/host_signals.h"
#include "trace/trace.h"

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <string>

namespace zk::viv {

inline constexpr std::size_t kLogBytes = 10 * 1024 * 1024; // of a file, before it is rotated
inline constexpr std::size_t kLogFiles = 5;                // old ones that are kept

class ServerLog : public trace::Sink {
  public:
    static constexpr std::chrono::seconds kStallTimeout{2};

    // Errors: io_error where the file cannot be opened.
    static Result<std::unique_ptr<ServerLog>> toFile(const std::string& file);
    static std::unique_ptr<ServerLog> toStandardOutput();
    static std::unique_ptr<ServerLog> toStandardError();
    ~ServerLog() override;

    // Any thread. `prefix` stands before each of the server's sentences.
    void event(const trace::Event& event, const std::string& prefix);
    void event(const trace::Event& event) override;
    void say(trace::Severity severity, const std::string& text);
    // Waits until the lines so far are written. Returns false if the output accepts none for kStallTimeout.
    bool flush() const;
    // Logs the signal that ends the process, and calls `reportState` on SIGQUIT, for as long as the result
    // exists. This log must outlive it.
    [[nodiscard]] std::unique_ptr<host::HostSignals> logSignals(std::function<void()> reportState);

  private:
    struct Impl;
    explicit ServerLog(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> impl_;
    mutable std::atomic<bool> isStalled_ = false; // True if the last flush() has failed.
};

} // namespace zk::viv
