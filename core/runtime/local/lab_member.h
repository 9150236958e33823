// LabMember is a server of a lab whose ports can change. MakeMember is its factory, which decides whether a
// server runs in this process (local/hosted_server.h) or in a separate one (launch/process_server.h).
#pragma once

#include "ensemble/group.h"
#include "ensemble/server_faults.h"
#include "lab/setup.h"
#include "local/held_ports.h"

#include <mutex>

namespace zk::local {

class LabMember : public ensemble::Member, public ensemble::ServerFaults {
  public:
    // Records the configuration that is now in the server's file. The server uses it after a restart.
    void configure(lab::Server server);
    // Records a committed reconfiguration, which can move the client port of a running server.
    void adoptMembers(const config::Members& members);
    // Returns the saved configuration and, if a server in this state is running, the one that it uses.
    lab::SetupState setupState(trace::ServerState state) const;
    // Returns the password of the lab's superuser on the running server. See lab/member_list.h.
    virtual std::string ownerPassword() const = 0;

  protected:
    LabMember(lab::Server server, HeldPorts& ports, ensemble::Observers& observers);
    lab::Server configured() const { return setupState(trace::ServerState::Stopped).saved->server; }
    // Reads the server's file, and records that the server starts with it. Fails like host::loadConfig().
    Result<config::Parsed> loadForStart(storage::Disk& disk);

    // Inspects or changes the server's data on `disk`. The data must not be open elsewhere.
    Result<server::AtRestResult> workOnData(storage::Disk& disk, server::AtRest what) const;

    HeldPorts& ports_;
    ensemble::Observers& observers_;

  private:
    void setState(lab::SetupState state);

    std::mutex updateMutex_; // Orders the updates of state_, which may read files.
    mutable std::mutex stateMutex_;
    lab::SetupState state_; // `running` remains set after the server has stopped.
};

// Creates a member that reports its events to `observers` and calls `changed` on its own thread. `ports`
// reserves the server's ports until it starts. `observers` and `ports` must outlive the member.
using MakeMember = std::function<std::shared_ptr<LabMember>(
    lab::Server server, HeldPorts& ports, ensemble::Observers& observers, std::function<void()> changed)>;

} // namespace zk::local
