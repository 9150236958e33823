#include "health/address_check.h"

#include "health/responses.h"

#include <utility>

namespace zk::health {

bool AddressCheck::continues(const Sample& status) {
    const std::optional<State> state = std::exchange(state_, status.state);
    const std::optional<double> received = std::exchange(received_, status.metric("packets_received"));
    return !state || (state == state_ && received <= received_);
}

void AddressCheck::takeStatus(Sample& sample) {
    repeatsLeft_ = 0;
    // A standalone server has no ID.
    if (!isServing(sample.state) || sample.state == State::Standalone) return;
    sample.otherServer = !continues(sample);
    if (sample.otherServer) passed_ = false;
    if (!passed_) repeatsLeft_ = kRepeats;
}

bool AddressCheck::needsRepeat(const Sample& sample) const {
    return repeatsLeft_ > 0 && sample.sources.srvr && !sample.mixed;
}

void AddressCheck::takeRepeat(std::string_view response, Sample& sample) {
    Sample status;
    parseWordResponse(Topic::Status, response, status);
    if (!isServing(status.state))
        repeatsLeft_ = 0; // An election may have begun, so the next poll tries again.
    else if (!continues(status))
        sample.mixed = true;
    else if (--repeatsLeft_ == 0)
        sample.singleServer = passed_ = true;
}

} // namespace zk::health
