#include "faultsearch/recorder.h"

#include <algorithm>
#include <span>

namespace zk::faultsearch {

namespace {

Recorder::Treatment treatmentFor(Kind kind) {
    switch (kind) {
    case Kind::LoseReply: return Recorder::Treatment::LoseReply;
    case Kind::Expire: return Recorder::Treatment::ServeLast;
    case Kind::LoseRequest: return Recorder::Treatment::LoseRequest;
    }
    return Recorder::Treatment::Serve;
}

} // namespace

const Step* Recording::faultedStep() const {
    const auto found = std::ranges::find_if(history, [](const Step& step) { return step.fault.has_value(); });
    return found == history.end() ? nullptr : &*found;
}

bool Recording::continuesAfterFault() const {
    const Step* const fault = faultedStep();
    if (fault == nullptr) return false;

    bool hasReconnected = false;
    for (const Step& step :
         std::span(history).subspan(static_cast<std::size_t>(fault - history.data()) + 1)) {
        const bool isVictim = step.client == fault->client;
        if (isVictim && step.type == Step::Type::Reconnected) hasReconnected = true;
        if (isApplicationRequest(step) && (!isVictim || hasReconnected)) return true;
    }
    return false;
}

History Recording::excerpt() const {
    const auto fault = std::ranges::find_if(history, [](const Step& step) { return step.fault.has_value(); });
    const auto before = std::min<std::ptrdiff_t>(fault - history.begin(), kStepsBeforeFault);
    History steps(fault - before, fault);
    if (fault == history.end()) return steps;

    steps.push_back(*fault);
    std::map<int, std::size_t> shown{{fault->client, 0}}; // The key is the client's number.
    for (auto step = fault + 1; step != history.end(); ++step) {
        const bool isFollowed = shown.contains(step->client) || shown.size() < kClientsAfterFault;
        if (step->type != Step::Type::Omitted && isFollowed && ++shown[step->client] <= kStepsPerClient)
            steps.push_back(*step);
        else if (steps.back().type != Step::Type::Omitted)
            steps.push_back({Step::Type::Omitted});
    }
    return steps;
}

Recorder::Recorder(Selection selection, std::optional<Injection> injection,
                   std::function<void(SessionId)> expire)
    : selection_(std::move(selection)), injection_(std::move(injection)), expire_(std::move(expire)) {}

Recording Recorder::finish() {
    const std::lock_guard lock(mutex_);
    expire_ = nullptr;
    Recording recording = recording_;
    for (const auto& [ticket, step] : steps_)
        recording.history.push_back(step);
    return recording;
}

std::uint64_t Recorder::record(Step step) {
    if (!injection_ && !step.path.starts_with('/')) return 0;

    std::size_t count = recording_.requests;
    if (victim_)
        count = ++afterFault_;
    else if (!selection_.selects(step))
        count = ++unselected_;
    if (count > kRecordedRequestLimit && !step.fault) {
        if (injection_ && steps_.rbegin()->second.type != Step::Type::Omitted)
            steps_[++lastTicket_] = {Step::Type::Omitted};
        return 0;
    }

    steps_[++lastTicket_] = std::move(step);
    return lastTicket_;
}

Recorder::Decision Recorder::requested(const Request& request) {
    const std::lock_guard lock(mutex_);
    const auto client = clients_.find(request.session);
    if (client == clients_.end() || request.op == jute::OpCode::Sasl) return {};

    const bool isExpiring = victim_ == request.session && injection_.value().kind == Kind::Expire;
    if (request.op == jute::OpCode::CloseSession && !isExpiring) client->second.hasEnded = true;

    Step step{Step::Type::Request, client->second.number, request.op, request.path, request.setsWatch};
    const bool isSelected = selection_.selects(step);
    if (isSelected) ++recording_.requests;
    if (!injection_ || !finder_.isTarget(step, isSelected)) return {record(std::move(step))};

    step.fault = injection_->kind;
    const std::uint64_t ticket = record(std::move(step));
    victim_ = request.session;
    return {ticket, treatmentFor(injection_->kind)};
}

void Recorder::completed(std::uint64_t ticket, jute::ErrorCode result, std::string_view path) {
    const std::lock_guard lock(mutex_);
    const auto found = steps_.find(ticket);
    if (found == steps_.end()) return;

    Step& step = found->second;
    step.result = result;
    if (result == jute::ErrorCode::Ok && path.size() > step.path.size() && path.starts_with(step.path))
        step.created = path;
    if (step.fault == Kind::Expire && expire_) expire_(victim_.value());
}

void Recorder::event(const trace::Event& event) {
    const std::lock_guard lock(mutex_);
    if (const auto* const opened = event.as<trace::SessionOpened>()) {
        recording_.sessionTimeout =
            std::max<Duration>(recording_.sessionTimeout, std::chrono::milliseconds(opened->timeoutMs));
    } else if (const auto* const connected = event.as<trace::ClientConnected>()) {
        const auto [client, isNew] = clients_.try_emplace(connected->session);
        if (isNew) client->second.number = ++recording_.sessions;
        record({isNew ? Step::Type::Connected : Step::Type::Reconnected, client->second.number});
    } else if (const auto* const closed = event.as<trace::SessionClosed>()) { // Every server reports it.
        const auto client = clients_.find(closed->session);
        if (client != clients_.end() && !std::exchange(client->second.hasEnded, true))
            record({Step::Type::Expired, client->second.number});
    }
}

} // namespace zk::faultsearch
