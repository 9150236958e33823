#include "undo/history_copy.h"

#include "base/path.h"

#include <filesystem>

namespace zk::undo {
namespace {

// With MinGW, std::filesystem::copy() fails if its destination exists, even with the option skip_existing.
std::error_code copyMissingFiles(const std::filesystem::path& from, const std::filesystem::path& to) {
    std::error_code error;
    if (!std::filesystem::exists(to, error)) {
        std::filesystem::copy(from, to, std::filesystem::copy_options::recursive, error);
        return error;
    }
    if (!std::filesystem::is_directory(from, error)) return error;

    std::filesystem::directory_iterator entry(from, error);
    for (; !error && entry != std::filesystem::directory_iterator(); entry.increment(error))
        if (const std::error_code failure = copyMissingFiles(entry->path(), to / entry->path().filename()))
            return failure;
    return error;
}

} // namespace

std::error_code copyHistory(const ChangeHistory& from, const ChangeHistory& to) {
    return copyMissingFiles(pathOf(from.folder()), pathOf(to.folder()));
}

} // namespace zk::undo
