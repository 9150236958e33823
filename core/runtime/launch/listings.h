// Recognises ensembles in the JSON that kubectl, docker and podman print. The functions accept any JSON,
// perform no I/O, and may be called on any thread.
#pragma once

#include "ensemble/deployment.h"

#include <boost/json/value.hpp>

namespace zk::launch {

// Reads the output of "kubectl config view". The current context is first.
std::vector<client::Target> contextsIn(const boost::json::value& config);
// Reads the output of "kubectl get pods". Pods form an ensemble if they have the same owner or operator.
std::vector<ensemble::Deployment> ensemblesInPods(const boost::json::value& pods, const std::string& context);
// Reads the output of "container inspect", which Docker and Podman share. Containers form an ensemble if they
// are in one Compose project and one of them runs, unless their variables show that they are separate servers
// or have separate lists of members. `endpoint` is the URL of the engine, which may be remote.
std::vector<ensemble::Deployment> ensemblesInContainers(const boost::json::value& containers,
                                                        client::Target::Platform platform,
                                                        std::string_view endpoint);
// Returns true if the output of "container inspect" has servers of this ensemble, but none of them runs.
bool isStoppedEnsemble(const boost::json::value& containers, const std::string& name);
// Returns the error for a port that the container does not publish.
Error unpublishedPort(const std::string& container, std::uint16_t port);

} // namespace zk::launch
