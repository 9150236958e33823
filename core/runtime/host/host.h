// Host: one server in real time: a Node, the thread that runs it, its disk thread and its sockets. The thread
// lives as long as the Host, and starts and ends runs of the server on request.
//
// Every call may be made from any thread and returns at once; outcomes come to the callbacks on the host's
// thread, as an empty string or a sentence that says what is wrong and what to do. Requests are carried out
// in order. A broken promise or a failing disk ends this server only: its state becomes Crashed.
#pragma once

#include "config/config.h"
#include "ensemble/server_faults.h"
#include "host/turn.h"
#include "server/at_rest.h"
#include "server/node.h"
#include "storage/disk.h"
#include "trace/trace.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace zk::host {

// What everybody may know of a server at any time.
struct HostView {
    trace::ServerState state = trace::ServerState::Stopped;
    bool serving = false;
    std::int64_t epoch = 0;
    Zxid zxid;
    std::uint16_t clientPort = 0;       // as bound; 0 while it does not run, and where there is none
    std::uint16_t secureClientPort = 0; // likewise
    Sentence problem;                   // why it could not start, or crashed
    std::uint64_t configVersion =
        0; // Of the committed members. It is 0 unless an ensemble member is running.
    Sentence warning = {}; // Explains that data is lost, or why a configured HTTP port is not open.

    bool operator==(const HostView&) const = default;
};

class Host {
  public:
    using Done = std::function<void(Sentence problem)>;

    // The sink is called on the host's thread, `changed` too, whenever anything but the zxid of the view has
    // changed. Both outlive the host. `disk` gives each run its disk.
    Host(Sid sid, trace::Sink& sink, std::function<void()> changed = {},
         std::function<std::unique_ptr<storage::Disk>()> disk = storage::systemDisk);
    // A server that still runs is stopped cleanly.
    ~Host();

    // Locks and recovers the data directory and binds every port before it reports. The configuration is
    // asked for on the host's thread; its warnings go to the trace.
    void start(std::function<Result<config::Parsed>()> config, Done done);
    void start(config::ServerConfig config, Done done);
    // Stops cleanly: everything accepted is durable.
    void stop(Done done);
    // As kill -9: no goodbye, and what was not synced is lost.
    void kill(Done done);
    // Takes no more turns until resume(); its sockets stay open, and nobody answers.
    void pause(Done done);
    void resume(Done done);
    // Runs `work` on the data, unless the server runs. The view then tells what came of it.
    void workAtRest(std::function<Result<server::AtRestResult>()> work, Done done);
    // From now on its links to these servers are cut and no others, also when it starts anew.
    void cutOff(CutPeers peers, Done done);
    // Makes all later runs record their requests. The two functions below need that.
    void recordRequests();
    // These implement ensemble::ServerFaults for a lab. A paused server applies the plan when it resumes.
    void setFaults(ensemble::FaultPlan plan, ensemble::ReportSink sink, std::function<void()> done);
    void querySessions(ensemble::SessionQuery query, std::function<void(ensemble::ServerSessions)> done);
    // Null where it does not run, or is paused.
    void status(std::function<void(std::optional<admin::NodeStatus>)> done);
    HostView view() const;

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

} // namespace zk::host
