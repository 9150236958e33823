// The write-ahead log of one operation. Before a znode is changed, its previous state is appended to the log.
// If the process ends before the result is known, the log remains, and undo/recovery.h finds out what was
// done.
//
// A log is a folder within the connection's history, which its process keeps locked. All calls block. Use
// each object on one thread at a time.
#pragma once

#include "undo/history.h"
#include "undo/record_file.h"

namespace zk::undo {

// An Operation records the intent of an operation. The enumerators' values are part of the file format.
struct Operation {
    // A move has two operations: Move writes the target, and then DeleteSource deletes the source.
    // The images of SetQuota have the subtree's path, and its limits as the value, which is null without a
    // quota. The result of CreateSequential cannot be checked, because the server chooses the name.
    enum class Kind { Delete, Import, Copy, Move, DeleteSource, SetAcl, SetQuota, CreateSequential };

    Kind kind = Kind::Delete;
    std::vector<std::string> roots; // The operation changes these subtrees.
    // In each of the two operations of a move, these are the roots of the other one, in the same order.
    std::vector<std::string> others = {};
    bool sameConnection = false; // True for a move within one connection.
    std::string connection = {}; // The connection's name.
    std::string place = {};      // The connection's historyKey().
    std::int64_t atMs = 0;       // Milliseconds since 1970.
    Origin origin = {};
    std::int32_t sessionTimeoutMs = 0; // The timeout of the session that sends it, or 0 if it is unknown.

    // Returns true for an edit or a commit, which is applied completely or not at all.
    bool isOneRequest() const {
        return origin.kind == Origin::Kind::Edit || origin.kind == Origin::Kind::Commit;
    }
};

inline constexpr std::string_view kOperationSuffix = ".operation";

class OperationLog {
  public:
    // Starts the log of a new operation.
    static Result<std::unique_ptr<OperationLog>> begin(const ChangeHistory& history, Operation operation);
    // Locks and returns the log of the oldest operation whose process has ended, or null if there is none.
    // It skips the logs that cannot be decrypted.
    static std::unique_ptr<OperationLog> takeInterrupted(const ChangeHistory& history);
    // Returns the interrupted operations of all connections, without locking them.
    static std::vector<Operation> findInterrupted(const std::string& home);

    const Operation& operation() const { return operation_; }

    // Records the `count` images that `next` returns, which are needed to finish the operation.
    // planRemainder() in recovery.h interprets the images. `seen` has the revision in which the user saw each
    // znode. The images need not have the ACLs that protect their values, so the caller determines `secrecy`.
    // Call the function once, before announce(). After KeyErrc::Missing, it may be repeated at any time.
    Result<void> plan(Secrecy secrecy, std::size_t count, const std::function<acts::Image()>& next,
                      const std::vector<writes::Revision>& seen = {});
    // Records a znode's state before it is changed. See plan::UndoRecord::beforeChange. If the state is
    // confidential and there is no key, this records only its omission, and fails with KeyErrc::Missing.
    Result<void> announce(const acts::Image& before);

    // The confidential parts that are missing from a log, because there was no key.
    struct Omissions {
        bool plan = false, states = false;
        bool any() const { return plan || states; }
    };
    struct Contents {
        acts::Images wanted, announced;
        std::vector<writes::Revision> seen = {}; // It is empty in the logs of earlier releases.
        Omissions omitted = {};
        bool predatesEncryption = false; // See Change::predatesEncryption.
    };
    // Reads what plan() and announce() have recorded.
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
    Result<void> add(std::string_view record, Secrecy secrecy, std::int8_t omissionRecord);

    std::shared_ptr<const KeyRing> keys_;
    Operation operation_;
    std::string folder_;
    std::unique_ptr<storage::DirectoryLock> lock_;
    std::optional<RecordWriter> writer_;
};

} // namespace zk::undo
