// RemoteFaults implements the fault interfaces for a lab or a server in another process, by sending requests
// to its control port. The functions of both interfaces may be called from any thread.
#pragma once

#include "control/fault_records.h"

#include <mutex>

namespace zk::control {

class RemoteFaults final : public ensemble::FaultInjector, public ensemble::ServerFaults {
  public:
    // Receives an error, or the body of the response.
    using Response = std::function<void(const Result<std::string>& body)>;
    // Sends a request. It may be called from any thread, must keep the order, and must not block.
    using Send = std::function<void(const FaultRequest& request, Response response)>;

    explicit RemoteFaults(Send send);

    // Passes on an encoded LossReport from the other process.
    void received(std::string_view bytes);

    void sessions(std::function<void(Result<std::vector<ensemble::LabSession>>)> done) override;
    void inject(ensemble::Fault fault, Done done) override;
    void clear(Done done) override;
    void requests(ensemble::RequestCursor after,
                  std::function<void(Result<ensemble::LabRequests>)> done) override;
    void markConsoleSession(SessionId session) override;

    void setFaults(ensemble::FaultPlan plan, ensemble::ReportSink sink, std::function<void()> done) override;
    void querySessions(ensemble::SessionQuery query,
                       std::function<void(ensemble::ServerSessions)> done) override;

  private:
    void sendRequest(const FaultRequest& request, Done done);

    const Send send_;
    std::mutex mutex_; // Guards sink_.
    ensemble::ReportSink sink_;
};

} // namespace zk::control
