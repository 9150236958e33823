// Writes a subtree into a folder.
#include "base/characters.h"
#include "base/error_message.h"
#include "base/parse.h"
#include "base/path.h"
#include "base/text_file.h"
#include "formats/folder.h"
#include "formats/folder_acls.h"
#include "storage/disk.h"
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
        root_ = znodes.empty() ? "/" : znodes.front().path;
        std::error_code error;
        if (fs::exists(folder_, error) && !fs::is_directory(folder_, error))
            return Error{storage::Errc::Exists,
                         Core::tr("%1 exists, but is not a folder.", pathText(folder_))};

        for (const acts::Image& znode : znodes)
            if (znode.path != root_) children_[tree::parentOf(znode.path)].push_back(&znode);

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
        if (const auto recorded = recordNames(); !recorded) return recorded.error();
        if (const auto recorded = recordOmissions(source); !recorded) return recorded.error();
        handleStaleFiles(source);
        if (const auto recorded = recordNames(); !recorded) return recorded.error();
        if (scheduling::isStopped(options_.stopped)) return interruption();
        return std::move(report_);
    }

  private:
    struct Parent {
        std::string path;                 // The path of the znode.
        std::string prefix;               // The start of the names of its files.
        std::set<std::string> names = {}; // The folder's earlier entries that no znode has claimed yet.
        bool isMarkedIncomplete = false;
    };
    using OmissionLists = std::map<std::string, std::optional<std::string>>; // The key is a prefix.
    // The kNamesFile of a folder.
    struct NameList {
        ListedNames names;
        std::optional<std::string> saved = {}; // The lines in the file, if it exists.
        bool isForEmptyFolder = false;         // Git does not store empty folders, so they get an empty list.
    };

    Error interruption() {
        (void)recordNames(); // The folder is marked as incomplete anyway.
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

    bool allows(const FileDecision& decision, const std::string& file) const {
        return decision && decision(file, report_.znodeOf(root_, file));
    }
    bool hasContents(const std::string& file, std::string_view bytes) const {
        if (!fs::is_regular_file(statusOf(file))) return false;
        const auto old = readBytes(fullName(file), bytes.size());
        return old && *old == bytes;
    }

    // Returns true if the znode's own name is available for its file.
    bool mayUseName(const Parent& parent, const std::string& name, const acts::Image& znode) const {
        const ListedNames& listed = lists_.at(parent.prefix).names;
        if (!isUsableFileName(name) || (!listed.empty() && listed.contains(substituteFileName(name))))
            return false;

        // The file system may treat another name as equal: by case, Unicode normalisation or as a short name.
        const std::string file = parent.prefix + name;
        if (!parent.names.contains(name)) return !fs::exists(statusOf(file));

        // A hidden or backup file that no download has listed belongs to the user.
        return !reasonToIgnore(name) || listed.contains(name) || hasContents(file, valueOf(znode));
    }

    // Returns the name of the znode's file in its parent's folder, and lists it if an upload needs that.
    std::string claimFileName(Parent& parent, const acts::Image& znode) {
        const std::string name(tree::nameOf(znode.path));
        std::string file = mayUseName(parent, name, znode) ? name : substituteFileName(name);
        parent.names.erase(file);

        NameList& list = lists_.at(parent.prefix);
        list.isForEmptyFolder = false;
        if (reasonToIgnore(file)) list.names[file] = name;
        if (file != name) report_.substitutes[file] = name;
        return file;
    }

    Result<void> addDescendant(const acts::Image& znode, bool hasChildren) {
        while (parents_.size() > 1 && !tree::isAtOrBelow(tree::parentOf(znode.path), parents_.back().path))
            leaveFolder();
        Parent& parent = parents_.back();
        if (parent.path != tree::parentOf(znode.path)) return makeError(Core::tr("its parent is skipped."));
        if (!isZnodeName(tree::nameOf(znode.path)))
            return makeError(Core::tr("its name has a character that ZooKeeper does not allow."));
        if (parents_.size() >= kMaxImportDepth)
            return makeError(
                Core::tr("a folder can be uploaded only with up to %1 levels.", kMaxImportDepth));

        const std::string file = parent.prefix + claimFileName(parent, znode);
        auto added = addEntry(znode, file, hasChildren);
        if (!added && fs::exists(statusOf(file))) outdated_.insert(znode.path);
        return added;
    }

    Result<void> addEntry(const acts::Image& znode, const std::string& file, bool hasChildren) {
        const fs::file_status status = statusOf(file);
        if (fs::is_directory(status)) return addFolder(znode, file);
        if (!hasChildren && (znode.bytes || fs::is_regular_file(status))) return addFile(file, znode);
        if (fs::is_symlink(status)) return makeError(Core::tr("%1 is a symbolic link.", file));
        if (fs::is_regular_file(status)) return replaceWithFolder(znode, file);
        if (fs::exists(status)) return makeError(Core::tr("%1 exists, but is not a folder.", file));
        return addFolder(znode, file);
    }

    Result<void> replaceWithFolder(const acts::Image& znode, const std::string& file) {
        if (!allows(options_.mayReplace, file))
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

        const std::string prefix = folder.empty() ? "" : folder + "/";
        if (auto loaded = loadNames(prefix); !loaded) return loaded;

        const bool isNew = !fs::exists(statusOf(folder));
        const bool isNewSubfolder = isNew && !folder.empty();
        if (isNewSubfolder && options_.mayCreate && !allows(options_.mayCreate, folder + "/"))
            return makeError(Core::tr("it has changed in the meantime"));

        if (!options_.dryRun)
            if (const auto made = disk_->makeDirectories(fullName(folder)); !made) return made.error();
        if (auto recorded = recordAcls(znode, prefix); !recorded) return recorded;
        if (isNewSubfolder) report_.createdFolders.push_back(folder + "/");
        parents_.push_back({znode.path, prefix, {names->begin(), names->end()}});
        prefixes_[znode.path] = prefix;
        if (isNew) markIncomplete();

        // An existing file must not keep a value that the znode no longer has.
        const std::string name(kFolderValueFile);
        const bool hasValueFile = parents_.back().names.erase(name) > 0 || !valueOf(znode).empty();
        lists_.at(prefix).isForEmptyFolder = !hasValueFile && !folder.empty();
        return hasValueFile ? addFile(prefix + name, znode) : Result<void>();
    }

    void leaveFolder() {
        if (!parents_.back().names.empty()) unsettled_.push_back(std::move(parents_.back()));
        parents_.pop_back();
    }

    Result<void> loadNames(const std::string& prefix) {
        Result<ListedNames> names = readListedNames(pathOf(fullName(prefix)));
        if (!names) return names.error();

        for (const auto& [file, name] : *names)
            if (file != name) report_.substitutes[file] = name;
        NameList& list = lists_[prefix] = {std::move(*names)};
        if (fs::exists(statusOf(prefix + std::string(kNamesFile)))) list.saved = listedNamesText(list.names);
        list.isForEmptyFolder = list.saved && list.names.empty();
        return {};
    }

    // Lists the ACLs before the files are written, so that an interrupted download protects them too. If this
    // download has no ACL for an existing file, that file keeps its entry.
    Result<void> recordAcls(const acts::Image& parent, const std::string& prefix) {
        const Result<ListedAcls> saved = readListedAcls(pathOf(fullName(prefix)));
        if (!saved) return saved.error();

        ListedAcls acls = *saved;
        std::erase_if(acls, [&](const auto& entry) {
            return !fs::exists(statusOf(prefix + entry.first)) &&
                   !fs::exists(statusOf(prefix + substituteFileName(entry.first)));
        });

        const std::vector<jute::Acl> open = jute::openAcl();
        const auto update = [&](const std::string& name, const std::vector<jute::Acl>& acl) {
            if (acl == open)
                acls.erase(name);
            else if (!acl.empty())
                acls[name] = acl;
        };
        update(kOwnAclName, parent.acl);
        if (const auto children = children_.find(parent.path); children != children_.end())
            for (const acts::Image* child : children->second)
                update(std::string(tree::nameOf(child->path)), child->acl);

        const std::string lines = listedAclsText(acls);
        if (options_.dryRun || lines == listedAclsText(*saved)) return {};
        return saveList(prefix + std::string(kAclsFile), kAclsHeader,
                        lines.empty() ? std::nullopt : std::optional(lines));
    }

    // Updates the lists of names. An entry lasts as long as its file.
    Result<void> recordNames() {
        if (options_.dryRun) return {};

        for (auto& [prefix, list] : lists_) {
            const auto isMissing = [this, &folder = prefix](const auto& entry) {
                return !fs::exists(statusOf(folder + entry.first));
            };
            std::erase_if(list.names, isMissing);

            std::optional<std::string> lines;
            if (!list.names.empty() || list.isForEmptyFolder) lines = listedNamesText(list.names);
            if (std::exchange(list.saved, lines) == lines) continue;
            if (auto saved = saveList(prefix + std::string(kNamesFile), kNamesHeader, lines); !saved)
                return saved;
        }
        return {};
    }

    // Lists each open folder as its own omission until recordOmissions() replaces the list. An upload then
    // deletes nothing if this download is stopped or killed.
    void markIncomplete() {
        if (options_.dryRun) return;

        // If a folder is not writable, the failure of its files is reported.
        for (Parent& parent : parents_)
            if (!std::exchange(parent.isMarkedIncomplete, true))
                (void)saveList(parent.prefix + std::string(kOmissionsFile), kOmissionsHeader, ".\n");
    }

    // Each omission is listed in the nearest folder, so that an upload of a subfolder spares it too.
    Result<void> recordOmissions(const subtrees::SubtreeContents& source) {
        if (options_.dryRun) return {};

        OmissionLists lists;
        for (const subtrees::Omission& omission : source.omissions)
            if (!omission.expected) listOmission(omission.path, lists);

        // A file that was merely not replaced still represents its znode.
        for (const subtrees::Omission& omission : report_.omissions)
            if (!outdated_.contains(omission.path)) listOmission(omission.path, lists);

        for (const auto& [path, prefix] : prefixes_)
            if (auto saved = saveList(prefix + std::string(kOmissionsFile), kOmissionsHeader, lists[prefix]);
                !saved)
                return saved;
        return {};
    }

    void listOmission(const std::string& path, OmissionLists& lists) const {
        for (std::string_view ancestor = path; ancestor.size() > 1;) {
            ancestor = tree::parentOf(ancestor);
            const auto folder = prefixes_.find(ancestor);
            if (folder == prefixes_.end()) continue;

            std::optional<std::string>& lines = lists[folder->second];
            if (!lines) lines.emplace();
            *lines += path.substr(ancestor == "/" ? 1 : ancestor.size() + 1) + '\n';
            return;
        }
    }

    // Deletes the file if `lines` is not set.
    Result<void> saveList(const std::string& file, std::string_view header,
                          const std::optional<std::string>& lines) {
        const fs::file_status status = statusOf(file);
        if (!lines) return fs::is_regular_file(status) ? disk_->remove(fullName(file)) : Result<void>();
        if (fs::exists(status) && !fs::is_regular_file(status))
            return makeError(Core::tr("%1 exists, but is not a regular file.", file));
        return storage::replaceFile(*disk_, fullName(file), std::string(header) + '\n' + *lines,
                                    {.permissions = storage::kPrivateFile.permissions, .syncs = false});
    }

    // Deletes or lists the entries that have no znode.
    void handleStaleFiles(const subtrees::SubtreeContents& source) {
        const bool deletes = options_.mayDelete && checkFolderDeletion(source);
        subtrees::PathSet omitted{"/zookeeper"};
        for (const subtrees::Omission& omission : source.omissions)
            omitted.insert(omission.path);

        for (const Parent& parent : unsettled_)
            for (const std::string& name : parent.names) {
                const std::string file = parent.prefix + name;
                const bool isIgnored = reasonToIgnore(name) && !isListed(parent.prefix, name);
                if (isIgnored || omitted.contains(report_.znodeOf(root_, file))) continue;
                if (!deletes || !deleteEntry(parent.prefix, name))
                    report_.stale.push_back(reportedName(file));
            }
    }

    bool isListed(const std::string& prefix, const std::string& name) const {
        return lists_.at(prefix).names.contains(name);
    }

    std::string reportedName(const std::string& file) const {
        const std::string name = withoutControls(isUtf8(file) ? file : utf8FromLatin1(file));
        return fs::is_directory(statusOf(file)) ? name + "/" : name;
    }

    // Deletes only what a download could have written. Returns true if nothing remains of the entry.
    bool deleteEntry(const std::string& prefix, const std::string& name) {
        const bool isOrdinary = name == kFolderValueFile || (isUsableFileName(name) && !reasonToIgnore(name));
        const bool isOwn = isOrdinary || isFolderList(name) || isListed(prefix, name);
        if (!isOwn || scheduling::isStopped(options_.stopped)) return false;

        const std::string file = prefix + name, reported = reportedName(file);
        const fs::file_status status = statusOf(file);
        const bool isDeletable =
            fs::is_directory(status) ? deleteContents(file) : fs::is_regular_file(status);
        if (!isDeletable || !allows(options_.mayDelete, reported)) return false;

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
        const std::string prefix = folder + "/";
        if (!names || std::ranges::count(*names, ".git") > 0 || !loadNames(prefix)) return false;

        // The files that remain still need their names and ACLs.
        const auto describesFiles = [](const std::string& name) {
            return name == kNamesFile || name == kAclsFile;
        };
        bool isEmpty = true;
        for (const std::string& name : *names)
            if (!describesFiles(name) && !deleteEntry(prefix, name)) isEmpty = false;
        for (const std::string& name : *names)
            if (describesFiles(name) && isEmpty) isEmpty = deleteEntry(prefix, name);
        return isEmpty;
    }

    Result<void> addFile(const std::string& file, const acts::Image& znode) {
        const std::string_view bytes = valueOf(znode);
        const fs::file_status status = statusOf(file);
        if (!fs::exists(status)) return createFile(file, bytes);
        if (fs::is_symlink(status)) return makeError(Core::tr("%1 is a symbolic link.", file));
        if (!fs::is_regular_file(status))
            return makeError(Core::tr("%1 exists, but is not a regular file.", file));

        if (hasContents(file, bytes)) {
            ++report_.unchanged;
            return {};
        }

        if (!allows(options_.mayReplace, file))
            return makeError(Core::tr("%1 exists with different contents.", file));

        const bool isPublic = !znode.acl.empty() && acts::letsEveryoneRead(znode.acl);
        if (!options_.dryRun)
            if (const auto done = saveZnodeValue(fullName(file), bytes, isPublic); !done) return done.error();

        report_.replaced.push_back(file);
        return {};
    }

    Result<void> createFile(const std::string& file, std::string_view bytes) {
        if (options_.mayCreate && !allows(options_.mayCreate, file))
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
    std::vector<Parent> unsettled_; // The written folders that have unclaimed entries.
    std::map<std::string, std::string, std::less<>>
        prefixes_;                          // Parent::prefix of each written folder, by its znode.
    std::map<std::string, NameList> lists_; // The key is the folder's prefix.
    subtrees::PathSet outdated_;            // The skipped znodes that already had a file.
    std::map<std::string_view, std::vector<const acts::Image*>> children_; // The key is the parent's path.
    std::string root_;
    FolderReport report_;
};

} // namespace

Result<FolderReport> writeFolder(const std::string& folder, const subtrees::SubtreeContents& source,
                                 const FolderOptions& options) {
    return FolderWriter(folder, options).write(source);
}

std::string FolderReport::znodeOf(const std::string& root, std::string_view file) const {
    std::string path = root;
    while (!file.empty()) {
        const std::string_view name = takeUntil(file, '/');
        if (name == kFolderValueFile || isFolderList(name)) continue;

        const auto substitute = substitutes.find(name);
        path = tree::join(path, substitute == substitutes.end() ? name : substitute->second);
    }
    return path;
}

Result<void> checkFolderDeletion(const subtrees::SubtreeContents& source) {
    if (source.znodes.size() > 1) return {};
    return makeError(Core::tr("The source is empty, so no files are deleted. Check the path of the znode."));
}

} // namespace zk::formats
