// Writes a subtree into a folder.
#include "base/characters.h"
#include "base/parse.h"
#include "base/path.h"
#include "base/text_file.h"
#include "formats/folder.h"
#include "storage/disk.h"
#include "storage/file_readers.h"
#include "tree/path.h"

#include <algorithm>
#include <set>

namespace zk::formats {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMaxFileNameBytes = 255;

// Windows opens a device for these names, with any extension.
bool isWindowsDevice(std::string_view name) {
    constexpr std::string_view kDevices[] = {"con", "prn", "aux", "nul", "conin$", "conout$"};
    constexpr std::string_view kPorts[] = {"0", "1", "2", "3", "4", "5", "6", "7", "8", "9", "¹", "²", "³"};
    const std::string stem = lowered(trimmed(name.substr(0, name.find('.'))));
    if (stem.starts_with("com") || stem.starts_with("lpt"))
        return std::ranges::count(kPorts, std::string_view(stem).substr(3)) > 0;
    return std::ranges::count(kDevices, std::string_view(stem)) > 0;
}

// The private functions return why a znode is skipped, or an empty message. Their file names are relative.
class FolderWriter {
  public:
    FolderWriter(const std::string& folder, const FolderOptions& options)
        : folder_(pathOf(folder)), options_(options) {}

    Result<FolderReport> write(const acts::Images& znodes) {
        std::error_code error;
        if (fs::exists(folder_, error) && !fs::is_directory(folder_, error))
            return Error{storage::Errc::Exists,
                         Core::tr("%1 exists, but is not a folder.", pathText(folder_))};
        for (std::size_t at = 0; at < znodes.size(); ++at) {
            if (acts::isStopped(options_.stopped))
                return acts::stoppedError(
                    Core::tr("%1 {file was|files were} written",
                             options_.dryRun ? 0 : report_.created.size() + report_.replaced.size()));
            const acts::Image& znode = znodes[at];
            const bool hasChildren =
                at + 1 < znodes.size() && tree::parentOf(znodes[at + 1].path) == znode.path;
            const Sentence problem = at == 0 ? addFolder(znode, "") : addDescendant(znode, hasChildren);
            if (parents_.empty()) return Error{storage::Errc::Io, problem};
            if (problem) {
                report_.omissions.push_back({znode.path, problem});
            } else {
                ++report_.znodes;
                report_.bytes += valueOf(znode).size();
            }
        }
        return std::move(report_);
    }

  private:
    struct Parent {
        std::string path;                 // The path of the znode.
        std::string prefix;               // The start of the names of its files.
        std::set<std::string> names = {}; // The folder's entries before anything was written.
    };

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

    Sentence addDescendant(const acts::Image& znode, bool hasChildren) {
        while (parents_.size() > 1 && !tree::isAtOrBelow(tree::parentOf(znode.path), parents_.back().path))
            parents_.pop_back();
        if (parents_.back().path != tree::parentOf(znode.path)) return Core::tr("its parent is skipped.");
        const std::string name(tree::nameOf(znode.path)), file = parents_.back().prefix + name;
        if (Sentence problem = fileNameProblem(name, fs::path::preferred_separator != '/')) return problem;
        const fs::file_status status = statusOf(file);
        // This detects every kind of equivalence: case, Unicode normalisation and short names.
        if (fs::exists(status) && !parents_.back().names.contains(name))
            return Core::tr("the file system treats its name as equal to another name in the same folder.");
        if (!hasChildren && (znode.bytes || fs::is_regular_file(status))) return addFile(file, znode);
        if (fs::is_symlink(status)) return Core::tr("%1 is a symbolic link.", file);
        if (fs::exists(status) && !fs::is_directory(status))
            return Core::tr("%1 exists, but is not a folder.", file);
        return addFolder(znode, file);
    }

    Sentence addFolder(const acts::Image& znode, const std::string& folder) {
        const auto names = disk_->list(fullName(folder));
        if (!names) return names.error().sentence();
        if (!options_.dryRun)
            if (const auto made = disk_->makeDirectories(fullName(folder)); !made)
                return made.error().sentence();
        parents_.push_back({znode.path, folder.empty() ? "" : folder + "/", {names->begin(), names->end()}});
        const std::string name(kFolderValueFile);
        // An existing file must not keep a value that the znode no longer has.
        if (valueOf(znode).empty() && !parents_.back().names.contains(name)) return {};
        return addFile(parents_.back().prefix + name, znode);
    }

    Sentence addFile(const std::string& file, const acts::Image& znode) {
        const std::string_view bytes = valueOf(znode);
        const fs::file_status status = statusOf(file);
        if (!fs::exists(status)) return createFile(file, bytes);
        if (fs::is_symlink(status)) return Core::tr("%1 is a symbolic link.", file);
        if (!fs::is_regular_file(status)) return Core::tr("%1 exists, but is not a regular file.", file);
        if (const auto old = readBytes(fullName(file), bytes.size()); old && *old == bytes) {
            ++report_.unchanged;
            return {};
        }
        if (!options_.mayReplace || !options_.mayReplace(file))
            return Core::tr("%1 exists with different contents.", file);
        if (!options_.dryRun)
            if (const auto done = storage::replaceFile(*disk_, fullName(file), bytes); !done)
                return done.error().sentence();
        report_.replaced.push_back(file);
        if (storage::isReadableByOthers(fullName(file)))
            report_.shared.push_back({fullName(file), znode.path});
        return {};
    }

    Sentence createFile(const std::string& file, std::string_view bytes) {
        if (!options_.dryRun) {
            auto created = disk_->createNew(fullName(file), storage::kPrivateFile.permissions);
            if (!created) return created.error().sentence();
            if (const auto written = (*created)->write(0, bytes); !written) {
                created->reset();
                (void)disk_->remove(fullName(file)); // A partial file could be mistaken for the value.
                return written.error().sentence();
            }
        }
        report_.created.push_back(file);
        return {};
    }

    const fs::path folder_;
    const FolderOptions& options_;
    const std::unique_ptr<storage::Disk> disk_ = storage::privateDisk();
    std::vector<Parent> parents_; // The folders from the root to the current znode.
    FolderReport report_;
};

} // namespace

Sentence fileNameProblem(std::string_view name, bool windows) {
    // Git runs commands that the files in .git name, so a server must not be able to write there.
    if (lowered(name) == kFolderValueFile || lowered(name) == ".git")
        return Core::tr("the name %1 is reserved.", name);
    if (name.size() > kMaxFileNameBytes)
        return Core::tr("its name is longer than %1 bytes.", kMaxFileNameBytes);
    if (name.empty() || !tree::isValidPath(tree::join("/", name)))
        return Core::tr("its name has a character that ZooKeeper does not allow.");
    if (windows && (name.find_first_of("<>:\"\\|?*") != std::string_view::npos || name.ends_with('.') ||
                    name.ends_with(' ') || isWindowsDevice(name)))
        return Core::tr("Windows does not allow this file name.");
    return {};
}

Result<FolderReport> writeFolder(const std::string& folder, const acts::Images& znodes,
                                 const FolderOptions& options) {
    return FolderWriter(folder, options).write(znodes);
}

} // namespace zk::formats
