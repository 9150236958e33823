#include "undo/change.h"

#include "subtrees/subtree_contents.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::undo {

bool Change::hasPreviousStates() const {
    return steps && !std::ranges::all_of(*steps, &plan::Step::isCreation);
}

Change changeOf(Origin origin, std::vector<std::string> roots, plan::Steps steps) {
    if (!std::ranges::is_sorted(steps, tree::inTreeOrder, &plan::Step::path))
        std::ranges::sort(steps, tree::inTreeOrder, &plan::Step::path);

    Change change{std::move(origin), std::move(roots), steps.size()};
    if (!steps.empty()) change.steps = std::make_shared<const plan::Steps>(std::move(steps));
    return change;
}

static Origin::Kind originOf(const plan::Step& step) {
    if (step.isCreation()) return Origin::Kind::Create;
    if (step.isDeletion()) return Origin::Kind::Delete;
    if (step.parts == plan::Parts::Value) return Origin::Kind::SetValue;
    return step.parts == plan::Parts::Acl ? Origin::Kind::SetAcl : Origin::Kind::Write;
}

Change changeOf(plan::Step step) {
    const Origin origin{originOf(step)};
    std::vector<std::string> roots{step.path};
    return changeOf(origin, std::move(roots), {std::move(step)});
}

Change changeOf(const std::string& path, const QuotaChange& quota) {
    return {.origin = {Origin::Kind::SetQuota}, .roots = {path}, .quota = quota};
}

std::vector<std::string> topmostPaths(const plan::Steps& steps) {
    std::vector<std::string> paths;
    for (const plan::Step& step : steps)
        paths.push_back(step.path);
    return subtrees::withoutDescendants(std::move(paths));
}

} // namespace zk::undo
