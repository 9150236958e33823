#include "subtrees/subtree_contents.h"

#include "subtrees/sequence_counter.h"
#include "tree/path.h"

#include <algorithm>
#include <set>
#include <unordered_map>
#include <unordered_set>

namespace zk::subtrees {

namespace {

// Returns the entry of `paths` that is the path itself or its ancestor, or null if there is none.
template <class Paths>
auto among(const Paths& paths, std::string path) {
    auto at = paths.find(path);
    while (at == paths.end() && path.size() > 1)
        at = paths.find(path = std::string(tree::parentOf(path)));
    return at;
}

// Replaces the prefix `place` with `to`. For example, "/a/b/c" moved from "/a" to "/x" is "/x/b/c".
std::string underOther(const std::string& path, const std::string& place, const std::string& to) {
    const std::string below = place == "/" ? path : path.substr(place.size());
    if (below.empty() || below == "/") return to;
    return to == "/" ? below : to + below;
}

} // namespace

Sentence unknownCountersWarning(const SubtreeContents& contents) {
    const auto isKnown = [&](const acts::Image& znode) {
        return isCounterKnown(znode.stat, *contents.dialect);
    };
    if (std::ranges::all_of(contents.znodes, isKnown)) return {};

    return Core::tr("The sequence counters are not exported, because ClickHouse Keeper does not report them. "
                    "After an import, the numbers of sequential znodes may repeat.");
}

Sentence omittedQuotasWarning(const SubtreeContents& contents) {
    if (contents.quotas.empty()) return {};

    std::string paths;
    for (const std::string& path : contents.quotas)
        paths += (paths.empty() ? "" : ", ") + path;
    return Core::tr("Quotas are not included. Set them again at the destination. Znodes with a quota: %1.",
                    paths);
}

PathSet omittedPaths(const SubtreeContents& contents) {
    PathSet paths;
    for (const Omission& omission : contents.omissions)
        paths.insert(omission.path.starts_with('/') ? omission.path
                                                    : tree::join(contents.roots.front(), omission.path));
    return paths;
}

bool containsAncestor(const PathSet& paths, std::string_view path) {
    if (paths.empty()) return false;
    while (!paths.contains(path) && path.size() > 1)
        path = tree::parentOf(path);
    return paths.contains(path);
}

std::vector<std::string> withoutDescendants(std::vector<std::string> paths) {
    // In this order, a path is directly followed by its descendants.
    if (!std::ranges::is_sorted(paths, tree::inTreeOrder)) std::ranges::sort(paths, tree::inTreeOrder);

    std::vector<std::string> topmost;
    for (std::string& path : paths)
        if (topmost.empty() || !tree::isAtOrBelow(path, topmost.back())) topmost.push_back(std::move(path));

    if (!std::ranges::is_sorted(topmost)) std::ranges::sort(topmost);
    return topmost;
}

acts::Images placedAt(SubtreeContents branch, const std::vector<std::string>& targets) {
    std::unordered_map<std::string, std::string> places;
    for (std::size_t at = 0; at < branch.roots.size(); ++at)
        places[branch.roots[at]] = targets[at];
    acts::Images images = std::move(branch.znodes);
    for (acts::Image& image : images) {
        const auto place = among(places, image.path);
        image.path = underOther(image.path, place->first, place->second);
    }
    return images;
}

std::vector<std::string> targetsBelow(const std::string& parent, const std::vector<std::string>& roots,
                                      bool sameTree,
                                      const std::function<bool(const std::string& path)>& exists) {
    std::vector<std::string> targets;
    targets.reserve(roots.size()); // `given` refers to the elements, so they must not move.
    std::unordered_set<std::string_view> given(roots.size());
    std::unordered_map<std::string, int> copies; // The last number that was tried for each name.
    for (const std::string& root : roots) {
        const std::string wanted = tree::join(parent, tree::nameOf(root));
        std::string target = wanted;
        for (bool isTaken = (sameTree && target == root) || given.contains(target); isTaken;) {
            const int copy = ++copies[wanted];
            target = wanted + "-copy" + (copy == 1 ? "" : std::to_string(copy));
            isTaken = exists(target) || given.contains(target);
        }
        given.insert(targets.emplace_back(std::move(target)));
    }
    return targets;
}

std::string commonParent(const std::vector<std::string>& paths) {
    std::string place = paths.front();
    for (const std::string& path : paths)
        while (!tree::isAtOrBelow(path, place))
            place = tree::parentOf(place);
    return place;
}

std::vector<std::string> movedFrom(const std::string& place, const std::vector<std::string>& paths,
                                   const std::string& to) {
    std::vector<std::string> moved;
    for (const std::string& path : paths)
        moved.push_back(underOther(path, place, to));
    return moved;
}

bool reachesReserved(const SubtreeContents& branch, const std::string& place, const std::string& to) {
    return std::ranges::any_of(branch.znodes, [&](const acts::Image& image) {
        return tree::isReserved(underOther(image.path, place, to));
    });
}

} // namespace zk::subtrees
