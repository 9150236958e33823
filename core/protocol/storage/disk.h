// Disk: the one door to the file system. posix and windows implement it for servers, memory for tests and the
// simulator, where the n-th call can be made to fail and a crash loses what was never synced.
//
// Every call may block and belongs on a host's disk thread (or in a test). Paths are UTF-8 with "/" between
// names.
#pragma once

#include "base/result.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zk::storage {

enum class Errc {
    Io = 1,      // the system refused: no space, no permission, a broken device
    Corrupt = 2, // bytes on the disk that are not what was written
    Locked = 3,  // another process has this directory
    Missing = 4, // a file that should be there is not
    Exists = 5,  // A file that must be new already exists.
};
const boost::system::error_category& storageCategory();
inline boost::system::error_code make_error_code(Errc code) {
    return {static_cast<int>(code), storageCategory()};
}

// An open file. Closing it (its destructor) does not sync.
class File {
  public:
    virtual ~File() = default;
    // Writes all of `bytes` at `offset`, growing the file where needed.
    virtual Result<void> write(std::uint64_t offset, std::string_view bytes) = 0;
    // Writes `bytes` at the end of a log that is about to be synced, and tries to write `zeros` zero bytes
    // after them. It may bypass the system's cache. Preconditions: the file contains only zeros from `offset`
    // on, and extends past `bytes` by at least `zeros` and at least 4096 bytes.
    virtual Result<void> append(std::uint64_t offset, std::string_view bytes, std::size_t zeros);
    // Makes the file's bytes and size durable.
    virtual Result<void> sync() = 0;
    // Cuts the file off, or lengthens it by zeros: a hole, where the file system knows holes.
    virtual Result<void> truncate(std::uint64_t size) = 0;
    virtual Result<std::uint64_t> size() = 0;
    // Up to `size` bytes from `offset`; fewer only at the end of the file.
    virtual Result<std::string> read(std::uint64_t offset, std::size_t size) = 0;
    // Returns true if the system knows, without reading, that the file has only zeros from `offset` on.
    virtual bool isHoleFrom(std::uint64_t /*offset*/) { return false; }
};

// Holds a directory for this process while it lives.
class DirectoryLock {
  public:
    virtual ~DirectoryLock() = default;
};

// Who may access a new file.
struct Permissions {
    bool isPrivate = false; // Only this user may access the file. It overrides `like`.
    // The file whose permissions are copied. If there is no such file, the disk's defaults apply.
    std::string like = {};
};

class Disk {
  public:
    virtual ~Disk() = default;
    virtual Result<std::unique_ptr<File>> open(const std::string& path) = 0; // must exist
    // The same for who only reads it, and may be allowed no more. Writing it is an error, or not, as the disk
    // has it.
    virtual Result<std::unique_ptr<File>> openToRead(const std::string& path) { return open(path); }
    virtual Result<std::unique_ptr<File>> create(const std::string& path) = 0; // truncates what is there
    // A new file in the place of what is there, which nobody but this user can open, not for a moment. A disk
    // without users makes one as any other.
    virtual Result<std::unique_ptr<File>> createPrivate(const std::string& path) { return create(path); }
    // Creates a file that is at no moment more accessible than `permissions` allow. Fails with Errc::Exists
    // if the name is taken. A disk in memory has no other users, so it replaces the file instead.
    virtual Result<std::unique_ptr<File>> createNew(const std::string& path,
                                                    const Permissions& /*permissions*/) {
        return create(path);
    }
    // Returns the path of the file that a write to `path` would change, after following symbolic links. The
    // file need not exist. Fails if it is not a regular file, or if another user could have planted the link.
    virtual Result<std::string> resolve(const std::string& path) { return path; }
    virtual Result<void> makeDirectories(const std::string& path) = 0;
    // The names in a directory, sorted; empty where there is no such directory.
    virtual Result<std::vector<std::string>> list(const std::string& path) = 0;
    virtual Result<bool> exists(const std::string& path) = 0;
    // Returns a number that distinguishes a file or directory from its copies, even from one that has taken
    // its name. It survives renames, reboots and remounts. A disk whose files cannot be copied returns 0.
    virtual Result<std::uint64_t> identify(const std::string& /*path*/) { return std::uint64_t{0}; }
    virtual Result<void> remove(const std::string& path) = 0;
    // Replaces `to` where it exists. Durable after syncDirectory.
    virtual Result<void> rename(const std::string& from, const std::string& to) = 0;
    virtual Result<void> syncDirectory(const std::string& path) = 0;
    // Errors: Errc::Locked, with the holder's process id in the sentence where the system tells it.
    virtual Result<std::unique_ptr<DirectoryLock>> lock(const std::string& directory) = 0;
    // Bytes that the file system has left for this directory.
    virtual Result<std::uint64_t> freeBytes(const std::string& path) = 0;
};

// The disk of this system.
std::unique_ptr<Disk> systemDisk();
// The same; what is made on it, nobody but this user can look into.
std::unique_ptr<Disk> privateDisk();

// The id of the process that has the directory locked on this system's disk; nothing where none has.
std::optional<long> lockOwner(const std::string& directory);

// The directory of a path: "a/b" of "a/b/c", "." of a bare name.
std::string parentOf(const std::string& path);

// Returns the contents of a small file, such as an epoch or myid. Fails if it exceeds kSmallFileLimit.
Result<std::string> readFile(Disk& disk, const std::string& path);

struct ReplaceOptions {
    Permissions permissions =
        {};            // By default, the new file gets the permissions of the one that it replaces.
    bool syncs = true; // If false, the new file survives the process, but perhaps not a power loss.
    // Overwrites PATH.tmp instead of choosing an unused temporary name. Recovery reads currentEpoch.tmp.
    bool usesFixedTemporary = false;
};
// Creates or replaces a file atomically, so that readers and crashes see either the whole old file or the
// whole new one. If `path` is a symbolic link, its target is replaced. No other file is changed, and a
// failure leaves no temporary file behind. `write` fills the empty file; its error is returned unchanged.
Result<void> replaceFile(Disk& disk, const std::string& path, const std::function<Result<void>(File&)>& write,
                         const ReplaceOptions& options = {});
Result<void> replaceFile(Disk& disk, const std::string& path, std::string_view bytes,
                         const ReplaceOptions& options = {});
// The options for a file that only this user may read, even if others could read the one that it replaces.
inline const ReplaceOptions kPrivateFile{.permissions = {.isPrivate = true}};
// Returns true if replaceFile() gives such names to its temporary files, which a crash can leave behind.
bool isTemporaryName(std::string_view name);

} // namespace zk::storage

template <>
struct boost::system::is_error_code_enum<zk::storage::Errc> : std::true_type {};
