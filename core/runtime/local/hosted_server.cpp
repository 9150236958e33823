#include "local/hosted_server.h"

#include "base/assert.h"
#include "lab/member_list.h"

namespace zk::local {

std::unique_ptr<storage::Disk> openDisk(const std::optional<host::VolatileDisk>& memory) {
    return memory ? std::make_unique<host::VolatileDisk>(*memory) : storage::privateDisk();
}

HostedServer::HostedServer(lab::Server server, HeldPorts& ports, std::optional<host::VolatileDisk> memory,
                           ensemble::Observers& observers, std::function<void()> changed,
                           config::ElectionWay election, std::string password)
    : LabMember(std::move(server), ports, observers), memory_(std::move(memory)), election_(election),
      password_(std::move(password)),
      host_(sid(), *this, std::move(changed), [this] { return openDisk(memory_); }) {
    host_.recordRequests();
}

void HostedServer::act(ensemble::Verb verb, Done done) {
    switch (verb) {
    case ensemble::Verb::Start: return start(std::move(done));
    case ensemble::Verb::Stop: return host_.stop(std::move(done));
    case ensemble::Verb::Crash: return host_.kill(std::move(done));
    case ensemble::Verb::Pause: return host_.pause(std::move(done));
    case ensemble::Verb::Resume: return host_.resume(std::move(done));
    default: ZK_ASSERT(false);
    }
}

void HostedServer::start(Done done) {
    const auto load = [this] {
        auto parsed = loadForStart(*openDisk(memory_));
        if (!parsed) return parsed;
        parsed->config.keepsHistory = !memory_;
        parsed->config.listensOnLoopback = true;
        parsed->config.protectsTtlZnodes = true;
        parsed->config.electionWay = election_;
        lab::allowReconfiguration(parsed->config, password_);
        ports_.release(parsed->config);
        return parsed;
    };
    host_.start(load, std::move(done));
}

void HostedServer::workAtRest(server::AtRest what, Done done) {
    host_.workAtRest([this, what] { return workOnData(*openDisk(memory_), what); }, std::move(done));
}

void HostedServer::cut(const ensemble::Links& links, Done done) {
    host::CutPeers peers;
    for (const auto [from, to] : links) {
        if (to == sid()) peers.unheard.insert(from);
        if (from == sid()) peers.deaf.insert(to);
    }
    host_.cutOff(std::move(peers), std::move(done));
}

ensemble::ServerView HostedServer::view() const {
    const host::HostView host = host_.view();
    const lab::SetupState setup = setupState(host.state);
    ensemble::ServerView view = lab::viewOf(setup.saved->server);
    if (setup.running) {
        const ensemble::ServerView running = lab::viewOf(setup.running->server);
        view.host = running.host;
        view.silence = running.silence;
    }

    view.state = host.state;
    view.serving = host.serving;
    if (const auto bound = host.clientPort != 0 ? host.clientPort : host.secureClientPort; bound != 0)
        view.clientPort = bound;
    if (memory_) view.directory.clear();
    view.epoch = host.epoch;
    view.zxid = host.zxid;
    view.configVersion = host.configVersion;
    view.problem = host.problem;
    view.warning = host.warning;
    return view;
}

} // namespace zk::local
