// Reads a folder as a subtree.
#include "base/characters.h"
#include "base/error_message.h"
#include "base/join.h"
#include "base/parse.h"
#include "base/path.h"
#include "base/text_file.h"
#include "formats/folder.h"
#include "formats/folder_acls.h"
#include "formats/subtree_entry.h"
#include "storage/disk.h"
#include "tree/path.h"

#include <algorithm>
#include <map>

namespace zk::formats {
namespace {

namespace fs = std::filesystem;

class FolderReader {
  public:
    explicit FolderReader(scheduling::Stopped stopped) : stopped_(std::move(stopped)) {}

    SubtreeFile read(const fs::path& folder) {
        std::string root = "/" + pathText(folder.filename());
        if (root == "/" || !tree::isValidPath(root)) root = "/folder";

        std::error_code error;
        const fs::path resolved = fs::canonical(folder, error);
        if (const auto added = error ? unreadable(folder, error) : addFolder(resolved, root); !added)
            return {{}, Core::tr("%1 could not be loaded. %2", pathText(folder), added.error())};

        for (acts::Image& znode : branch_.znodes)
            if (const auto listed = acls_.find(znode.path); listed != acls_.end())
                znode.acl = std::move(listed->second);

        branch_.roots = {root};
        branch_.valuesOnly = branch_.isFolder = true;
        branch_.excludesName = excludedNames();
        acts::sortParentsFirst(branch_.znodes);
        const auto repeated = std::ranges::adjacent_find(branch_.znodes, {}, &acts::Image::path);
        if (repeated != branch_.znodes.end())
            return {{},
                    Core::tr("%1 has two files for the znode %2. Delete one of them; %3 lists the other.",
                             pathText(folder), relativeName(repeated->path), kNamesFile)};
        std::ranges::sort(branch_.omissions, tree::inTreeOrder, &subtrees::Omission::path);

        const Sentence warning = joinWarnings(ignoredFilesWarning(), decomposedNamesWarning());
        const Sentence importWarning =
            hasSequentialNames(branch_.znodes) ? missingCountersWarning() : Sentence();
        return {std::move(branch_), {}, warning, importWarning};
    }

  private:
    Result<void> addFolder(const fs::path& folder, const std::string& path) {
        const std::size_t index = branch_.znodes.size();
        branch_.znodes.push_back(subtrees::placeholderAt(path));

        const Result<ListedNames> listed = readListedNames(folder);
        if (!listed) return listed.error();
        if (auto loaded = loadOmissions(folder / kOmissionsFile, path); !loaded) return loaded;
        if (auto loaded = loadAcls(folder, path); !loaded) return loaded;

        std::error_code error;
        openFolders_.push_back(folder);
        for (fs::directory_iterator entry(folder, error), end; !error && entry != end; entry.increment(error))
            if (auto added = addEntry(entry->path(), index, *listed); !added) return added;
        openFolders_.pop_back();
        if (error) return unreadable(folder, error);
        return {};
    }

    // `parent` is the index of the znode that represents the entry's folder.
    Result<void> addEntry(const fs::path& entry, std::size_t parent, const ListedNames& listed) {
        if (scheduling::isStopped(stopped_)) return makeError(Core::tr("The operation was cancelled."));
        const std::string file = pathText(entry.filename());
        if (isFolderList(file)) return {};

        const bool isListed = listed.contains(file);
        const std::string name = isListed ? listed.at(file) : file;
        const std::string path = tree::join(branch_.znodes[parent].path, name);
        const bool isZnode = file != kFolderValueFile;
        if (isZnode && !checkImportLimits(branch_.znodes.size() + branch_.omissions.size() + 1, path))
            return makeError(
                Core::tr("The folder has more than %1 files or %2 levels. Choose a smaller folder.",
                         kMaxImportZnodes, kMaxImportDepth));
        if (!isListed && reasonToIgnore(file)) {
            if (!listed.contains(substituteFileName(file))) ignore(file, path);
            return {};
        }

        std::error_code error;
        const bool isLink = fs::is_symlink(entry, error);
        if (error) return unreadable(entry, error);
        const fs::path target = isLink ? fs::canonical(entry, error) : entry;
        const fs::file_status status = fs::status(target, error);

        Sentence reason = isLink ? reasonNotToFollow(target) : Sentence();
        if (!reason) reason = reasonToSkip(name, target, status);
        if (reason) {
            branch_.omissions.push_back({relativeName(path), reason});
            ++branch_.leftOut;
            return {};
        }

        noteSpelling(entry, file, path);
        if (fs::is_directory(status)) return addFolder(target, path);
        if (file == kFolderValueFile) return loadValue(target, branch_.znodes[parent]);
        return loadValue(target, branch_.znodes.emplace_back(subtrees::placeholderAt(path)));
    }

    // A file with a substitute name holds a znode, so the upload is incomplete without it.
    void ignore(const std::string& file, const std::string& path) {
        if (!file.starts_with(kReservedFilePrefix) || storage::isTemporaryName(file))
            return branch_.omissions.push_back({relativeName(path), reasonToIgnore(file), true});

        branch_.omissions.push_back(
            {relativeName(path),
             Core::tr("%1 lacks the name of its znode. Download the folder again.", kNamesFile)});
        ++branch_.leftOut;
    }

    // Ignoring a damaged list would allow an upload to delete its znodes.
    Result<void> loadOmissions(const fs::path& file, const std::string& parent) {
        const auto lines = readFolderList(file, kOmissionsHeader);
        if (!lines) return lines.error();

        for (const std::string_view line : *lines) {
            if (trimmed(line) == ".") {
                const bool isRoot = parent == branch_.znodes.front().path;
                branch_.omissions.push_back(
                    {isRoot ? parent : relativeName(parent),
                     Core::tr("its download did not finish, so files may be missing. Download it again.")});
                ++branch_.leftOut;
                continue;
            }

            // Spaces may belong to the name, or may have been added in an editor. Both znodes are spared.
            for (const std::string_view name : {line, trimmed(line)}) {
                if (name.empty()) continue;
                const std::string path = tree::join(parent, name);
                if (!tree::isValidPath(path) ||
                    !checkImportLimits(branch_.omissions.size() + 1, tree::parentOf(path)))
                    return damagedListError(file);
                if (undownloaded_.insert(relativeName(path)).second)
                    branch_.omissions.push_back(
                        {relativeName(path), Core::tr("it was skipped when the folder was downloaded.")});
            }
        }
        return {};
    }

    Result<void> loadAcls(const fs::path& folder, const std::string& path) {
        Result<ListedAcls> listed = readListedAcls(folder);
        if (!listed) return listed.error();

        for (auto& [name, acl] : *listed)
            acls_[name == kOwnAclName ? path : tree::join(path, name)] = std::move(acl);
        return {};
    }

    Result<void> loadValue(const fs::path& file, acts::Image& znode) {
        Result<std::string> bytes = readBytes(pathText(file), kFolderLimit - bytes_);
        if (!bytes && bytes.error().code == boost::system::errc::file_too_large)
            return makeError(
                Core::tr("The files total more than %1 MiB. Choose a smaller folder.", kFolderLimit / kMiB));
        if (!bytes) return bytes.error();
        bytes_ += bytes->size();
        znode = {znode.path, std::move(*bytes), {}, {}};
        return {};
    }

    static Error unreadable(const fs::path& path, const std::error_code& error) {
        return makeError(Core::tr("Cannot read %1: %2. Check the path and the file's permissions.",
                                  pathText(path), error));
    }

    std::string relativeName(const std::string& path) const {
        std::string file = path.substr(branch_.znodes.front().path.size() + 1);
        if (tree::isValidPath(path)) return file;
        return withoutControls(isUtf8(file) ? file : utf8FromLatin1(file));
    }

    // `target` is the canonical path of a link's target. It is empty if the link cannot be resolved.
    Sentence reasonNotToFollow(const fs::path& target) const {
        if (target.empty()) return Core::tr("it is a broken symbolic link.");
        if (std::ranges::count(openFolders_, target) > 0)
            return Core::tr("it is a symbolic link to a folder that contains it.");

        const fs::path& root = openFolders_.front();
        const auto [unmatched, below] = std::mismatch(root.begin(), root.end(), target.begin(), target.end());
        if (unmatched != root.end()) return Core::tr("it is a symbolic link that leads out of the folder.");

        // A link must not publish .git or .env. Kubernetes keeps a mount's files in "..TIMESTAMP".
        const bool isHidden = std::any_of(below, target.end(), [](const fs::path& part) {
            return pathText(part).starts_with('.') && !pathText(part).starts_with("..");
        });
        return isHidden ? Core::tr("it is a symbolic link to a hidden file.") : Sentence();
    }

    static Sentence reasonToSkip(const std::string& name, const fs::path& file,
                                 const fs::file_status& status) {
        if (fs::is_other(status)) return Core::tr("it is not a regular file.");
        if (!tree::isValidPath("/" + name))
            return Core::tr("its name has a character that ZooKeeper does not allow.");

        std::error_code error;
        if (fs::is_regular_file(status) && fs::file_size(file, error) > kValueFileLimit && !error)
            return Core::tr("it is larger than the limit of %1 MiB for a value.", kValueFileLimit / kMiB);
        return {};
    }

    void noteSpelling(const fs::path& entry, const std::string& name, const std::string& path) {
        if (isDecomposed(name)) decomposed_.push_back(relativeName(path));
        if (ignoresCase_.has_value() || lowered(name) == uppered(name)) return;

        std::error_code ignored;
        ignoresCase_ = fs::equivalent(entry.parent_path() / pathOf(lowered(name)),
                                      entry.parent_path() / pathOf(uppered(name)), ignored);
    }

    // A znode may also lack a file because the folder spells its name differently.
    std::function<bool(std::string_view)> excludedNames() const {
        const auto spellings = std::make_shared<std::map<std::string, subtrees::PathSet>>();
        if (ignoresCase_.value_or(false))
            for (const acts::Image& znode : branch_.znodes)
                (*spellings)[lowered(tree::nameOf(znode.path))].emplace(tree::nameOf(znode.path));

        return [spellings, hasDecomposedNames = !decomposed_.empty()](std::string_view name) {
            if (reasonToIgnore(name) || !isUsableFileName(name)) return true;
            const bool isAscii = std::ranges::all_of(name, [](unsigned char byte) { return byte < 0x80; });
            if (hasDecomposedNames && !isAscii) return true;

            const auto similar = spellings->find(lowered(name));
            return similar != spellings->end() && similar->second.size() > similar->second.count(name);
        };
    }

    Sentence ignoredFilesWarning() const {
        std::vector<std::string_view> names;
        for (const subtrees::Omission& omission : branch_.omissions)
            if (omission.expected) names.push_back(omission.path);
        if (names.empty()) return {};
        return Core::tr("Hidden, backup and system files are skipped: %1.",
                        shortened(joinWith(names, ", "), 1000));
    }

    Sentence decomposedNamesWarning() const {
        if (decomposed_.empty()) return {};
        return Core::tr(
            "These names have decomposed characters, as macOS programs write them, so they differ "
            "from typed names that look the same: %1. If that is not intended, rename the files.",
            shortened(joinWith(decomposed_, ", "), 300));
    }

    const scheduling::Stopped stopped_;
    subtrees::SubtreeContents branch_;
    std::uint64_t bytes_ = 0;
    std::vector<fs::path> openFolders_; // The canonical paths from the root to the current folder.
    std::vector<std::string> decomposed_;
    std::map<std::string, std::vector<jute::Acl>> acls_; // The key is the path of a protected znode.
    subtrees::PathSet undownloaded_;                     // The omissions that a download has recorded.
    std::optional<bool> ignoresCase_;                    // It is empty until the file system has been tested.
};

} // namespace

SubtreeFile openFileOrFolder(const std::string& path, const scheduling::Stopped& stopped) {
    std::error_code error; // Opening the path as a file reports the problem.
    fs::path folder = pathOf(path);
    if (!fs::is_directory(folder, error)) return openSubtreeFile(path);
    if (!folder.has_filename()) folder = folder.parent_path();
    if (folder.filename() == "." || folder.filename() == "..") folder = fs::canonical(folder, error);
    return FolderReader(stopped).read(folder);
}

} // namespace zk::formats
