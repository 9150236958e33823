// HostedServer is a lab member whose server runs in this process, on its own Host.
#pragma once

#include "host/host.h"
#include "host/volatile_disk.h"
#include "lab/pass.h"
#include "local/lab_member.h"

namespace zk::local {

class HostedServer : public LabMember, private trace::Sink {
  public:
    // See MakeMember. If `memory` is set, the server's files are stored there and the view has no directory.
    HostedServer(lab::Server server, HeldPorts& ports, std::optional<host::VolatileDisk> memory,
                 ensemble::Observers& observers, std::function<void()> changed,
                 config::ElectionWay election = config::ElectionWay::Prompt,
                 std::string password = lab::newToken());

    void act(ensemble::Verb verb, Done done) override;
    void workAtRest(server::AtRest what, Done done) override;
    void cut(const ensemble::Links& links, Done done) override;
    void status(std::function<void(std::optional<admin::NodeStatus>)> done) override {
        host_.status(std::move(done));
    }
    void setFaults(ensemble::FaultPlan plan, ensemble::ReportSink sink, std::function<void()> done) override {
        host_.setFaults(std::move(plan), std::move(sink), std::move(done));
    }
    void querySessions(ensemble::SessionQuery query,
                       std::function<void(ensemble::ServerSessions)> done) override {
        host_.querySessions(std::move(query), std::move(done));
    }
    ensemble::ServerView view() const override;
    std::string ownerPassword() const override { return password_; }

  private:
    void start(Done done);
    void event(const trace::Event& event) override { observers_.event(event); }
    bool wantsTransactions() const override { return observers_.wantTransactions(); }

    const std::optional<host::VolatileDisk> memory_;
    const config::ElectionWay election_;
    const std::string password_;
    host::Host host_; // Declared last, because its thread uses the fields above.
};

// Returns the in-memory disk if `memory` is set, and otherwise the real one.
std::unique_ptr<storage::Disk> openDisk(const std::optional<host::VolatileDisk>& memory);

} // namespace zk::local
