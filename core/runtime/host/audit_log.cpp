#include "host/audit_log.h"

#include "host/process_status.h"
#include "net/clock.h"

namespace zk::host {

std::string auditUser(const config::ServerConfig& config) {
    if (config.sasl.login && !config.sasl.login->principal.empty()) return config.sasl.login->principal;
    admin::NodeStatus status;
    fillProcessStatus(status);
    return status.environment["user.name"];
}

AuditLog::AuditLog(storage::Disk& disk, const config::ServerConfig& config, Warn warn)
    : disk_(disk), options_(config.audit), path_(config.auditFile()), warn_(std::move(warn)) {}

Result<std::unique_ptr<AuditLog>> AuditLog::open(storage::Disk& disk, const config::ServerConfig& config,
                                                 Warn warn) {
    std::unique_ptr<AuditLog> log(new AuditLog(disk, config, std::move(warn)));
    if (const auto opened = log->remember(log->openFile()); !opened) return opened.error();
    return log;
}

AuditLog::~AuditLog() {
    if (!hasStarted_) (void)appendOwn("serverStart", server::AuditResult::Failure);
}

Result<void> AuditLog::started() {
    hasStarted_ = true;
    return appendOwn("serverStart", server::AuditResult::Success);
}

Result<void> AuditLog::stopped() {
    if (auto done = appendOwn("serverStop", server::AuditResult::Invoked); !done) return done;
    return remember(file_->sync());
}

Result<void> AuditLog::append(std::string_view lines) {
    if (failure_) return *failure_;
    return lines.empty() ? Result<void>() : remember(write(lines));
}

Result<void> AuditLog::appendOwn(std::string_view operation, server::AuditResult result) {
    return append(server::auditServerLine(net::wallNow(), options_.user, operation, result));
}

Result<void> AuditLog::remember(const Result<void>& outcome) {
    if (outcome) return {};
    failure_ = Error{
        outcome.error().code,
        Core::tr("the server cannot run without its audit log (audit.enable=true): %1", outcome.error())};
    return *failure_;
}

Result<void> AuditLog::openFile() {
    file_.reset();
    identity_ = identityOf(path_); // Read first, so that a replacement during this call is noticed later.
    const auto exists = disk_.exists(path_);
    if (!exists) return exists.error();
    auto file = *exists ? disk_.open(path_) : disk_.createPrivate(path_);
    if (!file) return file.error();
    file_ = std::move(*file);
    const auto size = file_->size();
    if (!size) return size.error();
    if (*size == 0) return {};
    // A full disk or a power failure may have left an incomplete line, which must not absorb the next one.
    const auto last = file_->read(*size - 1, 1);
    if (!last) return last.error();
    return *last == "\n" ? Result<void>() : file_->write(*size, "\n");
}

// Another program may have moved, replaced, deleted or emptied the file since the last call.
Result<void> AuditLog::write(std::string_view lines) {
    if (!identity_ || identity_ != identityOf(path_))
        if (auto opened = openFile(); !opened) return opened;
    const auto size = file_->size();
    if (!size) return size.error();
    const std::uint64_t limit = options_.fileSizeLimitKilobytes * 1024;
    if (limit == 0 || *size == 0 || *size + lines.size() <= limit) return file_->write(*size, lines);
    if (auto rotated = rotate(); !rotated) return rotated;
    return file_->write(0, lines);
}

// Only the files below the first unused number are renamed. A rotation that was interrupted therefore costs
// no further file when it is repeated.
Result<void> AuditLog::rotate() {
    const auto name = [&](int number) { return number == 0 ? path_ : path_ + "." + std::to_string(number); };
    int last = 0;
    bool isUsed = true;
    while (isUsed && last < options_.retainCount) {
        const auto exists = disk_.exists(name(++last));
        if (!exists) return exists.error();
        isUsed = *exists;
    }
    if (isUsed)
        warn_(Core::tr("deleting the oldest audit log, %1; to keep more entries, increase audit.retainCount",
                       name(last)));

    file_.reset(); // Windows cannot rename an open file.
    for (int number = last; number > 0; --number)
        if (auto renamed = disk_.rename(name(number - 1), name(number)); !renamed) return renamed;
    return openFile();
}

} // namespace zk::host
