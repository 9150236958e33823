// LabMember: a member of a lab, whose ports may change; and what makes the members, so that a lab's servers
// run in this process (local/hosted_server.h) or each in one of its own (launch/process_server.h).
#pragma once

#include "ensemble/group.h"
#include "lab/layout.h"
#include "local/held_ports.h"

#include <mutex>

namespace zk::local {

class LabMember : public ensemble::Member {
  public:
    // It was given other ports: the view tells them from now on, and the server has them when it starts anew.
    void configure(lab::Server server) {
        const std::lock_guard lock(serverMutex_);
        server_ = std::move(server);
    }

  protected:
    LabMember(lab::Server server, HeldPorts& ports, ensemble::Observers& observers)
        : Member(server.sid()), ports_(ports), observers_(observers), server_(std::move(server)) {}
    lab::Server configured() const {
        const std::lock_guard lock(serverMutex_);
        return server_;
    }

    // Works on its data, which lies there. Nobody else may have it open.
    Result<server::DataEnd> workOnData(storage::Disk& disk, server::AtRest what) const;

    HeldPorts& ports_;
    ensemble::Observers& observers_;

  private:
    mutable std::mutex serverMutex_;
    lab::Server server_;
};

// Its events go to the observers; `changed` is called on a thread of the member's own. `ports` holds those of
// the server until it starts. Observers and ports outlive it.
using MakeMember = std::function<std::shared_ptr<LabMember>(
    lab::Server server, HeldPorts& ports, ensemble::Observers& observers, std::function<void()> changed)>;

} // namespace zk::local
