// Binds the arguments of each producer, so that tests can pass it around.
#pragma once

#include "plan/executor.h"
#include "plan/move.h"
#include "plan/producers.h"
#include "subtrees/subtree_reading.h"

namespace zk::plan {

using namespace acts;
using namespace scheduling;
using namespace subtrees;
using namespace writes;
using SharedImages = std::shared_ptr<const Images>;
using Producer = std::function<void(client::Client&, OnPlan)>;

inline SharedWanted wanted(Images images) {
    return std::make_shared<const WantedZnodes>(writesOf(std::move(images)));
}

inline Producer writing(const WriteRequest& request) {
    return [=](client::Client& client, OnPlan done) { planWrite(client, request, {}, std::move(done)); };
}
inline Producer deleting(const std::string& root) {
    return [=](client::Client& client, OnPlan done) { planDeletion(client, {root}, {}, std::move(done)); };
}
inline Producer deletingExactly(const Images& znodes) {
    const auto deletions = std::make_shared<const WantedZnodes>(deletionsOf(statesOf(znodes)));
    return [=](client::Client& client, OnPlan done) {
        planExactDeletion(client, deletions, {}, std::move(done));
    };
}
inline Producer settingAcl(const std::string& root, const Acl& acl) {
    return [=](client::Client& client, OnPlan done) { planAcl(client, {root}, acl, {}, std::move(done)); };
}
inline Producer undoing(const Steps& steps) {
    const auto previous = std::make_shared<const WantedZnodes>(reversalOf(steps));
    return [=](client::Client& client, OnPlan done) { planUndo(client, previous, {}, std::move(done)); };
}

inline SharedImages shared(Images images) {
    return std::make_shared<const Images>(std::move(images));
}
inline void selectAll(Plan& plan) {
    selectIf(plan, [](const Row&) { return true; }, true);
}

} // namespace zk::plan
