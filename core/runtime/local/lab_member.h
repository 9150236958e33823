// LabMember is a server of a lab whose ports can change. MakeMember is its factory, which decides whether a
// server runs in this process (local/hosted_server.h) or in a separate one (launch/process_server.h).
#pragma once

#include "ensemble/group.h"
#include "ensemble/server_faults.h"
#include "lab/layout.h"
#include "local/held_ports.h"

#include <mutex>

namespace zk::local {

class LabMember : public ensemble::Member, public ensemble::ServerFaults {
  public:
    // Replaces the configuration. The view shows it immediately; the server uses it after a restart.
    void configure(lab::Server server) {
        const std::lock_guard lock(serverMutex_);
        server_ = std::move(server);
    }
    // Returns the password of the lab's superuser on the running server. See lab/member_list.h.
    virtual std::string ownerPassword() const = 0;

  protected:
    LabMember(lab::Server server, HeldPorts& ports, ensemble::Observers& observers)
        : Member(server.sid()), ports_(ports), observers_(observers), server_(std::move(server)) {}
    lab::Server configured() const {
        const std::lock_guard lock(serverMutex_);
        return server_;
    }

    // Inspects or changes the server's data on `disk`. The data must not be open elsewhere.
    Result<server::AtRestResult> workOnData(storage::Disk& disk, server::AtRest what) const;

    HeldPorts& ports_;
    ensemble::Observers& observers_;

  private:
    mutable std::mutex serverMutex_;
    lab::Server server_;
};

// Creates a member that reports its events to `observers` and calls `changed` on its own thread. `ports`
// reserves the server's ports until it starts. `observers` and `ports` must outlive the member.
using MakeMember = std::function<std::shared_ptr<LabMember>(
    lab::Server server, HeldPorts& ports, ensemble::Observers& observers, std::function<void()> changed)>;

} // namespace zk::local
