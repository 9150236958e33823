// Makes changes for the undo history, as if the console had written them.
#pragma once

#include "undo/change.h"

namespace viv::test {

// `after` is the stat that the write has left.
inline zk::undo::Change valueChange(const std::string& path, const zk::Buffer& before,
                                    const zk::jute::Stat& after = {}, std::optional<zk::plan::Acl> acl = {}) {
    zk::plan::State state{before, std::move(acl), after};
    --state.stat.version;
    return zk::undo::changeOf({path, zk::plan::Parts::Value, state, zk::writes::revisionOf(after)});
}

inline zk::undo::Change creationChange(const std::string& path) {
    return zk::undo::changeOf({.path = path, .after = zk::writes::Revision()});
}

inline zk::undo::Change deletionChange(std::vector<std::string> roots, const zk::acts::Images& znodes) {
    zk::plan::Steps steps;
    for (const zk::acts::Image& znode : znodes)
        steps.push_back({.path = znode.path, .before = zk::plan::stateOf(znode)});
    return zk::undo::changeOf({zk::undo::Origin::Kind::Delete}, std::move(roots), std::move(steps));
}

// Returns the previous state of the only znode of a change. Throws an exception if there is none.
inline zk::plan::State stateBefore(const zk::undo::Change& change) {
    if (change.onlyStep() == nullptr) throw std::runtime_error("The change has no single step.");
    return change.onlyStep()->before.value();
}

} // namespace viv::test
