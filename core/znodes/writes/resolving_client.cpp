#include "writes/resolving_client.h"

#include "acts/failure.h"
#include "client/create.h"
#include "writes/overwrite.h"

#include <algorithm>
#include <utility>

namespace zk::writes {

// Converts a verdict to the response that the server would have sent.
template <class T>
static Result<T> responseFrom(const Result<std::vector<client::OpOutcome>>& outcomes) {
    if (!outcomes) return outcomes.error();
    if constexpr (std::is_void_v<T>)
        return {};
    else if constexpr (std::is_same_v<T, jute::Stat>)
        return outcomes->front().stat;
    else if constexpr (std::is_same_v<T, client::Created>)
        return client::Created{outcomes->front().path, outcomes->front().stat};
    else
        return outcomes;
}

template <class T>
ResolvingClient::Done<T> ResolvingClient::afterRead(Done<T> done) {
    return [self = shared_from_this(), done = std::move(done)](Result<T> result) {
        if (self->session_ == nullptr) return;
        if (!result && isInDoubt(result.error())) return done(notApplied());
        done(std::move(result));
    };
}

template <class T>
ResolvingClient::Done<T> ResolvingClient::afterWrite(LostWrite write, Done<T> done) {
    const client::Status now = status();
    write.seen = now.lastZxid;
    write.session = now.session;
    return [self = shared_from_this(), timeout = now.timeout, write = std::move(write),
            done = std::move(done)](Result<T> result) {
        if (self->session_ == nullptr) return;
        if (result || !isInDoubt(result.error()) || write.ops.empty()) return done(std::move(result));

        Unknown lost{write, [done](const auto& outcomes) { done(responseFrom<T>(outcomes)); }};
        if (self->now_) lost.timesOutAt = self->now_() + std::max(timeout, self->status().timeout);
        self->unknown_.push_back(std::move(lost));
        self->reportUnknown();
        if (self->unknown_.size() == 1) self->checkOldest();
    };
}

void ResolvingClient::attach(client::Client* session) {
    session_ = session;
    ++check_;
    if (session == nullptr) unknown_.clear();
    checkOldest();
}

void ResolvingClient::giveUp() {
    ++check_;
    for (const Unknown& each : std::exchange(unknown_, {}))
        each.done(
            acts::refusal(jute::ErrorCode::ConnectionLoss,
                          Core::tr("the connection was lost and could not be restored, so the result is "
                                   "unknown. Check the znode before you try again.")));
}

// A session that is replaced before its timeout may still exist on a server that has stalled. Apache's leader
// accepts that server's writes for a local session without a check (LeaderSessionTracker.checkSession).
bool ResolvingClient::mayStillArrive(const Unknown& lost) const {
    return now_ && status().session != lost.write.session && now_() < lost.timesOutAt;
}

// The requests wait in the session until it has reconnected.
void ResolvingClient::checkOldest() {
    if (unknown_.empty()) return;
    const auto checked = [this, self = shared_from_this(), check = ++check_](const WriteVerdict& verdict) {
        if (check != check_) return;

        using enum client::SessionState;
        const client::SessionState state = session_->status().state;
        const bool needsNewSession = state == Expired || state == AuthFailed; // See attach().
        if (verdict.interrupted && needsNewSession) return;
        if (verdict.interrupted && ++unknown_.front().checks < kMaxChecks) return checkOldest();

        Unknown ended = std::move(unknown_.front());
        unknown_.erase(unknown_.begin());
        auto result = resultOf(verdict, required_);
        if (verdict.kind == WriteVerdict::Kind::NotApplied && mayStillArrive(ended))
            result = acts::refusal(
                jute::ErrorCode::ConnectionLoss,
                Core::tr("the connection was lost. The request has not been applied so far, but the previous "
                         "server may still forward it. Check the znode before you try again."));

        const bool unresolved = !result && isInDoubt(result.error());
        reportUnknown(unresolved ? ended.write.ops : std::vector<client::Op>());
        checkOldest();
        ended.done(std::move(result));
    };
    checkLostWrite(*session_, unknown_.front().write, checked);
}

void ResolvingClient::reportUnknown(const std::vector<client::Op>& unresolved) const {
    std::vector<std::string> waiting, failed;
    for (const Unknown& each : unknown_)
        std::ranges::transform(each.write.ops, std::back_inserter(waiting), pathOfOp);
    std::ranges::transform(unresolved, std::back_inserter(failed), pathOfOp);
    unknownChanged_(std::move(waiting), std::move(failed));
}

void ResolvingClient::create(std::string path, Buffer data, Acls acl, jute::CreateMode mode,
                             Done<client::Created> done) {
    createTtl(std::move(path), std::move(data), std::move(acl), mode, {}, std::move(done));
}

void ResolvingClient::createTtl(std::string path, Buffer data, Acls acl, jute::CreateMode mode,
                                std::chrono::milliseconds ttl, Done<client::Created> done) {
    const client::CreateOp op{std::move(path), std::move(data), std::move(acl), mode, ttl};
    client::create(*session_, op, afterWrite({{op}}, std::move(done)));
}

void ResolvingClient::remove(std::string path, std::int32_t version, Done<void> done) {
    session_->remove(path, version, afterWrite({{client::DeleteOp{path, version}}}, std::move(done)));
}

void ResolvingClient::setData(std::string path, Buffer data, std::int32_t version, Done<jute::Stat> done) {
    session_->setData(path, data, version,
                      afterWrite({{client::SetDataOp{path, data, version}}}, std::move(done)));
}

void ResolvingClient::setAcl(std::string path, Acls acl, std::int32_t version, Done<jute::Stat> done) {
    session_->setAcl(path, acl, version,
                     afterWrite({{client::CheckOp{path, version}}, acl}, std::move(done)));
}

void ResolvingClient::multi(std::vector<client::Op> ops, Done<std::vector<client::OpOutcome>> done) {
    session_->multi(ops, afterWrite({ops}, std::move(done)));
}

void ResolvingClient::exists(std::string path, client::Watcher watcher,
                             Done<std::optional<jute::Stat>> done) {
    session_->exists(std::move(path), std::move(watcher), afterRead(std::move(done)));
}

void ResolvingClient::getData(std::string path, client::Watcher watcher, Done<client::Data> done) {
    session_->getData(std::move(path), std::move(watcher), afterRead(std::move(done)));
}

void ResolvingClient::getChildren(std::string path, client::Watcher watcher, Done<client::Children> done) {
    session_->getChildren(std::move(path), std::move(watcher), afterRead(std::move(done)));
}

void ResolvingClient::getAcl(std::string path, Done<client::AclAndStat> done) {
    session_->getAcl(std::move(path), afterRead(std::move(done)));
}

void ResolvingClient::sync(std::string path, Done<void> done) {
    session_->sync(std::move(path), afterRead(std::move(done)));
}

} // namespace zk::writes
