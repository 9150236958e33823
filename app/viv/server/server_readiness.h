// ReadinessLog logs the Apache ZooKeeper messages that test harnesses such as Testcontainers wait for. Each
// message is logged once, when the server reaches that state. Use it only on the host's thread.
#pragma once

#include "viv/common/server_log.h"

#include "host/host.h"

#include <string>

namespace zk::viv {

class ReadinessLog : public trace::Sink {
  public:
    // Both arguments must outlive this object.
    ReadinessLog(ServerLog& log, const config::ServerConfig& config) : log_(log), config_(config) {}

    // Passes the event on to the server's log.
    void event(const trace::Event& event) override;
    // Logs "binding to port" and "Started AdminServer" if those ports are open, and "PrepRequestProcessor
    // (sid:N) started" if the server accepts sessions. Call it whenever the host's view changes.
    void update(const host::HostView& view);

  private:
    ServerLog& log_;
    const config::ServerConfig& config_;
    std::string adminPort_; // Empty unless the AdminServer has opened its port.
    bool loggedPorts_ = false, loggedServing_ = false;
};

} // namespace zk::viv
