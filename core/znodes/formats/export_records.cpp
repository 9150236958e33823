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

std::string identityKeyOf(const jute::Stat& stat) {
    return fmt::format("{} {}", stat.czxid.value, stat.ctime);
}

void identifyFrom(client::Client& client, FolderLinks links, std::size_t next,
                  const client::Callback<FolderLinks>& done) {
    if (next == links.size()) return done(std::move(links));

    const std::string path = links[next].znode;
    client.exists(path, {},
                  [&client, links, next, done](const Result<std::optional<jute::Stat>>& stat) mutable {
                      const bool isHidden = !stat && client::is(stat.error(), jute::ErrorCode::NoAuth);
                      if (!stat && !isHidden) return done(stat.error());

                      if (stat && stat->has_value()) links[next].connection = identityKeyOf(stat->value());
                      identifyFrom(client, std::move(links), next + 1, done);
                  });
}

// The znodes of one multi have the same identity, so the paths must also agree, apart from a chroot.
bool mayBeSameZnode(const std::string& one, const std::string& other) {
    return one == "/" || other == "/" || one.ends_with(other) || other.ends_with(one);
}

// Returns the subtree's stored links, the latest first. The roots of all ensembles have the same identity.
std::vector<FolderLink> linksOfSubtree(const FolderStore& store, const FolderLink& link) {
    if (link.connection == identityKeyOf({})) return {};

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

void findFolderLinks(client::Client& client, const std::string& folder, const std::string& znode,
                     const client::Callback<FolderLinks>& done) {
    std::error_code error;
    std::filesystem::path place =
        std::filesystem::weakly_canonical(std::filesystem::absolute(pathOf(folder), error), error);
    if (error) place = pathOf(folder);
    if (!place.has_filename()) place = place.parent_path();

    FolderLinks links{{{}, znode, pathText(place)}};
    while (links.back().znode != "/" && pathText(place.filename()) == tree::nameOf(links.back().znode)) {
        place = place.parent_path();
        links.push_back({{}, std::string(tree::parentOf(links.back().znode)), pathText(place)});
    }
    identifyFrom(client, std::move(links), 0, done);
}

void ExportRecord::replaceSubtree(const std::string& znode, FolderRecord entries) {
    std::erase_if(record, [&znode](const auto& entry) { return tree::isAtOrBelow(entry.first, znode); });
    entries.merge(record);
    record = std::move(entries);
}

Result<ExportRecord> findExportRecord(const FolderStore& store, const FolderLinks& links) {
    FolderLinks existing = links;
    std::erase_if(existing, [](const FolderLink& link) { return link.connection.empty(); });

    for (const FolderLink& link : existing)
        if (Result<ExportRecord> own = ownRecord(store, link); !own || !own->record.empty()) return own;

    for (const FolderLink& link : existing)
        if (AdaptedRecord similar = mostSimilarRecord(store, link); similar.matches > 0)
            return std::move(similar.known);
    return ExportRecord{links.front()};
}

} // namespace zk::formats
