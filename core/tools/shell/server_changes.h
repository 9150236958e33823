// Keeps the import and the export of a folder from destroying what has changed since that folder was
// exported. A terminal stores its records (formats/export_records.h) in Environment::folderRecords.
// The functions may be called on any thread. Those that take an Environment block.
#pragma once

#include "formats/export_records.h"
#include "plan/row.h"
#include "shell/run.h"

namespace zk::shell {

// The option with which a command ignores the record.
inline constexpr const char* kOverwriteNewerOption = "overwrite-newer";

using formats::ExportRecord;

// Returns the record of the previous export of `source` to this folder. It is empty if it is damaged.
formats::FolderRecord recordOfLastExport(const Environment& environment, const std::string& folder,
                                         const subtrees::SubtreeContents& source);
// Stores the record after `source` has been exported to this folder. Returns a warning if that fails.
Sentence rememberExport(const Environment& environment, const std::string& folder,
                        const subtrees::SubtreeContents& source, formats::FolderRecord record);
// Returns the record for the import of a folder at `target`, which may be part of a larger export. Fails if
// the record is damaged.
Result<ExportRecord> recordForImport(const Environment& environment, const std::string& folder,
                                     const std::string& target, const plan::Plan& plan);
// Updates the record after the import has ended. Returns a warning if that fails.
Sentence rememberImport(const Environment& environment, const ExportRecord& known,
                        const plan::Executor& executor);

// Deselects the rows that would overwrite or delete a change on the server, gives them a Caution, and
// evaluates the plan. Missing znodes are still created, because that destroys nothing.
void keepServerChanges(const Command& command, plan::Plan& plan, const formats::FolderRecord& record);
// Returns true for a row that keepServerChanges() has deselected.
bool keepsServerChange(const plan::Row& row);

// Like formats::recordAfterUpload(), but keeps the entries of the znodes that the import has not examined.
formats::FolderRecord recordAfterImport(const formats::FolderRecord& before, const plan::Executor& executor,
                                        const writes::Revisions& written = {});

} // namespace zk::shell
