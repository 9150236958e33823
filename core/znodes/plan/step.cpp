#include "plan/step.h"

namespace zk::plan {

bool Step::hasSetValue() const {
    return after && (!before || before->stat.czxid != after->czxid || before->stat.version != after->version);
}

bool Step::hasSetAcl() const {
    return after &&
           (!before || before->stat.czxid != after->czxid || before->stat.aversion != after->aversion);
}

Step stepOf(Attempt attempt, std::optional<writes::Revision> after) {
    return {std::move(attempt.path), attempt.parts, std::move(attempt.before), after};
}

State stateOf(acts::Image znode) {
    return {std::move(znode.bytes), std::move(znode.acl), znode.stat};
}

std::size_t memoryOf(const std::string& path, const std::optional<State>& before) {
    std::size_t bytes = sizeof(Step) + path.size();
    if (before && before->value && *before->value) bytes += before->value->value().size();
    if (before && before->acl) bytes += before->acl->size() * sizeof(jute::Acl);
    return bytes;
}

static Goal goalOfUndo(const Step& step) {
    if (step.isCreation()) return Goal::Delete;
    return step.parts == Parts::Acl ? Goal::SetAcl : Goal::Write;
}

static Expected resultOf(const Step& step) {
    if (!step.after) return Missing();

    Versions versions{step.after->czxid};
    if (step.parts != Parts::Acl) versions.value = step.after->version;
    if (step.parts != Parts::Value) versions.acl = step.after->aversion;
    return versions;
}

WantedZnodes reversalOf(const Steps& steps) {
    acts::Images previous;
    previous.reserve(steps.size());
    for (const Step& step : steps) {
        State state = step.before.value_or(State());
        previous.push_back(
            {step.path, std::move(state.value).value_or(Buffer()), state.acl.value_or(Acl()), state.stat});
    }

    WantedZnodes reversal = writesOf(std::move(previous));
    for (Wanted& wanted : reversal) {
        wanted.goal = goalOfUndo(steps[wanted.sourceIndex]);
        wanted.expected = resultOf(steps[wanted.sourceIndex]);
    }
    return reversal;
}

} // namespace zk::plan
