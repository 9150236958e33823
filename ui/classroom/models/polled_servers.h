// PolledServers records the states of a connection's servers for the classroom. Its monitor sends srvr to
// each server once a second, and nothing else. The servers are numbered from 1 in the order of the connect
// string. A server that does not respond may be down or only unreachable. GUI thread only.
#pragma once

#include "health/monitor.h"
#include "ui/classroom/models/recording.h"

namespace viv {

class PolledServers : public QObject {
  public:
    // Begins `recording` and starts polling. `monitors` and `recording` must outlive this object.
    PolledServers(zk::health::MonitorService& monitors, const zk::client::Options& connection,
                  Recording& recording);

    // Pauses or resumes polling.
    void setPolling(bool polling);

  private:
    void take(const zk::health::Report& report);

    zk::health::MonitorService& monitors_;
    Recording& recording_;
    zk::health::MonitorOptions options_;
    std::vector<zk::ensemble::ServerView> servers_;
    std::unique_ptr<zk::health::Monitor> monitor_; // This is null while polling is paused.
};

} // namespace viv
