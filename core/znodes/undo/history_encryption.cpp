#include "undo/history_encryption.h"

#include "undo/draft_store.h"
#include "undo/operation.h"

#include <algorithm>

namespace zk::undo {
namespace {

constexpr const char* kKeyListName = "/keys";

// Returns the paths of a history's entries, and of the files of its drafts and operation logs.
std::vector<std::string> recordFilesOf(const ChangeHistory& history) {
    std::vector<std::string> files = entriesOf(history.folder(), "");
    for (const std::string_view suffix : {kDraftsSuffix, kOperationSuffix})
        for (const std::string& folder : entriesOf(history.folder(), suffix))
            std::ranges::move(entriesOf(folder, ""), std::back_inserter(files));
    return files;
}

} // namespace

std::vector<std::string> listedKeyIds(const std::string& home) {
    auto ids = storage::systemDisk()->list(home + kKeyListName);
    return ids ? std::move(*ids) : std::vector<std::string>();
}

Result<void> listKeyId(const std::string& home, const std::string& id) {
    const auto disk = storage::privateDisk();
    if (auto made = disk->makeDirectories(home + kKeyListName); !made) return made;
    if (const auto file = disk->createPrivate(home + kKeyListName + "/" + id); !file) return file.error();
    return {};
}

void encryptEarlierRecords(const std::string& home, const std::shared_ptr<const KeyRing>& keys) {
    for (const ChangeHistory& history : ChangeHistory::allIn(home, keys)) {
        // A crash can have left a temporary copy, which is never read.
        for (const std::string& file : recordFilesOf(history))
            if (storage::isTemporaryName(file) && predatesEncryption(file))
                (void)storage::systemDisk()->remove(file);

        history.encryptEarlierChanges();
        DraftStore::encryptEarlierDrafts(history);
        OperationLog::encryptEarlierLogs(history);
    }
}

std::size_t countFilesWithoutKey(const ChangeHistory& history) {
    const auto count = std::ranges::count_if(
        recordFilesOf(history), [&](const std::string& file) { return lacksKey(file, *history.keys()); });
    return static_cast<std::size_t>(count);
}

} // namespace zk::undo
