// The file format of the undo history and of operation logs.
//
// A file starts with the eight bytes "VIVUNDO\n" and a version number. Records follow, each with its length
// and the Adler-32 of its contents. Numbers are 32 bits and big-endian. A record that is cut short or damaged
// ends the file. Only the owner can read a file.
//
// The contents start with a byte that has the record's Secrecy, except in version 1, which stores everything
// in clear text. undo/key_ring.h describes an encrypted record, and undo/records.h the rest of the contents.
//
// All calls block. Use each object on one thread at a time.
#pragma once

#include "jute/archive.h"
#include "storage/disk.h"
#include "undo/history.h"

#include <span>

namespace zk::undo {

inline constexpr std::int32_t kFileVersion = 3;
inline constexpr std::uint64_t kLargestFile = std::uint64_t{1} << 30; // The limit is in bytes.

// Determines how a record is stored. undo/confidential.h has the rule. The values are part of the file
// format.
enum class Secrecy {
    Public,       // It is stored in clear text.
    Confidential, // It is encrypted. Without a key, nothing is written, and the error is KeyErrc::Missing.
    // It is confidential, but stored in clear text. This is only for data that an earlier release has already
    // stored in that way, and that would otherwise be lost for lack of a key.
    Inherited,
};
inline Secrecy confidentialIf(bool condition) {
    return condition ? Secrecy::Confidential : Secrecy::Public;
}

// Writes a new file. The records survive the end of the process as soon as add() returns, but they are not
// synced.
class RecordWriter {
  public:
    // Replaces any file at the path.
    static Result<RecordWriter> create(const std::string& path, std::shared_ptr<const KeyRing> keys);
    // After a disk error, all later calls fail too.
    Result<void> add(std::string_view record, Secrecy secrecy);

  private:
    RecordWriter(std::unique_ptr<storage::File> file, std::shared_ptr<const KeyRing> keys)
        : file_(std::move(file)), keys_(std::move(keys)) {}

    std::unique_ptr<storage::File> file_;
    std::shared_ptr<const KeyRing> keys_;
    std::uint64_t size_ = 0;
    Result<void> state_;
};

// Atomically and durably replaces a file with one that contains only this record.
Result<void> replaceRecordFile(const std::string& path, std::string_view record, Secrecy secrecy,
                               const KeyRing& keys);
// Atomically and durably replaces a file. The records are encrypted, except for a non-empty `publicRecord`,
// which precedes them. Without a key, the file is left as it is.
Result<void> encryptRecordFile(const std::string& path, std::span<const std::string> records,
                               const KeyRing& keys, std::string_view publicRecord = {});

// Returns a file's intact records, up to `most`, in the current format. Fails if the file cannot be read, is
// too large, or has another format or a newer version. Fails with KeyErrc::Missing if one of these records
// cannot be decrypted yet.
Result<std::vector<std::string>> readRecords(const std::string& path, const KeyRing& keys,
                                             std::size_t most = SIZE_MAX);
// Returns true if reading the whole file fails with KeyErrc::Missing.
bool lacksKey(const std::string& path, const KeyRing& keys);
// Returns true if the file may have confidential records in clear text.
bool predatesEncryption(const std::string& path);

// Returns the sorted paths of the entries in `folder` whose names have this suffix.
std::vector<std::string> entriesOf(const std::string& folder, std::string_view suffix);

// Returns a file name that is unique across processes, and that sorts by the time, which is in milliseconds
// since 1970.
std::string uniqueName(std::int64_t atMs);
// Returns the name of the change that is recovered from an operation with this time. It sorts in the same
// way.
std::string recoveredName(std::int64_t atMs);

} // namespace zk::undo
