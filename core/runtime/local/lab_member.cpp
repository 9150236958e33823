#include "local/lab_member.h"

#include "host/config_file.h"
#include "host/run.h"
#include "lab/member_list.h"
#include "net/clock.h"
#include "net/interfaces.h"

namespace zk::local {

namespace {

std::shared_ptr<const lab::ServerSetup> makeSetup(lab::Server server) {
    return std::make_shared<lab::ServerSetup>(std::move(server), net::interfaceAddresses());
}

} // namespace

LabMember::LabMember(lab::Server server, HeldPorts& ports, ensemble::Observers& observers)
    : Member(server.sid()), ports_(ports), observers_(observers),
      state_{makeSetup(std::move(server)), nullptr} {}

void LabMember::configure(lab::Server server) {
    const std::lock_guard lock(updateMutex_);
    setState({makeSetup(std::move(server)), state_.running});
}

void LabMember::adoptMembers(const config::Members& members) {
    const std::lock_guard lock(updateMutex_);
    if (!state_.running) return;

    std::vector<lab::Server> running{state_.running->server};
    lab::assignMembers(running, members);
    setState({state_.saved, makeSetup(std::move(running.front()))});
}

Result<config::Parsed> LabMember::loadForStart(storage::Disk& disk) {
    const std::lock_guard lock(updateMutex_);
    lab::Server server = configured();
    auto parsed = host::loadConfig(disk, server.configFile);
    if (!parsed) return parsed;

    server.config = parsed->config;
    server.config.self = sid();
    const auto loaded = makeSetup(std::move(server));
    setState({loaded, loaded});
    return parsed;
}

lab::SetupState LabMember::setupState(trace::ServerState state) const {
    const std::lock_guard lock(stateMutex_);
    return {state_.saved, ensemble::isRunning(state) ? state_.running : nullptr};
}

void LabMember::setState(lab::SetupState state) {
    const std::lock_guard lock(stateMutex_);
    state_ = std::move(state);
}

Result<server::AtRestResult> LabMember::workOnData(storage::Disk& disk, server::AtRest what) const {
    const auto parsed = host::loadConfig(disk, configured().configFile);
    if (!parsed) return parsed.error();
    return server::workAtRest(disk, host::storeOptions(parsed->config), parsed->config, what, net::wallNow());
}

} // namespace zk::local
