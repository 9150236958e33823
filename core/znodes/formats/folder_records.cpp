#include "formats/folder_records.h"

#include "base/digest.h"
#include "plan/executor.h"

namespace zk::formats {
namespace {

// In these two functions, `agreed` is null if the znode existed on neither side.
bool hasChangedOnServer(const plan::Row& row, const AgreedState* agreed) {
    const bool exists = row.action != plan::Action::Create;
    if (agreed == nullptr || !exists) return exists != (agreed != nullptr);

    const bool isRecreated = agreed->czxid != Zxid() && agreed->czxid != row.seen.revision.czxid;
    return isRecreated || agreed->version != row.seen.revision.version;
}

bool hasChangedInFolder(const plan::Row& row, const AgreedState* agreed) {
    const bool exists = row.goal == plan::Goal::Write;
    if (agreed == nullptr || !exists) return exists != (agreed != nullptr);
    return agreed->hash != valueHashOf(row.path, row.value());
}

// Returns true if an earlier download wrote the contents with this hash.
bool wasDownloaded(const FolderRecord& record, const std::string& path, const std::string& hash) {
    const auto agreed = record.find(path);
    return agreed != record.end() && agreed->second.isDownloaded && agreed->second.hash == hash;
}

// Returns a hash that makes any file count as edited.
std::string hashOfNoFile() {
    return std::string(64, '0');
}

// The first upload must also record the znodes that it has left different, because a znode without a record
// counts as created on the server since. A row that the user selected stays an edit of the folder.
AgreedState stateOfUnappliedRow(const plan::Row& row) {
    const bool isDeclined = row.action == plan::Action::Change && !row.selected;
    return {isDeclined ? valueHashOf(row.path, row.value()) : hashOfNoFile(), row.seen.revision.czxid,
            row.seen.revision.version};
}

} // namespace

// The path keeps equal secrets from being apparent.
std::string valueHashOf(const std::string& path, const Buffer& value) {
    return toHex(messageDigest("SHA-256", path + '\n' + value.value_or("")));
}

void markServerChanges(plan::Plan& plan, const FolderRecord& record) {
    if (record.empty()) return;

    for (plan::Row& row : plan.rows) {
        if (row.goal == plan::Goal::Ancestor || row.action == plan::Action::None) continue;
        const auto found = record.find(row.path);
        const AgreedState* const agreed = found == record.end() ? nullptr : &found->second;

        const bool inFolder = hasChangedInFolder(row, agreed), onServer = hasChangedOnServer(row, agreed);
        if (onServer)
            row.caution = inFolder ? plan::Caution::ChangedOnBothSides : plan::Caution::ChangedOnServer;
        if (onServer || !inFolder) row.selected = false;
    }

    // Deleting a parent would also delete the changes below it.
    for (auto row = plan.rows.rbegin(); row != plan.rows.rend(); ++row) {
        if (row->action != plan::Action::Delete || row->caution == plan::Caution::None) continue;
        plan::Row& parent = plan.rows[row->parent];
        if (parent.action == plan::Action::Delete && parent.caution == plan::Caution::None)
            parent.caution = plan::Caution::ChangedOnBothSides;
    }
    evaluate(plan);
}

FolderRecord recordAfterDownload(const FolderRecord& before, const subtrees::SubtreeContents& source,
                                 const FolderReport& report) {
    const std::string& root = source.znodes.front().path;
    subtrees::PathSet untouched, written;
    for (const auto* omissions : {&source.omissions, &report.omissions})
        for (const subtrees::Omission& omission : *omissions)
            untouched.insert(omission.path);
    for (const std::string& file : report.stale)
        untouched.insert(report.znodeOf(root, file));
    for (const auto* files : {&report.created, &report.replaced})
        for (const std::string& file : *files)
            written.insert(report.znodeOf(root, file));

    FolderRecord record;
    for (const auto& entry : before)
        if (subtrees::containsAncestor(untouched, entry.first)) record.insert(entry);

    for (const acts::Image& znode : source.znodes) {
        if (untouched.contains(znode.path)) continue;
        const std::string hash = valueHashOf(znode.path, znode.bytes);
        const bool isDownloaded = written.contains(znode.path) || wasDownloaded(before, znode.path, hash);
        record[znode.path] = {hash, znode.stat.czxid, znode.stat.version, isDownloaded};
    }
    return record;
}

FolderRecord recordAfterUpload(const FolderRecord& before, const plan::Executor& upload,
                               const writes::Revisions& written) {
    FolderRecord record;
    for (std::size_t index = 0; index < upload.plan().rows.size(); ++index) {
        const plan::Row& row = upload.plan().rows[index];
        if (upload.outcome(index) != plan::Outcome::Applied && !row.isIdentical()) {
            if (const auto old = before.find(row.path); old != before.end()) record.insert(*old);
            const bool exists = row.action == plan::Action::Change || row.action == plan::Action::Delete;
            if (before.empty() && exists) record[row.path] = stateOfUnappliedRow(row);
            continue;
        }
        if (row.goal != plan::Goal::Write) continue;

        writes::Revision revision = row.seen.revision;
        if (row.action == plan::Action::Change) ++revision.version;
        if (const auto exact = written.find(row.path); exact != written.end()) revision = exact->second;
        if (!row.wanted->value && row.seen.bytes > 0) revision.version = -1;

        const std::string hash = valueHashOf(row.path, row.value());
        record[row.path] = {hash, revision.czxid, revision.version, wasDownloaded(before, row.path, hash)};
    }
    return record;
}

FolderRecord recordAfterUndo(FolderRecord record, const subtrees::PathSet& undone) {
    for (auto& [path, agreed] : record)
        if (undone.contains(path) && !agreed.isDownloaded) agreed.hash = hashOfNoFile();
    return record;
}

} // namespace zk::formats
