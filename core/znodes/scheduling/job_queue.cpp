#include "scheduling/job_queue.h"

#include "acts/failure.h"
#include "writes/overwrite.h"
#include "writes/request_limit.h"

#include <algorithm>
#include <utility>

namespace zk::scheduling {
namespace {

// After this many losses, a request is sent alone, because it may be the one that ends the connection.
constexpr int kLossesBeforeIsolation = 3;

bool isWrite(const BulkRequest& request) {
    return request.kind == BulkRequest::Kind::Write;
}

bool isOversized(const BulkRequest& request) {
    return writes::exceedsDefaultLimit(request.path, request.valueBytes);
}

// Returns an error if the request has lost too many connections to be sent again.
std::optional<Error> reasonToGiveUp(const BulkRequest& request) {
    if (isOversized(request) && request.losses > 1)
        return acts::refusal(jute::ErrorCode::MarshallingError,
                             writes::oversizedValueText(request.valueBytes));
    if (request.losses <= kLossRetries) return std::nullopt;
    return acts::refusal(jute::ErrorCode::SystemError,
                         Core::tr("the connection was lost at every attempt. Check the network, and that the "
                                  "request does not exceed the servers' jute.maxbuffer."));
}

} // namespace

bool isInterruption(const Error& error) {
    return client::is(error, jute::ErrorCode::ConnectionLoss) ||
           client::is(error, jute::ErrorCode::SessionExpired) ||
           error.code == boost::system::errc::operation_canceled;
}

void JobQueue::start(client::Client& client, std::shared_ptr<const LinkBudget> budget, Job job) {
    attach(client, std::move(budget));
    job_ = std::move(job);
    if (std::exchange(suspended_, false)) checkLostWrites();
}

const BulkRequest* JobQueue::peek(bool combines) {
    if (suspended_ || alone_ || !repeated_.empty() || interrupted_ > 0) return nullptr;
    if (ready_.empty()) prepare(combines);
    if (ready_.empty() || (inFlight_ > 0 && travelsAlone(ready_.front()))) return nullptr;
    return &ready_.front();
}

std::optional<jute::OpCode> JobQueue::newerRequest(bool combines) {
    return newerRequestOf(ready_, combines && mayBatch(ready_.front()));
}

BulkBatch JobQueue::popBatch(bool combines) {
    ++inFlight_;
    alone_ = travelsAlone(ready_.front());
    BulkBatch batch = takeBatch(ready_, combines && mayBatch(ready_.front()));
    if (job_.suspended && isWrite(batch.front())) {
        const client::Status now = status();
        for (BulkRequest& request : batch) {
            request.seen = now.lastZxid;
            request.session = now.session;
        }
    }
    return batch;
}

bool JobQueue::hasEnded(bool combines) {
    if (isStopped(job_.abandoned))
        failWaiting({boost::system::errc::make_error_code(boost::system::errc::operation_canceled), {}});
    return inFlight_ == 0 && peek(combines) == nullptr;
}

void JobQueue::reportEnd() {
    const Job job = std::exchange(job_, {});
    if (suspended_)
        job.suspended(shared_from_this());
    else if (job.ended)
        job.ended();
}

void JobQueue::received(BulkBatch& batch, Result<BatchResults> results) {
    --inFlight_;
    alone_ = false;
    const bool wasInterrupted = interrupted_ > 0;
    if (wasInterrupted) --interrupted_;

    if (!results && isInterruption(results.error())) {
        interrupt(batch, results.error(), wasInterrupted);
    } else if (mustRepeat(batch, results.has_value())) {
        if (!results && batch.size() > 1 &&
            !client::is(results.error(), jute::ErrorCode::RuntimeInconsistency))
            mayBatch(batch.front()) = false;
        for (BulkRequest& request : batch)
            repeat(std::move(request));
    } else if (!results) {
        complete(batch.front(), results.error());
    } else {
        for (std::size_t index = 0; index < batch.size(); ++index)
            complete(batch[index], std::move((*results)[index]));
    }

    if (inFlight_ == 0) requeueRepeated();
}

void JobQueue::connectionLost() {
    BulkBatch none;
    interrupt(none, acts::refusal(jute::ErrorCode::ConnectionLoss, {}), false);
}

void JobQueue::enqueue(BulkRequest request) {
    newBytes_ += request.load.bytes;
    new_.push_back(std::move(request));
}

// Collects enough requests to fill a batch, and makes those of the same kind adjacent.
void JobQueue::prepare(bool combines) {
    const std::size_t wanted = combines ? 2 * kMaxBatch.operations : 1;
    while (checks_ == 0 && new_.size() < wanted && newBytes_ < kMaxBatch.bytes)
        if (!job_.next(*this)) break;
    if (combines) std::ranges::stable_sort(new_, {}, &BulkRequest::kind);
    admitNew();
}

void JobQueue::admitNew() {
    std::ranges::move(new_, std::back_inserter(ready_));
    new_.clear();
    newBytes_ = 0;
}

bool& JobQueue::mayBatch(const BulkRequest& request) {
    return isWrite(request) ? batchesWrites_ : batchesReads_;
}

bool JobQueue::travelsAlone(const BulkRequest& request) const {
    return job_.suspended && (isOversized(request) || request.losses >= kLossesBeforeIsolation);
}

// A write may have failed only because it depends on one that is to be repeated. A read must not deliver its
// result before an earlier read.
bool JobQueue::mustRepeat(const BulkBatch& batch, bool succeeded) const {
    if (!succeeded && batch.size() > 1) return true;
    return isWrite(batch.front()) ? repeatsWrites_ && !succeeded : repeatsReads_;
}

void JobQueue::repeat(BulkRequest request) {
    repeatsWrites_ = repeatsWrites_ || isWrite(request);
    repeatsReads_ = repeatsReads_ || !isWrite(request);
    request.batchable = false;
    repeated_.push_back(std::move(request));
}

void JobQueue::requeueRepeated() {
    std::move(repeated_.rbegin(), repeated_.rend(), std::front_inserter(ready_));
    repeated_.clear();
    repeatsWrites_ = repeatsReads_ = false;
}

// `isKnown` is true if an earlier request has already reported this interruption.
void JobQueue::interrupt(BulkBatch& batch, const Error& error, bool isKnown) {
    if (job_.suspended && error.code != boost::system::errc::operation_canceled) return suspend(batch, error);
    const bool retries = job_.retries > 0 && client::is(error, jute::ErrorCode::ConnectionLoss);
    if (!retries && !isKnown) {
        interrupted_ = inFlight_;
        std::ranges::move(batch, std::back_inserter(repeated_));
        return failWaiting(error);
    }
    for (BulkRequest& request : batch) {
        if (retries && request.losses++ < job_.retries)
            repeat(std::move(request));
        else
            complete(request, error);
    }
}

void JobQueue::failWaiting(const Error& error) {
    requeueRepeated();
    admitNew();
    for (const BulkRequest& request : std::exchange(ready_, {}))
        complete(request, error);
}

// Nothing more is sent until the job is resumed, because requests that wait in the client cannot be
// cancelled.
void JobQueue::suspend(BulkBatch& batch, const Error& error) {
    suspended_ = true;
    batchesWrites_ = false; // A server with a very low jute.maxbuffer closes the connection at every batch.
    job_.interrupted(error);
    for (BulkRequest& request : batch) {
        if (writes::isInDoubt(error)) ++request.losses;
        request.isLost = writes::isInDoubt(error) && isWrite(request);
        if (const auto reason = reasonToGiveUp(request); reason && !request.isLost)
            complete(request, *reason);
        else
            repeat(std::move(request));
    }
}

std::size_t JobQueue::lostWrites() const {
    const auto needsCheck = [](const BulkRequest& request) { return request.isLost && request.write; };
    return static_cast<std::size_t>(std::ranges::count_if(ready_, needsCheck) +
                                    std::ranges::count_if(held_, needsCheck, &Held::request));
}

void JobQueue::giveUp() {
    refuseWrites(acts::withheldWrite());
    checkLostWrites();
    while (!ready_.empty() || !new_.empty())
        failWaiting(acts::withheldWrite());
}

// The checks make their requests through this queue, so they are batched, and survive further interruptions.
void JobQueue::checkLostWrites() {
    if (checks_ > 0) return;

    admitNew();
    for (BulkRequest& request : std::exchange(ready_, {}))
        held_.push_back({std::move(request)});

    checks_ = 1;
    for (Held& held : held_) {
        const BulkRequest& request = held.request;
        if (!request.isLost || !request.write) continue;
        ++checks_;
        expectAtLeast(request.path, request.valueBytes);
        writes::checkLostWrite(*this, {{*request.write}, request.acl, request.seen, request.session, true},
                               [this, &held](const writes::WriteVerdict& verdict) {
                                   held.verdict = verdict;
                                   endCheck();
                               });
    }
    endCheck();
}

void JobQueue::endCheck() {
    if (--checks_ > 0) return;
    if (isStopped(job_.withholdsWrites)) refuseWrites(acts::withheldWrite());
    for (Held& held : std::exchange(held_, {}))
        release(std::move(held));
}

// Completes a request if its result is known or it must not be sent. Otherwise it queues the request again.
void JobQueue::release(Held held) {
    BulkRequest& request = held.request;
    if (std::exchange(request.isLost, false)) {
        if (!held.verdict) return complete(request, acts::refusal(jute::ErrorCode::ConnectionLoss, {}));
        const auto outcomes = writes::resultOf(*held.verdict, writes::Evidence::MatchingState);
        if (outcomes) return complete(request, responseToWrite(request, outcomes->front()));
        if (writes::isInDoubt(outcomes.error())) return complete(request, outcomes.error());
    }
    if (isWrite(request) && writeRefusal()) return complete(request, *writeRefusal());
    if (const auto reason = reasonToGiveUp(request)) return complete(request, *reason);
    ready_.push_back(std::move(request));
}

} // namespace zk::scheduling
