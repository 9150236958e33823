#include "shell/server_changes.h"

#include "base/path.h"
#include "base/text_file.h"
#include "plan/executor.h"
#include "tree/path.h"

#include <fmt/format.h>

namespace zk::shell {
namespace {

std::filesystem::path resolvedFolder(const std::string& folder) {
    std::error_code error;
    const std::filesystem::path resolved = std::filesystem::canonical(pathOf(folder), error);
    return error ? pathOf(folder) : resolved;
}

// The creation of the root identifies a subtree through any of its ensemble's addresses.
formats::FolderLink exportLinkOf(const plan::Identity& root, const std::string& path,
                                 const std::filesystem::path& folder) {
    return {fmt::format("{} {}", root.czxid.value, root.ctime), path, pathText(folder)};
}

Sentence saveExportRecord(const Environment& environment, const ExportRecord& known) {
    const auto saved = formats::FolderStore(environment.folderRecords).save(known.link, known.record);
    if (saved) return {};
    return Core::tr("The state of the folder %1 could not be saved, so the next import may not recognise "
                    "changes on the server. Cause: %2",
                    known.link.folder, saved.error());
}

} // namespace

ExportRecord recordOfLastExport(const Environment& environment, const std::string& folder,
                                const subtrees::SubtreeContents& source) {
    if (environment.folderRecords.empty()) return {};

    const acts::Image& root = source.znodes.front();
    const auto link = exportLinkOf({root.stat.czxid, root.stat.ctime}, root.path, resolvedFolder(folder));
    auto record = formats::FolderStore(environment.folderRecords).load(link);
    return {link, record ? std::move(*record) : formats::FolderRecord()};
}

bool isEditedFile(const ExportRecord& known, const std::string& file, const std::string& znode) {
    const auto agreed = known.record.find(znode);
    if (agreed == known.record.end() || file.ends_with('/') ||
        formats::isFolderList(tree::nameOf('/' + file)))
        return false;

    const auto bytes = readBytes(known.link.folder + '/' + file, formats::kValueFileLimit);
    return !bytes || formats::valueHashOf(znode, *bytes) != agreed->second.hash;
}

Sentence rememberExport(const Environment& environment, const std::string& folder,
                        const subtrees::SubtreeContents& source, const formats::FolderReport& report) {
    if (environment.folderRecords.empty()) return {};

    const ExportRecord before = recordOfLastExport(environment, folder, source);
    return saveExportRecord(environment,
                            {before.link, formats::recordAfterDownload(before.record, source, report)});
}

Result<ExportRecord> findExportRecord(const Environment& environment, const std::string& folder,
                                      const std::string& target, const plan::Plan& plan) {
    if (environment.folderRecords.empty()) return ExportRecord();

    std::filesystem::path exported = resolvedFolder(folder);
    for (const plan::Row* row = findRow(plan, target); row != nullptr; exported = exported.parent_path()) {
        const auto link = exportLinkOf(row->seen.identity(), row->path, exported);
        auto record = formats::FolderStore(environment.folderRecords).load(link);
        if (!record) return record.error();
        if (!record->empty()) return ExportRecord{link, std::move(*record)};

        const bool mayBePart =
            row->parent != plan::Row::kNoParent && pathText(exported.filename()) == tree::nameOf(row->path);
        row = mayBePart ? &plan.rows[row->parent] : nullptr;
    }
    return ExportRecord();
}

Sentence rememberImport(const Environment& environment, const ExportRecord& known,
                        const plan::Executor& executor) {
    if (known.record.empty()) return {};
    return saveExportRecord(environment, {known.link, recordAfterImport(known.record, executor)});
}

void keepServerChanges(const Command& command, plan::Plan& plan, const formats::FolderRecord& record) {
    if (record.empty() || command.has(kOverwriteNewerOption)) return;

    plan::Plan marked = plan;
    formats::markServerChanges(marked, record);

    for (std::size_t index = 0; index < plan.rows.size(); ++index) {
        plan::Row& row = plan.rows[index];
        const bool destroys = row.isApplied() && row.action != plan::Action::Create;
        if (!destroys || !keepsServerChange(marked.rows[index])) continue;

        row.caution = marked.rows[index].caution;
        row.selected = false;
    }
    evaluate(plan);
}

bool keepsServerChange(const plan::Row& row) {
    return row.caution == plan::Caution::ChangedOnServer || row.caution == plan::Caution::ChangedOnBothSides;
}

formats::FolderRecord recordAfterImport(const formats::FolderRecord& before, const plan::Executor& executor,
                                        const writes::Revisions& written) {
    formats::FolderRecord record = formats::recordAfterUpload(before, executor, written);
    for (const auto& entry : before)
        if (findRow(executor.plan(), entry.first) == nullptr) record.insert(entry);
    return record;
}

} // namespace zk::shell
