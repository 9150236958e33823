// export: writes a subtree to a file, a folder or standard output.
#include "base/exit_status.h"
#include "base/path.h"
#include "formats/download.h"
#include "shell/consent.h"
#include "shell/server_changes.h"
#include "shell/subtrees.h"
#include "shell/value_file.h"
#include "subtrees/protection.h"
#include "subtrees/sequence_counter.h"
#include "subtrees/subtree_reading.h"

#include <boost/json/array.hpp>
#include <fmt/format.h>

namespace zk::shell {

namespace {

// In these functions, `file` is empty for standard output. They block, except for those that end the task.

formats::ExportForm requestedForm(const Task& task, const std::string& file) {
    if (!task.command.has("format") && !file.empty()) return formats::exportFormOf(file);
    const bool json = task.command.has("format") ? task.command.text("format") == "json" : task.json;
    return json ? formats::ExportForm::Json : formats::ExportForm::Text;
}

// Returns the status and the warnings of an export that has been written. `verdict` has any other problem.
Outcome omissionsOutcome(const subtrees::SubtreeContents& source, Verdict verdict) {
    const Sentence exported = Sentence::data("exported");
    verdict.setExamined(exported, exported);
    if (source.leftOut > 0) verdict.omit({"unreadable", Sentence::data("unreadable")});

    Outcome outcome{exitStatus(verdict, kStatusFailed), {}, skippedText(source)};
    if (const Sentence warning = subtrees::omittedQuotasWarning(source))
        outcome.err += warning.english() + "\n";
    return outcome;
}

// `fields` are added to the JSON output.
std::string exportSummary(const Task& task, const subtrees::SubtreeContents& source, const std::string& file,
                          std::size_t znodes, std::uint64_t bytes, const boost::json::object& fields = {}) {
    const bool dryRun = task.command.has("n");
    if (!task.json)
        return fmt::format("{} {} to {}\n", dryRun ? "Would export" : "Exported",
                           Core::tr("%1 {znode|znodes} (%2 {byte|bytes})", znodes, bytes).english(),
                           file.empty() ? std::string("standard output") : file);

    boost::json::object out{{"path", task.path},
                            {"file", file},
                            {"dryRun", dryRun},
                            {"znodes", znodes},
                            {"bytes", bytes},
                            {"ephemerals", source.ephemerals},
                            {"unreadable", source.leftOut},
                            {"omitted", formats::omissionsJson(source.omissions)}};
    for (const auto& field : fields)
        out[field.key()] = field.value();
    return jsonLine(out);
}

// Like omissionsOutcome(), for the formats that record sequence counters.
Outcome fileOutcome(const subtrees::SubtreeContents& source) {
    const Sentence warning = subtrees::unknownCountersWarning(source);
    Verdict verdict;
    if (warning) verdict.omit({"counters", warning});

    Outcome outcome = omissionsOutcome(source, verdict);
    if (warning)
        outcome.err +=
            warning.english() + "\nIf no application depends on the sequence numbers, use --no-counters.\n";
    return outcome;
}

Outcome exportToOutput(const Task& task, const std::shared_ptr<const subtrees::SubtreeContents>& source) {
    Outcome outcome = fileOutcome(*source);
    const Outcome::Stream stream = [source, form = requestedForm(task, {}),
                                    oneLine = task.json](const formats::TextSink& print) {
        formats::writeSubtree(*source, form, [&](std::string_view piece) {
            std::string text(piece);
            if (oneLine) std::erase(text, '\n'); // Line breaks within JSON strings are escaped.
            return print(text);
        });
        if (oneLine) print("\n");
    };

    if (task.environment.streams)
        outcome.stream = stream;
    else
        stream([&outcome](std::string_view piece) {
            outcome.out += piece;
            return true;
        });

    if (task.environment.console)
        for (const acts::Image& znode : source->znodes)
            if (znode.bytes) outcome.values.emplace_back(znode.path, *znode.bytes);
    return outcome;
}

Result<std::uint64_t> writeExportFile(const Task& task, const subtrees::SubtreeContents& source,
                                      const std::string& file) {
    if (task.command.has("n")) {
        if (const auto allowed = formats::checkExportTarget(file, source); !allowed) return allowed.error();
        return formats::writeSubtree(source, requestedForm(task, file), {});
    }

    // The file may have appeared while the subtree was being read.
    if (const auto writable = checkOutputFile(file, task.command.has("f")); !writable)
        return writable.error();
    return formats::saveSubtreeFile(file, source, requestedForm(task, file), task.stopped);
}

Result<Outcome> exportToFile(const Task& task, const subtrees::SubtreeContents& source,
                             const std::string& file) {
    const auto bytes = writeExportFile(task, source, file);
    if (!bytes) return bytes.error();
    Outcome outcome = fileOutcome(source);
    const subtrees::Protection protection = subtrees::protectionOf(source.znodes);
    if (protection.unreadable + protection.withDigests > 0)
        outcome.err += Core::tr("The export contains protected data: %1 {value|values} with restricted read "
                                "access and %2 {ACL|ACLs} with password digests.\n",
                                protection.unreadable, protection.withDigests)
                           .english();
    outcome.out = exportSummary(task, source, file, source.znodes.size(), *bytes);
    return outcome;
}

std::string folderWarnings(const Task& task, const formats::FolderReport& report) {
    std::string text;
    for (const std::string& file : report.stale)
        text += "No znode exists for " + file + "\n";
    if (!report.stale.empty())
        text += task.command.has("delete")
                    ? "--delete keeps links, hidden and backup files, and the folders that contain them.\n"
                    : "An import would create these znodes. To delete their files, use --delete.\n";
    return text;
}

bool allowEveryFile(const std::string& /*file*/, const std::string& /*znode*/) {
    return true;
}

// Returns what --delete would do to an existing folder. The download itself reports any error.
formats::FolderReport previewDownload(const Task& task, const subtrees::SubtreeContents& source,
                                      const std::string& folder) {
    std::error_code ignored;
    if (!task.command.has("delete") || !std::filesystem::exists(pathOf(folder), ignored)) return {};

    auto preview = formats::writeFolder(folder, source, {true, allowEveryFile, task.stopped, allowEveryFile});
    return preview ? std::move(*preview) : formats::FolderReport();
}

// Objects if --delete would empty a folder that has none of the subtree's files, which suggests a wrong name.
Objection objectionToUnrelatedFolder(const std::string& folder, const formats::FolderReport& preview) {
    if (preview.unchanged + preview.replaced.size() > 0 || preview.deleted.size() < 2) return {};
    return {
        Core::tr("%1 has none of the subtree's files, so --delete deletes %2 other files. Check the folder's "
                 "name. This cannot be undone.",
                 folder, preview.deleted.size()),
        "yes"};
}

// Adds the znodes that the folder cannot hold to the omissions of `source`.
Result<Outcome> exportToFolder(const Task& task, subtrees::SubtreeContents& source, const std::string& folder,
                               const formats::FolderLinks& links) {
    const bool dryRun = task.command.has("n"), replaces = task.command.has("f");
    const bool keepsEdits = !task.command.has(kOverwriteNewerOption);
    Result<ExportRecord> loaded = loadExportRecord(task.environment, links);
    ExportRecord known = loaded ? std::move(*loaded) : ExportRecord{links.front()};

    bool differs = false;
    std::vector<std::string> edited;
    const auto mayDiscard = [&](const std::string& file, const std::string& znode) {
        if (!keepsEdits || !formats::isEditedFile(folder, known.record, file, znode)) return true;
        edited.push_back(file);
        return false;
    };
    const auto mayReplace = [&](const std::string& file, const std::string& znode) {
        if (!mayDiscard(file, znode)) return false;
        differs = true;
        return replaces;
    };

    formats::FolderOptions options{dryRun, mayReplace, task.stopped};
    if (task.command.has("delete")) options.mayDelete = mayDiscard;
    const auto report = formats::writeFolder(folder, source, options);
    if (!report) return report.error();

    Sentence warning;
    if (!dryRun) {
        known.replaceSubtree(task.path, formats::recordAfterDownload(known.record, source, *report));
        warning = saveExportRecord(task.environment, known);
    }

    source.omissions.insert(source.omissions.end(), report->omissions.begin(), report->omissions.end());
    Verdict verdict;
    if (!report->omissions.empty() || !edited.empty()) verdict.setFound(Sentence::data("incomplete"));

    Outcome outcome = omissionsOutcome(source, verdict);
    if (differs && !replaces) outcome.err += "To replace the files that differ, use -f.\n";
    for (const std::string& file : edited)
        outcome.err += "Kept " + file + ", because it has been edited since the last export.\n";
    if (!edited.empty()) outcome.err += "Import the edits, or discard them with -f --overwrite-newer.\n";
    outcome.err += folderWarnings(task, *report);
    if (warning) outcome.err += warning.english() + "\n";

    if (!task.json) {
        for (const std::string& file : report->created)
            outcome.out += (dryRun ? "Would create " : "Created ") + file + "\n";
        for (const std::string& file : report->replaced)
            outcome.out += (dryRun ? "Would replace " : "Replaced ") + file + "\n";
        for (const std::string& file : report->deleted)
            outcome.out += (dryRun ? "Would delete " : "Deleted ") + file + "\n";
    }
    outcome.out +=
        exportSummary(task, source, folder, report->znodes, report->bytes,
                      {{"created", boost::json::array(report->created.begin(), report->created.end())},
                       {"replaced", boost::json::array(report->replaced.begin(), report->replaced.end())},
                       {"unchanged", report->unchanged},
                       {"deleted", boost::json::array(report->deleted.begin(), report->deleted.end())},
                       {"stale", boost::json::array(report->stale.begin(), report->stale.end())}});
    return outcome;
}

Result<void> checkExportFile(const std::string& file, bool replaces) {
    std::error_code ignored;
    if (!pathOf(file).has_filename() || std::filesystem::is_directory(pathOf(file), ignored))
        return Error{
            Errc::Malformed,
            Core::tr("%1 is not a regular file. To export into a folder, use -format folder.", file)};
    return checkOutputFile(file, replaces);
}

using SharedSource = std::shared_ptr<subtrees::SubtreeContents>;

// `links` is empty unless `file` is a folder.
void writeAndFinish(const Task& task, const SharedSource& source, const std::string& file,
                    const formats::FolderLinks& links = {}) {
    offload(
        task,
        [task, source, file, links]() -> Result<Outcome> {
            if (!links.empty()) return exportToFolder(task, *source, file, links);
            if (file.empty() && !task.command.has("n")) return exportToOutput(task, source);
            return exportToFile(task, *source, file);
        },
        [task, source, file](Result<Outcome> outcome) {
            if (outcome) return task.finish(std::move(*outcome));

            Task failed = task;
            failed.finish = [task, source](Outcome failure) {
                failure.err.insert(0, skippedText(*source));
                task.finish(std::move(failure));
            };
            failed.fail("File", Core::tr("The export to %1 failed: %2", file, outcome.error()));
        });
}

void downloadAndFinish(const Task& task, const SharedSource& source, const std::string& folder,
                       const Result<formats::FolderLinks>& links) {
    if (!links) return failAt(task, task.path, links.error());

    offload(
        task, [=] { return previewDownload(task, *source, folder); },
        [=](const formats::FolderReport& preview) {
            const Objection objection = objectionToUnrelatedFolder(folder, preview);
            if (task.command.has("n")) {
                if (objection.reason && !task.command.has("yes")) *task.warnings += dryRunNote(objection);
                return writeAndFinish(task, source, folder, *links);
            }

            requireConsent(task, objection, [=] { writeAndFinish(task, source, folder, *links); });
        });
}

void readAndExport(const Task& task, const std::string& file) {
    readSubtree(task, task.path, true, [task, file](subtrees::SubtreeContents read) {
        if (const auto allowed = formats::checkFolderDeletion(read); !allowed && task.command.has("delete"))
            return task.fail("Refused", allowed.error().sentence());
        if (task.client.status().readOnlyServer && (task.command.has("f") || task.command.has("delete")))
            return task.fail(
                "Refused",
                Core::tr(
                    "The server is in read-only mode, so its data may be outdated and must not replace a "
                    "backup. Omit -r to use a server with a quorum, or export to a new name without -f."));
        if (task.command.has("no-counters")) subtrees::forgetCounters(read.znodes);

        const auto source = std::make_shared<subtrees::SubtreeContents>(std::move(read));
        if (task.command.text("format") != "folder") return writeAndFinish(task, source, file);
        formats::findFolderLinks(task.client, file, task.path,
                                 std::bind_front(downloadAndFinish, task, source, file));
    });
}

} // namespace

void runExport(const Task& given) {
    const Command& command = given.command;
    const auto root = znodeArgument(given, command.arguments[0]);
    if (!root) return;
    const std::string format = command.text("format");
    if (command.has("format") && format != "text" && format != "json" && format != "folder")
        return given.misuse(Core::tr("Unknown format: %1. Use text, json or folder.", format));
    if (command.has("delete") && format != "folder")
        return given.misuse(Core::tr("--delete requires -format folder."));

    Task task = given;
    task.path = *root;
    if (command.arguments.size() == 1 || command.arguments[1] == "-") {
        if (format == "folder") return task.misuse(Core::tr("-format folder requires the name of a folder."));
        if (task.json && format == "text")
            return task.misuse(Core::tr("With --json, -format text requires a file."));
        return readAndExport(task, {});
    }
    if (!mayUseFiles(task)) return;
    if (command.arguments[1].empty()) return task.fail("File", Core::tr("The file name is empty."));
    const std::string file = pathText(fileArgument(command.arguments[1]));
    if (format == "folder") return readAndExport(task, file);

    // The file is checked first, because reading the subtree can take a long time.
    offload(
        task, [file, replaces = command.has("f")] { return checkExportFile(file, replaces); },
        [task, file](const Result<void>& writable) {
            if (!writable) return task.fail("File", writable.error().sentence());
            readAndExport(task, file);
        });
}

} // namespace zk::shell
