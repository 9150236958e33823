#include "launch/listings.h"

#include "base/address.h"
#include "base/parse.h"
#include "net/route.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>

namespace zk::launch {

namespace {

using ensemble::Deployment;
using ensemble::Instance;
using Json = boost::json::value;

// The next three functions take a JSON pointer, in which "~1" means "/". A missing value counts as empty.
std::string textAt(const Json& json, const std::string& pointer) {
    boost::system::error_code error;
    const Json* found = json.find_pointer(pointer, error);
    if (found != nullptr && found->is_int64()) return std::to_string(found->get_int64());
    return found != nullptr && found->is_string() ? found->get_string().c_str() : "";
}

std::span<const Json> itemsAt(const Json& json, std::string_view pointer) {
    boost::system::error_code error;
    const Json* found = json.find_pointer(pointer, error);
    if (found == nullptr || !found->is_array()) return {};
    return {found->get_array().data(), found->get_array().size()};
}

std::uint16_t portAt(const Json& json, const std::string& pointer) {
    return parseInteger<std::uint16_t>(textAt(json, pointer)).value_or(0);
}

bool isOneOf(std::string_view text, std::initializer_list<std::string_view> choices) {
    return std::ranges::count(choices, text) != 0;
}

// Returns true for an image or container name such as "bitnami/zookeeper:3.9", but not "zookeeper-exporter".
bool namesServer(std::string_view name) {
    name.remove_prefix(name.rfind('/') + 1);
    name = name.substr(0, name.find_first_of(":@"));
    return name.ends_with("zookeeper") || isOneOf(name, {"clickhouse-keeper", "vivarium"});
}

// A selector is kept only if all members have it.
void addInstance(std::vector<Deployment>& all, const client::Target& target, Instance instance,
                 const std::string& selector) {
    if (!std::ranges::all_of(std::vector{target.name, instance.name, instance.host}, client::isPlainName))
        return;
    auto group =
        std::ranges::find(all, toString(target), [](const auto& each) { return toString(each.target); });
    if (group == all.end()) group = all.insert(group, {target, {}, selector});
    if (group->selector != selector) group->selector.clear();
    auto& members = group->instances;
    if (std::ranges::count(members, instance.host, &Instance::host) != 0) instance.host = instance.name;
    members.push_back(std::move(instance));
    std::ranges::sort(members, {}, &Instance::name);
}

std::string podLabel(const Json& pod, std::string name) {
    if (const auto slash = name.find('/'); slash != name.npos) name.replace(slash, 1, "~1");
    return textAt(pod, "/metadata/labels/" + name);
}

// The operators of Altinity, ClickHouse and Stackable spread one ensemble over several StatefulSets.
std::string ensembleNameOf(const Json& pod) {
    if (auto name = podLabel(pod, "clickhouse-keeper.altinity.com/chk"); !name.empty()) return name;
    if (!podLabel(pod, "clickhouse.com/keeper-replica-id").empty()) return podLabel(pod, "app");
    if (!podLabel(pod, "app.kubernetes.io/role-group").empty())
        return podLabel(pod, "app.kubernetes.io/instance");
    const std::string owner = textAt(pod, "/metadata/ownerReferences/0/name");
    if (owner.empty()) return textAt(pod, "/metadata/name");
    return podLabel(pod, "pod-template-hash").empty() ? owner : owner.substr(0, owner.rfind('-'));
}

std::string selectorOf(const Json& pod) {
    for (const char* name : {"clickhouse-keeper.altinity.com/chk", "app.kubernetes.io/name", "app"})
        if (const std::string value = podLabel(pod, name); client::isPlainName(value))
            return name + ("=" + value);
    return {};
}

// A pod does not state the cluster's domain, but many charts put it in a variable.
std::string podHostOf(const Json& pod, const Json& container) {
    const std::string host = textAt(pod, "/spec/hostname"), service = textAt(pod, "/spec/subdomain");
    if (host.empty() || service.empty()) return textAt(pod, "/metadata/name");
    const std::string zone = service + "." + textAt(pod, "/metadata/namespace") + ".svc.";
    for (const Json& variable : itemsAt(container, "/env")) {
        std::string value = textAt(variable, "/value");
        value.erase(0, value.find(zone));
        value = value.substr(0, value.find_first_of(":,; "));
        if (client::isPlainName(value)) return host + "." + value;
    }
    return host + "." + zone + "cluster.local";
}

// Returns an instance with the container's ports, or nothing if the container is not a server.
std::optional<Instance> serverIn(const Json& pod, const Json& container) {
    const bool named = namesServer(textAt(container, "/name")) || namesServer(textAt(container, "/image"));
    Instance instance;
    for (const Json& declared : itemsAt(container, "/ports")) {
        const std::string name = textAt(declared, "/name");
        const std::uint16_t port = portAt(declared, "/containerPort");
        if (named && isOneOf(name, {"client-tls", "secure-client", "zk-secure", "keeper-secure"}))
            instance.tlsPort = port;
        else if (port == 2181 || (named && (port == 9181 || isOneOf(name, {"client", "zk"}))))
            instance.port = port;
        else if (isOneOf(name, {"admin", "admin-server", "http-admin"}))
            instance.adminPort = port;
    }

    // Declaring ports is optional, but a pod without a service is more likely to be a client.
    if (named && itemsAt(container, "/ports").empty() && !textAt(pod, "/spec/subdomain").empty())
        instance.port = 2181;
    if (instance.port == 0 && instance.tlsPort == 0) return std::nullopt;

    // Strimzi does not declare its plain port, nor Stackable its AdminServer.
    if (!podLabel(pod, "strimzi.io/name").empty())
        instance.tlsPort = std::exchange(instance.port, std::uint16_t{12181});
    if (!podLabel(pod, "app.kubernetes.io/role-group").empty() && !instance.adminPort)
        instance.adminPort = 8080;
    return instance;
}

void readPodStatus(const Json& pod, const Json& container, Instance& instance) {
    instance.container = textAt(container, "/name");
    std::string phase = textAt(pod, "/status/phase");
    for (const Json& condition : itemsAt(pod, "/status/conditions"))
        if (textAt(condition, "/type") == "Ready") instance.ready = textAt(condition, "/status") == "True";
    for (const Json& status : itemsAt(pod, "/status/containerStatuses")) {
        if (textAt(status, "/name") != textAt(container, "/name")) continue;
        instance.restarts = parseInteger(textAt(status, "/restartCount")).value_or(0);
        if (auto reason = textAt(status, "/state/waiting/reason"); !reason.empty()) phase = reason;
    }
    if (phase != "Running")
        instance.problem = net::serverAbsent(Core::tr("pod %1 is not running (%2)", instance.name, phase));
}

// Returns the value of the container's first variable that has one of these names, or an empty string.
std::string variableOf(const Json& container, std::initializer_list<std::string_view> names) {
    for (const Json& variable : itemsAt(container, "/Config/Env")) {
        const std::string text = textAt(variable, "");
        std::string_view value = text;
        if (isOneOf(takeUntil(value, '='), names)) return std::string(value);
    }
    return {};
}

std::uint16_t portVariable(const Json& container, std::initializer_list<std::string_view> names,
                           std::uint16_t otherwise) {
    return parseInteger<std::uint16_t>(variableOf(container, names)).value_or(otherwise);
}

// Returns the host in "tcp://HOST:PORT" or "ssh://USER@HOST". Other engines run on this machine.
std::string engineHostOf(std::string_view endpoint) {
    if (!endpoint.starts_with("tcp://") && !endpoint.starts_with("ssh://")) return "127.0.0.1";
    endpoint.remove_prefix(6);
    const std::string_view authority = takeUntil(endpoint, '/');
    const auto parsed = client::parseConnectString(authority.substr(authority.rfind('@') + 1));
    return parsed ? parsed->servers.front().host : std::string(authority);
}

void readContainerPorts(const Json& container, const std::string& engine, Instance& instance) {
    const bool sharesNetwork = textAt(container, "/HostConfig/NetworkMode") == "host";
    const auto publish = [&](std::uint16_t port) {
        if (sharesNetwork && port != 0) instance.published[port] = {engine, port};
        for (const Json& binding :
             itemsAt(container, "/NetworkSettings/Ports/" + std::to_string(port) + "~1tcp")) {
            const std::string host = textAt(binding, "/HostIp");
            if (isLoopback(engine) || !isLoopback(host))
                instance.published.insert(
                    {port, {isWildcard(host) ? engine : host, portAt(binding, "/HostPort")}});
        }
        return instance.published.contains(port);
    };

    instance.port = portVariable(container, {"ZOOKEEPER_CLIENT_PORT", "ZOO_PORT_NUMBER", "ZOO_PORT"}, 2181);
    // ClickHouse Keeper listens on 9181, unless it is configured like ZooKeeper.
    const bool isKeeper = textAt(container, "/Config/Image").find("clickhouse-keeper") != std::string::npos;
    if (isKeeper && (publish(9181) || !publish(instance.port))) instance.port = 9181;

    const auto tls = portVariable(container, {"ZOOKEEPER_SECURE_CLIENT_PORT", "ZOO_TLS_PORT_NUMBER"},
                                  publish(2281) ? 2281 : 3181);
    if (publish(tls)) instance.tlsPort = tls;

    const auto admin =
        portVariable(container, {"ZOOKEEPER_ADMIN_SERVER_PORT", "ZOO_ADMIN_SERVER_PORT_NUMBER"}, 8080);
    if (publish(admin) && !sharesNetwork) instance.adminPort = admin;

    if (!publish(instance.port) && instance.tlsPort == 0)
        instance.problem = unpublishedPort(instance.name, instance.port);
}

std::string composeLabel(const Json& container, const std::string& key) {
    return textAt(container, "/Config/Labels/com.docker.compose." + key);
}

// Returns true if the container publishes a port whenever it runs.
bool bindsPorts(const Json& container) {
    boost::system::error_code error;
    const Json* const ports = container.find_pointer("/HostConfig/PortBindings", error);
    return ports != nullptr && ports->is_object() && !ports->get_object().empty();
}

// Returns true for a container that has finished a job, such as creating znodes with the server's image. A
// server can exit with 0 too, but it has published ports, or the same command as a running container.
bool isFinishedJob(const Json& container, const Json& all) {
    if (textAt(container, "/State/Status") != "exited" || textAt(container, "/State/ExitCode") != "0")
        return false;
    if (bindsPorts(container)) return false;
    return std::ranges::none_of(itemsAt(all, ""), [&container](const Json& other) {
        return textAt(other, "/State/Status") == "running" &&
               composeLabel(other, "project") == composeLabel(container, "project") &&
               textAt(other, "/Path") == textAt(container, "/Path") &&
               std::ranges::equal(itemsAt(other, "/Args"), itemsAt(container, "/Args"));
    });
}

bool isMember(const Json& container, const Json& containers) {
    const bool isServer = namesServer(textAt(container, "/Config/Image")) ||
                          composeLabel(container, "service") == "zookeeper" ||
                          !itemsAt(container, "/HostConfig/PortBindings/2181~1tcp").empty();
    return isServer && composeLabel(container, "oneoff") != "True" && !isFinishedJob(container, containers);
}

std::string containerName(const Json& container) {
    const std::string name = textAt(container, "/Name");
    return name.starts_with('/') ? name.substr(1) : name;
}

// Returns the quorum addresses in the container's list of members. Its own entry may have a wildcard address,
// for which the other members use one of its names.
std::set<std::string> quorumAddressesOf(const Json& container) {
    std::string list = variableOf(container, {"ZOO_SERVERS", "ZOOKEEPER_SERVERS"});
    std::ranges::replace_if(list, [](char each) { return each == ',' || each == ';' || each == '\n'; }, ' ');

    std::set<std::string> addresses;
    for (std::string_view entry : listItems(list, ' ')) {
        entry.remove_prefix(entry.find('=') + 1);
        const std::string host(takeUntil(entry, ':')), port = ":" + std::string(takeUntil(entry, ':'));
        if (entry.empty()) continue; // A client address has only one port.

        std::vector<std::string> names{host};
        if (isWildcard(host))
            names = {composeLabel(container, "service"), containerName(container),
                     textAt(container, "/Config/Hostname")};
        for (const std::string& name : names)
            if (!name.empty()) addresses.insert(name + port);
    }
    return addresses;
}

// Returns true if a mounted file, which cannot be read here, may list the members.
bool mountsConfiguration(const Json& container) {
    return std::ranges::any_of(itemsAt(container, "/Mounts"), [](const Json& mount) {
        const std::string path = textAt(mount, "/Destination");
        const auto has = [&path](std::string_view part) { return path.find(part) != path.npos; };
        return textAt(mount, "/Type") == "bind" && (has("conf") || has("cfg") || has("/etc/")) &&
               !isOneOf(path, {"/etc/localtime", "/etc/timezone"}) && !has("secrets");
    });
}

// The containers of a project that may form one ensemble.
struct ServerGroup {
    std::set<std::string> containers;
    std::set<std::string> addresses; // Groups that share one of these are the same.
    bool isServing = false;          // If false, the containers may only be clients with the server's image.
};

ServerGroup serverGroupOf(const Json& container) {
    ServerGroup group{{containerName(container)}, quorumAddressesOf(container)};
    group.isServing = !group.addresses.empty() || bindsPorts(container) ||
                      textAt(container, "/HostConfig/NetworkMode") == "host";
    if (group.addresses.empty() && mountsConfiguration(container)) group.addresses = {"unknown"};
    return group;
}

// Returns the name of each server's ensemble, by the name of its container. It is that of its project. If a
// project has several ensembles, each has the name of its first container.
std::map<std::string, std::string> ensembleNamesOf(const Json& containers) {
    std::map<std::string, std::vector<ServerGroup>> projects;
    for (const Json& container : itemsAt(containers, "")) {
        if (!isMember(container, containers)) continue;

        const std::string project = composeLabel(container, "project");
        std::vector<ServerGroup>& groups = projects[project.empty() ? containerName(container) : project];
        ServerGroup joined = serverGroupOf(container);
        const auto isSeparate = [&joined](const ServerGroup& other) {
            return std::ranges::none_of(
                other.addresses, [&](const std::string& each) { return joined.addresses.contains(each); });
        };

        const auto linked = std::ranges::partition(groups, isSeparate);
        for (ServerGroup& other : linked) {
            joined.containers.merge(other.containers);
            joined.addresses.merge(other.addresses);
            joined.isServing = joined.isServing || other.isServing;
        }
        groups.erase(linked.begin(), linked.end());
        groups.push_back(std::move(joined));
    }

    std::map<std::string, std::string> names;
    for (const auto& [project, groups] : projects) {
        const bool hasSeveral = std::ranges::count_if(groups, &ServerGroup::isServing) > 1;
        for (const ServerGroup& group : groups)
            for (const std::string& container : group.containers)
                names[container] = hasSeveral ? *group.containers.begin() : project;
    }
    return names;
}

} // namespace

Error unpublishedPort(const std::string& container, std::uint16_t port) {
    return net::noAccess(Core::tr("container %1 does not publish port %2. Add \"127.0.0.1::%2\" to its ports "
                                  "in the Compose file, or run it with -p 127.0.0.1::%2. That recreates the "
                                  "container, so first make sure that its data is in a named volume",
                                  container, port));
}

std::vector<client::Target> contextsIn(const Json& config) {
    std::vector<client::Target> all;
    for (const Json& each : itemsAt(config, "/contexts")) {
        const client::Target scope{.space = textAt(each, "/context/namespace"),
                                   .context = textAt(each, "/name")};
        all.insert(scope.context == textAt(config, "/current-context") ? all.begin() : all.end(), scope);
    }
    return all;
}

std::vector<Deployment> ensemblesInPods(const Json& pods, const std::string& context) {
    std::vector<Deployment> all;
    for (const Json& pod : itemsAt(pods, "/items")) {
        if (isOneOf(textAt(pod, "/status/phase"), {"Succeeded", "Failed"})) continue;
        for (const Json& container : itemsAt(pod, "/spec/containers")) {
            auto instance = serverIn(pod, container);
            if (!instance) continue;

            instance->name = textAt(pod, "/metadata/name");
            instance->uid = textAt(pod, "/metadata/uid");
            instance->host = podHostOf(pod, container);
            readPodStatus(pod, container, *instance);
            addInstance(all,
                        {.name = ensembleNameOf(pod),
                         .space = textAt(pod, "/metadata/namespace"),
                         .context = context},
                        *instance, selectorOf(pod));
            break;
        }
    }
    return all;
}

std::vector<Deployment> ensemblesInContainers(const Json& containers, client::Target::Platform platform,
                                              std::string_view endpoint) {
    std::vector<Deployment> all;
    std::set<std::string> running;
    const std::map<std::string, std::string> names = ensembleNamesOf(containers);
    for (const Json& container : itemsAt(containers, "")) {
        const auto compose = [&](const std::string& key) { return composeLabel(container, key); };
        if (!isMember(container, containers)) continue;

        Instance instance;
        instance.name = containerName(container);
        instance.host = textAt(container, "/Config/Hostname");
        if (textAt(container, "/Id").starts_with(instance.host)) // The user has not chosen a host name.
            instance.host = compose("container-number") == "1" ? compose("service") : instance.name;
        instance.restarts = parseInteger(textAt(container, "/RestartCount")).value_or(0);
        readContainerPorts(container, engineHostOf(endpoint), instance);

        const std::string state = textAt(container, "/State/Status"), project = compose("project");
        const std::string& name = names.at(instance.name);
        instance.ready =
            state == "running" && isOneOf(textAt(container, "/State/Health/Status"), {"", "healthy"});
        if (state == "running")
            running.insert(name);
        else
            instance.problem =
                net::serverAbsent(Core::tr("container %1 is not running (%2)", instance.name, state));

        addInstance(all, {platform, name}, instance,
                    project.empty() ? "name=" + name : "label=com.docker.compose.project=" + project);
    }

    std::erase_if(all, [&](const Deployment& each) { return !running.contains(each.target.name); });
    return all;
}

bool isStoppedEnsemble(const Json& containers, const std::string& name) {
    const std::map<std::string, std::string> names = ensembleNamesOf(containers);
    bool exists = false;
    for (const Json& container : itemsAt(containers, "")) {
        if (!isMember(container, containers) || names.at(containerName(container)) != name) continue;
        if (textAt(container, "/State/Status") == "running") return false;
        exists = true;
    }
    return exists && !name.empty();
}

} // namespace zk::launch
