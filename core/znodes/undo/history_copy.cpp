#include "undo/history_copy.h"

#include "base/path.h"
#include "undo/draft_store.h"
#include "undo/record_file.h"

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

Result<void> moveHistory(const ChangeHistory& from, const ChangeHistory& to) {
    const auto disk = storage::privateDisk();
    std::vector<std::string> entries = entriesOf(from.folder(), kChangeSuffix);
    for (const std::string& tracked : entriesOf(from.folder(), kTrackedSuffix))
        entries.push_back(tracked);
    for (const std::string& drafts : entriesOf(from.folder(), kDraftsSuffix))
        if (disk->lock(drafts)) entries.push_back(drafts);

    for (const std::string& entry : entries) {
        if (auto made = disk->makeDirectories(to.folder()); !made) return made;
        if (auto moved = disk->rename(entry, to.folder() + entry.substr(from.folder().size())); !moved)
            return moved;
    }
    from.erase();
    return {};
}

} // namespace zk::undo
