#include "control/request_reports.h"

#include <algorithm>

namespace zk::control {

bool ReportQueue::put(ensemble::RequestReport report) {
    const std::lock_guard lock(mutex_);
    if (reports_.size() >= kReportQueueLimit) {
        const auto oldest = std::ranges::find(reports_, 0, &ensemble::RequestReport::lossTicket);
        if (oldest != reports_.end()) {
            skipped_[oldest->request.session] += oldest->skipped + 1;
            reports_.erase(oldest);
        }
    }
    reports_.push_back(std::move(report));
    return reports_.size() == 1;
}

std::vector<ensemble::RequestReport> ReportQueue::popBatch() {
    constexpr std::size_t kBatch = 128;
    const std::lock_guard lock(mutex_);
    std::vector<ensemble::RequestReport> batch;
    for (; !reports_.empty() && batch.size() < kBatch; reports_.pop_front()) {
        ensemble::RequestReport& report = batch.emplace_back(std::move(reports_.front()));
        if (report.isLoss()) continue; // No subscriber would receive its count.
        if (const auto count = skipped_.extract(report.request.session)) report.skipped += count.mapped();
    }
    return batch;
}

struct TraceSubscribers::State {
    struct Subscriber {
        SessionId session = 0;
        ensemble::FaultInjector::TraceSink sink;
    };
    std::recursive_mutex mutex; // It is held while a sink or `changed` is called.
    std::vector<std::shared_ptr<Subscriber>> subscribers;
    std::function<void()> changed;
};

TraceSubscribers::TraceSubscribers(std::function<void()> changed) : state_(std::make_shared<State>()) {
    state_->changed = std::move(changed);
}

TraceSubscribers::~TraceSubscribers() {
    const std::lock_guard lock(state_->mutex);
    state_->changed = nullptr;
}

ensemble::Subscription TraceSubscribers::add(SessionId session, ensemble::FaultInjector::TraceSink sink) {
    const auto subscriber = std::make_shared<State::Subscriber>(State::Subscriber{session, std::move(sink)});
    const std::lock_guard lock(state_->mutex);
    state_->subscribers.push_back(subscriber);
    return {subscriber.get(), [state = state_, subscriber](const void*) {
                const std::lock_guard ending(state->mutex);
                std::erase(state->subscribers, subscriber);
                if (state->changed) state->changed();
            }};
}

std::set<SessionId> TraceSubscribers::sessions() const {
    const std::lock_guard lock(state_->mutex);
    std::set<SessionId> all;
    for (const auto& subscriber : state_->subscribers)
        all.insert(subscriber->session);
    return all;
}

void TraceSubscribers::deliver(const ensemble::RequestReport& report) {
    if (report.isLoss()) return;

    const std::lock_guard lock(state_->mutex);
    const auto& current = state_->subscribers;
    const auto before = current; // A sink may add or end subscriptions.
    for (const auto& subscriber : before)
        if (subscriber->session == report.request.session &&
            std::ranges::find(current, subscriber) != current.end())
            subscriber->sink(report.request, report.skipped);
}

} // namespace zk::control
