// Reads a folder as a subtree.
#include "base/characters.h"
#include "base/join.h"
#include "base/path.h"
#include "base/text_file.h"
#include "formats/folder.h"
#include "formats/subtree_entry.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::formats {
namespace {

namespace fs = std::filesystem;

class FolderReader {
  public:
    explicit FolderReader(acts::Stopped stopped) : stopped_(std::move(stopped)) {}

    SubtreeFile read(const fs::path& folder) {
        std::string root = "/" + pathText(folder.filename());
        if (root == "/" || !tree::isValidPath(root)) root = "/folder";
        if (const Sentence problem = addFolder(folder, root))
            return {{}, Core::tr("%1 could not be loaded. %2", pathText(folder), problem)};
        branch_.roots = {root};
        branch_.valuesOnly = true;
        acts::sortParentsFirst(branch_.znodes);
        std::ranges::sort(branch_.omissions, tree::inTreeOrder, &acts::Omission::path);
        const Sentence warning = joinWarnings(acts::valuesOnlyWarning(), hiddenFilesWarning());
        return {std::move(branch_), {}, warning};
    }

  private:
    // This function and the next two return an error message, or an empty one on success.
    Sentence addFolder(const fs::path& folder, const std::string& path) {
        const std::size_t index = branch_.znodes.size();
        branch_.znodes.push_back(acts::placeholderAt(path));
        std::error_code error;
        for (fs::directory_iterator entry(folder, error), end; !error && entry != end; entry.increment(error))
            if (Sentence problem = addEntry(entry->path(), index)) return problem;
        return error ? unreadable(folder, error) : Sentence();
    }

    // `parent` is the index of the znode that represents the entry's folder.
    Sentence addEntry(const fs::path& entry, std::size_t parent) {
        if (acts::isStopped(stopped_)) return Core::tr("The operation was cancelled.");
        const std::string name = pathText(entry.filename()),
                          path = tree::join(branch_.znodes[parent].path, name);
        std::error_code error;
        const fs::file_status status = fs::symlink_status(entry, error);
        if (error) return unreadable(entry, error);
        if (const Sentence reason = reasonToSkip(name, status)) {
            const std::string file = path.substr(branch_.znodes.front().path.size() + 1);
            const bool hidden = name.starts_with('.');
            branch_.omissions.push_back(
                {withoutControls(isUtf8(file) ? file : utf8FromLatin1(file)), reason, hidden});
            if (!hidden) ++branch_.leftOut;
            return {};
        }
        if (importLimitProblem(branch_.znodes.size() + 1, path))
            return Core::tr("The folder has more than %1 files or %2 levels. Choose a smaller folder.",
                            kMaxImportZnodes, kMaxImportDepth);
        if (fs::is_directory(status)) return addFolder(entry, path);
        if (name == kFolderValueFile) return loadValue(entry, branch_.znodes[parent]);
        return loadValue(entry, branch_.znodes.emplace_back(acts::placeholderAt(path)));
    }

    Sentence loadValue(const fs::path& file, acts::Image& znode) {
        Result<std::string> bytes = readBytes(pathText(file), kFolderLimit - bytes_);
        if (!bytes && bytes.error().code == boost::system::errc::file_too_large)
            return Core::tr("The files total more than %1 MiB. Choose a smaller folder.",
                            kFolderLimit / kMiB);
        if (!bytes) return bytes.error().sentence();
        bytes_ += bytes->size();
        znode = {znode.path, std::move(*bytes), {}, {}};
        return {};
    }

    static Sentence unreadable(const fs::path& path, const std::error_code& error) {
        return Core::tr("Cannot read %1: %2. Check the path and the file's permissions.", pathText(path),
                        error);
    }

    static Sentence reasonToSkip(const std::string& name, const fs::file_status& status) {
        if (name.starts_with('.')) return Core::tr("its name starts with a dot.");
        if (fs::is_symlink(status)) return Core::tr("it is a symbolic link.");
        if (fs::is_other(status)) return Core::tr("it is not a regular file.");
        if (!tree::isValidPath("/" + name))
            return Core::tr("its name has a character that ZooKeeper does not allow.");
        return {};
    }

    Sentence hiddenFilesWarning() const {
        std::vector<std::string_view> names;
        for (const acts::Omission& omission : branch_.omissions)
            if (omission.expected) names.push_back(tree::nameOf(omission.path));
        if (names.empty()) return {};
        return Core::tr("Names that start with a dot are skipped: %1", shortened(joinWith(names, ", "), 300));
    }

    const acts::Stopped stopped_;
    acts::SubtreeContents branch_;
    std::uint64_t bytes_ = 0;
};

} // namespace

SubtreeFile openFileOrFolder(const std::string& path, const acts::Stopped& stopped) {
    std::error_code error; // Opening the path as a file reports the problem.
    fs::path folder = pathOf(path);
    if (!fs::is_directory(folder, error)) return openSubtreeFile(path);
    if (!folder.has_filename()) folder = folder.parent_path();
    if (folder.filename() == "." || folder.filename() == "..") folder = fs::canonical(folder, error);
    return FolderReader(stopped).read(folder);
}

} // namespace zk::formats
