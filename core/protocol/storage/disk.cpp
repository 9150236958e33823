#include "storage/disk.h"

#include "base/error_category.h"
#include "storage/disk_error.h"

#include "base/text_file.h"

namespace zk::storage {

namespace {

constexpr std::string_view kTemporaryMarker = ".viv-", kTemporarySuffix = ".tmp";

struct TemporaryFile {
    std::string path;
    std::unique_ptr<File> file;
};

// Creates NAME.viv-N.tmp next to `target`, with the first number that is not in use.
Result<TemporaryFile> createTemporary(Disk& disk, const std::string& target, const ReplaceOptions& options) {
    constexpr std::size_t kLongestName = 200; // File systems allow 255 bytes.
    constexpr int kMostAttempts = 10000;
    Permissions permissions = options.permissions;
    if (permissions.like.empty()) permissions.like = target;
    const std::size_t nameStart = target.find_last_of("/\\") + 1;
    const std::string stem = target.size() - nameStart > kLongestName ? parentOf(target) + "/file" : target;
    for (int number = 0;; ++number) {
        std::string path = options.usesFixedTemporary
                               ? target
                               : stem + std::string(kTemporaryMarker) + std::to_string(number);
        path += kTemporarySuffix;
        auto file = disk.createNew(path, permissions);
        if (file) return TemporaryFile{std::move(path), std::move(*file)};
        if (file.error().code != Errc::Exists || number == kMostAttempts) return file.error();
        if (!options.usesFixedTemporary) continue;
        if (auto removed = disk.remove(path); !removed) return removed.error();
    }
}

} // namespace

std::string parentOf(const std::string& path) {
    const auto slash = path.rfind('/');
    if (slash == std::string::npos) return ".";
    return slash == 0 ? "/" : path.substr(0, slash);
}

const boost::system::error_category& storageCategory() {
    static const ErrorCategory category("zk.storage", [](int code) {
        switch (static_cast<Errc>(code)) {
        case Errc::Io: return Core::tr("a disk operation failed");
        case Errc::Corrupt: return Core::tr("a data file is corrupt");
        case Errc::Locked: return Core::tr("the directory is in use by another process");
        case Errc::Missing: return Core::tr("a required file is missing");
        case Errc::Exists: return Core::tr("the file already exists");
        }
        return Core::tr("unknown storage error");
    });
    return category;
}

Result<std::string> readFile(Disk& disk, const std::string& path) {
    auto file = disk.openToRead(path);
    if (!file) return file.error();
    const auto size = (*file)->size();
    if (!size) return size.error();
    if (*size > kSmallFileLimit) return tooLargeError(path, kSmallFileLimit);
    return (*file)->read(0, static_cast<std::size_t>(*size));
}

Result<void> replaceFile(Disk& disk, const std::string& path, const std::function<Result<void>(File&)>& write,
                         const ReplaceOptions& options) {
    const auto target = disk.resolve(path);
    if (!target) return target.error();
    auto temporary = createTemporary(disk, *target, options);
    if (!temporary) return temporary.error();
    Result<void> done = write(*temporary->file);
    if (done && options.syncs) done = temporary->file->sync();
    temporary->file.reset(); // Some systems cannot rename an open file.
    if (done) done = disk.rename(temporary->path, *target);
    if (done) return options.syncs ? disk.syncDirectory(parentOf(*target)) : done;
    if (!options.usesFixedTemporary) (void)disk.remove(temporary->path);
    return done;
}

Result<void> replaceFile(Disk& disk, const std::string& path, std::string_view bytes,
                         const ReplaceOptions& options) {
    return replaceFile(disk, path, [bytes](File& file) { return file.write(0, bytes); }, options);
}

bool isTemporaryName(std::string_view name) {
    if (!name.ends_with(kTemporarySuffix)) return false;
    name.remove_suffix(kTemporarySuffix.size());
    const std::size_t digits = name.find_last_not_of("0123456789") + 1;
    return digits < name.size() && name.substr(0, digits).ends_with(kTemporaryMarker);
}

Result<void> File::append(std::uint64_t offset, std::string_view bytes, std::size_t zeros) {
    if (auto done = write(offset, bytes); !done) return done;
    // If the disk is full, the write that really needs the space reports it.
    if (zeros > 0) (void)write(offset + bytes.size(), std::string(zeros, '\0'));
    return {};
}

Error notRegularError(const std::string& path) {
    return {Errc::Io, describeFailure(DiskOperation::Replace, path, Core::tr("it is not a regular file"))};
}

Sentence describeFailure(DiskOperation operation, const std::string& path, const Sentence& cause) {
    switch (operation) {
    case DiskOperation::Open: return Core::tr("cannot open %1: %2", path, cause);
    case DiskOperation::Read: return Core::tr("cannot read %1: %2", path, cause);
    case DiskOperation::Write: return Core::tr("cannot write %1: %2", path, cause);
    case DiskOperation::Create: return Core::tr("cannot create %1: %2", path, cause);
    case DiskOperation::Remove: return Core::tr("cannot delete %1: %2", path, cause);
    case DiskOperation::Rename: return Core::tr("cannot rename %1: %2", path, cause);
    case DiskOperation::Replace: return Core::tr("cannot replace %1: %2", path, cause);
    case DiskOperation::List: return Core::tr("cannot list the directory %1: %2", path, cause);
    case DiskOperation::Sync: return Core::tr("cannot sync %1: %2", path, cause);
    case DiskOperation::Truncate: return Core::tr("cannot truncate %1: %2", path, cause);
    case DiskOperation::Lock: return Core::tr("cannot lock %1: %2", path, cause);
    case DiskOperation::Stat: return Core::tr("cannot access %1: %2", path, cause);
    case DiskOperation::FreeSpace:
        return Core::tr("cannot determine the free disk space in %1: %2", path, cause);
    case DiskOperation::MakeDirectory: return Core::tr("cannot create the directory %1: %2", path, cause);
    case DiskOperation::SyncDirectory: return Core::tr("cannot sync the directory %1: %2", path, cause);
    }
    return cause;
}

} // namespace zk::storage
