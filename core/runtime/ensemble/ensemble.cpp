#include "ensemble/ensemble.h"

#include <algorithm>

namespace zk::ensemble {

bool sameButZxids(EnsembleView one, const EnsembleView& other) {
    const std::size_t both = std::min(one.servers.size(), other.servers.size());
    for (std::size_t index = 0; index < both; ++index)
        one.servers[index].zxid = other.servers[index].zxid;
    return one == other;
}

void Ensemble::configure(LabChange, std::function<void(Sentence)> done) {
    done(Core::tr("Only the settings of a lab can be changed."));
}

void Stage::openSimulation(SimulationOptions, std::function<void(Result<Opened>)> done) {
    done(Error{boost::system::errc::make_error_code(boost::system::errc::function_not_supported),
               Core::tr("This build does not support simulated ensembles.")});
}

} // namespace zk::ensemble
