#include "ensemble/reset.h"

#include "base/error_message.h"
#include "ensemble/fault_injector.h"
#include "ensemble/project_record.h"

namespace zk::ensemble {

const std::vector<ResetStep>& resetSteps() {
    const auto clearFaults = [](Ensemble& lab, const FaultInjector::Done& done) {
        if (lab.faultInjector() == nullptr) return done({});
        lab.faultInjector()->clear(done);
    };
    const auto markSeedAsMissing = [](Ensemble& lab, const FaultInjector::Done& done) {
        done(errorMessage(forgetSeed(lab.view().directory)));
    };
    const auto onAllServers = [](Verb verb) {
        return [verb](Ensemble& lab, const FaultInjector::Done& done) { lab.actOnAll(verb, done); };
    };

    static const std::vector<ResetStep> kSteps{clearFaults, onAllServers(Verb::Stop), markSeedAsMissing,
                                               onAllServers(Verb::Wipe), onAllServers(Verb::Start)};
    return kSteps;
}

} // namespace zk::ensemble
