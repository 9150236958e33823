// Writes a subtree into a folder.
#include "base/characters.h"
#include "base/error_message.h"
#include "base/join.h"
#include "base/path.h"
#include "base/text_file.h"
#include "formats/folder.h"
#include "storage/disk.h"
#include "storage/file_readers.h"
#include "tree/path.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace zk::formats {
namespace {

namespace fs = std::filesystem;

// The functions that add a znode fail with the reason why it is skipped. File names are relative.
class FolderWriter {
  public:
    FolderWriter(const std::string& folder, const FolderOptions& options)
        : folder_(pathOf(folder)), options_(options) {}

    Result<FolderReport> write(const subtrees::SubtreeContents& source) {
        const acts::Images& znodes = source.znodes;
        std::error_code error;
        if (fs::exists(folder_, error) && !fs::is_directory(folder_, error))
            return Error{storage::Errc::Exists,
                         Core::tr("%1 exists, but is not a folder.", pathText(folder_))};

        for (std::size_t at = 0; at < znodes.size(); ++at) {
            if (scheduling::isStopped(options_.stopped)) return interruption();
            const acts::Image& znode = znodes[at];
            const bool hasChildren =
                at + 1 < znodes.size() && tree::parentOf(znodes[at + 1].path) == znode.path;
            const auto added = at == 0 ? addFolder(znode, "") : addDescendant(znode, hasChildren);
            if (parents_.empty()) return Error{storage::Errc::Io, errorMessage(added)};
            if (!added) {
                report_.omissions.push_back({znode.path, added.error().sentence()});
            } else {
                ++report_.znodes;
                report_.bytes += valueOf(znode).size();
            }
        }

        while (!parents_.empty())
            leaveFolder();
        if (const auto recorded = recordOmissions(source); !recorded) return recorded.error();
        handleStaleFiles(source);
        if (scheduling::isStopped(options_.stopped)) return interruption();
        return std::move(report_);
    }

  private:
    struct Parent {
        std::string path;                 // The path of the znode.
        std::string prefix;               // The start of the names of its files.
        std::set<std::string> names = {}; // The folder's earlier entries that no znode has claimed yet.
        bool isEmpty = false;
        bool isMarkedIncomplete = false;
    };

    Error interruption() const {
        const std::size_t files = report_.created.size() + report_.replaced.size() + report_.deleted.size();
        return subtrees::stoppedError(
            Core::tr("%1 {file was|files were} changed", options_.dryRun ? 0 : files));
    }

    static std::string_view valueOf(const acts::Image& znode) {
        return znode.bytes ? std::string_view(*znode.bytes) : std::string_view();
    }
    std::string fullName(const std::string& file) const {
        return pathText(file.empty() ? folder_ : folder_ / pathOf(file));
    }
    fs::file_status statusOf(const std::string& file) const {
        std::error_code ignored; // Creating the file reports the problem.
        return fs::symlink_status(pathOf(fullName(file)), ignored);
    }

    Result<void> addDescendant(const acts::Image& znode, bool hasChildren) {
        while (parents_.size() > 1 && !tree::isAtOrBelow(tree::parentOf(znode.path), parents_.back().path))
            leaveFolder();
        Parent& parent = parents_.back();
        if (parent.path != tree::parentOf(znode.path)) return makeError(Core::tr("its parent is skipped."));

        const std::string name(tree::nameOf(znode.path)), file = parent.prefix + name;
        const bool wasListed = parent.names.erase(name) > 0;
        if (auto valid = checkFileName(name); !valid) return valid;
        parent.isEmpty = false;

        // This detects every kind of equivalence: case, Unicode normalisation and short names.
        const fs::file_status status = statusOf(file);
        if (fs::exists(status) && !wasListed) {
            std::erase_if(parent.names, [&](const std::string& other) {
                std::error_code ignored;
                return fs::equivalent(pathOf(fullName(file)), pathOf(fullName(parent.prefix + other)),
                                      ignored);
            });
            return makeError(
                Core::tr("the file system treats its name as equal to another name in the same folder."));
        }

        if (fs::is_directory(status)) return addFolder(znode, file);
        if (!hasChildren && (znode.bytes || fs::is_regular_file(status))) return addFile(file, znode);
        if (fs::is_symlink(status)) return makeError(Core::tr("%1 is a symbolic link.", file));
        if (fs::is_regular_file(status)) return replaceWithFolder(znode, file);
        if (fs::exists(status)) return makeError(Core::tr("%1 exists, but is not a folder.", file));
        return addFolder(znode, file);
    }

    Result<void> replaceWithFolder(const acts::Image& znode, const std::string& file) {
        if (!options_.mayReplace || !options_.mayReplace(file))
            return makeError(
                Core::tr("it has children, so the file %1 must be replaced with a folder.", file));
        if (!options_.dryRun)
            if (const auto removed = disk_->remove(fullName(file)); !removed) return removed.error();

        report_.replaced.push_back(file);
        return addFolder(znode, file);
    }

    Result<void> addFolder(const acts::Image& znode, const std::string& folder) {
        Result<std::vector<std::string>> names;
        if (folder.empty() || fs::is_directory(statusOf(folder))) names = disk_->list(fullName(folder));
        if (!names) return names.error();

        const bool isNew = !fs::exists(statusOf(folder));
        const bool isNewSubfolder = isNew && !folder.empty();
        if (isNewSubfolder && options_.mayCreate && !options_.mayCreate(folder + "/"))
            return makeError(Core::tr("it has changed in the meantime"));

        if (!options_.dryRun)
            if (const auto made = disk_->makeDirectories(fullName(folder)); !made) return made.error();
        if (isNewSubfolder) report_.createdFolders.push_back(folder + "/");
        parents_.push_back({znode.path, folder.empty() ? "" : folder + "/", {names->begin(), names->end()}});
        prefixes_[znode.path] = parents_.back().prefix;
        if (isNew) markIncomplete();

        // An existing file must not keep a value that the znode no longer has.
        Parent& parent = parents_.back();
        const std::string name(kFolderValueFile);
        parent.isEmpty = parent.names.erase(name) == 0 && valueOf(znode).empty();
        return parent.isEmpty ? Result<void>() : addFile(parent.prefix + name, znode);
    }

    void leaveFolder() {
        if (parents_.back().isEmpty || !parents_.back().names.empty())
            unsettled_.push_back(std::move(parents_.back()));
        parents_.pop_back();
    }

    // Lists each open folder as its own omission until recordOmissions() replaces the list. An upload then
    // deletes nothing if this download is stopped or killed.
    void markIncomplete() {
        if (options_.dryRun) return;

        // If a folder is not writable, the failure of its files is reported.
        for (Parent& parent : parents_)
            if (!std::exchange(parent.isMarkedIncomplete, true))
                (void)saveOmissions(parent.prefix + std::string(kOmissionsFile), ".\n");
    }

    // Each omission is listed in the nearest folder, so that an upload of a subfolder spares it too.
    Result<void> recordOmissions(const subtrees::SubtreeContents& source) {
        if (options_.dryRun) return {};

        std::map<std::string, std::string> lists;
        for (const subtrees::Omission& omission : source.omissions)
            if (!omission.expected) listOmission(omission.path, lists);

        // A file that was merely not replaced still represents its znode.
        for (const subtrees::Omission& omission : report_.omissions) {
            const std::string file =
                subtrees::movedFrom(source.znodes.front().path, {omission.path}, "/").front().substr(1);
            if (!fs::exists(statusOf(file))) listOmission(omission.path, lists);
        }

        for (const auto& [path, prefix] : prefixes_)
            if (auto saved = saveOmissions(prefix + std::string(kOmissionsFile), lists[prefix]); !saved)
                return saved;
        return {};
    }

    void listOmission(const std::string& path, std::map<std::string, std::string>& lists) const {
        for (std::string_view ancestor = path; ancestor.size() > 1;) {
            ancestor = tree::parentOf(ancestor);
            const auto folder = prefixes_.find(ancestor);
            if (folder == prefixes_.end()) continue;

            lists[folder->second] += path.substr(ancestor == "/" ? 1 : ancestor.size() + 1) + '\n';
            return;
        }
    }

    Result<void> saveOmissions(const std::string& file, const std::string& list) {
        const fs::file_status status = statusOf(file);
        if (list.empty()) return fs::is_regular_file(status) ? disk_->remove(fullName(file)) : Result<void>();
        if (fs::exists(status) && !fs::is_regular_file(status))
            return makeError(Core::tr("%1 exists, but is not a regular file.", file));
        return storage::replaceFile(*disk_, fullName(file), std::string(kOmissionsHeader) + '\n' + list,
                                    {.permissions = storage::kPrivateFile.permissions, .syncs = false});
    }

    // Deletes or lists the entries that have no znode, and lists the folders that are empty afterwards.
    void handleStaleFiles(const subtrees::SubtreeContents& source) {
        const bool deletes = options_.mayDelete && checkFolderDeletion(source);
        subtrees::PathSet omitted{"/zookeeper"};
        for (const subtrees::Omission& omission : source.omissions)
            omitted.insert(omission.path);

        for (const Parent& parent : unsettled_) {
            std::size_t remaining = parent.names.size();
            for (const std::string& name : parent.names) {
                if (reasonToIgnore(name) || omitted.contains(tree::join(parent.path, name))) continue;
                if (deletes && deleteEntry(parent.prefix, name))
                    --remaining;
                else
                    report_.stale.push_back(reportedName(parent.prefix + name));
            }
            if (parent.isEmpty && remaining == 0 && !parent.prefix.empty())
                report_.emptyFolders.push_back(parent.prefix);
        }
    }

    std::string reportedName(const std::string& file) const {
        const std::string name = withoutControls(isUtf8(file) ? file : utf8FromLatin1(file));
        return fs::is_directory(statusOf(file)) ? name + "/" : name;
    }

    // Deletes only what a download could have written. Returns true if nothing remains of the entry.
    bool deleteEntry(const std::string& prefix, const std::string& name) {
        const bool isForeign = reasonToIgnore(name) || (name != kFolderValueFile && !checkFileName(name));
        if ((isForeign && name != kOmissionsFile) || scheduling::isStopped(options_.stopped)) return false;

        const std::string file = prefix + name, reported = reportedName(file);
        const fs::file_status status = statusOf(file);
        const bool isDeletable =
            fs::is_directory(status) ? deleteContents(file) : fs::is_regular_file(status);
        if (!isDeletable || !options_.mayDelete(reported)) return false;

        std::error_code error;
        if (!options_.dryRun) fs::remove(pathOf(fullName(file)), error);
        if (error)
            report_.omissions.push_back({reported, Core::tr("it could not be deleted: %1.", error)});
        else
            report_.deleted.push_back(reported);
        return !error;
    }

    // Returns true if the folder is empty afterwards.
    bool deleteContents(const std::string& folder) {
        const auto names = disk_->list(fullName(folder));
        if (!names || std::ranges::count(*names, ".git") > 0) return false;

        std::size_t deleted = 0;
        for (const std::string& name : *names)
            deleted += deleteEntry(folder + "/", name);
        return deleted == names->size();
    }

    Result<void> addFile(const std::string& file, const acts::Image& znode) {
        const std::string_view bytes = valueOf(znode);
        const fs::file_status status = statusOf(file);
        if (!fs::exists(status)) return createFile(file, bytes);
        if (fs::is_symlink(status)) return makeError(Core::tr("%1 is a symbolic link.", file));
        if (!fs::is_regular_file(status))
            return makeError(Core::tr("%1 exists, but is not a regular file.", file));

        if (const auto old = readBytes(fullName(file), bytes.size()); old && *old == bytes) {
            ++report_.unchanged;
            return {};
        }

        if (!options_.mayReplace || !options_.mayReplace(file))
            return makeError(Core::tr("%1 exists with different contents.", file));
        if (!options_.dryRun)
            if (const auto done = storage::replaceFile(*disk_, fullName(file), bytes); !done)
                return done.error();

        report_.replaced.push_back(file);
        if (storage::isReadableByOthers(fullName(file)))
            report_.shared.push_back({fullName(file), znode.path});
        return {};
    }

    Result<void> createFile(const std::string& file, std::string_view bytes) {
        if (options_.mayCreate && !options_.mayCreate(file))
            return makeError(Core::tr("it has changed in the meantime"));

        if (!options_.dryRun) {
            markIncomplete();
            auto created = disk_->createNew(fullName(file), storage::kPrivateFile.permissions);
            if (!created) return created.error();
            if (const auto written = (*created)->write(0, bytes); !written) {
                created->reset();
                (void)disk_->remove(fullName(file)); // A partial file could be mistaken for the value.
                return written.error();
            }
        }
        report_.created.push_back(file);
        return {};
    }

    const fs::path folder_;
    const FolderOptions& options_;
    const std::unique_ptr<storage::Disk> disk_ = storage::privateDisk();
    std::vector<Parent> parents_;   // The folders from the root to the current znode.
    std::vector<Parent> unsettled_; // The written folders that are empty or have unclaimed entries.
    std::map<std::string, std::string, std::less<>>
        prefixes_; // Parent::prefix of each written folder, by its znode.
    FolderReport report_;
};

} // namespace

Result<FolderReport> writeFolder(const std::string& folder, const subtrees::SubtreeContents& source,
                                 const FolderOptions& options) {
    return FolderWriter(folder, options).write(source);
}

std::string znodeOfFile(const std::string& root, std::string_view file) {
    if (file.ends_with('/')) file.remove_suffix(1);
    const std::string path = tree::join(root, file);

    const bool describesFolder =
        tree::nameOf(path) == kFolderValueFile || tree::nameOf(path) == kOmissionsFile;
    return describesFolder ? std::string(tree::parentOf(path)) : path;
}

Result<void> checkFolderDeletion(const subtrees::SubtreeContents& source) {
    if (source.znodes.size() > 1) return {};
    return makeError(Core::tr("The source is empty, so no files are deleted. Check the path of the znode."));
}

Sentence emptyFoldersWarning(const FolderReport& report) {
    if (report.emptyFolders.empty()) return {};
    return Core::tr(
        "Git does not store empty folders. To keep their znodes, add a file named .gitkeep to: %1",
        shortened(joinWith(report.emptyFolders, ", "), 300));
}

} // namespace zk::formats
