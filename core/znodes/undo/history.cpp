#include "undo/history.h"

#include "base/digest.h"
#include "base/path.h"
#include "undo/confidential.h"
#include "undo/record_file.h"
#include "undo/records.h"

#include <algorithm>
#include <charconv>

namespace zk::undo {

namespace {

std::optional<Change> readChange(const std::string& path, const KeyRing& keys) {
    const auto records = readRecords(path, keys, 1);
    return records && !records->empty() ? decodeChange(records->front()) : std::nullopt;
}

Secrecy secrecyOf(const Change& change) {
    const bool namesSecret = std::ranges::any_of(change.roots, hasSecret) || hasSecret(change.movedTo) ||
                             hasSecret(change.origin.source);
    return confidentialIf(namesSecret || (change.steps && isConfidential(*change.steps)));
}

std::vector<std::string> namesIn(const std::string& folder) {
    auto names = storage::systemDisk()->list(folder);
    return names ? std::move(*names) : std::vector<std::string>();
}

void prune(const std::string& folder, std::int64_t oldestMs) {
    std::size_t count = 0;
    std::uint64_t bytes = 0;
    std::error_code ignored;
    std::vector<std::string> names = namesIn(folder);
    std::ranges::reverse(names);

    for (const std::string& name : names) {
        std::int64_t atMs = 0;
        if (std::from_chars(name.data(), name.data() + name.size(), atMs).ec != std::errc()) continue;

        const std::filesystem::path path = pathOf(folder + "/" + name);
        bool excess = false;
        if (name.ends_with(kChangeSuffix)) {
            if (const auto size = std::filesystem::file_size(path, ignored); !ignored) bytes += size;
            excess = ++count > kMostChanges || bytes > kMostHistoryBytes;
        }
        if (excess || atMs < oldestMs) std::filesystem::remove_all(path, ignored);
    }
}

} // namespace

ChangeHistory::ChangeHistory(const std::string& home, const std::string& key,
                             std::shared_ptr<const KeyRing> keys)
    : folder_(home + "/" + toHex(messageDigest("SHA-256", key)).substr(0, 32)), keys_(std::move(keys)) {}

std::vector<ChangeHistory> ChangeHistory::allIn(const std::string& home,
                                                const std::shared_ptr<const KeyRing>& keys) {
    std::vector<ChangeHistory> histories;
    for (const std::string& name : namesIn(home))
        if (name.size() == 32 && fromHex(name))
            histories.emplace_back(home, "", keys).folder_ = home + "/" + name;
    return histories;
}

std::vector<Change> ChangeHistory::load() const {
    std::vector<Change> changes;
    for (const std::string& name : namesIn(folder_)) {
        if (!name.ends_with(kChangeSuffix)) continue;
        const std::string path = folder_ + "/" + name;
        auto change = readChange(path, *keys_);
        if (!change) continue;
        change->predatesEncryption = predatesEncryption(path);
        change->name = name.substr(0, name.size() - kChangeSuffix.size());
        changes.push_back(std::move(*change));
    }
    return changes;
}

Result<void> ChangeHistory::save(const Change& change) const {
    if (auto made = storage::privateDisk()->makeDirectories(folder_); !made) return made;

    const std::string path = folder_ + "/" + change.name + std::string(kChangeSuffix),
                      record = encodeChange(change);
    Result<void> saved = replaceRecordFile(path, record, secrecyOf(change), *keys_);
    if (saved || saved.error().code != KeyErrc::Missing) return saved;
    if (change.predatesEncryption) return replaceRecordFile(path, record, Secrecy::Inherited, *keys_);

    // The next session then lists the change, and does not mistake an older one for the latest.
    Change summary = change;
    summary.steps.reset();
    summary.links.clear();
    (void)replaceRecordFile(path, encodeChange(summary), secrecyOf(summary), *keys_);
    return saved;
}

void ChangeHistory::encryptEarlierChanges() const {
    for (const std::string& path : entriesOf(folder_, kChangeSuffix)) {
        const auto change = predatesEncryption(path) ? readChange(path, *keys_) : std::nullopt;
        if (!change || secrecyOf(*change) == Secrecy::Public) continue;
        if (!encryptRecordFile(path, std::vector{encodeChange(*change)}, *keys_) && !keys_->has()) return;
    }
}

void ChangeHistory::remove(const std::string& name) const {
    (void)storage::systemDisk()->remove(folder_ + "/" + name + std::string(kChangeSuffix));
}

void ChangeHistory::erase() const {
    std::error_code ignored;
    std::filesystem::remove_all(pathOf(folder_), ignored);
}

void pruneHistories(const std::string& home, std::int64_t nowMs) {
    for (const ChangeHistory& history : ChangeHistory::allIn(home, nullptr))
        prune(history.folder(), nowMs - std::chrono::milliseconds(kLongestAge).count());
}

} // namespace zk::undo
