// RemoteServer runs the real server in the simulator, behind a slow link that can fail. A second client has a
// direct connection. The server's transaction log is the truth against which the window is checked.
#pragma once

#include "ensemble/ensemble.h"
#include "jute/txn.h"
#include "sim/session.h"

namespace viv::test {

// One change of a znode in the server's log. A missing value means that the znode does not exist.
struct LoggedWrite {
    bool byConsole = false;
    std::string path;
    std::optional<std::string> before, after;
    bool reported = false;                 // True once the console has reported this write to the user.
    std::optional<std::size_t> multi = {}; // For a part of a multi, the index of the first part in the log.
};

class RemoteServer : private zk::sim::ClientSide {
  public:
    using Tree = std::map<std::string, std::string>;

    RemoteServer(std::uint64_t seed, zk::Duration oneWayDelay, const Tree& tree);

    std::shared_ptr<zk::ensemble::Dialer::Connection>
    dial(zk::client::Options options, std::function<void(const zk::client::Status&)> onStatus);
    void runFor(zk::Duration duration) { world_.runFor(duration); }
    // Lets the second client set, create or delete a znode after `delay`. A deletion is recursive.
    void changeLater(zk::Duration delay, const std::string& path, const std::optional<std::string>& value);

    // Drops all traffic for `duration`, and then resets the connections. A long outage expires the session.
    void cutLink(zk::Duration duration);
    // Cuts the link when the console sends its next write, or when the server has logged that write.
    enum class Loss { None, Request, Response };
    void loseNextWrite(Loss loss, zk::Duration outage);
    bool isCut() const { return cut_; }

    const Tree& tree() const { return tree_; }
    // Returns the ACL of each znode in tree().
    std::map<std::string, std::vector<zk::jute::Acl>> acls() const;
    std::vector<LoggedWrite> log;
    int writeRequests = 0; // The number of write requests that the console has sent.
    int outages = 0;

  private:
    zk::sim::Scheduler& scheduler() override { return world_.scheduler(); }
    zk::sim::ClientId connectClient(zk::Sid sid, zk::sim::ClientEnd end) override;
    void sendClient(zk::sim::ClientId client, std::string bytes) override;
    void closeClient(zk::sim::ClientId client) override;
    void transmit(zk::Instant& lastArrival, zk::sim::ClientId client, std::function<void()> deliver);
    void record(bool byConsole, const zk::jute::TxnBody& body);

    zk::sim::World world_;
    zk::Rng random_;
    const zk::Duration delay_;
    zk::Instant lastUp_{}, lastDown_{};
    std::map<zk::sim::ClientId, zk::sim::ClientEnd> ends_;
    bool cut_ = false;
    Loss loss_ = Loss::None;
    zk::Duration outage_{};
    Tree tree_;
    std::unique_ptr<zk::sim::SimSession> other_;
    std::vector<std::unique_ptr<zk::sim::SimSession>> sessions_;
};

} // namespace viv::test
