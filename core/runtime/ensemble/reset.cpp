#include "ensemble/reset.h"

#include "ensemble/fault_injector.h"

namespace zk::ensemble {

const std::vector<ResetStep>& resetSteps() {
    const auto clearFaults = [](Ensemble& lab, const FaultInjector::Done& done) {
        if (lab.faultInjector() == nullptr) return done({});
        lab.faultInjector()->clear(done);
    };
    const auto onAllServers = [](Verb verb) {
        return [verb](Ensemble& lab, const FaultInjector::Done& done) { lab.actOnAll(verb, done); };
    };

    static const std::vector<ResetStep> kSteps{clearFaults, onAllServers(Verb::Stop),
                                               onAllServers(Verb::Wipe), onAllServers(Verb::Start)};
    return kSteps;
}

} // namespace zk::ensemble
