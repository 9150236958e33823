// The disk of POSIX systems. A sync is fdatasync, or F_FULLFSYNC where the system's fsync stops at the
// drive's cache. A directory is locked by flock on a file that holds the owner's process id, so that a second
// opener can be told who has it; the system drops the lock with the process.
#if !defined(_WIN32)

#include "storage/data_disk.h"
#include "storage/direct_io.h"
#include "storage/disk.h"
#include "storage/disk_error.h"
#include "storage/file_status.h"
#include "storage/full_sync_posix.h"
#include "storage/sync_mark.h"

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <filesystem>

#include <dirent.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

namespace zk::storage {

namespace {

Sentence withAdvice(const Sentence& failure, DiskOperation operation, int code) {
    switch (code) {
    case ENOSPC:
    case EDQUOT: return Core::tr("%1; free some disk space", failure);
    case EACCES:
    case EPERM:
    case EROFS:
        return operation == DiskOperation::Read
                   ? Core::tr("%1; give this user read permission", failure)
                   : Core::tr("%1; give this user write permission, or choose another directory", failure);
    case EMFILE:
    case ENFILE: return Core::tr("%1; raise the limit on open files", failure);
    default: return failure;
    }
}

// "cannot write /data/log.1: No space left on device; free some disk space"
Error systemError(DiskOperation operation, const std::string& path, int code) {
    const Sentence cause = toSentence(std::error_code(code, std::generic_category()));
    const Errc kind = code == ENOENT ? Errc::Missing : code == EEXIST ? Errc::Exists : Errc::Io;
    return {kind, withAdvice(describeFailure(operation, path, cause), operation, code)};
}

// A descriptor that closes itself.
class Descriptor {
  public:
    explicit Descriptor(int value) : value_(value) {}
    Descriptor(Descriptor&& other) noexcept : value_(std::exchange(other.value_, -1)) {}
    Descriptor& operator=(Descriptor&&) = delete;
    ~Descriptor() {
        if (value_ >= 0) ::close(value_);
    }
    int get() const { return value_; }

  private:
    int value_;
};

template <class Call>
auto retrying(Call call) {
    auto result = call();
    while (result < 0 && errno == EINTR)
        result = call();
    return result;
}

Result<Descriptor> openDescriptor(DiskOperation operation, const std::string& path, int flags,
                                  mode_t mode = 0644) {
    const int value = retrying([&] { return ::open(path.c_str(), flags | O_CLOEXEC, mode); });
    if (value < 0) return systemError(operation, path, errno);
    return Descriptor(value);
}

int syncDescriptor(int descriptor) {
#if defined(__APPLE__)
    return retrying([&] {
        return syncWithFallback([&] { return ::fcntl(descriptor, F_FULLFSYNC); },
                                [&] { return ::fsync(descriptor); });
    });
#else
    return retrying([&] { return ::fdatasync(descriptor); });
#endif
}

// Gives a private file the owner, group and mode of `model`, as far as this user and the file system allow.
void copyPermissions(int descriptor, const struct stat& model) {
    const bool hasGroup = ::fchown(descriptor, model.st_uid, model.st_gid) == 0 ||
                          ::fchown(descriptor, static_cast<uid_t>(-1), model.st_gid) == 0;
    mode_t mode = model.st_mode & 0777;
    // A different group gets only what everybody had.
    if (!hasGroup) mode = static_cast<mode_t>((mode & 0707) | ((mode & 07) << 3));
    (void)::fchmod(descriptor, mode);
}

// Returns 0 if the system or the file system does not record the time.
std::uint64_t creationTimeNs([[maybe_unused]] const std::string& path,
                             [[maybe_unused]] const struct stat& status) {
    [[maybe_unused]] const auto nanoseconds = [](const auto& time) {
        return static_cast<std::uint64_t>(time.tv_sec) * 1'000'000'000 +
               static_cast<std::uint64_t>(time.tv_nsec);
    };
#if defined(__APPLE__)
    return nanoseconds(status.st_birthtimespec);
#elif defined(STATX_BTIME)
    struct statx extended{};
    const bool isKnown = ::statx(AT_FDCWD, path.c_str(), 0, STATX_BTIME, &extended) == 0 &&
                         (extended.stx_mask & STATX_BTIME) != 0;
    return isKnown ? nanoseconds(extended.stx_btime) : 0;
#else
    return 0;
#endif
}

bool isVersion2(std::string_view directory) {
    return directory.ends_with("/version-2");
}

// Returns the group of a directory that other users cannot enter, and otherwise nothing.
std::optional<gid_t> groupOfClosedDirectory(const std::string& path) {
    struct stat status{};
    if (::stat(path.c_str(), &status) != 0 || (status.st_mode & S_IRWXO) != 0) return std::nullopt;
    return status.st_gid;
}

// A closed data directory may admit a backup group to which the server does not belong. That group can read a
// file only as "others", and the directory keeps everybody else out.
void shareWithDirectoryGroup(int descriptor, const std::string& path) {
    struct stat file{};
    if (::fstat(descriptor, &file) != 0 || !S_ISREG(file.st_mode) || (file.st_mode & S_IRGRP) == 0) return;

    const std::string directory = parentOf(path);
    std::optional<gid_t> group = groupOfClosedDirectory(directory);
    if (!group && isVersion2(directory)) group = groupOfClosedDirectory(directory + "/..");
    if (group && *group != file.st_gid) (void)::fchmod(descriptor, (file.st_mode & 0777) | S_IROTH);
}

// If root runs a server in another user's directory, that user must still be able to run it afterwards. Call
// this only for a file or directory that this process has just created.
void giveToDirectoryOwner(int descriptor, const std::string& path) {
    struct stat directory{};
    if (::geteuid() == 0 && ::stat(parentOf(path).c_str(), &directory) == 0 && directory.st_uid != 0) {
        [[maybe_unused]] const int ignored = ::fchown(descriptor, directory.st_uid, directory.st_gid);
    }
    shareWithDirectoryGroup(descriptor, path);
}

// Opens a file for writing. If it does not exist, it is created for the owner of its directory.
Result<Descriptor> openForDirectoryOwner(DiskOperation operation, const std::string& path, int flags,
                                         mode_t mode) {
    auto created = openDescriptor(operation, path, O_RDWR | O_CREAT | O_EXCL, mode);
    if (created) giveToDirectoryOwner(created->get(), path);
    if (created || created.error().code != Errc::Exists) return created;
    return openDescriptor(operation, path, O_RDWR | O_CREAT | flags, mode);
}

class PosixFile : public File {
  public:
    PosixFile(Descriptor descriptor, std::string path)
        : descriptor_(std::move(descriptor)), path_(std::move(path)), direct_(descriptor_.get()) {}

    Result<void> append(std::uint64_t offset, std::string_view bytes, std::size_t zeros) override {
        if (direct_.append(offset, bytes, zeros)) return {};
        return File::append(offset, bytes, zeros);
    }

    Result<void> write(std::uint64_t offset, std::string_view bytes) override {
        direct_.stop();
        while (!bytes.empty()) {
            const auto written = retrying([&] {
                return ::pwrite(descriptor_.get(), bytes.data(), bytes.size(), static_cast<off_t>(offset));
            });
            if (written < 0) return systemError(DiskOperation::Write, path_, errno);
            bytes.remove_prefix(static_cast<std::size_t>(written));
            offset += static_cast<std::uint64_t>(written);
        }
        return {};
    }

    Result<void> sync() override {
        if (syncDescriptor(descriptor_.get()) != 0) return systemError(DiskOperation::Sync, path_, errno);
        return {};
    }

    Result<void> truncate(std::uint64_t size) override {
        if (retrying([&] { return ::ftruncate(descriptor_.get(), static_cast<off_t>(size)); }) != 0)
            return systemError(DiskOperation::Truncate, path_, errno);
        return {};
    }

    Result<std::uint64_t> size() override {
        struct stat status{};
        if (::fstat(descriptor_.get(), &status) != 0) return systemError(DiskOperation::Stat, path_, errno);
        return static_cast<std::uint64_t>(status.st_size);
    }

    Result<std::string> read(std::uint64_t offset, std::size_t size) override {
        direct_.stop();
        const auto whole = this->size();
        if (!whole) return whole.error();
        if (offset >= *whole) return std::string();
        std::string bytes(static_cast<std::size_t>(std::min<std::uint64_t>(size, *whole - offset)), '\0');
        std::size_t filled = 0;
        while (filled < bytes.size()) {
            const auto got = retrying([&] {
                return ::pread(descriptor_.get(), bytes.data() + filled, bytes.size() - filled,
                               static_cast<off_t>(offset + filled));
            });
            if (got < 0) return systemError(DiskOperation::Read, path_, errno);
            if (got == 0) break;
            filled += static_cast<std::size_t>(got);
        }
        bytes.resize(filled);
        return bytes;
    }

#if defined(__linux__)
    bool isHoleFrom(std::uint64_t offset) override {
        return ::lseek(descriptor_.get(), static_cast<off_t>(offset), SEEK_DATA) < 0 && errno == ENXIO;
    }
#endif

  protected:
    int descriptor() const { return descriptor_.get(); }

  private:
    Descriptor descriptor_;
    std::string path_;
    DirectAppender direct_;
};

// A purge job that keeps the newest files must not keep the sync mark instead of a snapshot, so the mark is
// dated ten years back. Its time still changes, because rsync would otherwise not restore it.
//
// Do not call stat() on the mark for each write. Linux 6.13 and later then use a more precise clock for all
// files, so each sync of the log has to store a new modification time too.
class SyncMarkFile : public PosixFile {
  public:
    using PosixFile::PosixFile;

    Result<void> write(std::uint64_t offset, std::string_view bytes) override {
        if (auto done = PosixFile::write(offset, bytes); !done) return done;

        constexpr time_t kTenYears = time_t{10} * 365 * 24 * 60 * 60;
        const timespec times[2] = {{0, UTIME_OMIT}, {std::time(nullptr) - kTenYears, 0}};
        (void)::futimens(descriptor(), times); // The mark is valid with any time.
        return {};
    }
};

std::unique_ptr<File> writableFile(Descriptor descriptor, const std::string& path) {
    const std::string mark = syncMarkPath(parentOf(path));
    if (path == mark || path == mark + ".tmp")
        return std::make_unique<SyncMarkFile>(std::move(descriptor), path);
    return std::make_unique<PosixFile>(std::move(descriptor), path);
}

std::string lockFile(const std::string& directory) {
    return directory + "/vivarium.lock";
}

// As the lock's file says; empty where it says nothing yet.
std::string ownerIn(int descriptor) {
    char text[32] = {};
    const auto got = ::pread(descriptor, text, sizeof text - 1, 0);
    return {text, got > 0 ? std::strcspn(text, "\n") : 0};
}

// Returns the second line of the directory's lock file, which is the directory's inode number.
std::string placeOfLock(const std::string& directory) {
    struct stat status{};
    return ::stat(directory.c_str(), &status) == 0 ? std::to_string(status.st_ino) + "\n" : "";
}

// Returns true if the file is a hard link to the lock of another directory, as in a backup made by cp -al.
bool isLockOfAnother(const std::string& directory, int descriptor) {
    struct stat status{};
    if (::fstat(descriptor, &status) != 0 || status.st_nlink < 2) return false;

    char text[64] = {};
    const char* const newline = ::pread(descriptor, text, sizeof text - 1, 0) > 0 ? std::strchr(text, '\n') : nullptr;
    return newline != nullptr && newline[1] != '\0' && newline + 1 != placeOfLock(directory);
}

class PosixLock : public DirectoryLock {
  public:
    explicit PosixLock(Descriptor descriptor) : descriptor_(std::move(descriptor)) {}

  private:
    Descriptor descriptor_; // closing it frees the lock
};

class PosixDisk : public Disk {
  public:
    PosixDisk(mode_t fileMode, mode_t directoryMode) : fileMode_(fileMode), directoryMode_(directoryMode) {}

    Result<std::unique_ptr<File>> open(const std::string& path) override {
        auto descriptor = openDescriptor(DiskOperation::Open, path, O_RDWR);
        if (!descriptor) return descriptor.error();
        return writableFile(std::move(*descriptor), path);
    }

    Result<std::unique_ptr<File>> openToRead(const std::string& path) override {
        auto descriptor = openDescriptor(DiskOperation::Read, path, O_RDONLY);
        if (!descriptor) return descriptor.error();
        return std::make_unique<PosixFile>(std::move(*descriptor), path);
    }

    Result<std::unique_ptr<File>> create(const std::string& path) override {
        auto descriptor =
            isVersion2(parentOf(path))
                ? openForDirectoryOwner(DiskOperation::Create, path, O_TRUNC, fileMode_)
                : openDescriptor(DiskOperation::Create, path, O_RDWR | O_CREAT | O_TRUNC, fileMode_);
        if (!descriptor) return descriptor.error();
        return writableFile(std::move(*descriptor), path);
    }

    Result<std::unique_ptr<File>> createPrivate(const std::string& path) override {
        if (::unlink(path.c_str()) != 0 && errno != ENOENT)
            return systemError(DiskOperation::Replace, path, errno);
        return createNew(path, {.isPrivate = true});
    }

    Result<std::unique_ptr<File>> createNew(const std::string& path,
                                            const Permissions& permissions) override {
        struct stat model{};
        const bool hasModel = !permissions.isPrivate && ::stat(permissions.like.c_str(), &model) == 0;
        auto descriptor = openDescriptor(DiskOperation::Create, path, O_RDWR | O_CREAT | O_EXCL,
                                         permissions.isPrivate || hasModel ? 0600 : fileMode_);
        if (!descriptor) return descriptor.error();
        if (hasModel)
            copyPermissions(descriptor->get(), model);
        else if (!permissions.isPrivate && isVersion2(parentOf(path)))
            giveToDirectoryOwner(descriptor->get(), path);
        return std::make_unique<PosixFile>(std::move(*descriptor), path);
    }

    Result<std::string> resolve(const std::string& path) override {
        constexpr int kMostLinks = 40;
        struct stat target{}, link{};
        const bool targetExists = ::stat(path.c_str(), &target) == 0;
        if (targetExists && !S_ISREG(target.st_mode)) return notRegularError(path);
        std::filesystem::path file = path;
        for (int links = 0; ::lstat(file.c_str(), &link) == 0 && S_ISLNK(link.st_mode); ++links) {
            if (links == kMostLinks) return systemError(DiskOperation::Replace, path, ELOOP);
            // Another user's link, for example in /tmp, must not redirect the write to a file of ours.
            const bool ownsTarget = targetExists && link.st_uid == target.st_uid;
            if (link.st_uid != ::geteuid() && link.st_uid != 0 && !ownsTarget)
                return Error{Errc::Io,
                             describeFailure(DiskOperation::Replace, path,
                                             Core::tr("it is a symbolic link that belongs to another user"))};
            std::error_code failed;
            file = file.parent_path() / std::filesystem::read_symlink(file, failed);
            if (failed) return systemError(DiskOperation::Replace, path, failed.value());
        }
        return file.string();
    }

    Result<void> makeDirectories(const std::string& path) override {
        for (std::size_t end = path.find('/', 1);; end = path.find('/', end + 1)) {
            const std::string part = path.substr(0, end);
            if (::mkdir(part.c_str(), directoryMode_) == 0) {
                if (isVersion2(part))
                    if (const auto made =
                            openDescriptor(DiskOperation::Open, part, O_RDONLY | O_DIRECTORY | O_NOFOLLOW))
                        giveToDirectoryOwner(made->get(), part);
                if (auto done = syncDirectory(parentOf(part)); !done) return done;
            } else if (const int code = errno; !isDirectory(part)) {
                return systemError(DiskOperation::MakeDirectory, part, code == EEXIST ? ENOTDIR : code);
            }
            if (end == std::string::npos) return {};
        }
    }

    Result<std::vector<std::string>> list(const std::string& path) override {
        const std::unique_ptr<DIR, int (*)(DIR*)> directory(::opendir(path.c_str()),
                                                            [](DIR* open) { return ::closedir(open); });
        if (!directory) {
            if (errno == ENOENT) return std::vector<std::string>();
            return systemError(DiskOperation::List, path, errno);
        }
        std::vector<std::string> names;
        errno = 0;
        while (const dirent* entry = ::readdir(directory.get())) {
            const std::string name = entry->d_name;
            if (name != "." && name != "..") names.push_back(name);
        }
        if (errno != 0) return systemError(DiskOperation::List, path, errno);
        std::sort(names.begin(), names.end());
        return names;
    }

    Result<bool> exists(const std::string& path) override {
        if (::faccessat(AT_FDCWD, path.c_str(), F_OK, AT_EACCESS) == 0) return true; // See SyncMarkFile.
        if (errno == ENOENT || errno == ENOTDIR) return false;
        return systemError(DiskOperation::Stat, path, errno);
    }

    // The device number can change at a reboot. File systems reuse inode numbers at once, so the time of
    // creation is included if it is known.
    Result<std::uint64_t> identify(const std::string& path) override {
        struct stat status{};
        if (::stat(path.c_str(), &status) != 0) return systemError(DiskOperation::Stat, path, errno);

        constexpr std::uint64_t kSpread = 0x9E3779B97F4A7C15;
        return static_cast<std::uint64_t>(status.st_ino) * kSpread + creationTimeNs(path, status);
    }

    Result<void> remove(const std::string& path) override {
        if (::unlink(path.c_str()) != 0) return systemError(DiskOperation::Remove, path, errno);
        return {};
    }

    Result<void> rename(const std::string& from, const std::string& to) override {
        if (::rename(from.c_str(), to.c_str()) != 0) return systemError(DiskOperation::Rename, from, errno);
        return {};
    }

    Result<void> syncDirectory(const std::string& path) override {
        const auto descriptor = openDescriptor(DiskOperation::SyncDirectory, path, O_RDONLY | O_DIRECTORY);
        if (!descriptor) return descriptor.error();
        if (retrying([&] { return ::fsync(descriptor->get()); }) != 0)
            return systemError(DiskOperation::SyncDirectory, path, errno);
        return {};
    }

    Result<std::unique_ptr<DirectoryLock>> lock(const std::string& directory) override {
        const std::string path = lockFile(directory);
        // Not through a link: who may write into the directory could have any file of ours overwritten.
        auto descriptor = openForDirectoryOwner(DiskOperation::Lock, path, O_NOFOLLOW, fileMode_ & 0640);
        if (!descriptor) return descriptor.error();
        if (retrying([&] { return ::flock(descriptor->get(), LOCK_EX | LOCK_NB); }) != 0) {
            if (errno != EWOULDBLOCK) return systemError(DiskOperation::Lock, path, errno);
            if (isLockOfAnother(directory, descriptor->get()) && ::unlink(path.c_str()) == 0) return lock(directory);
            return heldByAnother(directory, descriptor->get());
        }
        (void)::fchmod(descriptor->get(), fileMode_ & 0640); // whoever can open it can hold it
        shareWithDirectoryGroup(descriptor->get(), path);
        const std::string owner = std::to_string(::getpid()) + "\n" + placeOfLock(directory);
        if (::ftruncate(descriptor->get(), 0) != 0 ||
            ::pwrite(descriptor->get(), owner.data(), owner.size(), 0) != static_cast<ssize_t>(owner.size()))
            return systemError(DiskOperation::Write, path, errno);
        return std::make_unique<PosixLock>(std::move(*descriptor));
    }

    Result<std::uint64_t> freeBytes(const std::string& path) override {
        struct statvfs status{};
        if (::statvfs(path.c_str(), &status) != 0) return systemError(DiskOperation::FreeSpace, path, errno);
        return static_cast<std::uint64_t>(status.f_bavail) * status.f_frsize;
    }

  private:
    static bool isDirectory(const std::string& path) {
        struct stat status{};
        return ::stat(path.c_str(), &status) == 0 && S_ISDIR(status.st_mode);
    }

    static Error heldByAnother(const std::string& directory, int descriptor) {
        const std::string pid = ownerIn(descriptor);
        return {Errc::Locked,
                Core::tr("%1 is in use by %2; stop that process, or use another directory", directory,
                         (pid.empty() ? Core::tr("another process") : Core::tr("process %1", pid)))};
    }

    const mode_t fileMode_, directoryMode_; // of what is made
};

} // namespace

std::unique_ptr<Disk> systemDisk() {
    return std::make_unique<PosixDisk>(0644, 0755);
}

std::unique_ptr<Disk> privateDisk() {
    return std::make_unique<PosixDisk>(0600, 0700);
}

std::unique_ptr<Disk> dataDisk() {
    return std::make_unique<PosixDisk>(0640, 0750);
}

bool restrictExistingData(const std::string& directory) {
    if (groupOfClosedDirectory(directory + "/version-2/..")) return false; // version-2 may be a link.

    namespace fs = std::filesystem;
    const fs::path data = directory + "/version-2";
    std::error_code error; // New files are protected by their own mode.
    if ((fs::status(data, error).permissions() & fs::perms::others_all) == fs::perms::none) return false;

    fs::permissions(data, fs::perms::others_all, fs::perm_options::remove, error);
    return !error;
}

bool hasOtherLinks(const std::string& path) {
    struct stat status {};
    return ::stat(path.c_str(), &status) == 0 && status.st_nlink > 1;
}

std::optional<std::int64_t> lastWriteTicks(const std::string& path) {
    std::error_code error;
    const auto written = std::filesystem::last_write_time(path, error);
    if (error) return std::nullopt;
    return static_cast<std::int64_t>(written.time_since_epoch().count());
}

std::optional<long> lockOwner(const std::string& directory) {
    const auto descriptor = openDescriptor(DiskOperation::Read, lockFile(directory), O_RDONLY | O_NOFOLLOW);
    if (!descriptor || isLockOfAnother(directory, descriptor->get())) return std::nullopt;
    // Who gets it finds it free, and gives it back at once.
    if (retrying([&] { return ::flock(descriptor->get(), LOCK_SH | LOCK_NB); }) == 0) return std::nullopt;
    const long owner = std::atol(ownerIn(descriptor->get()).c_str());
    return owner > 0 ? std::optional(owner) : std::nullopt;
}

} // namespace zk::storage

#endif
