#include "sim/checkers.h"

#include "sim/guarantees.h"

#include <algorithm>
#include <utility>

namespace zk::sim {

namespace {

constexpr std::size_t kViolations = 3; // The most that are reported per invariant and run.

constexpr Promise kPromises[] = {
    {"one leader per epoch", oneLeaderAnEpoch},
    {"every leader has a quorum", aLeaderHasAQuorum},
    {"every commit has a quorum", everyCommitHasAQuorum},
    {"all servers commit the same transactions", allCommitTheSame},
    {"servers at the same zxid have the same tree", equalZxidsEqualTrees},
    {"acknowledged writes are never lost", nothingAcknowledgedIsLost},
    {"ephemeral znodes last as long as their session", ephemeralsLiveAsLongAsTheirSession},
    {"a session's requests are processed in order", aSessionIsServedInOrder},
    {"reads never go back in time", readsNeverGoBack},
    {"watch events arrive before the changed data", aWatchComesBeforeTheReply},
    {"valid requests are not rejected", nothingIsRefusedWithoutReason},
    {"queues stay within their limits", queuesStayWithinTheirLimits},
};

} // namespace

std::span<const Promise> promises() {
    return kPromises;
}

void Checker::wrong(std::string what) {
    if (violations_.size() < kViolations) violations_.push_back(std::move(what));
}

Checkers::Checkers(World& world) : world_(world) {
    for (const Promise& promise : promises())
        checkers_.push_back(promise.checker());
    world.onAppend([this](Sid sid, Zxid zxid, const std::string& txn) {
        if (recorder_) recorder_->appended(zxid, txn);
        for (const auto& checker : checkers_)
            checker->appended(sid, zxid, txn);
    });
    world.onTurn([this](Sid sid, const server::Node& node) {
        for (const auto& checker : checkers_)
            checker->turned(sid, node);
    });
}

RunHistory& Checkers::recordHistory() {
    recorder_ = std::make_unique<HistoryRecorder>(world_);
    return recorder_->history();
}

void Checkers::event(const trace::Event& event) {
    if (recorder_) recorder_->event(event);
    for (const auto& checker : checkers_)
        checker->event(event, world_);
}

void Checkers::calm() {
    for (const auto& checker : checkers_)
        checker->calm(world_);
}

Violations Checkers::violations() const {
    Violations all;
    for (std::size_t index = 0; index < checkers_.size(); ++index)
        for (const std::string& violation : checkers_[index]->violations())
            all.push_back(std::string(promises()[index].name) + ": " + violation);
    if (!recorder_ || !world_.faults().empty()) return all; // A fault leaves the history incomplete.

    for (const Guarantee& guarantee : guarantees()) {
        const Violations found = guarantee.check(recorder_->history());
        for (std::size_t index = 0; index < std::min(found.size(), kViolations); ++index)
            all.push_back(std::string(guarantee.name) + ": " + found[index]);
    }
    return all;
}

void Checkers::connected(int client, SessionId session) {
    for (const auto& checker : checkers_)
        checker->connected(client, session);
}

void Checkers::answered(int client, const Request& request, const Response& answer) {
    for (const auto& checker : checkers_)
        checker->answered(client, request, answer);
}

void Checkers::notified(int client, const std::string& path) {
    for (const auto& checker : checkers_)
        checker->notified(client, path);
}

void Checkers::puzzled(int client, const std::string& by) {
    for (const auto& checker : checkers_)
        checker->puzzled(client, by);
}

} // namespace zk::sim
