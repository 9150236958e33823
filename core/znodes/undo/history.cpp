#include "undo/history.h"

#include "base/characters.h"
#include "base/digest.h"
#include "base/join.h"
#include "base/path.h"
#include "undo/confidential.h"
#include "undo/record_file.h"

#include <algorithm>
#include <charconv>
#include <set>

namespace zk::undo {

namespace {

void writeMark(jute::Writer& out, const Change::Mark& mark) {
    out.i64(mark.czxid.value);
    out.i32(mark.version);
}

Change::Mark readMark(jute::Reader& in) {
    return {Zxid(in.i64()), in.i32()};
}

std::optional<subtrees::QuotaLimits> readLimits(jute::Reader& in) {
    const auto text = in.buffer();
    return text ? std::optional(subtrees::parseQuota(*text)) : std::nullopt;
}

std::string encodeChange(const Change& change) {
    std::string bytes;
    jute::Writer out(bytes);
    out.i32(static_cast<std::int32_t>(change.kind));
    out.i32(static_cast<std::int32_t>(change.stage == Change::Stage::InProgress ? Change::Stage::Done
                                                                                : change.stage));
    out.i64(change.atMs);
    jute::write(out, change.roots);
    out.i64(static_cast<std::int64_t>(change.count));
    writeMark(out, change.left);
    writeMark(out, change.stoodOn);
    for (const auto& limits : {change.quotaBefore, change.quotaAfter})
        jute::write(out, limits ? Buffer(subtrees::toText(*limits)) : Buffer());
    out.bytes(change.movedTo);
    out.bytes(change.copy);
    out.boolean(change.reverts);

    if (change.before)
        writeImages(out, *change.before);
    else
        out.i32(0);

    writeOrigin(out, change.before ? change.origin : withoutReplacedText(change.origin));
    out.i32(static_cast<std::int32_t>(change.originalRevisions.size()));
    for (const auto& [path, revision] : change.originalRevisions) {
        out.bytes(path);
        writeRevision(out, revision);
    }
    out.i64(static_cast<std::int64_t>(change.unknown));
    return bytes;
}

std::optional<Change> decodeChange(std::string_view bytes) {
    jute::Reader in(bytes);
    Change change;
    const std::int32_t kind = in.i32(), stage = in.i32();
    change.atMs = in.i64();
    jute::read(in, change.roots);
    change.count = static_cast<std::size_t>(in.i64());
    change.left = readMark(in);
    change.stoodOn = readMark(in);
    change.quotaBefore = readLimits(in);
    change.quotaAfter = readLimits(in);
    change.movedTo = in.ustring();
    change.copy = in.ustring();
    change.reverts = in.boolean();
    if (acts::Images images = readStoredImages(in); !images.empty())
        change.before = std::make_shared<acts::Images>(std::move(images));

    // The records of earlier releases end here.
    change.origin = readOrigin(in);
    for (std::int32_t left = in.left() == 0 ? 0 : in.count(); left > 0 && in.ok(); --left) {
        const std::string path(in.ustring());
        change.originalRevisions[path] = readRevision(in);
    }
    if (in.left() > 0) change.unknown = static_cast<std::size_t>(in.i64());

    const bool knownKind = kind >= 0 && kind <= static_cast<int>(Change::Kind::Write);
    const bool knownStage = stage >= 0 && stage <= static_cast<int>(Change::Stage::Partial);
    if (!in.ok() || change.roots.empty() || !knownKind || !knownStage) return {};

    change.kind = static_cast<Change::Kind>(kind);
    change.stage = static_cast<Change::Stage>(stage);
    return change;
}

std::optional<Change> readChange(const std::string& path, const KeyRing& keys) {
    const auto records = readRecords(path, keys, 1);
    return records && !records->empty() ? decodeChange(records->front()) : std::nullopt;
}

Secrecy secrecyOf(const Change& change) {
    const bool namesSecret = std::ranges::any_of(change.roots, hasSecret) || hasSecret(change.movedTo) ||
                             hasSecret(change.origin.source);
    return confidentialIf(namesSecret || (change.before && isConfidential(*change.before)));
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

std::string historyKey(const client::ConnectString& connect, const std::string& tunnelHost) {
    std::set<std::string> addresses;
    for (client::Address address : connect.servers) {
        // The key names a stored directory, so it must not change when normalisedHost() does.
        address.host = lowered(address.host);
        if (address.host == "localhost" || address.host == "::1") address.host = "127.0.0.1";
        addresses.insert(client::toString(address));
    }
    return joinWith(addresses, ",") + connect.chroot +
           (tunnelHost.empty() ? "" : " via " + lowered(tunnelHost));
}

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
    if (change.predatesEncryption) return replaceEarlierRecordFile(path, record);

    // The next session then lists the change, and does not mistake an older one for the latest.
    Change summary = change;
    summary.before.reset();
    summary.originalRevisions.clear();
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

void ChangeHistory::remove(const Change& change) const {
    (void)storage::systemDisk()->remove(folder_ + "/" + change.name + std::string(kChangeSuffix));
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
