// AttachedEnsemble: a local ensemble that another process hosts, worked with through its control port.
#pragma once

#include "control/control_records.h"
#include "ensemble/server_faults.h"

namespace zk::control {

class AttachedEnsemble : public ensemble::Ensemble {
  public:
    // Asks the process that hosts it to stop the servers and end.
    virtual void shutDown(std::function<void(Sentence)> done) = 0;
    // Returns true if shutDown() is known to fail, as it does for a temporary lab of the console.
    virtual bool refusesShutDown() const = 0;
    // Waits until the host has started the lab. A host that would stop the lab by itself, like `viv ensemble
    // run`, then keeps it running while this object exists. Fails if the host exits instead.
    virtual void join(std::function<void(Sentence)> done) = 0;
    // Requests the latest events of the servers' log, oldest first.
    virtual void recentLog(std::function<void(Result<std::vector<trace::Event>>)> done) = 0;
    // Returns the interface of a server's child process. The result lives as long as this object.
    virtual ensemble::ServerFaults& serverFaults() = 0;
};

// Connects and waits for the first view, `patience` at most. Errors: nobody answers there, or the token is
// not accepted. `version` is the host's kControlVersion. If it differs from ours, the result can only stop the
// lab; see control_records.h.
Result<std::shared_ptr<AttachedEnsemble>> attach(std::uint16_t controlPort, const std::string& token,
                                                 Duration patience, std::int32_t version = kControlVersion);

} // namespace zk::control
