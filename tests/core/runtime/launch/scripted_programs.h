// Shell scripts that replace kubectl and docker by printing files that the test writes. `port-forward`
// forwards nothing: it prints the port of a local server, and appends its process ID to the file "forwards".
#pragma once

#include "base/join.h"
#include "tests/core/runtime/host/fixture.h"

#include <fstream>
#include <map>

namespace zk::launch {

class ScriptedPrograms {
  public:
    ScriptedPrograms() {
        script("kubectl", R"(case "$1 $2" in
            "config view") echo '{"current-context": "eks:a/b", "contexts": [{"name": "old"}, {"name": "eks:a/b"}]}' ;;
            "get namespaces") echo default; echo shop ;;
            "get pods") cat pods ;;
            port-forward*) echo $$ >>forwards; echo "Forwarding from 127.0.0.1:$(cat "${5#pod/}") -> 1"; exec sleep 600 ;;
            esac)");
        script("docker", "case $1 in ps) echo 0123 ;; container) cat containers ;; esac");
    }

    std::string directory() const { return files_ / ""; }
    // Replaces a file atomically, and returns its path.
    std::string write(const std::string& name, const std::string& text) const {
        std::ofstream(files_ / "new") << text;
        std::filesystem::permissions(files_ / "new", std::filesystem::perms::owner_all);
        std::filesystem::rename(files_ / "new", files_ / name);
        return files_ / name;
    }
    void script(const std::string& name, const std::string& body) const {
        write(name, "#!/bin/sh\ncd \"${0%/*}\"\n" + body + "\n");
    }
    // Lists a pod of the StatefulSet "zk" for each port. A different `generation` gives the pods new UIDs.
    void setPods(const std::vector<std::uint16_t>& ports, int generation = 0) const {
        std::vector<std::string> pods;
        for (const std::uint16_t port : ports) {
            const std::string name = "zk-" + std::to_string(pods.size());
            write(name, std::to_string(port));
            pods.push_back(
                R"({"metadata": {"namespace": "shop", "ownerReferences": [{"name": "zk"}], "name": ")" +
                name + R"(", "uid": ")" + name + std::to_string(generation) +
                R"("}, "spec": {"hostname": ")" + name + R"(",
                "subdomain": "hs", "containers": [{"name": "zookeeper"}]},
                "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}],
                "containerStatuses": [{"name": "zookeeper", "restartCount": 2}]}})");
        }
        write("pods", R"({"items": [)" + joinWith(pods, ",") + "]}");
    }
    // Lists one container of the Compose project "shop". Port 0 means that it publishes nothing.
    void setContainer(std::uint16_t port) const {
        const std::string binding = R"([{"HostIp": "0.0.0.0", "HostPort": ")" + std::to_string(port) + "\"}]";
        write("containers", R"([{"Name": "/shop-zk-1", "State": {"Status": "running"},
            "Config": {"Image": "zookeeper:3.9", "Hostname": "zoo1", "Labels": {"com.docker.compose.project": "shop"}},
            "NetworkSettings": {"Ports": {"2181/tcp": )" +
                                (port == 0 ? "null" : binding) + "}}}]");
    }
    // Gives Docker contexts, each of which lists the containers in the file of its name. The file "current"
    // names the current one.
    void addDockerContexts(const std::map<std::string, std::uint16_t>& ports) const {
        for (const auto& [context, port] : ports) {
            setContainer(port);
            std::filesystem::rename(files_ / "containers", files_ / context);
        }
        script("docker", R"(context=$(cat current)
            case $1 in --context=*) context=${1#*=}; shift ;; esac
            case "$1 $2" in "context show") echo $context ;; ps*) echo 0123 ;; container*) cat $context ;; esac)");
    }

  private:
    host::Directory files_;
};

} // namespace zk::launch
