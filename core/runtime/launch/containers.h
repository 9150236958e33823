// Finds and reaches ensembles with the user's own kubectl, docker or podman, so no credentials are stored.
// `directory` contains those programs and ends with a slash. If it is empty, they are looked up in PATH.
// These functions may be called on any thread.
#pragma once

#include "net/route.h"

namespace zk::launch {

// Returns a finder, which runs no program until it is used.
std::shared_ptr<const ensemble::DeploymentFinder> makeFinder(std::string directory = {});
// Returns tunnels that reach targets (client/target.h), and leave all other servers to `others`. Each route
// runs one "kubectl port-forward" for each port that it uses, because a failed connection ends that process.
net::Tunnels makeContainerTunnels(net::Tunnels others = nullptr, std::string directory = {});
// If `connect` is a target, checks that it exists, and adds its context and namespace if they are missing.
// Blocks. Fails like DeploymentFinder::find(), or if several namespaces have an ensemble of that name.
Result<void> completeTarget(client::ConnectString& connect, const ensemble::DeploymentFinder& finder);

// Explains an error of Program::start() or runProgram().
Error explainStartFailure(const client::Target& scope, const Error& error);
// Explains what a failed program has printed on its standard error.
Error explainFailure(const client::Target& scope, std::string_view printed);

} // namespace zk::launch
