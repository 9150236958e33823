// RemoteFaults implements the fault interfaces for a lab or a server in another process, by sending requests
// to its control port. The functions of both interfaces may be called from any thread.
#pragma once

#include "control/fault_records.h"
#include "control/request_reports.h"

namespace zk::control {

class RemoteFaults final : public ensemble::FaultInjector, public ensemble::ServerFaults {
  public:
    // Receives an error, or the body of the response.
    using Response = std::function<void(const Result<std::string>& body)>;
    // Sends a request. It may be called from any thread, must keep the order, and must not block.
    using Send = std::function<void(const FaultRequest& request, Response response)>;

    explicit RemoteFaults(Send send);

    // Restarts the traces, which end with a control connection, and marks the gap in each. Call it when the
    // connection is restored.
    void reconnected();
    // Passes on an encoded RequestReport from the other process.
    void received(std::string_view bytes);

    void sessions(std::function<void(Result<std::vector<ensemble::LabSession>>)> done) override;
    void inject(ensemble::Fault fault, Done done) override;
    void clear(Done done) override;
    ensemble::Subscription trace(SessionId session, TraceSink request, Done started) override;

    void setFaults(ensemble::FaultPlan plan, ensemble::ReportSink sink, std::function<void()> done) override;
    void querySessions(ensemble::SessionQuery query,
                       std::function<void(ensemble::ServerSessions)> done) override;

  private:
    void sendRequest(const FaultRequest& request, Done done);
    void endUnusedTraces();

    const Send send_;
    std::mutex mutex_; // Guards the next two fields, and keeps the trace requests in their order.
    std::set<SessionId> traced_;
    ensemble::ReportSink sink_;
    TraceSubscribers subscribers_; // Declared last, because it calls endUnusedTraces() until it is destroyed.
};

} // namespace zk::control
