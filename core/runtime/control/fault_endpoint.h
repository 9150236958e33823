// FaultEndpoint performs the fault requests of one authenticated connection to a control port. Use it on the
// control port's thread. Destroying it does not end the faults.
#pragma once

#include "base/result.h"
#include "control/fault_records.h"

namespace zk::control {

class FaultEndpoint {
  public:
    // Receives an error, or the body of the response. It is called on any thread.
    using Respond = std::function<void(Result<std::string> body)>;

    // Requests for an interface that is null fail. `sink` receives the reports of `server` on any thread,
    // even after this object is destroyed.
    FaultEndpoint(ensemble::FaultInjector* injector, ensemble::ServerFaults* server,
                  ensemble::ReportSink sink);

    // Decodes a FaultRequest and performs it.
    void perform(std::string_view bytes, const Respond& respond);

  private:
    // These return false if the request is unknown or malformed.
    bool performOnLab(const FaultRequest& request, const Respond& respond);
    bool performOnServer(const FaultRequest& request, const Respond& respond);

    ensemble::FaultInjector* const injector_;
    ensemble::ServerFaults* const server_;
    const ensemble::ReportSink sink_;
};

} // namespace zk::control
