// The write-ahead log of one operation. Before a znode is changed, its previous state is appended to the log.
// If the process ends before the result is known, the log remains, and undo/recovery.h finds out what was
// done.
//
// A log is a folder within the connection's history, which its process keeps locked. All calls block. Use
// each object on one thread at a time.
#pragma once

#include "undo/history.h"
#include "undo/record_file.h"
#include "undo/records.h"

namespace zk::undo {

inline constexpr std::string_view kOperationSuffix = ".operation", kLogName = "/log";

class OperationLog {
  public:
    // Starts the log of a new operation.
    static Result<std::unique_ptr<OperationLog>> begin(const ChangeHistory& history, Operation operation);
    // Locks and returns the log of the newest operation whose process has ended, or null if there is none.
    // An older one must not be rolled back while the newer one's changes are unknown. It skips the logs that
    // cannot be decrypted.
    static std::unique_ptr<OperationLog> takeInterrupted(const ChangeHistory& history);
    // Returns the interrupted operations of all connections, without locking them.
    static std::vector<Operation> findInterrupted(const std::string& home);

    const Operation& operation() const { return operation_; }

    // Appends a record. If that fails, the log records only its omission. A confidential record fails with
    // KeyErrc::Missing if there is no key, and may be added again later.
    Result<void> add(const LogRecord& record, Secrecy secrecy);

    // The confidential parts that are missing from a log, because there was no key.
    struct Omissions {
        bool intents = false, attempts = false;
        bool any() const { return intents || attempts; }
    };
    struct Contents {
        plan::WantedZnodes intents = {}; // It is empty unless all parts have been logged.
        std::vector<plan::Attempt> attempts = {};
        std::optional<QuotaChange> quota = {};
        std::optional<SubtreeAcl> subtreeAcl = {};
        Omissions omitted = {};
        bool predatesEncryption = false; // See Change::predatesEncryption.
    };
    // Reads what add() has recorded.
    Contents read() const;

    // Deletes the log. If the object is destroyed without this call, the operation counts as interrupted.
    void finish();

    // These convert one interrupted log, or all that are not in use. See encryptEarlierRecords() in
    // undo/history_encryption.h.
    void encryptIfEarlier() const;
    static void encryptEarlierLogs(const ChangeHistory& history);

  private:
    static std::unique_ptr<OperationLog> openInterrupted(const std::string& folder,
                                                         const std::shared_ptr<const KeyRing>& keys);

    std::shared_ptr<const KeyRing> keys_;
    Operation operation_;
    std::string folder_;
    std::unique_ptr<storage::DirectoryLock> lock_;
    std::optional<RecordWriter> writer_;
};

} // namespace zk::undo
