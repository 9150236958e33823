// A Deployment is an ensemble as Kubernetes, Docker or Podman describes it. These are plain values that may
// be passed between threads. runtime/launch implements the search.
#pragma once

#include "client/target.h"

#include <map>

namespace zk::ensemble {

// A pod or a container that runs one server.
struct Instance {
    std::string name;
    std::string host; // The server's name in its own network. TLS and Kerberos verify this name.
    std::string uid;  // The UID changes when a pod is replaced.
    std::uint16_t port = 0, tlsPort = 0; // The client ports, or 0 if they are not declared.
    std::optional<std::uint16_t> adminPort;
    std::map<std::uint16_t, client::Address> published; // A container's ports, as this machine reaches them.
    bool ready = false;
    std::int64_t restarts = 0;
    std::optional<Error> problem; // Set if the instance is known to be unreachable without trying.
    std::string container = {};   // The name of the server's container within a pod.

    // Returns the client address to use with or without TLS.
    client::Address address(bool tls) const {
        return {host, (tls && tlsPort != 0) || port == 0 ? tlsPort : port};
    }
};

struct Deployment {
    client::Target target;
    std::vector<Instance> instances; // The list is sorted by name, and is never empty.
    std::string selector;            // Narrows a later search for this ensemble. It may be empty.

    // Returns the client addresses of all members.
    std::vector<client::Address> addresses(bool tls) const {
        std::vector<client::Address> all;
        for (const Instance& each : instances)
            all.push_back(each.address(tls));
        return all;
    }
};

// Runs the user's kubectl, docker or podman, and changes nothing. Its functions block, and may be called on
// any thread. Their errors state the cause and the remedy.
class DeploymentFinder {
  public:
    // The finder calls this many times per second, unless it is empty. Returning false cancels the search.
    using Proceed = std::function<bool()>;

    virtual ~DeploymentFinder() = default;
    // Returns the Kubernetes contexts with their namespaces, the current one first. Fails if there is none.
    virtual Result<std::vector<client::Target>> contexts(const Proceed& proceed) const = 0;
    // Returns the namespaces of a context. Many users lack the permission for this.
    virtual Result<std::vector<std::string>> namespaces(const std::string& context,
                                                        const Proceed& proceed) const = 0;
    // Adds the current context to a Docker target that has none, so that it keeps leading to the same engine
    // after "docker context use". Returns any other target unchanged, also if Docker reports no context.
    virtual client::Target pinned(client::Target target, const Proceed&) const { return target; }
    // Returns the ensembles that match `scope`, in which an empty name or namespace matches all. Their
    // targets are pinned. `selector` is empty, or comes from an earlier result. Fails if there is none.
    virtual Result<std::vector<Deployment>> find(const client::Target& scope, const std::string& selector,
                                                 const Proceed& proceed) const = 0;
    // Returns the last lines of an instance's output. `target` and `instance` come from a result of find().
    virtual Result<std::string> recentLog(const client::Target& target, const Instance& instance,
                                          const Proceed& proceed) const = 0;
};

} // namespace zk::ensemble
