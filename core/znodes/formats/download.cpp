#include "formats/download.h"

#include "base/parse.h"
#include "base/path.h"
#include "base/text_file.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::formats {
namespace {

const std::string& downloadedRoot(const Download& download) {
    return download.source->znodes.front().path;
}

// A subfolder is deleted only once it is empty, so neither it nor its lists contain a value.
bool holdsValue(const std::string& file) {
    return !file.ends_with('/') && !isFolderList(tree::nameOf('/' + file));
}

// Returns an empty string if the file cannot be read.
std::string hashOfFile(const std::string& folder, const std::string& file, const std::string& znode) {
    const auto bytes = readBytes(folder + '/' + file, kValueFileLimit);
    return bytes ? valueHashOf(znode, *bytes) : std::string();
}

class DownloadPlanner {
  public:
    DownloadPlanner(Download& download, const FolderRecord& record) : download_(download), record_(record) {}

    Result<plan::Plan> run(const scheduling::Stopped& stopped) {
        const FolderOptions options{.dryRun = true,
                                    .mayReplace = [](const std::string&, const std::string&) { return true; },
                                    .stopped = stopped,
                                    .mayDelete = std::bind_front(&DownloadPlanner::isLeftover, this)};
        Result<FolderReport> report = writeFolder(download_.folder, *download_.source, options);
        if (!report) return report.error();
        report_ = std::move(*report);

        for (const auto* files : {&report_.createdFolders, &report_.created})
            for (const std::string& file : *files)
                rowOf(file).action = plan::Action::Create;
        for (const std::string& file : report_.replaced)
            addReplacement(file);
        for (const std::string& file : report_.deleted)
            addDeletion(file);

        download_.unchanged = report_.unchanged;
        return assemble();
    }

  private:
    std::string znodeOf(const std::string& file) const {
        return report_.znodeOf(downloadedRoot(download_), file);
    }

    const AgreedState* agreedStateOf(const std::string& znode) const {
        const auto found = record_.find(znode);
        return found == record_.end() ? nullptr : &found->second;
    }

    bool isLeftover(const std::string& file, const std::string& znode) {
        const AgreedState* const agreed = agreedStateOf(znode);
        if (agreed == nullptr || !holdsValue(file)) return agreed != nullptr;
        if (!agreed->isDownloaded) return false;

        download_.hashes[file] = hashOfFile(download_.folder, file, znode);
        return download_.hashes[file] == agreed->hash;
    }

    plan::Row& rowOf(const std::string& file) {
        const std::string path = znodeOf(file);
        const plan::Row fresh{
            .path = path, .seen = {.presence = plan::Presence::Missing}, .goal = plan::Goal::Write};
        return rows_.try_emplace(path, fresh).first->second;
    }

    plan::Row& existingRowOf(const std::string& file) {
        plan::Row& row = rowOf(file);
        row.seen.presence = plan::Presence::Present;

        std::error_code error;
        const auto bytes = std::filesystem::file_size(pathOf(download_.folder + '/' + file), error);
        if (!error)
            row.seen.bytes = static_cast<std::int32_t>(std::min(std::uint64_t{bytes}, kValueFileLimit));
        return row;
    }

    void addReplacement(const std::string& file) {
        plan::Row& row = existingRowOf(file);
        row.action = plan::Action::Change;
        row.seen.valueDiffers = true;

        const std::string& hash = download_.hashes[file] = hashOfFile(download_.folder, file, row.path);
        const AgreedState* const agreed = agreedStateOf(row.path);
        row.selected = agreed != nullptr && agreed->isDownloaded && agreed->hash == hash;
        if (!row.selected) row.caution = plan::Caution::EditedFile;
    }

    void addDeletion(const std::string& file) {
        if (!holdsValue(file) && !file.ends_with('/')) return;

        plan::Row& row = existingRowOf(file);
        row.goal = plan::Goal::DeleteExtra;
        row.action = plan::Action::Delete;
        row.selected = false;
    }

    plan::Plan assemble() {
        const subtrees::SubtreeContents& source = *download_.source;
        const auto wanted = std::make_shared<plan::WantedZnodes>();
        for (const acts::Image& znode : source.znodes)
            if (rows_.contains(znode.path)) wanted->push_back({.path = znode.path, .value = znode.bytes});
        for (const plan::Wanted& each : *wanted)
            rows_.at(each.path).wanted = &each;

        plan::Plan made;
        made.isForFolder = true;
        made.wanted = wanted;
        made.rows.reserve(rows_.size());
        while (!rows_.empty())
            made.rows.push_back(std::move(rows_.extract(rows_.begin()).mapped()));
        std::ranges::sort(made.rows, tree::inTreeOrder, &plan::Row::path);

        // The deletion of a subfolder depends on that of its contents, and a new file on its new subfolder.
        subtrees::PathSet newFolders;
        for (const std::string& folder : report_.createdFolders)
            newFolders.insert(znodeOf(folder));
        for (plan::Row& row : made.rows) {
            if (row.path == downloadedRoot(download_)) continue;
            const std::string above(tree::parentOf(row.path));
            if (row.action != plan::Action::Delete && !newFolders.contains(above)) continue;
            if (const plan::Row* parent = findRow(made, above))
                row.parent = static_cast<std::uint32_t>(parent - made.rows.data());
        }

        made.omissions = source.omissions;
        made.omissions.insert(made.omissions.end(), report_.omissions.begin(), report_.omissions.end());
        for (const std::string& file : report_.stale)
            made.omissions.push_back({znodeOf(file), keptFileReason(), true});
        if (const Sentence warning = omittedQuotasWarning(source)) made.sourceWarnings.push_back(warning);

        evaluate(made);
        return made;
    }

    Sentence keptFileReason() const {
        if (!checkFolderDeletion(*download_.source))
            return Core::tr("it is kept, because the subtree is empty.");
        return Core::tr("it has no znode, but is kept because it may have been written or edited locally.");
    }

    Download& download_;
    const FolderRecord& record_;
    FolderReport report_;
    std::map<std::string, plan::Row> rows_;
};

} // namespace

Result<plan::Plan> planDownload(Download& download, const FolderRecord& record,
                                const scheduling::Stopped& stopped) {
    return DownloadPlanner(download, record).run(stopped);
}

Result<DownloadResult> applyDownload(const Download& download, const plan::Plan& plan,
                                     const scheduling::Stopped& stopped) {
    const std::string& root = downloadedRoot(download);
    const auto isSelected = [&](const std::string& /*file*/, const std::string& znode) {
        const plan::Row* const row = findRow(plan, znode);
        return row != nullptr && row->selected;
    };
    const auto isSelectedAndUnchanged = [&](const std::string& file, const std::string& znode) {
        if (!isSelected(file, znode) || !holdsValue(file)) return isSelected(file, znode);
        const auto seen = download.hashes.find(file);
        return seen != download.hashes.end() && seen->second == hashOfFile(download.folder, file, znode);
    };

    Result<FolderReport> report = writeFolder(download.folder, *download.source,
                                              {.mayReplace = isSelectedAndUnchanged,
                                               .stopped = stopped,
                                               .mayDelete = isSelectedAndUnchanged,
                                               .mayCreate = isSelected});
    if (!report) return report.error();

    subtrees::PathSet done, announced;
    for (const auto* files : {&report->createdFolders, &report->created, &report->replaced, &report->deleted})
        for (const std::string& file : *files)
            done.insert(report->znodeOf(root, file));
    for (const subtrees::Omission& omission : plan.omissions)
        announced.insert(omission.path);

    DownloadResult result;
    for (const plan::Row& row : plan.rows) {
        if (!row.selected) announced.insert(row.path);
        if (row.selected && done.contains(row.path)) ++result.applied;
        if (row.selected && !done.contains(row.path) && row.action == plan::Action::Delete)
            result.problems.push_back({row.path, Core::tr("it has changed in the meantime")});
    }
    for (const subtrees::Omission& omission : report->omissions)
        if (!announced.contains(omission.path)) result.problems.push_back(omission);

    result.report = std::move(*report);
    return result;
}

bool isEditedFile(const std::string& folder, const FolderRecord& record, const std::string& file,
                  const std::string& znode) {
    const auto agreed = record.find(znode);
    return agreed != record.end() && holdsValue(file) &&
           hashOfFile(folder, file, znode) != agreed->second.hash;
}

Result<Buffer> readFolderValue(const std::string& folder, const std::string& root, const std::string& path) {
    std::error_code ignored; // Reading the file reports the problem.
    const std::string relative = subtrees::movedFrom(root, {path}, "/").front();
    std::string file = folder;
    for (std::string_view rest = std::string_view(relative).substr(1); !rest.empty();) {
        const std::string name(takeUntil(rest, '/')), substitute = file + '/' + substituteFileName(name);
        file = std::filesystem::exists(pathOf(substitute), ignored) ? substitute : file + '/' + name;
    }

    if (std::filesystem::is_directory(pathOf(file), ignored)) {
        file += '/' + std::string(kFolderValueFile);
        if (!std::filesystem::exists(pathOf(file), ignored)) return Buffer();
    }

    Result<std::string> bytes = readBytes(file, kValueFileLimit);
    if (!bytes) return bytes.error();
    return Buffer(std::move(*bytes));
}

} // namespace zk::formats
