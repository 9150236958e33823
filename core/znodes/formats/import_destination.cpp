#include "formats/import_destination.h"

#include "base/error_message.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::formats {

Result<std::string> defaultDestination(const subtrees::SubtreeContents& source, const std::string& chroot) {
    std::string stored = subtrees::commonParent(source.roots);
    const auto orRoot = [](const std::string& path) { return path.empty() ? std::string("/") : path; };
    const std::string from = orRoot(source.chroot.value_or("")), to = orRoot(chroot);
    if (from == to) return stored;

    const std::string original = subtrees::movedFrom("/", {stored}, from).front();
    if (!tree::isAtOrBelow(original, to)) {
        if (!source.chroot) return stored;
        return makeError(
            Core::tr("The source was exported from %1, which is outside this connection's chroot "
                     "%2. Name a destination path, such as \"%3\", or connect without the chroot.",
                     original, to, stored));
    }

    const std::string restored = subtrees::movedFrom(to, {original}, "/").front();
    const Sentence suggestion =
        restored == "/" ? Core::tr("\"/\" (in the shell, \"/.\")") : Sentence::data('"' + restored + '"');
    if (!source.chroot)
        return makeError(
            Core::tr("The source does not record its chroot, and its path %1 starts with this connection's "
                     "chroot. Name the destination path: %2 if that is a full path, or else \"%1\".",
                     stored, suggestion));
    return makeError(
        Core::tr("The source was exported with the chroot %1, but this connection has the chroot "
                 "%2. To restore the znodes at their original location, name the destination "
                 "path %3.",
                 from, to, suggestion));
}

bool usesPathsOf(const subtrees::SubtreeContents& source, const std::string& chroot) {
    return !source.isFolder && source.chroot.value_or(chroot) == chroot;
}

void keepOnlyTarget(subtrees::SubtreeContents& source, const std::string& target, const std::string& chroot) {
    if (!usesPathsOf(source, chroot) || std::ranges::count(source.znodes, target, &acts::Image::path) == 0)
        return;

    const auto isOutside = [&target](const auto& each) { return !tree::isAtOrBelow(each.path, target); };
    std::erase_if(source.znodes, isOutside);
    std::erase_if(source.omissions, isOutside);
    source.roots = {target};
}

} // namespace zk::formats
