#include "plan/sources.h"

#include "subtrees/sequence_counter.h"
#include "tree/path.h"

namespace zk::plan {

static bool hasContentsOf(const Wanted& wanted, const acts::Image& image) {
    const bool hasSameValue =
        subtrees::isPlaceholder(image) ? !wanted.value : wanted.value && *wanted.value == image.bytes;
    return hasSameValue && (wanted.acl ? *wanted.acl == image.acl : image.acl.empty());
}

SourceStates statesOf(const acts::Images& source) {
    SourceStates states;
    states.reserve(source.size());
    for (const acts::Image& znode : source)
        states.push_back({znode.path, writes::revisionOf(znode.stat),
                          static_cast<std::int32_t>(subtrees::counterOf(znode.path, znode.stat))});
    return states;
}

std::vector<std::string> changedSources(const Plan& shown, const SourceStates& read,
                                        const acts::Images& now) {
    std::vector<bool> isDeselected(read.size());
    for (const Row& row : shown.rows) {
        const bool isDeclined =
            shown.isComparison ? !row.isApplied() : row.action != Action::None && !row.selected;
        if (row.goal == Goal::Write && isDeclined) isDeselected[row.wanted->sourceIndex] = true;
    }

    // A comparison would not copy a new znode, but it must not delete one that the source has now.
    const bool needsAdditions = !shown.isComparison || shown.summary.deletes > 0;

    std::vector<std::string> paths;
    std::size_t next = 0;
    const auto advance = [&](bool hasChanged) {
        if (hasChanged && !isDeselected[next]) paths.push_back(read[next].path);
        ++next;
    };

    for (const acts::Image& image : now) {
        while (next < read.size() && tree::inTreeOrder(read[next].path, image.path))
            advance(true);

        if (next < read.size() && read[next].path == image.path)
            advance(read[next].revision != writes::revisionOf(image.stat) ||
                    !hasContentsOf((*shown.wanted)[next], image));
        else if (needsAdditions)
            paths.push_back(image.path);
    }

    while (next < read.size())
        advance(true);
    return paths;
}

} // namespace zk::plan
