#include "ui/faults/models/lab_faults.h"

#include "ui/bridge/guarded.h"
#include "ui/bridge/text.h"

#include <QTimer>

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace viv {

void LabFaults::setEnsemble(LiveEnsemble* ensemble) {
    if (ensemble_) ensemble_->disconnect(this);
    ensemble_ = ensemble;
    if (ensemble != nullptr) {
        connect(ensemble, &LiveEnsemble::viewChanged, this, &LabFaults::onViewChanged);

        // A read moves the servers' records into the lab's history, before the console's polls displace them.
        auto* const collector = new QTimer(ensemble);
        connect(collector, &QTimer::timeout, this, [this] {
            if (isAvailable())
                ensemble_->faultInjector()->requests({.position = INT64_MAX}, [](const auto&) {});
        });
        collector->start(std::chrono::seconds(15));
    }

    if (isAvailable())
        for (const zk::SessionId session : marked_)
            ensemble_->faultInjector()->markConsoleSession(session);
    reported_ = {view().faults, view().cuts, view().servers.size()};
    Q_EMIT changed();
}

void LabFaults::markConsoleSession(zk::SessionId session) {
    constexpr std::size_t kRememberedSessions = 256;
    if (std::ranges::count(marked_, session) == 0) marked_.push_back(session);
    if (marked_.size() > kRememberedSessions) marked_.pop_front();
    if (isAvailable()) ensemble_->faultInjector()->markConsoleSession(session);
}

void LabFaults::onViewChanged() {
    auto current = std::make_tuple(view().faults, view().cuts, view().servers.size());
    if (current == reported_) return;
    reported_ = std::move(current);
    Q_EMIT changed();
}

const zk::ensemble::EnsembleView& LabFaults::view() const {
    static const zk::ensemble::EnsembleView kClosed;
    return ensemble_ ? ensemble_->view() : kClosed;
}

zk::ensemble::FaultInjector::Done LabFaults::reporter(const QString& confirmation) {
    return guarded(this, [this, confirmation](const zk::Sentence& problem) {
        if (ensemble_) ensemble_->look();
        if (problem.empty())
            Q_EMIT succeeded(confirmation);
        else
            Q_EMIT failed(fromCore(problem));
    });
}

void LabFaults::inject(const zk::ensemble::Fault& fault) {
    if (!isAvailable()) return;
    const bool happensOnce = fault.type().setting == zk::ensemble::FaultSetting::Once;
    ensemble_->faultInjector()->inject(fault, reporter(happensOnce ? faultText(fault) : QString()));
}

void LabFaults::cutLinks(const zk::ensemble::Links& links, bool cut) {
    using zk::ensemble::LinkVerb;
    if (!ensemble_) return;
    for (const auto& [from, to] : links)
        ensemble_->actOnLink(cut ? LinkVerb::Cut : LinkVerb::Heal, from, to);
}

void LabFaults::end(const ActiveFault& fault) {
    for (const zk::ensemble::Fault& part : fault.faults)
        inject(part.ended());
    cutLinks(fault.cuts, false);
}

void LabFaults::clear() {
    if (isAvailable())
        ensemble_->faultInjector()->clear(reporter({}));
    else
        cutLinks(view().cuts, false);
}

} // namespace viv
