// The second phase of a Subtree: running the operation, and resuming it after lost connections.
#include "acts/subtree.h"

#include "acts/job_queue.h"
#include "acts/overwrite.h"
#include "base/assert.h"
#include "tree/path.h"

#include <utility>

namespace zk::acts {

using client::Client;
using client::is;
using jute::ErrorCode;

void Subtree::perform(Client& client, Act act) {
    ZK_ASSERT(report_.stage == Stage::Counted);
    act_ = std::move(act);
    next_ = 0;
    if (!act_.advancesCounters)
        for (Found& one : found_)
            one.passes &= static_cast<std::uint8_t>(~Counter);
    begin(client);
}

void Subtree::verify(Client& client) {
    const bool interrupted = report_.stage == Stage::Cancelled || report_.sessionEnded;
    if (interrupted && suspended_ && client.status().state == client::SessionState::Connected) begin(client);
}

void Subtree::giveUp() {
    if (suspended_) std::exchange(suspended_, nullptr)->giveUp();
    report_.unverified = 0;
}

void Subtree::begin(Client& client) {
    report_.stage = Stage::Working;
    report_.waiting = false;
    connection_ = client.subscribe([weak = weak_from_this(), &client](const client::Status& status) {
        const auto self = weak.lock();
        if (!self || self->report_.stage != Stage::Working ||
            status.state == client::SessionState::Connecting)
            return;
        self->report_.waiting = status.state != client::SessionState::Connected;
        if (self->report_.waiting) self->report_.sessionEnded = true;
        self->work(client);
    });
    work(client);
}

void Subtree::work(Client& client) {
    if (report_.stage != Stage::Working || (wake_ && wake_())) return;
    if (report_.waiting) return endWork();
    const auto self = shared_from_this();
    const auto interrupted = [self](const Error& error) {
        self->report_.waiting = true;
        if (is(error, ErrorCode::SessionExpired)) self->report_.sessionEnded = true;
    };
    const auto suspended = [self, &client](std::shared_ptr<JobQueue> queue) {
        self->suspended_ = std::move(queue);
        self->work(client); // The session may have reconnected already.
    };
    wake_ = schedule(client,
                     {.next = [self](BulkClient& bulk) { return self->attemptNext(bulk); },
                      .ended = [self] { self->endWork(); },
                      .interrupted = interrupted,
                      .suspended = suspended,
                      .withholdsWrites = [self] { return self->isOver(); }},
                     std::exchange(suspended_, nullptr));
}

bool Subtree::attemptNext(BulkClient& client) {
    const bool over = isOver();
    if (over && pass_ == Counter) client.refuseWrites(withheldWrite()); // One counter can take minutes.
    if (report_.waiting || over || !findNext()) return false;
    attempt(client, next_++);
    return true;
}

void Subtree::endWork() {
    if (suspended_ && isOver() && suspended_->lostWrites() == 0) giveUp();
    if (suspended_ && !isStopped(stopped_)) return; // The operation waits for a connection or a new session.
    report_.unverified = suspended_ ? suspended_->lostWrites() : 0;
    report_.unfinished = 0;
    if (!suspended_ && !incomplete_ && !findNext()) {
        report_.stage = Stage::Finished;
    } else if (isOver()) {
        for (const Found& one : found_)
            report_.unfinished += one.grantee && one.obstacle == Obstacle::None &&
                                  (one.resumes || (one.passes & Main) == 0) && (one.passes & Late) != 0;
        report_.stage = Stage::Cancelled;
    }
}

bool Subtree::findNext() {
    for (;; pass_ = static_cast<Pass>(pass_ * 2), next_ = 0) {
        while (next_ < found_.size() && (found_[placeOf(next_)].passes & pass_) == 0)
            ++next_;
        if (next_ < found_.size()) return true;
        if (inFlight_ > 0 || pass_ == Late) return false;
    }
}

void Subtree::attempt(BulkClient& client, std::size_t turn) {
    Found& one = found_[placeOf(turn)];
    ++inFlight_;
    one.pass = pass_;
    client.expectValue(one.path, one.existingBytes);
    act_.run(client, one, placeOf(turn), [this, &one, &client](const Result<void>& result) {
        --inFlight_;
        client.expectValue(one.path, -1);
        if (!result && isWithheld(result.error()))
            incomplete_ = true;
        else if (!result && isInDoubt(result.error()))
            endPass(one, unverifiableWrite());
        else
            endPass(one, result);
    });
}

void Subtree::endPass(Found& one, const Result<void>& result) {
    one.passes &= static_cast<std::uint8_t>(~pass_);
    if (!result && pass_ != Counter) one.passes &= Counter; // Its siblings need the counter in any case.
    if (!one.failed && (!result || one.passes == 0)) countResult(one, result);
    one.failed = one.failed || !result;
}

void Subtree::countResult(const Found& one, const Result<void>& result) {
    if (result) {
        ++report_.done;
        return;
    }
    if (is(result.error(), ErrorCode::NotEmpty) && above_.contains(one.path)) {
        ++report_.kept;
        return;
    }
    for (std::string_view up = tree::parentOf(one.path); up.size() > 1; up = tree::parentOf(up))
        if (!above_.insert(std::string(up)).second) break;
    if (isUnverifiable(result.error()))
        ++report_.unknown;
    else
        ++report_.failed;
    if (report_.failures.size() < kFailuresKept)
        report_.failures.push_back({act_.operationType, one.path, result.error()});
}

} // namespace zk::acts
