// The syntax of targets, and the recognition of common charts, operators and Compose files.
#include "launch/listings.h"

#include <boost/json/parse.hpp>
#include <gtest/gtest.h>

namespace zk::launch {
namespace {

TEST(Targets, SurviveBeingWrittenAndRead) {
    using Platform = client::Target::Platform;
    for (const client::Target& target :
         {client::Target{Platform::Kubernetes, "a.b", "shop", "jo@arn:eks/a b,+%2f"},
          {Platform::Docker, "2024"},
          {Platform::Docker, "my.app", "", "desktop-linux"},
          {Platform::Podman, "my_app.1"}}) {
        const auto parsed = client::parseServers(toString(target) + "/kafka");
        ASSERT_TRUE(parsed) << parsed.error().message();
        EXPECT_EQ(parsed->chroot, "/kafka");
        EXPECT_EQ(toString(parsed->servers), toString(target));
        const auto read = client::targetOf(parsed->servers).value();
        EXPECT_EQ(std::tie(read.name, read.space, read.context),
                  std::tie(target.name, target.space, target.context));
    }
}

TEST(Targets, AreNotConfusedWithHostsOrOptions) {
    for (const char* hosts : {"docker", "docker:2181", "kubernetes:2181,b:2181/x"})
        EXPECT_FALSE(client::targetOf(client::parseServers(hosts).value().servers)) << hosts;
    for (const char* invalid :
         {"docker:", "docker:-a", "docker:a b", "docker:0", "docker:a//", "kubernetes:zk.shop"})
        EXPECT_FALSE(client::parseServers(invalid)) << invalid;
    EXPECT_TRUE(client::parseServers("kubernetes:zk", true));
}

// Returns the ensemble's name, its plain address, its TLS port and its AdminServer port.
std::string recognisePod(const std::string& labels, const std::string& container) {
    const auto all =
        ensemblesInPods(boost::json::parse(R"({"items": [{"metadata": {"name": "p", "namespace": "n",
        "ownerReferences": [{"name": "set-1"}], "labels": {)" +
                                           labels + R"(}},
        "spec": {"hostname": "p", "subdomain": "s", "containers": [{"name": "proxy"}, {)" +
                                           container + "}]}}]}"),
                        "c");
    if (all.empty()) return {};
    const ensemble::Instance& pod = all[0].instances[0];
    return all[0].target.name + " " + toString(pod.address(false)) + " " +
           std::to_string(pod.address(true).port) + " " + std::to_string(pod.adminPort.value_or(0));
}

TEST(Listings, RecogniseCommonChartsAndOperators) {
    const std::string usual =
        R"("ports": [{"containerPort": 2181}, {"name": "http", "containerPort": 8000}])";
    EXPECT_EQ(recognisePod("", usual), "set-1 p.s.n.svc.cluster.local:2181 2181 0");
    EXPECT_EQ(recognisePod(R"("pod-template-hash": "1")", usual), "set p.s.n.svc.cluster.local:2181 2181 0");
    EXPECT_EQ(recognisePod(R"("strimzi.io/name": "a")", usual), "set-1 p.s.n.svc.cluster.local:12181 2181 0");
    EXPECT_EQ(recognisePod(R"("clickhouse-keeper.altinity.com/chk": "a")", usual),
              "a p.s.n.svc.cluster.local:2181 2181 0");
    EXPECT_EQ(recognisePod(R"("app.kubernetes.io/role-group": "g", "app.kubernetes.io/instance": "a")",
                           R"("name": "zookeeper", "ports": [{"name": "zk", "containerPort": 2282}])"),
              "a p.s.n.svc.cluster.local:2282 2282 8080");
    EXPECT_EQ(
        recognisePod("", R"("image": "bitnami/zookeeper:3.9", "env": [{}, {"value": "q.s.n.svc.corp:2888"}],
        "ports": [{"name": "client", "containerPort": 2000}, {"name": "client-tls", "containerPort": 3181},
                  {"name": "http-admin", "containerPort": 8080}])"),
        "set-1 p.s.n.svc.corp:2000 3181 8080");
    EXPECT_EQ(
        recognisePod(
            R"("clickhouse.com/keeper-replica-id": "1", "app": "a-keeper")",
            R"("name": "clickhouse-keeper", "ports": [{"name": "keeper-secure", "containerPort": 2281}])"),
        "a-keeper p.s.n.svc.cluster.local:2281 2281 0");

    EXPECT_EQ(recognisePod("", R"("image": "pravega/zookeeper-operator")"), "");
    EXPECT_EQ(recognisePod("", R"("name": "etcd", "ports": [{"name": "client", "containerPort": 2379}])"),
              "");
}

TEST(Listings, GroupContainersByProjectAndFindTheirPorts) {
    const auto json = boost::json::parse(R"([
        {"Id": "abcd", "Name": "shop_a_1", "State": {"Status": "running"},
         "Config": {"Image": "confluentinc/cp-zookeeper", "Hostname": "ab", "Env": ["ZOOKEEPER_CLIENT_PORT=22181"],
             "Labels": {"com.docker.compose.project": "shop", "com.docker.compose.service": "a",
                        "com.docker.compose.container-number": "1"}},
         "NetworkSettings": {"Ports": {"22181/tcp": [{"HostIp": "", "HostPort": "4000"}], "2181/tcp": null}}},
        {"Name": "shop_b_1", "State": {"Status": "exited"},
         "Config": {"Image": "zookeeper", "Labels": {"com.docker.compose.project": "shop"}}},
        {"Name": "/stopped", "State": {"Status": "exited"}, "Config": {"Image": "zookeeper", "Labels": null}},
        {"Name": "/kafka", "State": {"Status": "running"}, "Config": {"Image": "kafka"}}, null, 7])");

    for (const auto& [endpoint, address] :
         {std::pair("", "127.0.0.1:4000"), std::pair("ssh://jo@far:22", "far:4000")}) {
        const auto all = ensemblesInContainers(json, client::Target::Platform::Podman, endpoint);
        ASSERT_EQ(all.size(), 1U);
        EXPECT_EQ(toString(all[0].target), "podman:shop");
        ASSERT_EQ(toString(all[0].addresses(false)), "a:22181,shop_b_1:2181");
        EXPECT_EQ(toString(all[0].instances[0].published.at(22181)), address);
        EXPECT_EQ(all[0].instances[1].problem.value().message(),
                  "container shop_b_1 is not running (exited)");
    }
}

// Returns a container of the project "shop". A job publishes no port.
boost::json::value composeService(const std::string& name, const std::string& variable = {},
                                  const std::string& mount = "/data") {
    const std::string ports = name == "job" ? "" : R"("2181/tcp": [{"HostPort": ""}])";
    return boost::json::parse(
        R"({"Name": "/shop-)" + name +
        R"(-1", "State": {"Status": "running"}, "HostConfig": {"PortBindings": {)" + ports +
        R"(}}, "Mounts": [{"Type": "bind", "Destination": ")" + mount +
        R"("}], "Config": {"Image": "zookeeper", "Env": [")" + variable +
        R"("], "Labels": {"com.docker.compose.project": "shop", "com.docker.compose.service": ")" + name +
        "\"}}}");
}

TEST(Listings, TheEnsemblesOfOneProjectAreSeparate) {
    using Sizes = std::map<std::string, std::size_t>;
    const auto ensembles = [](const boost::json::array& containers) {
        Sizes sizes;
        for (const auto& each : ensemblesInContainers(containers, client::Target::Platform::Docker, "")) {
            sizes[each.target.name] = each.instances.size();
            EXPECT_EQ(each.selector, "label=com.docker.compose.project=shop");
        }
        return sizes;
    };
    const auto a = composeService("a",
                                  "ZOO_SERVERS=server.1=0.0.0.0:2888:3888;0.0.0.0:2181 server.2=b:2888:3888"),
               b = composeService("b",
                                  "ZOO_SERVERS=server.1=a:2888:3888;0.0.0.0:2181 server.2=0.0.0.0:2888:3888"),
               c = composeService("c", "ZOOKEEPER_SERVERS=0.0.0.0:2888:3888;d:2888:3888"),
               d = composeService("d", "ZOO_SERVERS=c:2888:3888::1,d:2888:3888::2");
    const auto e = composeService("e", "", "/conf/zoo.cfg"), f = composeService("f", "", "/conf");

    EXPECT_EQ(ensembles({b, a, composeService("job")}), (Sizes{{"shop", 3}}));
    EXPECT_EQ(ensembles({e, f}), (Sizes{{"shop", 2}}));
    EXPECT_EQ(ensembles({d, b, c, a}), (Sizes{{"shop-a-1", 2}, {"shop-c-1", 2}}));
    EXPECT_EQ(ensembles({a, b, e, f}), (Sizes{{"shop-a-1", 2}, {"shop-e-1", 2}}));
    EXPECT_EQ(ensembles({composeService("old"), composeService("new")}),
              (Sizes{{"shop-new-1", 1}, {"shop-old-1", 1}}));
}

TEST(Listings, AFinishedJobIsNoMemberButAStoppedServerIs) {
    const auto members = [](const std::string& status, const std::string& command, const std::string& ports) {
        const std::string config =
            R"("Config": {"Image": "zookeeper", "Labels": {"com.docker.compose.project": "shop"}})";
        const auto json = boost::json::parse(
            R"([{"Name": "a", "State": {"Status": "running"}, "Path": "zkServer.sh", )" + config +
            R"(}, {"Name": "b", "State": {"Status": "exited", "ExitCode": )" + status + R"(}, "Path": ")" +
            command + R"(", "HostConfig": {"PortBindings": {)" + ports + "}}, " + config + "}]");
        return ensemblesInContainers(json, client::Target::Platform::Docker, "").at(0).instances.size();
    };
    EXPECT_EQ(members("0", "zkCli.sh", ""), 1U);
    EXPECT_EQ(members("0", "zkServer.sh", ""), 2U);
    EXPECT_EQ(members("0", "start-2.sh", R"("2181/tcp": [{"HostPort": ""}])"), 2U);
    EXPECT_EQ(members("143", "start-2.sh", ""), 2U);
}

} // namespace
} // namespace zk::launch
