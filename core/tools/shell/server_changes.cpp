#include "shell/server_changes.h"

#include "plan/executor.h"

namespace zk::shell {
namespace {

formats::FolderLink linkOfExport(const std::string& folder, const subtrees::SubtreeContents& source) {
    const acts::Image& root = source.znodes.front();
    return formats::exportLinkOf({root.stat.czxid, root.stat.ctime}, root.path, folder);
}

Sentence saveExportRecord(const Environment& environment, const ExportRecord& known) {
    const auto saved = formats::FolderStore(environment.folderRecords).save(known.link, known.record);
    if (saved) return {};
    return Core::tr("The state of the folder %1 could not be saved, so the next import may not recognise "
                    "changes on the server. Cause: %2",
                    known.link.folder, saved.error());
}

} // namespace

formats::FolderRecord recordOfLastExport(const Environment& environment, const std::string& folder,
                                         const subtrees::SubtreeContents& source) {
    if (environment.folderRecords.empty()) return {};

    auto known =
        findExportRecord(formats::FolderStore(environment.folderRecords), {linkOfExport(folder, source)});
    return known ? std::move(known->record) : formats::FolderRecord();
}

Sentence rememberExport(const Environment& environment, const std::string& folder,
                        const subtrees::SubtreeContents& source, formats::FolderRecord record) {
    if (environment.folderRecords.empty()) return {};
    return saveExportRecord(environment, {linkOfExport(folder, source), std::move(record)});
}

Result<ExportRecord> recordForImport(const Environment& environment, const std::string& folder,
                                     const std::string& target, const plan::Plan& plan) {
    if (environment.folderRecords.empty()) return ExportRecord();
    return findExportRecord(formats::FolderStore(environment.folderRecords),
                            formats::importLinksOf(plan, target, folder));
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
