// Keeps the import and the export of a folder from destroying what has changed since that folder was
// exported. The records (formats/export_records.h) are stored in Environment::folderRecords.
// The functions may be called on any thread. Those that take an Environment block.
#pragma once

#include "formats/export_records.h"
#include "plan/row.h"
#include "shell/run.h"

namespace zk::shell {

// The option with which a command ignores the record.
inline constexpr const char* kOverwriteNewerOption = "overwrite-newer";

using formats::ExportRecord;

// Returns the record of a folder with these links. Fails if it is damaged.
Result<ExportRecord> loadExportRecord(const Environment& environment, const formats::FolderLinks& links);
// Stores a record. Returns a warning if that fails.
Sentence saveExportRecord(const Environment& environment, const ExportRecord& known);

// Deselects the rows that would revert a change on the server, gives them a Caution, and evaluates the plan.
void keepServerChanges(const Command& command, plan::Plan& plan, const formats::FolderRecord& record);
// Returns true for a row that keepServerChanges() has deselected.
bool keepsServerChange(const plan::Row& row);

// Like formats::recordAfterUpload(), but keeps the entries of the znodes that the import has not examined.
formats::FolderRecord recordAfterImport(const formats::FolderRecord& before, const plan::Executor& executor,
                                        const writes::Revisions& written = {});

} // namespace zk::shell
