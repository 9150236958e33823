// PolledServers records the states of a connection's servers for the classroom. Its monitor discovers the
// members, and sends srvr to each once a second. A server whose ID is unknown is marked as such in the
// recording. A server that does not respond may be down or only unreachable. GUI thread only.
#pragma once

#include "health/monitor.h"
#include "ui/replay/models/recording.h"

namespace viv {

class PolledServers : public QObject {
  public:
    // Begins `recording` and starts polling. `monitors` and `recording` must outlive this object.
    PolledServers(zk::health::MonitorService& monitors, const zk::client::Options& connection,
                  Recording& recording);

    // Pauses or resumes polling. A pause is recorded as a Log event without text for each server, and lasts
    // until that server's next event.
    void setPolling(bool polling);

  private:
    void followMembers(const std::vector<zk::health::Member>& members, std::size_t voters);
    void replaceServers(std::vector<zk::ensemble::ServerView> servers);
    void receiveReport(const zk::health::Report& report);

    zk::health::MonitorService& monitors_;
    Recording& recording_;
    zk::health::MonitorOptions options_;
    std::vector<zk::ensemble::ServerView> servers_;
    std::map<std::string, Sid> ids_; // The IDs that the monitor has reported, by address.
    std::set<Sid> unpolled_;         // These servers have not been polled since the latest pause.
    std::unique_ptr<zk::health::Monitor> monitor_; // This is null while polling is paused.
};

} // namespace viv
