#include "queries/space_summary.h"

#include "tree/path.h"

#include <algorithm>

namespace zk::queries {
namespace {

const std::string& pathOfUsage(const ZnodeUsage& znode) {
    return znode.subtree.path;
}

std::int64_t figureOfUsage(const ZnodeUsage& znode, SpaceSummary::Figure figure) {
    switch (figure) {
    case SpaceSummary::Figure::Znodes: return znode.subtree.znodes;
    case SpaceSummary::Figure::SubtreeBytes: return znode.subtree.valueBytes;
    case SpaceSummary::Figure::OwnBytes: return znode.ownBytes;
    case SpaceSummary::Figure::Children: return znode.children;
    }
    return 0;
}

// A total is incomplete if any list in the subtree is. A server that refuses a list may refuse the stat too.
bool isFullyMeasured(const ZnodeUsage& znode, SpaceSummary::Figure figure) {
    const bool isTotal =
        figure == SpaceSummary::Figure::Znodes || figure == SpaceSummary::Figure::SubtreeBytes;
    return znode.unreadable == 0 || (!isTotal && znode.listBytes > 0);
}

// Znodes below the omitted size were kept for another reason, and larger ones than those may be missing.
std::vector<const ZnodeUsage*> largestOfSummary(const SpaceSummary& summary, std::int64_t ZnodeUsage::* size,
                                                std::int64_t emptySize) {
    std::vector<const ZnodeUsage*> largest;
    for (const ZnodeUsage& znode : summary.znodes)
        if (znode.*size > emptySize && znode.*size >= summary.omitted.*size) largest.push_back(&znode);
    std::ranges::stable_sort(largest, std::greater(),
                             [size](const ZnodeUsage* znode) { return znode->*size; });
    largest.resize(std::min(largest.size(), SpaceSummary::kLargest));
    return largest;
}

} // namespace

const ZnodeUsage* SpaceSummary::find(std::string_view path) const {
    const auto found = std::ranges::lower_bound(znodes, path, tree::inTreeOrder, pathOfUsage);
    return found != znodes.end() && found->subtree.path == path ? &*found : nullptr;
}

std::vector<const ZnodeUsage*> SpaceSummary::childrenOf(std::string_view path) const {
    std::vector<const ZnodeUsage*> children;
    for (auto at = std::ranges::upper_bound(znodes, path, tree::inTreeOrder, pathOfUsage);
         at != znodes.end() && tree::isAtOrBelow(at->subtree.path, path); ++at)
        if (tree::parentOf(at->subtree.path) == path) children.push_back(&*at);
    return children;
}

std::vector<const ZnodeUsage*> SpaceSummary::largestValues() const {
    return largestOfSummary(*this, &ZnodeUsage::ownBytes, 0);
}

std::vector<const ZnodeUsage*> SpaceSummary::largestLists() const {
    return largestOfSummary(*this, &ZnodeUsage::listBytes, listResponseBytes(0, 0));
}

static Verdict emptyScanVerdict(const SpaceSummary& scan, Sentence complete, Sentence partial) {
    Verdict verdict;
    if (!scan.znodes.empty()) verdict.setExamined(std::move(complete), std::move(partial));
    if (!scan.complete) verdict.omit({"stopped", Core::tr("The scan did not finish.")});
    if (scan.unreadable > 0)
        verdict.omit({"protected", Core::tr("%1 {subtree|subtrees} could not be listed.", scan.unreadable)});
    return verdict;
}

Verdict SpaceSummary::noValuesVerdict() const {
    return emptyScanVerdict(*this, Core::tr("All values in this subtree are empty."),
                            Core::tr("The values that were measured are empty."));
}

Verdict SpaceSummary::noChildrenVerdict() const {
    return emptyScanVerdict(*this, Core::tr("No znode in this subtree has children."),
                            Core::tr("No list of children was measured."));
}

Growth SpaceSummary::growthTo(const ZnodeUsage& later, Figure figure) const {
    const ZnodeUsage* before = find(later.subtree.path);
    if (!isFullyMeasured(later, figure) || (before != nullptr && !isFullyMeasured(*before, figure)))
        return {};

    const std::int64_t now = figureOfUsage(later, figure);
    if (before != nullptr) return {Growth::Kind::Exact, now - figureOfUsage(*before, figure)};

    // The znode is new if the nearest ancestor that was kept had no children other than those that were kept.
    bool isNew = false;
    for (std::string_view path = later.subtree.path; path.size() > root.size();) {
        path = tree::parentOf(path);
        const ZnodeUsage* ancestor = find(path);
        if (ancestor == nullptr) continue;
        if (ancestor->listBytes == 0) return {}; // Its ACL hid the descendants.
        isNew = ancestor->children == std::ssize(childrenOf(path));
        if (!isNew && ancestor->unreadable > 0) return {}; // The znode may have been in a hidden subtree.
        break;
    }

    const std::int64_t atMost = isNew ? 0 : figureOfUsage(omitted, figure);
    if (atMost == 0) return {Growth::Kind::Exact, now};
    return now > atMost ? Growth{Growth::Kind::AtLeast, now - atMost} : Growth();
}

bool SpaceCollector::Ranking::outranks(Rank rank, const ZnodeUsage& znode, const Entry& other) {
    if (rank != other.rank) return rank > other.rank;
    const std::string &path = znode.subtree.path, &otherPath = other.znode.subtree.path;
    return path.size() != otherPath.size() ? path.size() < otherPath.size() : path < otherPath;
}

void SpaceCollector::Ranking::add(Rank rank, const ZnodeUsage& znode) {
    if (dropped_ && !outranks(rank, znode, *dropped_)) return;
    const auto higher = [](const Entry& one, const Entry& other) {
        return outranks(one.rank, one.znode, other);
    };
    heap_.push_back({rank, znode});
    std::push_heap(heap_.begin(), heap_.end(), higher);
    pathBytes_ += znode.subtree.path.size();
    while (heap_.size() > limit_ || (pathBytes_ > SpaceSummary::kPathBytes && heap_.size() > 1)) {
        std::pop_heap(heap_.begin(), heap_.end(), higher);
        dropped_ = std::move(heap_.back());
        heap_.pop_back();
        pathBytes_ -= dropped_->znode.subtree.path.size();
    }
}

void SpaceCollector::Ranking::appendTo(std::vector<ZnodeUsage>& znodes) const {
    for (const Entry& entry : heap_)
        znodes.push_back(entry.znode);
}

void SpaceCollector::add(const ZnodeUsage& znode, std::size_t depth) {
    const SubtreeSize& subtree = znode.subtree;
    byZnodes_.add({subtree.znodes, subtree.valueBytes}, znode);
    byDepth_.add({-static_cast<std::int64_t>(depth), subtree.znodes}, znode);
    if (subtree.valueBytes > 0) byBytes_.add({subtree.valueBytes, subtree.znodes}, znode);
    if (znode.ownBytes > 0) values_.add({znode.ownBytes, 0}, znode);
    if (znode.listBytes > listResponseBytes(0, 0)) lists_.add({znode.listBytes, 0}, znode);
}

SpaceSummary SpaceCollector::summary() const {
    SpaceSummary summary;
    for (const Ranking* ranking : {&byZnodes_, &byBytes_, &byDepth_, &values_, &lists_})
        ranking->appendTo(summary.znodes);
    std::ranges::sort(summary.znodes, tree::inTreeOrder, pathOfUsage);
    summary.znodes.erase(std::ranges::unique(summary.znodes, {}, pathOfUsage).begin(), summary.znodes.end());
    ZnodeUsage& omitted = summary.omitted;
    omitted.subtree.znodes = byZnodes_.highestDropped();
    omitted.subtree.valueBytes = byBytes_.highestDropped();
    omitted.ownBytes = values_.highestDropped();
    omitted.listBytes = lists_.highestDropped();
    omitted.children = std::max<std::int64_t>(omitted.subtree.znodes - 1, 0);
    return summary;
}

} // namespace zk::queries
