// An Operation is one row of the transaction table. A multi has a row for each of its parts, and a
// closeSession has one more row for each ephemeral znode that it lists.
#pragma once

#include "inspect/directory.h"
#include "inspect/moment.h"

#include <iosfwd>

namespace zk::inspect {

struct TxnPart;

struct Operation {
    Zxid zxid;
    WallTime time;
    SessionId session = 0;
    // One of create, delete, setData, setACL, check, reconfig, createSession, closeSession and error. A multi
    // without any operation has the single row "multi".
    std::string_view op;
    std::string path;        // Empty if the operation has no path.
    jute::OpCode txn{};      // The type of the whole transaction, such as Multi.
    std::string details;     // Text that is not translated, such as "ephemeral, 12 bytes" or "NodeExists".
    bool rolledBack = false; // True for each part of a multi that failed, and therefore changed nothing.
};
std::vector<Operation> operationsOf(const jute::Txn& txn);

// Selects operations. Each condition that is set must be true, for any one of its values.
struct Filter {
    std::vector<std::string> subtrees; // The path is one of these, or below one.
    std::vector<std::string> words;    // The path contains all of these, ignoring the case of ASCII letters.
    std::vector<std::string> ops;      // "multi" selects all operations that are part of a multi.
    std::vector<SessionId> sessions;
    TypedRange range; // Both ends are inclusive.

    // Returns true if no condition is set.
    bool empty() const;
};
// Parses text such as "op:delete path:/app session:0x1000a from:20:14 to:0x700000012 word". Fails if the text
// is invalid, or if no log could match it.
Result<Filter> parseFilter(std::string_view text, const DataDirectory& directory);
// Adds one condition, such as the key "op" with the value "create,delete". The keys are path, op and session.
// Fails if the key or the value is invalid.
Result<void> addCondition(Filter& filter, std::string_view key, std::string_view value);
// Fails if the conditions exclude each other, or if no path can contain one of the words.
Result<void> checkCanMatch(const Filter& filter);

// The operations that match a filter. It is immutable, and stores at most one bit per operation of the
// directory.
class Selection {
  public:
    static Result<std::shared_ptr<const Selection>> of(std::shared_ptr<const DataDirectory> directory,
                                                       const Filter& filter, const OnProgress& progress = {});
    std::size_t size() const;
    // Reads up to `count` rows from the disk.
    Result<std::vector<Operation>> rows(std::size_t first, std::size_t count) const;
    // Returns the first row whose zxid is at least `zxid`, or size().
    std::size_t rowOf(Zxid zxid) const;

    enum class Format { Text, JsonLines, Csv };
    // Writes all rows. It fails with Errc::Io of the storage module as soon as `out` does.
    Result<void> write(std::ostream& out, Format format, const OnProgress& progress = {}) const;

  private:
    explicit Selection(std::shared_ptr<const DataDirectory> directory) : directory_(std::move(directory)) {}
    Result<void> select(const Filter& filter, const OnProgress& progress);
    // Returns how many of the directory's `count` operations that start at index `first` are selected.
    std::size_t countSelected(std::uint64_t first, std::size_t count) const;
    // Calls `take` for each row from `first` on, until it returns false.
    using TakeRow = std::function<bool(const jute::TxnHeader& header, const TxnPart& part)>;
    Result<void> visit(std::size_t first, const TakeRow& take) const;

    std::shared_ptr<const DataDirectory> directory_;
    std::vector<bool> selected_; // Has one flag per operation of the directory, or none if all are selected.
    std::vector<std::size_t> rowsBefore_; // Counts the rows before each index block, and then all rows.
};

} // namespace zk::inspect
