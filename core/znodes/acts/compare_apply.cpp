#include "acts/compare_apply.h"

#include "acts/znode_kind.h"
#include "tree/path.h"

#include <algorithm>
#include <set>

namespace zk::acts {
namespace {

// Both paths are relative to the roots of a comparison.
bool isRelativeAncestor(const std::string& path, std::string_view descendant) {
    return descendant.size() > path.size() && descendant[path.size()] == '/' && descendant.starts_with(path);
}

} // namespace

// Both functions scan backwards. A subtree is contiguous in tree order, so if a znode has a descendant with
// some property, the nearest following entry with that property is such a descendant.

CopySelection selectForCopy(const CompareScope& scope, const std::vector<Difference>& differences,
                            const std::vector<bool>& selected, WhichSide target) {
    const WhichSide source = otherSide(target);
    CopySelection selection;
    std::string_view nextCopied;
    for (std::size_t index = differences.size(); index-- > 0;) {
        const Difference& each = differences[index];
        const bool isNew = each.kind == onlyOn(source);
        const bool isNeeded = isNew && isRelativeAncestor(each.path, nextCopied);
        if (!isCopyableTo(target, each.kind) || !(selected[index] || isNeeded)) continue;

        const std::string from = scope.pathOn(source, each.path), to = scope.pathOn(target, each.path);
        const bool reservedAtSource = !scope.files[source] && isReserved(scope.chroots[source], from);
        if (reservedAtSource || isReserved(scope.chroots[target], to) || scope.excludes(target, to)) {
            ++selection.refused;
            continue;
        }

        selection.paths.push_back(from);
        selection.atSource[from] = each.compared[source];
        selection.atTarget[to] = each.compared[target];
        if (!selected[index]) ++selection.parents;
        if (!isNew) selection.overwrites = true;
        nextCopied = each.path;
    }

    std::ranges::reverse(selection.paths);
    return selection;
}

std::vector<std::string> changedSinceComparison(const CopySelection& selection, const Images& read) {
    std::vector<std::string> paths;
    for (const Image& znode : read)
        if (selection.atSource.at(znode.path) != revisionOf(znode.stat)) paths.push_back(znode.path);
    return paths;
}

DeletionSelection selectForDeletion(const CompareScope& scope, const std::vector<Difference>& differences,
                                    const std::vector<bool>& selected, WhichSide side) {
    DeletionSelection selection;
    std::string_view nextKept;
    for (std::size_t index = differences.size(); index-- > 0;) {
        const Difference& each = differences[index];
        if (!selected[index] || each.kind != onlyOn(side)) {
            nextKept = each.path;
            continue;
        }

        const std::string path = scope.pathOn(side, each.path);
        const bool containsOtherRoot =
            scope.sameTree && tree::isAtOrBelow(scope.roots[otherSide(side)], path);
        if (isRelativeAncestor(each.path, nextKept) || containsOtherRoot || path == "/" ||
            isReserved(scope.chroots[side], path)) {
            ++selection.refused;
            continue;
        }
        selection.znodes[path] = each.compared[side];
    }
    return selection;
}

SubtreeContents pickFromFile(const SubtreeContents& file, const std::string& root,
                             const std::vector<std::string>& paths) {
    const std::set<std::string_view> rootsOfFile(file.roots.begin(), file.roots.end());
    std::set<std::string_view> roots;
    SubtreeContents picked;
    for (const std::string& path : paths) {
        const auto image = std::ranges::lower_bound(file.znodes, path, tree::inTreeOrder, &Image::path);
        if (image == file.znodes.end() || image->path != path) continue;
        picked.znodes.push_back(*image);

        std::string_view top = path;
        while (top.size() > root.size() && !rootsOfFile.contains(top))
            top = tree::parentOf(top);
        roots.insert(top);
    }

    for (const std::string_view each : roots)
        picked.roots.emplace_back(each);
    return picked;
}

} // namespace zk::acts
