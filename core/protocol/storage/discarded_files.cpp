#include "storage/discarded_files.h"

#include "storage/compression.h"
#include "storage/txn_log.h"

#include <algorithm>
#include <utility>

namespace zk::storage {

namespace {

constexpr std::size_t kKeptPieceBytes = 1 << 20;

// The number precedes the extension of a compressed snapshot.
Result<std::string> unusedDiscardedPath(Disk& disk, const std::string& original) {
    const std::string name = original.substr(original.rfind('/') + 1);
    const std::size_t end = compressionOf(name) == Compression::None ? name.size() : name.rfind('.');
    const std::string stem = parentOf(original) + "/discarded." + name.substr(0, end) + ".";
    for (int number = 1;; ++number) {
        std::string path = stem + std::to_string(number) + name.substr(end);
        const auto exists = disk.exists(path);
        if (!exists) return exists.error();
        if (!*exists) return path;
    }
}

// The contents of a copy: a header, followed by a range of the original.
struct KeptPart {
    std::string header;
    std::uint64_t from = 0, to = 0;
};

Result<void> writeKeptPart(File& source, const KeptPart& part, File& copy) {
    if (!part.header.empty())
        if (auto done = copy.write(0, part.header); !done) return done;

    for (std::uint64_t at = part.from; at < part.to; at += kKeptPieceBytes) {
        const auto bytes = static_cast<std::size_t>(std::min<std::uint64_t>(kKeptPieceBytes, part.to - at));
        const auto piece = source.read(at, bytes);
        if (!piece) return piece.error();
        if (auto done = copy.write(part.header.size() + (at - part.from), *piece); !done) return done;
    }
    return copy.sync();
}

Result<std::string> keepPart(Disk& disk, const std::string& original, File& source, const KeptPart& part) {
    auto path = unusedDiscardedPath(disk, original);
    if (!path) return path;
    auto copy = disk.createNew(*path, {.like = original});
    if (!copy) return copy.error();

    Result<void> done = writeKeptPart(source, part, **copy);
    copy->reset();
    if (done) done = disk.syncDirectory(parentOf(original));
    if (done) return path;

    (void)disk.remove(*path);
    return done.error();
}

Result<bool> haveSameContents(File& first, File& second) {
    for (std::uint64_t at = 0;;) {
        const auto one = first.read(at, kKeptPieceBytes);
        if (!one) return one.error();
        const auto other = second.read(at, kKeptPieceBytes);
        if (!other) return other.error();

        if (*one != *other) return false;
        if (one->empty()) return true;
        at += one->size();
    }
}

} // namespace

bool isDiscardedName(std::string_view name) {
    return name.starts_with("discarded.log.") || name.starts_with("discarded.snapshot.");
}

std::vector<std::string> discardedLogs(Disk& disk, const std::string& directory) {
    std::vector<std::string> paths;
    const auto names = disk.list(directory);
    if (!names) return paths;

    for (const std::string& name : *names)
        if (name.starts_with("discarded.log.")) paths.push_back((directory + "/").append(name));
    std::ranges::sort(paths);
    return paths;
}

Result<std::string> keepLogBytes(Disk& disk, const std::string& log, std::uint64_t from, std::uint64_t to) {
    const auto source = disk.openToRead(log);
    if (!source) return source.error();
    return keepPart(disk, log, **source, {logHeader(), from, to});
}

Result<std::string> discardFile(Disk& disk, const std::string& original) {
    auto path = unusedDiscardedPath(disk, original);
    if (!path) return path;
    if (auto done = disk.rename(original, *path); !done) return done.error();
    if (auto done = disk.syncDirectory(parentOf(original)); !done) return done.error();
    return path;
}

// Renaming would be faster, but a crash could then leave no snapshot for the logs that follow.
Result<std::optional<std::string>> keepReplacedSnapshot(Disk& disk, const std::string& snapshot,
                                                        const std::string& replacement) {
    const auto exists = disk.exists(snapshot);
    if (!exists) return exists.error();
    if (!*exists) return std::optional<std::string>();

    const auto before = disk.openToRead(snapshot);
    if (!before) return before.error();
    const auto after = disk.openToRead(replacement);
    if (!after) return after.error();
    const auto isSame = haveSameContents(**before, **after);
    if (!isSame) return isSame.error();
    if (*isSame) return std::optional<std::string>();

    const auto size = (*before)->size();
    if (!size) return size.error();
    auto kept = keepPart(disk, snapshot, **before, {{}, 0, *size});
    if (!kept) return kept.error();
    return std::optional(std::move(*kept));
}

} // namespace zk::storage
