#include "formats/file_names.h"

#include "base/bytes.h"
#include "base/characters.h"
#include "base/digest.h"
#include "base/parse.h"
#include "storage/disk.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::formats {
namespace {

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

// `git mergetool` inserts a marker and its process ID, as in "app_LOCAL_4711.xml". A name in upper case, such
// as "DB_REMOTE_3306", is more likely a setting.
bool isMergeToolCopy(std::string_view name) {
    const std::string_view stem = name.substr(0, name.rfind('.'));
    const std::string_view marked = stem.substr(0, stem.find_last_not_of("0123456789") + 1);
    if (stem.size() - marked.size() < 2 || uppered(name) == name) return false;

    constexpr std::string_view kMarkers[] = {"_BACKUP_", "_BASE_", "_LOCAL_", "_REMOTE_"};
    return std::ranges::any_of(kMarkers, [marked](auto marker) { return marked.ends_with(marker); });
}

bool isLeftover(std::string_view name) {
    constexpr std::string_view kNames[] = {"thumbs.db", "ehthumbs.db", "desktop.ini", "$recycle.bin",
                                           "__macosx",  "icon\r",      "lost+found"};
    constexpr std::string_view kEndings[] = {
        "~", ".bak", ".orig", ".rej", ".swp", ".swo", "___jb_tmp___", "___jb_old___", ":zone.identifier"};
    const std::string lower = lowered(name);
    if (std::ranges::count(kNames, std::string_view(lower)) > 0) return true;
    if (std::ranges::any_of(kEndings, [&lower](auto ending) { return lower.ends_with(ending); })) return true;

    const bool isAutoSave = name.size() > 2 && name.starts_with('#') && name.ends_with('#');
    return isAutoSave || name.starts_with("~$") || isMergeToolCopy(name) || storage::isTemporaryName(name);
}

} // namespace

std::string substituteFileName(std::string_view name) {
    return std::string(kReservedFilePrefix) + toHex(messageDigest("SHA-256", name).substr(0, 12));
}

bool isZnodeName(std::string_view name) {
    return !name.empty() && name.find('/') == std::string_view::npos &&
           tree::isValidPath(tree::join("/", name));
}

bool isUsableFileName(std::string_view name, bool windows) {
    // Git runs commands that the files in .git name, so a server must not be able to write there.
    const std::string lower = lowered(name);
    const bool isReserved =
        lower == kFolderValueFile || lower.starts_with(kReservedFilePrefix) || lower == ".git";
    if (isReserved || name.size() > kMaxFileNameBytes || !isZnodeName(name)) return false;

    return !windows || (name.find_first_of("<>:\"\\|?*") == std::string_view::npos && !name.ends_with('.') &&
                        !name.ends_with(' ') && !isWindowsDevice(name));
}

Sentence reasonToIgnore(std::string_view name) {
    if (name.starts_with('.')) return Core::tr("its name starts with a dot.");
    if (isLeftover(name)) return Core::tr("its name is that of a backup, a temporary file or a system file.");
    return {};
}

bool isDecomposed(std::string_view name) {
    while (!name.empty()) {
        const Character character = firstCharacter(name);
        const bool isAccent = character.code >= 0x300 && character.code <= 0x36F;
        const bool isHangulPart = character.code >= 0x1161 && character.code <= 0x11C2;
        const bool isKanaMark = character.code == 0x3099 || character.code == 0x309A;
        if (isAccent || isHangulPart || isKanaMark) return true;
        name.remove_prefix(character.bytes);
    }
    return false;
}

} // namespace zk::formats
