// The second phase of a Subtree: running the operation, and repeating or verifying it after lost connections.
#include "acts/subtree.h"

#include "acts/request_limit.h"
#include "base/assert.h"
#include "tree/path.h"

namespace zk::acts {

using client::Client;
using client::is;
using jute::ErrorCode;

namespace {

// After this many losses, a znode is attempted alone, because its own request may be ending the connection.
constexpr int kLossesBeforeIsolation = 3;
// A write that has been given up gets this many further attempts, which only verify it.
constexpr int kVerificationAttempts = 2;

// Returns the reason for not sending the znode's write again, if there is one.
std::optional<Error> reasonToGiveUp(const Subtree::Found& one) {
    if (one.oversized && one.losses > 1)
        return refusal(ErrorCode::MarshallingError, oversizedValueText(static_cast<std::size_t>(one.bytes)));
    if (one.losses <= Subtree::kRetries) return std::nullopt;
    return refusal(ErrorCode::SystemError,
                   Core::tr("the connection was lost at every attempt. Check the network, and that the "
                            "request does not exceed the servers' jute.maxbuffer."));
}

} // namespace

void Subtree::perform(Client& client, Act act) {
    ZK_ASSERT(report_.stage == Stage::Counted);
    act_ = std::move(act);
    next_ = 0;
    for (Found& one : found_) {
        one.losses = 0;
        if (!act_.advancesCounters) one.passes &= static_cast<std::uint8_t>(~Counter);
    }
    begin(client);
}

void Subtree::verify(Client& client) {
    const bool interrupted = report_.stage == Stage::Cancelled || report_.sessionEnded;
    if (interrupted && report_.waiting && inFlight_ == 0 && !retries_.empty() &&
        client.status().state == client::SessionState::Connected)
        begin(client);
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
    const auto self = shared_from_this();
    // A server with a very low jute.maxbuffer would close the connection at every batch.
    wake_ = schedule(client, {.next = [self](BulkClient& bulk) { return self->attemptNext(bulk); },
                              .ended = [self] { self->endWork(); },
                              .batchesWrites = !lostConnection_});
}

bool Subtree::attemptNext(BulkClient& client) {
    const bool over = isOver();
    if (over && pass_ == Counter) client.refuseWrites(withheldWrite()); // One counter can take minutes.
    if (report_.waiting || (retries_.empty() && (over || !findNext()))) return false;
    const Found& one = found_[placeOf(retries_.empty() ? next_ : *retries_.begin())];
    const Attempt kind = over ? Attempt::Verification : attemptFor(one);
    if (inFlight_ > 0 && (kind != attempting_ || kind == Attempt::Alone)) return false;
    attempting_ = kind;
    client.refuseWrites(over ? withheldWrite() : reasonToGiveUp(one));
    attempt(client, retries_.empty() ? next_++ : retries_.extract(retries_.begin()).value());
    return true;
}

Subtree::Attempt Subtree::attemptFor(const Found& one) const {
    if (one.oversized || one.losses >= kLossesBeforeIsolation) return Attempt::Alone;
    return retries_.empty() ? Attempt::First : Attempt::Retry;
}

void Subtree::endWork() {
    const auto isCertain = [this](std::size_t turn) { return !found_[placeOf(turn)].inDoubt; };
    const bool stopped = isStopped(stopped_), over = stopped || report_.sessionEnded;
    if (over && std::erase_if(retries_, isCertain) > 0) incomplete_ = true;
    if (!retries_.empty() && !stopped) return; // The operation waits for a connection or a new session.
    report_.unverified = retries_.size();
    report_.unfinished = 0;
    if (retries_.empty() && !incomplete_ && !findNext()) {
        report_.stage = Stage::Finished;
    } else if (over) {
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
    client.expectValue(one.path, one.inDoubt ? std::max(one.bytes, one.existingBytes) : one.existingBytes);
    if (one.inDoubt) client.sync(one.path, [](const auto&) {}); // The new server may lag behind the leader.
    act_.run(client, one, placeOf(turn), [this, turn, &one, &client](const Result<void>& result) {
        --inFlight_;
        client.expectValue(one.path, -1);
        if (result) return passed(one, result);
        one.inDoubt = one.inDoubt || client.hasLostWrite(one.path);
        if (queueRetry(turn, result.error())) return;
        if (isWithheld(result.error()))
            incomplete_ = true;
        else if (one.inDoubt && is(result.error(), ErrorCode::ConnectionLoss))
            passed(one, unverifiableWrite());
        else
            passed(one, result);
    });
}

bool Subtree::queueRetry(std::size_t turn, const Error& error) {
    Found& one = found_[placeOf(turn)];
    const bool lost = is(error, ErrorCode::ConnectionLoss), expired = is(error, ErrorCode::SessionExpired);
    // Send nothing until the client reconnects, because requests queued in the client cannot be cancelled.
    if (lost || expired) report_.waiting = lostConnection_ = true;
    if (expired) report_.sessionEnded = true;
    // A request that was sent on the new connection has overtaken the one that it depends on.
    const bool overtook = !retries_.empty() && *retries_.begin() < turn &&
                          (is(error, ErrorCode::NoNode) || is(error, ErrorCode::NotEmpty));
    const int limit = kRetries + (one.inDoubt ? kVerificationAttempts : 0);
    if (!overtook && !expired && (!lost || one.losses++ >= limit)) return false;
    retries_.insert(turn);
    attempting_ = Attempt::Alone; // The retries keep their order only if the attempts in flight end first.
    return true;
}

void Subtree::passed(Found& one, const Result<void>& result) {
    one.losses = 0;
    one.inDoubt = false;
    one.passes &= static_cast<std::uint8_t>(~pass_);
    if (!result && pass_ != Counter) one.passes &= Counter; // Its siblings need the counter in any case.
    if (!one.failed && (!result || one.passes == 0)) worked(one, result);
    one.failed = one.failed || !result;
}

void Subtree::worked(const Found& one, const Result<void>& result) {
    if (result) return void(++report_.done);
    if (is(result.error(), ErrorCode::NotEmpty) && above_.contains(one.path)) return void(++report_.kept);
    for (std::string_view up = tree::parentOf(one.path); up.size() > 1; up = tree::parentOf(up))
        if (!above_.insert(std::string(up)).second) break;
    if (isUnverifiable(result.error()))
        ++report_.unknown;
    else
        ++report_.failed;
    if (report_.failures.size() < kFailuresKept)
        report_.failures.push_back({act_.deed, one.path, result.error()});
}

} // namespace zk::acts
