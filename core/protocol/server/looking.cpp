#include "server/looking.h"

#include <algorithm>

namespace zk::server {

namespace {

// How long a learner that connects before this server knows that it leads is kept waiting. Servers that poll
// can finish an election a second apart. Without a
// limit, a learner that elected this server before it restarted would wait until initLimit.
constexpr Duration kEarlyLinkTimeout = std::chrono::seconds(2);
// How long an election runs before read-only mode starts. The delay is at least one tick.
constexpr Duration kReadOnlyDelay = std::chrono::seconds(2);

} // namespace

Looking::Looking(const StateContext& context) : State(context, trace::ServerState::Looking) {
    if (common_.config.readOnlyMode && !history_.lacksData())
        readersAt_ = common_.now + std::max<Duration>(kReadOnlyDelay, common_.config.tickTime);
}

void Looking::tick() {
    if (readers_) {
        for (const SessionId session : readers_->takeExpired(common_.now)) {
            common_.tracer.log(trace::Severity::Info, readers_->describeExpiry(session, 0, common_.now));
            ++common_.counters[Counter::StaleSessionsExpired];
            readers_->remove(session);
            clients_.expired(session);
        }
    }

    if (earlyUntil_ <= common_.now) {
        earlyUntil_ = kNever;
        port_.hangUpAll();
    }

    if (readersAt_ > common_.now) return;
    readersAt_ = kNever;
    sessions_ = &readers_.emplace(common_.config.tickTime, true);
    clients_.serve(Service::Readers);
    common_.tracer.log(trace::Severity::Warning, Core::tr("no leader found; switching to read-only mode"));
}

Instant Looking::wakeAt() const {
    return std::min(readers_ ? readers_->nextExpiry() : readersAt_, earlyUntil_);
}

void Looking::leave() {
    if (readers_) clients_.dropAll();
}

void Looking::linkAccepted(LinkId) {
    earlyUntil_ = std::min(earlyUntil_, common_.now + kEarlyLinkTimeout);
}

void Looking::openSession(SessionId session, std::int32_t timeoutMs, std::uint64_t connection) {
    if (readers_) {
        readers_->open(session, timeoutMs, common_.now);
        readers_->setOwner(session, kOwnerSelf);
    }
    clients_.opened(connection, readers_.has_value());
}

void Looking::closeReadOnlySession(SessionId session) {
    if (readers_) readers_->remove(session);
}

} // namespace zk::server
