#include "storage/disk.h"

#include "storage/disk_error.h"

#include "base/text_file.h"

namespace zk::storage {

namespace {

class StorageCategory : public boost::system::error_category {
  public:
    const char* name() const noexcept override { return "zk.storage"; }
    std::string message(int code) const override {
        switch (static_cast<Errc>(code)) {
        case Errc::Io: return Core::tr("a disk operation failed").english();
        case Errc::Corrupt: return Core::tr("a data file is corrupt").english();
        case Errc::Locked: return Core::tr("the directory is in use by another process").english();
        case Errc::Missing: return Core::tr("a required file is missing").english();
        }
        return Core::tr("unknown storage error").english();
    }
};

} // namespace

std::string parentOf(const std::string& path) {
    const auto slash = path.rfind('/');
    if (slash == std::string::npos) return ".";
    return slash == 0 ? "/" : path.substr(0, slash);
}

const boost::system::error_category& storageCategory() {
    static const StorageCategory category;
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

static Result<void> replaceWith(Disk& disk, const std::string& path, std::string_view bytes, bool isPrivate) {
    const std::string temporary = path + ".tmp";
    {
        auto file = isPrivate ? disk.createPrivate(temporary) : disk.createInPlaceOf(temporary, path);
        if (!file) return file.error();
        if (auto done = (*file)->write(0, bytes); !done) return done;
        if (auto done = (*file)->sync(); !done) return done;
    } // closed: some systems do not rename an open file
    if (auto done = disk.rename(temporary, path); !done) return done;
    return disk.syncDirectory(parentOf(path));
}

Result<void> replaceFile(Disk& disk, const std::string& path, std::string_view bytes) {
    return replaceWith(disk, path, bytes, false);
}

Result<void> replaceFilePrivately(Disk& disk, const std::string& path, std::string_view bytes) {
    return replaceWith(disk, path, bytes, true);
}

Result<void> File::append(std::uint64_t offset, std::string_view bytes, std::size_t zeros) {
    if (auto done = write(offset, bytes); !done) return done;
    // If the disk is full, the write that really needs the space reports it.
    if (zeros > 0) (void)write(offset + bytes.size(), std::string(zeros, '\0'));
    return {};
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
    case DiskOperation::SetPermissions: return Core::tr("cannot set the permissions of %1: %2", path, cause);
    case DiskOperation::Stat: return Core::tr("cannot access %1: %2", path, cause);
    case DiskOperation::FreeSpace:
        return Core::tr("cannot determine the free disk space in %1: %2", path, cause);
    case DiskOperation::MakeDirectory: return Core::tr("cannot create the directory %1: %2", path, cause);
    case DiskOperation::SyncDirectory: return Core::tr("cannot sync the directory %1: %2", path, cause);
    }
    return cause;
}

} // namespace zk::storage
