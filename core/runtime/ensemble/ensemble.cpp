#include "ensemble/ensemble.h"

#include <algorithm>

namespace zk::ensemble {

bool sameButZxids(EnsembleView one, const EnsembleView& other) {
    const std::size_t both = std::min(one.servers.size(), other.servers.size());
    for (std::size_t index = 0; index < both; ++index)
        one.servers[index].zxid = other.servers[index].zxid;
    return one == other;
}

std::string_view name(Verb verb) {
    switch (verb) {
    case Verb::Start: return "start";
    case Verb::Stop: return "stop";
    case Verb::Crash: return "crash";
    case Verb::Restart: return "restart";
    case Verb::Pause: return "pause";
    case Verb::Resume: return "resume";
    case Verb::Wipe: return "wipe";
    case Verb::Advance: return "advance";
    }
    return "unknown";
}

std::string_view name(LinkVerb verb) {
    return verb == LinkVerb::Cut ? "cut" : "heal";
}

void Stage::openSimulation(SimulationOptions, std::function<void(Result<Opened>)> done) {
    done(Error{boost::system::errc::make_error_code(boost::system::errc::function_not_supported),
               Core::tr("This build does not support simulated ensembles.")});
}

} // namespace zk::ensemble
