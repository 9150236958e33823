// A target names an ensemble in Kubernetes, Docker or Podman, instead of listing its servers:
//
//     kubernetes:NAME.NAMESPACE@CONTEXT    docker:NAME[@CONTEXT]    podman:NAME
//
// A ConnectString holds a target as its only server, with port 0. The driver looks up the members when it
// connects (net/route.h). These functions may be called on any thread.
#pragma once

#include "client/client.h"

namespace zk::client {

struct Target {
    enum class Platform { Kubernetes, Docker, Podman };
    Platform platform = Platform::Kubernetes;
    std::string name = {};
    std::string space = {}, context = {}; // The Kubernetes namespace, and the context of kubectl or docker.

    // Returns false if the target would depend on kubectl's current context, which can change at any time.
    bool isComplete() const {
        return platform != Platform::Kubernetes || !(space.empty() || context.empty());
    }
};

// Returns true if the text can name a pod or a container. No program can mistake such a name for an option.
bool isPlainName(std::string_view text);
// Returns the target as the user writes it. Characters such as "/" are percent-encoded.
std::string toString(const Target& target);
// Returns the target that the servers stand for, or nothing if they are ordinary addresses.
std::optional<Target> targetOf(const std::vector<Address>& servers);
// Parses a connect string or a target, with an optional chroot. "docker:2181" is a host and a port. Fails
// with Errc::Malformed if the text is neither, or if the target is incomplete and that is not allowed.
Result<ConnectString> parseServers(std::string_view text, bool allowIncomplete = false);

} // namespace zk::client
