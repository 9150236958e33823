#include "storage/disk.h"

#include "base/text_file.h"

namespace zk::storage {

namespace {

class StorageCategory : public boost::system::error_category {
  public:
    const char* name() const noexcept override { return "zk.storage"; }
    std::string message(int code) const override {
        switch (static_cast<Errc>(code)) {
        case Errc::Io: return Core::tr("the disk refused an operation").english();
        case Errc::Corrupt: return Core::tr("a file does not hold what was written to it").english();
        case Errc::Locked: return Core::tr("another process uses this directory").english();
        case Errc::Missing: return Core::tr("a file that should be there is not").english();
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

} // namespace zk::storage
