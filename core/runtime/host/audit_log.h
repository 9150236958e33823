// Stores the lines of the audit log in a file, and rotates the file. Every call waits for the disk, so a
// server uses it through an AuditQueue. Use an AuditLog on one thread at a time.
#pragma once

#include "config/config.h"
#include "host/file_identity.h"
#include "server/audit.h"
#include "storage/disk.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace zk::host {

// Returns the user name for the server's own operations. As in Apache ZooKeeper, it is the server's Kerberos
// principal, or else the user who runs the process.
std::string auditUser(const config::ServerConfig& config);

class AuditLog {
  public:
    using Warn = std::function<void(Sentence warning)>;

    // Opens the file, or creates it so that only this user can read it. `disk` must outlive the log. `warn`
    // is called when a rotation deletes old entries. Fails with the disk's error.
    static Result<std::unique_ptr<AuditLog>> open(storage::Disk& disk, const config::ServerConfig& config,
                                                  Warn warn);
    // Logs a failed start, unless started() was called.
    ~AuditLog();

    // Logs serverStart. It fails like append().
    Result<void> started();
    // Logs serverStop, and makes the file durable. It fails like append().
    Result<void> stopped();
    // Passes whole lines to the operating system. After an error, the server must stop serving, and every
    // later call returns that error.
    Result<void> append(std::string_view lines);

  private:
    AuditLog(storage::Disk& disk, const config::ServerConfig& config, Warn warn);
    Result<void> appendOwn(std::string_view operation, server::AuditResult result);
    Result<void> openFile();
    Result<void> write(std::string_view lines);
    Result<void> rotate();
    Result<void> remember(const Result<void>& outcome);

    storage::Disk& disk_;
    const config::Audit options_;
    const std::string path_;
    const Warn warn_;
    std::unique_ptr<storage::File> file_;
    std::optional<FileIdentity> identity_; // The identity of file_. If it is unknown, the next write reopens.
    bool hasStarted_ = false;
    std::optional<Error> failure_;
};

} // namespace zk::host
