#include "formats/export_records.h"

#include "base/path.h"
#include "formats/download.h"
#include "tree/path.h"

#include <fmt/format.h>

#include <algorithm>

namespace zk::formats {
namespace {

// A folder without a record is compared with this many of the subtree's latest records.
constexpr std::size_t kComparedRecords = 5;

// The znodes of one multi have the same identity, so the paths must also agree, apart from a chroot.
bool mayBeSameZnode(const std::string& one, const std::string& other) {
    return one == "/" || other == "/" || one.ends_with(other) || other.ends_with(one);
}

// Returns the subtree's stored links, the latest first. The roots of all ensembles have the same identity.
std::vector<FolderLink> linksOfSubtree(const FolderStore& store, const FolderLink& link) {
    if (link.connection == exportLinkOf({}, link.znode, link.folder).connection) return {};

    std::vector<FolderLink> links = store.links(link.connection);
    std::erase_if(links, [&](const FolderLink& each) { return !mayBeSameZnode(each.znode, link.znode); });
    return links;
}

struct AdaptedRecord {
    ExportRecord known;
    std::size_t matches = 0; // The number of files that are not empty, and have their recorded contents.
};

// Converts the record of `from` to the paths of `to`. Each hash includes its path, so this reads the files.
AdaptedRecord adaptedRecord(const FolderRecord& record, const FolderLink& from, const FolderLink& to) {
    AdaptedRecord adapted{{to}};
    for (const auto& [recorded, agreed] : record) {
        if (!tree::isAtOrBelow(recorded, from.znode)) continue;

        const std::string path = subtrees::movedFrom(from.znode, {recorded}, to.znode).front();
        AgreedState& state = adapted.known.record[path] = agreed;
        const Result<Buffer> value = readFolderValue(to.folder, to.znode, path);
        if (!value || valueHashOf(recorded, *value) != agreed.hash) continue;

        state.hash = valueHashOf(path, *value);
        if (!value->value_or("").empty()) ++adapted.matches;
    }
    return adapted;
}

// The folder's latest record may have been saved with another chroot.
Result<ExportRecord> ownRecord(const FolderStore& store, const FolderLink& link) {
    const std::vector<FolderLink> stored = linksOfSubtree(store, link);
    const auto latest = std::ranges::find(stored, link.folder, &FolderLink::folder);
    const FolderLink& saved = latest == stored.end() ? link : *latest;

    Result<FolderRecord> record = store.load(saved);
    if (!record) return record.error();
    return saved == link ? ExportRecord{link, std::move(*record)} : adaptedRecord(*record, saved, link).known;
}

AdaptedRecord mostSimilarRecord(const FolderStore& store, const FolderLink& link) {
    AdaptedRecord best{{link}};
    if (std::error_code error; !std::filesystem::exists(pathOf(link.folder), error)) return best;

    std::vector<FolderLink> stored = linksOfSubtree(store, link);
    stored.resize(std::min(stored.size(), kComparedRecords));
    for (const FolderLink& other : stored) {
        const Result<FolderRecord> record = store.load(other);
        if (!record) continue;

        AdaptedRecord adapted = adaptedRecord(*record, other, link);
        if (adapted.matches > best.matches) best = std::move(adapted);
    }
    return best;
}

} // namespace

FolderLink exportLinkOf(const plan::Identity& root, const std::string& path, const std::string& folder) {
    std::error_code error;
    const std::filesystem::path resolved = std::filesystem::canonical(pathOf(folder), error);
    return {fmt::format("{} {}", root.czxid.value, root.ctime), path, error ? folder : pathText(resolved)};
}

std::vector<FolderLink> importLinksOf(const plan::Plan& plan, const std::string& target,
                                      const std::string& folder) {
    std::vector<FolderLink> links;
    std::string current = folder;
    for (const plan::Row* row = findRow(plan, target); row != nullptr;) {
        links.push_back(exportLinkOf(row->seen.identity(), row->path, current));
        const std::filesystem::path resolved = pathOf(links.back().folder);
        current = pathText(resolved.parent_path());

        const bool mayBePart =
            row->parent != plan::Row::kNoParent && pathText(resolved.filename()) == tree::nameOf(row->path);
        row = mayBePart ? &plan.rows[row->parent] : nullptr;
    }
    return links;
}

Result<ExportRecord> findExportRecord(const FolderStore& store, const std::vector<FolderLink>& links) {
    for (const FolderLink& link : links)
        if (Result<ExportRecord> own = ownRecord(store, link); !own || !own->record.empty()) return own;

    for (const FolderLink& link : links)
        if (AdaptedRecord similar = mostSimilarRecord(store, link); similar.matches > 0)
            return std::move(similar.known);
    return ExportRecord();
}

} // namespace zk::formats
