#include "shell/server_changes.h"

#include "plan/executor.h"

namespace zk::shell {

Result<ExportRecord> loadExportRecord(const Environment& environment, const formats::FolderLinks& links) {
    if (environment.folderRecords.empty()) return ExportRecord();
    return findExportRecord(formats::FolderStore(environment.folderRecords), links);
}

Sentence saveExportRecord(const Environment& environment, const ExportRecord& known) {
    if (environment.folderRecords.empty() || known.link.connection.empty()) return {};

    const auto saved = formats::FolderStore(environment.folderRecords).save(known.link, known.record);
    if (saved) return {};
    return Core::tr("The state of the folder %1 could not be saved, so the next import may not recognise "
                    "changes on the server. Cause: %2",
                    known.link.folder, saved.error());
}

void keepServerChanges(const Command& command, plan::Plan& plan, const formats::FolderRecord& record) {
    if (record.empty() || command.has(kOverwriteNewerOption)) return;

    plan::Plan marked = plan;
    formats::markServerChanges(marked, record);

    for (std::size_t index = 0; index < plan.rows.size(); ++index) {
        plan::Row& row = plan.rows[index];
        if (!row.isApplied() || !keepsServerChange(marked.rows[index])) continue;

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
