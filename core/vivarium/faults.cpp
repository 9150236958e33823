// The functions of Ensemble that inject faults, and RequestTrace.
#include "ensemble/fault_injector.h"
#include "local/ask_and_wait.h"
#include "local/await_requests.h"
#include "vivarium/ensemble_impl.h"
#include "vivarium/pending.h"

#include <atomic>
#include <deque>
#include <thread>

namespace vivarium {

using namespace internal;

namespace {

using zk::ensemble::FaultInjector;
using zk::ensemble::FaultKind;

FaultInjector& injectorOf(zk::ensemble::Ensemble& lab) {
    if (FaultInjector* const injector = lab.faultInjector()) return *injector;
    throw Error(ErrorCode::Unimplemented, "This ensemble does not support faults.");
}

zk::Result<std::vector<zk::ensemble::LabSession>> sessionsOf(zk::ensemble::Ensemble& lab) {
    const Pending<std::vector<zk::ensemble::LabSession>> sessions;
    injectorOf(lab).sessions(sessions.callback());
    sessions.wait(kNoTimeout);
    return sessions.releaseResult();
}

// Passes the new pages of a lab's request history to a function, on its own thread, until it is destroyed.
class HistoryFollower {
  public:
    using Sink = std::function<void(const zk::ensemble::RequestPage& page)>;

    HistoryFollower(FaultInjector& lab, Sink sink)
        : lab_(lab), sink_(std::move(sink)), cursor_(zk::local::awaitRequests(lab).value().page.next) {}
    ~HistoryFollower() {
        isEnding_ = true;
        thread_.join();
    }

  private:
    void follow() {
        for (bool isLast = false; !isLast;) {
            std::this_thread::sleep_for(std::chrono::milliseconds(10));
            isLast = isEnding_;
            const auto read = zk::local::awaitRequests(lab_, cursor_);
            if (!read) continue;
            cursor_ = read->page.next;
            sink_(read->page);
        }
    }

    FaultInjector& lab_;
    const Sink sink_;
    zk::ensemble::RequestCursor cursor_;
    std::atomic<bool> isEnding_ = false;
    std::thread thread_{[this] { follow(); }};
};

// Calls `request` with the injector and a callback, and throws the error that the callback receives.
template <class Request>
void askInjector(zk::ensemble::Ensemble& lab, const Request& request,
                 std::optional<std::int64_t> session = {}) {
    const auto result = zk::local::askAndWait([&](const auto& done) { request(injectorOf(lab), done); });
    if (result) return;
    const auto sessions = sessionsOf(lab);
    const bool isUnknown =
        session && sessions && std::ranges::count(*sessions, *session, &zk::ensemble::LabSession::id) == 0;
    throw Error(isUnknown ? ErrorCode::BadArguments : ErrorCode::SystemError, result.error().message());
}

zk::Duration checkedFaultDelay(Milliseconds delay) {
    if (delay.count() >= 0 && delay <= zk::ensemble::kLongestFaultDelay) return delay;
    throw Error(ErrorCode::BadArguments,
                "The delay " + std::to_string(delay.count()) + " ms is out of range (0 to " +
                    std::to_string(zk::ensemble::kLongestFaultDelay.count()) + " ms).");
}

zk::Sid checkedServer(const Ensemble& ensemble, int server) {
    (void)ensemble.connectString(server); // Throws if the server does not exist.
    return server;
}

zk::ensemble::Link checkedLink(const Ensemble& ensemble, int from, int to) {
    if (from == to) throw Error(ErrorCode::BadArguments, "A link needs two different servers.");
    return {checkedServer(ensemble, from), checkedServer(ensemble, to)};
}

void inject(zk::ensemble::Ensemble& lab, const zk::ensemble::Fault& fault) {
    const bool ofSession = fault.type().target == zk::ensemble::FaultTarget::Session;
    askInjector(
        lab, [&](FaultInjector& injector, auto done) { injector.inject(fault, done); },
        ofSession ? std::optional(fault.subject) : std::nullopt);
}

void changeLink(zk::ensemble::Ensemble& lab, zk::ensemble::LinkVerb verb, zk::ensemble::Link link) {
    askInjector(lab, [&](FaultInjector&, auto done) { lab.actOnLink(verb, link.from, link.to, done); });
}

ActiveFaults::Link toPublicLink(zk::ensemble::Link link) {
    return {static_cast<int>(link.from), static_cast<int>(link.to)};
}

Milliseconds wholeMilliseconds(zk::Duration duration) {
    return std::chrono::duration_cast<Milliseconds>(duration);
}

} // namespace

std::vector<SessionInfo> Ensemble::sessions() const {
    const auto sessions = sessionsOf(*impl_->lab);
    if (!sessions) throw Error(ErrorCode::SystemError, sessions.error().message());
    std::vector<SessionInfo> converted;
    for (const zk::ensemble::LabSession& each : *sessions)
        converted.push_back({each.id, static_cast<int>(each.server.value_or(0)), each.address,
                             wholeMilliseconds(each.timeout), each.ephemerals});
    return converted;
}

void Ensemble::expire(std::int64_t session) {
    inject(*impl_->lab, {FaultKind::Expire, session});
}

void Ensemble::disconnect(std::int64_t session) {
    inject(*impl_->lab, {FaultKind::Disconnect, session});
}

void Ensemble::stall(std::int64_t session) {
    inject(*impl_->lab, {FaultKind::Stall, session});
}

void Ensemble::unstall(std::int64_t session) {
    inject(*impl_->lab, {.kind = FaultKind::Stall, .subject = session, .on = false});
}

void Ensemble::delay(std::int64_t session, std::chrono::milliseconds latency,
                     std::chrono::milliseconds jitter) {
    inject(*impl_->lab, {FaultKind::Delay, session, checkedFaultDelay(latency), checkedFaultDelay(jitter)});
}

void Ensemble::loseReply(std::int64_t session) {
    inject(*impl_->lab, {FaultKind::LoseReply, session});
}

void Ensemble::slowDisk(int server, std::chrono::milliseconds extra) {
    inject(*impl_->lab, {FaultKind::SlowDisk, checkedServer(*this, server), checkedFaultDelay(extra)});
}

void Ensemble::cutLink(int from, int to) {
    changeLink(*impl_->lab, zk::ensemble::LinkVerb::Cut, checkedLink(*this, from, to));
}

void Ensemble::restoreLink(int from, int to) {
    changeLink(*impl_->lab, zk::ensemble::LinkVerb::Heal, checkedLink(*this, from, to));
}

void Ensemble::delayLink(int from, int to, std::chrono::milliseconds latency) {
    const auto link = checkedLink(*this, from, to);
    inject(*impl_->lab, {FaultKind::DelayLink, link.from, checkedFaultDelay(latency), {}, link.to});
}

ActiveFaults Ensemble::faults() const {
    const zk::ensemble::EnsembleView view = impl_->lab->view();
    ActiveFaults active;
    for (const auto& [id, faults] : view.faults.bySession()) {
        const zk::ensemble::Fault latency = faults.find(FaultKind::Delay, id);
        active.sessions[id] = {wholeMilliseconds(latency.delay), wholeMilliseconds(latency.jitter),
                               faults.find(FaultKind::Stall, id).isActive(),
                               faults.find(FaultKind::LoseReply, id).isActive()};
    }

    for (const zk::ensemble::Fault& fault : view.faults) {
        const Milliseconds extra = wholeMilliseconds(fault.delay);
        if (fault.kind == FaultKind::SlowDisk) active.slowDisks[static_cast<int>(fault.subject)] = extra;
        if (fault.kind == FaultKind::DelayLink)
            active.delayedLinks[toPublicLink({fault.subject, fault.receiver})] = extra;
    }

    for (const zk::ensemble::Link link : view.cuts)
        active.cutLinks.insert(toPublicLink(link));
    return active;
}

void Ensemble::clearFaults() {
    askInjector(*impl_->lab, [](FaultInjector& lab, auto done) { lab.clear(done); });
}

struct RequestTrace::Impl {
    // The polling thread shares only this part, so that it never ends the subscription itself.
    struct Unread {
        void add(const zk::ensemble::RequestPage& page, std::int64_t session) {
            const std::lock_guard lock(mutex);
            skipped += static_cast<std::uint64_t>(page.dropped);
            for (const zk::ensemble::RequestRecord& record : page.records) {
                if (!record.isRequest() || record.session != session) continue;
                if (requests.size() == kMaxUnread) {
                    ++skipped;
                    continue;
                }
                requests.push_back({static_cast<int>(record.server), record.receivedMs, record.took,
                                    std::string(zk::jute::name(record.op)), record.path,
                                    std::string(record.resultName()), record.zxid.value, record.replyLost});
            }
            added.notify_all();
        }

        std::mutex mutex;
        std::condition_variable added;
        std::deque<TracedRequest> requests;
        std::uint64_t skipped = 0;
    };

    ~Impl() {
        if (unsubscribe) unsubscribe();
    }

    const std::shared_ptr<Unread> unread = std::make_shared<Unread>();
    std::function<void()> unsubscribe;
};

RequestTrace Ensemble::trace(std::int64_t session) {
    auto state = std::make_shared<RequestTrace::Impl>();
    FaultInjector& lab = injectorOf(*impl_->lab);
    const auto sessions = sessionsOf(*impl_->lab);
    if (!sessions) throw Error(ErrorCode::SystemError, sessions.error().message());
    if (std::ranges::count(*sessions, session, &zk::ensemble::LabSession::id) == 0)
        throw Error(ErrorCode::BadArguments,
                    "Session " + zk::hex(session) + " does not exist in this ensemble.");

    zk::ensemble::Subscription subscription = std::make_shared<HistoryFollower>(
        lab, [unread = state->unread, session](const zk::ensemble::RequestPage& page) {
            unread->add(page, session);
        });
    state->unsubscribe = [traces = impl_->traces, weak = std::weak_ptr(subscription)] {
        const std::lock_guard lock(traces->mutex);
        traces->subscriptions.erase(weak.lock());
    };
    const std::lock_guard lock(impl_->traces->mutex);
    impl_->traces->subscriptions.insert(std::move(subscription));
    return RequestTrace(std::move(state));
}

RequestTrace::RequestTrace(std::shared_ptr<Impl> impl) : impl_(std::move(impl)) {}
RequestTrace::RequestTrace(RequestTrace&&) noexcept = default;
RequestTrace& RequestTrace::operator=(RequestTrace&&) noexcept = default;
RequestTrace::~RequestTrace() = default;

std::optional<TracedRequest> RequestTrace::next(std::chrono::milliseconds timeout) {
    Impl::Unread& unread = *impl_->unread;
    std::unique_lock lock(unread.mutex);
    if (!unread.added.wait_until(lock, deadlineAfter(timeout), [&] { return !unread.requests.empty(); }))
        return std::nullopt;
    TracedRequest request = std::move(unread.requests.front());
    unread.requests.pop_front();
    return request;
}

std::uint64_t RequestTrace::skipped() const {
    const std::lock_guard lock(impl_->unread->mutex);
    return impl_->unread->skipped;
}

} // namespace vivarium
