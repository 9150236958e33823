// Parses responses that were recorded from Apache ZooKeeper, and responses in the formats of other servers.
#include "health/responses.h"

#include "base/text_file.h"

#include <gtest/gtest.h>

namespace zk::health {
namespace {

std::string recordedResponse(const std::string& name) {
    return readBytes(VIV_TESTS_DIR "/vectors/" + name, kSmallFileLimit).value();
}

Sample sampleOfWord(Topic topic, std::string_view text) {
    Sample sample;
    EXPECT_EQ(parseWordResponse(topic, text, sample), Parsed::Accepted) << text;
    return sample;
}

TEST(Responses, ApachesWordsFillOneSample) {
    Sample sample;
    for (const Topic topic : {Topic::Status, Topic::Metrics, Topic::Settings, Topic::Clients}) {
        const std::string text = recordedResponse("words/leader." + std::string(wordOf(topic)));
        EXPECT_EQ(parseWordResponse(topic, text, sample), Parsed::Accepted);
    }
    EXPECT_EQ(parseWordResponse(Topic::Directories, recordedResponse("words/standalone.dirs"), sample),
              Parsed::Accepted);

    EXPECT_EQ(sample.state, State::Leading);
    EXPECT_EQ(sample.product, Product::Apache);
    EXPECT_EQ(sample.version, "3.8.0");
    EXPECT_EQ(sample.zxid, Zxid(1, 6));
    EXPECT_EQ(sample.sources, (Sources{true, true, true, false}));

    EXPECT_EQ(sample.metric("packets_received"), 7.0) << "srvr's figure is kept; mntr reports 9";
    EXPECT_EQ(sample.metric("num_alive_connections"), 1.0) << "the poll itself is not counted";
    EXPECT_EQ(sample.metric("watch_count"), 2.0);
    EXPECT_EQ(sample.metric("logdir_size"), 1049049.0);
    EXPECT_TRUE(sample.metric("sum_fsynctime"));
    EXPECT_LT(sample.metrics.size(), 40u);
    EXPECT_EQ(sample.settings["maxClientCnxns"], "60");

    ASSERT_EQ(sample.connections.value().size(), 1u);
    const ClientConnection& client = sample.connections->front();
    EXPECT_EQ(client.session, 0x3000025c0f60000);
    EXPECT_EQ(client.host, "127.0.0.1");
    EXPECT_EQ(client.port, 57756);
    EXPECT_EQ(client.timeoutMs, 30000);
    EXPECT_EQ(client.received, 4);
    EXPECT_EQ(client.established.ms, 1795231926975);
    EXPECT_EQ(client.lastOperation, "GETD");
}

TEST(Responses, ApachesAdminServerFillsOneSample) {
    Sample sample;
    for (const auto& [topic, file] :
         {std::pair(Topic::Status, "leader.server_stats"), std::pair(Topic::Metrics, "standalone.monitor"),
          std::pair(Topic::Settings, "leader.configuration"),
          std::pair(Topic::Clients, "standalone.connections"),
          std::pair(Topic::Directories, "standalone.dirs")})
        EXPECT_EQ(parseAdminResponse(topic, recordedResponse("admin/" + std::string(file) + ".json"), sample),
                  Parsed::Accepted)
            << file;

    EXPECT_EQ(sample.state, State::Leading);
    EXPECT_EQ(sample.version, "3.8.0");
    EXPECT_EQ(sample.zxid, Zxid(4294967732));
    EXPECT_EQ(sample.sources, (Sources{false, false, false, true}));
    EXPECT_EQ(sample.metric("znode_count"), 9.0);
    EXPECT_EQ(sample.metric("num_alive_connections"), 1.0);
    EXPECT_EQ(sample.metric("watch_count"), 3.0);
    EXPECT_EQ(sample.settings["serverId"], "3");

    ASSERT_EQ(sample.connections.value().size(), 1u);
    EXPECT_EQ(sample.connections->front().session, 72057739333730304);
    EXPECT_EQ(sample.connections->front().port, 58628);
}

TEST(Responses, OtherVersionsAndProducts) {
    const Sample old =
        sampleOfWord(Topic::Status, "Zookeeper version: 3.4.14-4c25d480, built on 03/06/2019 16:18 GMT\r\n"
                                    "Latency min/avg/max: 0/2/9\r\nZxid: 0x5\r\nMode: observer\r\n");
    EXPECT_EQ(std::tuple(old.version, old.state), std::tuple("3.4.14", State::Observing));
    const Sample ours =
        sampleOfWord(Topic::Status, "Zookeeper version: 3.9.5-vivarium-0.1.0, built on today\n"
                                    "READ-ONLY mode; serving only read-only clients\nMode: read-only\n");
    EXPECT_EQ(std::tuple(ours.product, ours.version, ours.state),
              std::tuple(Product::Vivarium, "0.1.0", State::NotServing));
    const Sample prometheus =
        sampleOfWord(Topic::Metrics, "zk_server_state\tfollower\nzk_fsynctime_sum\t1.5E7\n"
                                     "zk_fsynctime{quantile=\"0.5\"}\tNaN\nzk_uptime\t-1\n");
    EXPECT_EQ(prometheus.metrics, (decltype(Sample::metrics){{"sum_fsynctime", 1.5e7}}));
}

TEST(Responses, ClickHouseKeeper) {
    Sample sample = sampleOfWord(Topic::Status,
                                 "ClickHouse Keeper version: v22.3.1.1-lts-5319\nLatency min/avg/max: 0/1/2\n"
                                 "Received: 4\nSent : 5\nConnections: 1\nOutstanding: 0\nZxid: 100\n"
                                 "Mode: follower\nNode count: 4\n");
    EXPECT_EQ(std::tuple(sample.product, sample.version), std::tuple(Product::Keeper, "22.3.1.1"));
    EXPECT_EQ(sample.zxid, Zxid(100));
    EXPECT_EQ(sample.metric("num_alive_connections"), 1.0) << "Keeper counts only sessions";

    EXPECT_EQ(sampleOfWord(Topic::Settings, "server_id=2\ntcp_port=9181\n").settings["serverId"], "2");
    EXPECT_EQ(
        sampleOfWord(Topic::Directories, "snapshot_dir_size: 7\nlog_dir_size: 8\n").metric("logdir_size"),
        8.0);

    sample = sampleOfWord(Topic::Clients,
                          " [::ffff:10.0.0.7]:5(recved=3,sent=3,sid=0x0000000000000009,lop=List,to=10000)\n"
                          " [::1]:6(recved=0,sent=0,sid=0xffffffffffffffff,lop=NA,to=0)\n");
    ASSERT_EQ(sample.connections.value().size(), 1u);
    EXPECT_EQ(std::tuple(sample.connections->front().host, sample.connections->front().session),
              std::tuple("10.0.0.7", 9));
}

TEST(Responses, ClientAddressesOfAllJavaVersions) {
    const Sample sample = sampleOfWord(
        Topic::Clients, " /0:0:0:0:0:0:0:1:7[1](queued=2,recved=9,sent=7,sid=0xff00000000000001)\n"
                        " /[0:0:0:0:0:0:0:1]:8[1](queued=0,recved=0,sent=0)\n"
                        " app/10.0.0.1:9[1](queued=0,recved=2,sent=2,sid=0x1)\n"
                        " null[0](queued=0,recved=5,sent=5)\n\n");
    std::vector<std::string> addresses;
    for (const ClientConnection& each : sample.connections.value())
        addresses.push_back(client::toString({each.host, each.port}));
    ASSERT_EQ(addresses,
              (std::vector<std::string>{"[0:0:0:0:0:0:0:1]:7", "[0:0:0:0:0:0:0:1]:8", "10.0.0.1:9"}));
    EXPECT_EQ(hex(sample.connections->front().session), "0xff00000000000001");
}

TEST(Responses, RefusalsAndServersWithoutAQuorum) {
    Sample sample;
    EXPECT_EQ(parseWordResponse(Topic::Metrics, "mntr is not executed because it is not in the whitelist.\n",
                                sample),
              Parsed::Refused);
    EXPECT_EQ(sample.state, State::Unknown);
    for (const char* const text : {"This ZooKeeper instance is not currently serving requests\n",
                                   "This instance is not currently serving requests"}) {
        sample = {};
        EXPECT_EQ(parseWordResponse(Topic::Status, text, sample), Parsed::NotServing);
        EXPECT_EQ(sample.state, State::NotServing);
    }
    EXPECT_EQ(parseAdminResponse(Topic::Status,
                                 R"({"error": "This ZooKeeper instance is not currently serving requests"})",
                                 sample),
              Parsed::NotServing);
}

TEST(Responses, ATruncatedNumberIsNotUsed) {
    EXPECT_FALSE(sampleOfWord(Topic::Status, "Mode: leader\nNode count: 12").metric("znode_count"));
}

TEST(Responses, GarbageIsInvalidAndTheResultIsBounded) {
    std::string manySettings;
    for (int number = 0; number < 1000; ++number)
        manySettings += "key" + std::to_string(number) + "=1\n";
    EXPECT_EQ(parseSettings(manySettings).size(), kMaxSettings);
    for (std::size_t index = 0; index < kTopics; ++index) {
        const auto topic = static_cast<Topic>(index);
        for (const std::string& text :
             {std::string(), std::string("HTTP/1.1 400 Bad Request\r\n\r\n"), std::string("{}"),
              std::string(1000, '['), std::string("zk_\n:\n(\n]()\n"), manySettings}) {
            Sample sample;
            EXPECT_EQ(parseWordResponse(topic, text, sample), Parsed::Invalid) << text;
            EXPECT_EQ(parseAdminResponse(topic, text, sample), Parsed::Invalid) << text;
            EXPECT_EQ(sample.state, State::Unknown);
        }
    }
}

TEST(Responses, DamagedResponsesGiveNoNegativeFigures) {
    for (const char* const file : {"words/leader.srvr", "words/leader.cons", "admin/leader.server_stats.json",
                                   "admin/standalone.connections.json"}) {
        const std::string whole = recordedResponse(file);
        for (std::size_t at = 0; at < whole.size(); ++at) {
            for (const std::string& text : {whole.substr(0, at), std::string(whole).replace(at, 1, "-")}) {
                Sample sample;
                for (const Topic topic : {Topic::Status, Topic::Clients}) {
                    parseWordResponse(topic, text, sample);
                    parseAdminResponse(topic, text, sample);
                }
                for (const auto& [key, value] : sample.metrics)
                    ASSERT_GE(value, 0) << key << " in " << text;
            }
        }
    }
}

} // namespace
} // namespace zk::health
