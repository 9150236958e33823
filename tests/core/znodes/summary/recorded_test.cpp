// Summaries of trees that real programs wrote, compared with what those programs reported. See
// tests/vectors/applications/README.md.
#include "base/join.h"
#include "summary/cells.h"
#include "summary_tree.h"

namespace zk::summary {

TEST(RecordedCurator, TheHoldersAreTheClientsThatAcquired) {
    SummaryTree tree;
    const JsonObject reported = tree.load("curator");
    ASSERT_EQ(reported.size(), 8U);
    for (const auto& each : reported) {
        const Summary summary = tree.at(std::string(each.key()));
        Names holders;
        for (const Row& row : summary.tables.at(0).rows)
            if (row.cells[1].tone == Tone::Good) holders.push_back(shown(row.cells[4]));
        std::ranges::sort(holders);
        EXPECT_EQ(holders, listAt(&reported, each.key())) << each.key();
        EXPECT_TRUE(summary.warnings.empty() && summary.gaps.empty()) << each.key();
    }
}

TEST(RecordedCurator, WaitersAreInTheOrderOfTheirRequests) {
    SummaryTree tree;
    tree.load("curator");
    EXPECT_EQ(column(tree.at("/mutex"), "value"), "client-c|client-a|client-d|client-b");
    EXPECT_EQ(fact(tree.at("/mutex"), "holder"), "client-c");
    EXPECT_EQ(fact(tree.at("/mutex"), "waiting"), "3");
    EXPECT_EQ(fact(tree.at("/latch"), "leader"), "latch-d");
    EXPECT_EQ(column(tree.at("/readers"), "state"), "reading|reading|waiting to write|waiting to read");
    EXPECT_EQ(column(tree.at("/semaphore"), "value"), "client-a|client-b|client-c|client-d");
    EXPECT_EQ(tree.at("/semaphore/leases"), tree.at("/semaphore"));
    tree.deny("/semaphore/locks");
    EXPECT_EQ(column(tree.at("/semaphore"), "state"), "holding|holding|?");
}

TEST(RecordedCurator, QueuesAreInTheOrderOfDelivery) {
    SummaryTree tree;
    tree.load("curator");
    for (const char* path : {"/plain", "/with-ids", "/priority", "/delayed", "/simple"})
        EXPECT_EQ(column(tree.at(path), "value"), "first|second|third") << path;
    EXPECT_EQ(column(tree.at("/priority"), "priority"), "-5|3|20");
    EXPECT_EQ(column(tree.at("/delayed"), "due"), "4102444801000|4102444802000|4102444803000");
}

TEST(RecordedCurator, ServicesShowTheirInstances) {
    SummaryTree tree;
    tree.load("curator");
    EXPECT_EQ(column(tree.at("/services"), "address"), "192.0.2.2:8080|192.0.2.1:8080|192.0.2.3:8443");
    EXPECT_EQ(column(tree.at("/services"), "state"), "enabled|enabled|static");
    EXPECT_EQ(column(tree.at("/services/orders"), "payload"), "password=***|zone=east");
    EXPECT_EQ(tree.at("/").kind.id, "children");
}

TEST(RecordedCurator, ALaterReleaseAgreesAfterASessionHasExpired) {
    SummaryTree tree;
    const JsonObject reported = tree.load("curator-5.9");
    EXPECT_EQ(fact(tree.at("/shop/lock"), "holder"), textAt(&reported, "holder"));

    const JsonObject* const members = objectAt(&reported, "members");
    EXPECT_EQ(textAt(objectAt(members, fact(tree.at("/shop/leader"), "leader")), "leads"), "true");

    const Summary services = tree.at("/shop/services");
    ASSERT_EQ(services.tables.at(0).rows.size(), members->size());
    for (const Row& row : services.tables[0].rows)
        EXPECT_EQ(shown(row.cells[4]), textAt(objectAt(members, shown(row.cells[5])), "session"));
}

TEST(RecordedKafka, MatchesTheAdminClientWhileABrokerIsDown) {
    SummaryTree tree;
    const JsonObject reported = tree.load("kafka");
    const Summary summary = tree.at("/kafka");
    EXPECT_EQ(fact(summary, "controller"), textAt(&reported, "controller"));
    EXPECT_TRUE(summary.warnings.empty() && summary.gaps.empty());

    const JsonObject* const brokers = objectAt(&reported, "brokers");
    ASSERT_EQ(summary.tables.at(0).rows.size(), brokers->size());
    for (const Row& row : summary.tables[0].rows)
        EXPECT_EQ(shown(row.cells[1]), textAt(brokers, shown(row.cells[0])));

    // The topic "audit" had one partition on each broker, and the five other partitions had three replicas.
    EXPECT_EQ(fact(summary, "offline"), "1");
    EXPECT_EQ(fact(summary, "underReplicated"), "5");
    for (const Row& row : summary.tables.at(2).rows) {
        const auto& partitions = reported.at("topics").at(shown(row.cells[0])).at("partitions");
        const JsonObject& partition =
            partitions.at(static_cast<std::size_t>(row.cells[1].number)).as_object();
        const std::string leader = textAt(&partition, "leader");
        EXPECT_EQ(shown(row.cells[2]), leader == "-1" ? "offline" : "under-replicated");
        EXPECT_EQ(shown(row.cells[3]), leader == "-1" ? "-" : leader);
        EXPECT_EQ(shown(row.cells[5]), joinWith(listAt(&partition, "inSync").value(), ", "));
    }
}

// The three collections have a plain state, a compressed state and per-replica states.
TEST(RecordedSolr, MatchesTheClusterStatusWhileANodeIsDown) {
    SummaryTree tree;
    const JsonObject reported = tree.load("solr");
    EXPECT_EQ(fact(tree.at("/solr/overseer_elect/election"), "leader"), textAt(&reported, "overseer"));

    for (const auto& [name, replicas] : {std::pair{"books", 2U}, {"orders", 4U}, {"films", 2U}}) {
        const Summary summary = tree.at(std::string("/solr/collections/") + name);
        EXPECT_TRUE(summary.warnings.empty() && summary.gaps.empty()) << name;
        ASSERT_EQ(summary.tables.at(0).rows.size(), replicas) << name;

        for (const Row& row : summary.tables[0].rows) {
            const std::string shard = shown(row.cells[0]), id = shown(row.cells[1]);
            const JsonObject& replica =
                reported.at("collections").at(name).at("shards").at(shard).at("replicas").at(id).as_object();
            const bool isActive = textAt(&replica, "state") == "active";
            EXPECT_EQ(shown(row.cells[2]), isActive ? "active" : "node not live") << row.key;
            EXPECT_EQ(shown(row.cells[3]) == "leader", textAt(&replica, "leader") == "true") << row.key;
            if (!isActive) continue;

            const Summary election =
                tree.at(std::string("/solr/collections/") + name + "/leader_elect/" + shard + "/election");
            EXPECT_EQ(fact(election, "leader"), id);
        }
    }
}

TEST(RecordedClickHouse, LagMatchesSystemReplicas) {
    SummaryTree tree;
    const JsonObject reported = tree.load("clickhouse");
    const std::string table = "/clickhouse/tables/01/events";
    const Summary summary = tree.at(table);
    const std::int64_t newest = *integerAt(objectAt(&reported, "r1"), "log_max_index");
    for (const Row& row : summary.tables.at(0).rows) {
        const JsonObject* const replica = objectAt(&reported, shown(row.cells[0]));
        EXPECT_EQ(row.cells[2].number, newest + 1 - *integerAt(replica, "log_pointer"));
        EXPECT_EQ(row.cells[3].number, integerAt(replica, "queue_size"));
    }
    EXPECT_EQ(column(summary, "state"), "active|active|inactive");
    const auto created = [&](const char* path) {
        return std::to_string(tree.znodes.at(table + path).stat.ctime);
    };
    EXPECT_EQ(column(summary, "oldestPending"),
              "-|" + created("/replicas/r2/queue/queue-0000000001") + "|" + created("/log/log-0000000001"));
    EXPECT_TRUE(summary.gaps.empty());

    tree.znodes.at(table + "/log").stat.numChildren = 600'000;
    tree.deny(table + "/replicas/r1/is_active");
    tree.add(table + "/replicas/r3/is_lost", "1");
    EXPECT_EQ(column(tree.at(table), "logLag"), "?|?|?");
    EXPECT_EQ(column(tree.at(table), "state"), "?|active|lost");
    EXPECT_EQ(fact(tree.at(table), "notActive"), "1+");
}

TEST(RecordedPatroni, RolesAndLagMatchItsRestApi) {
    SummaryTree tree;
    const JsonObject reported = tree.load("patroni");
    const Summary summary = tree.at("/service/demo");
    EXPECT_EQ(fact(summary, "leader"), "pg1");
    ASSERT_EQ(summary.tables.at(0).rows.size(), reported.size());
    for (const Row& row : summary.tables[0].rows) {
        const JsonObject* const member = objectAt(&reported, shown(row.cells[0]));
        std::string role = textAt(member, "role");
        std::ranges::replace(role, '_', ' ');
        EXPECT_EQ(shown(row.cells[1]), role);
        EXPECT_EQ(row.cells[4].number, integerAt(member, "lag").value_or(0));
    }
    EXPECT_TRUE(summary.warnings.empty() && summary.gaps.empty());

    tree.add("/service/demo/members/pg3", R"({"conn_url":"postgres://ann:s3cret@db/x","state":"stopped"})");
    EXPECT_TRUE(column(tree.at("/service/demo"), "url").ends_with("postgres://ann:***@db/x"));
    EXPECT_TRUE(mentions(tree.at("/service/demo").warnings, "not running: pg3"));
    tree.deny("/service/demo/leader");
    EXPECT_EQ(column(tree.at("/service/demo"), "role"), "?|?|?");
    EXPECT_FALSE(mentions(tree.at("/service/demo").warnings, "no leader"));
    tree.vanish("/service/demo/leader");
    EXPECT_TRUE(mentions(tree.at("/service/demo").warnings, "no leader"));
}

// Three providers are running. One registers its interface, one its application, and one both.
class RecordedDubbo : public testing::Test {
  protected:
    void SetUp() override {
        reported = tree.load("dubbo");
        tree.load("dubbo-instances");
    }
    // Returns the addresses of the providers that a consumer with this kind of discovery has found.
    std::string found(std::string_view discovery, const std::string& protocol) const {
        Names addresses = listAt(&reported, discovery).value();
        for (std::string& port : addresses)
            port.insert(0, protocol + "127.0.0.1:");
        return joinWith(addresses, "|");
    }

    SummaryTree tree;
    JsonObject reported;
};

TEST_F(RecordedDubbo, ListsTheProvidersThatEachConsumerHasFound) {
    const Summary service = tree.at("/dubbo/shop.Greeter");
    EXPECT_EQ(column(service, "address"), found("FORCE_INTERFACE", "dubbo://"));
    EXPECT_EQ(column(service, "application", 1), "storefront");
    EXPECT_EQ(fact(service, "applications"), "greeter");
    EXPECT_EQ(fact(service, "instances"), "2");
    EXPECT_TRUE(service.warnings.empty() && service.gaps.empty());
    EXPECT_EQ(column(tree.at("/services/greeter"), "address"), found("FORCE_APPLICATION", ""));
}

TEST_F(RecordedDubbo, CountsEachProviderOnceHoweverItRegisters) {
    EXPECT_EQ(column(tree.at("/dubbo"), "providers"), "3");

    for (const char* path : {"/services/greeter", "/dubbo/shop.Greeter/providers"}) {
        tree.refusals = {{path, jute::ErrorCode::NoNode}};
        EXPECT_EQ(column(tree.at("/dubbo"), "providers"), "2") << path;
    }

    tree.refusals = {{"/services/greeter", jute::ErrorCode::NoAuth}};
    EXPECT_EQ(column(tree.at("/dubbo"), "providers"), "2+");
}

TEST_F(RecordedDubbo, ShowsProvidersWithoutTheirSecrets) {
    const std::string providers = "/dubbo/shop.Stock/providers";
    tree.add(providers + "/dubbo%3A%2F%2Fann%3As3cret%40h1%3A20880%2Fs%3Ftoken%3Ds3cret%26version%3D2", "",
             1);
    tree.add(providers + "/tri%3A%2F%2Fh2%3A50051%2Fs%3Fenabled%3Dfalse", "", 2);
    const Summary summary = tree.at(providers);
    EXPECT_EQ(column(summary, "address"), "dubbo://h1:20880|tri://h2:50051");
    EXPECT_EQ(column(summary, "state"), "enabled|disabled");
    EXPECT_TRUE(column(summary, "url").starts_with("dubbo://ann:***@h1:20880/s?token=***&version=2|"));

    tree.add("/cloud/providers/east");
    EXPECT_EQ(tree.at("/cloud").kind.id, "children");
}

TEST_F(RecordedDubbo, FindsTheApplicationsOfAnInterface) {
    // A registry with a group stores its instances below that group.
    tree.add("/dubbo/outlet/h2:50051", "{}", 2);
    tree.add("/dubbo/mapping/shop.Greeter", "outlet, greeter");
    tree.add("/dubbo/mapping/shop.Stock", "outlet");
    tree.add("/dubbo/shop.Pay/consumers/consumer%3A%2F%2Fh3%2Fshop.Pay%3Fprovided-by%3Dgreeter", "", 3);

    EXPECT_EQ(column(tree.at("/dubbo"), "providers"), "4|2|1");
    EXPECT_EQ(fact(tree.at("/dubbo/shop.Greeter"), "applications"), "greeter, outlet");
    for (const char* path : {"/dubbo", "/dubbo/shop.Greeter", "/dubbo/shop.Pay"})
        EXPECT_TRUE(tree.at(path).warnings.empty() && tree.at(path).gaps.empty()) << path;
}

TEST_F(RecordedDubbo, CallsNoProviderEnabledIfAnOverrideRuleMayApply) {
    const auto state = [this] { return column(tree.at("/dubbo/shop.Greeter"), "state"); };
    for (const char* other : {"shop.Greeter2::.configurators", "outlet.configurators", "greeter.tag-router"})
        tree.add(std::string("/dubbo/config/dubbo/") + other);
    EXPECT_EQ(state(), "enabled|enabled");

    int count = 0;
    for (const char* rule :
         {"config/dubbo/shop.Greeter:1.0.0:.configurators", "config/dubbo/greeter.configurators",
          "config/dubbo/storefront.configurators", "shop.Greeter/configurators/override"}) {
        tree.add(std::string("/dubbo/") + rule);
        EXPECT_EQ(state(), "registered|registered");
        EXPECT_TRUE(
            mentions(tree.at("/dubbo/shop.Greeter").warnings, "Override rules: " + std::to_string(++count)));
    }
}

TEST_F(RecordedDubbo, WarnsIfNoProviderIsLeft) {
    tree.vanish("/dubbo/shop.Greeter/providers");
    EXPECT_TRUE(tree.at("/dubbo/shop.Greeter").warnings.empty());

    tree.vanish("/services/greeter");
    EXPECT_TRUE(mentions(tree.at("/dubbo/shop.Greeter").warnings, "no enabled provider"));
    EXPECT_TRUE(mentions(tree.at("/dubbo").warnings, "no providers: 1"));

    tree.add("/dubbo/mapping/shop.Greeter");
    EXPECT_TRUE(mentions(tree.at("/dubbo/shop.Greeter").warnings, "no enabled provider."));

    tree.deny("/dubbo/mapping/shop.Greeter");
    EXPECT_TRUE(tree.at("/dubbo/shop.Greeter").warnings.empty());
    EXPECT_TRUE(mentions(tree.at("/dubbo/shop.Greeter").gaps, "ACL"));
}

TEST(RecordedTrees, ApplicationsWithoutASummaryAreNotMistakenForOthers) {
    for (const char* name : {"bookkeeper", "hbase", "helix"}) {
        SummaryTree tree;
        tree.load(name);
        for (const auto& each : tree.znodes)
            EXPECT_EQ(tree.at(each.first).kind.id, "children") << each.first;
    }
}

// Damages each znode in turn, and summarises its nearest ancestors.
TEST(RecordedTrees, SurviveAnyDamagedZnode) {
    for (const char* name : {"curator", "clickhouse", "patroni", "kafka", "solr", "dubbo"}) {
        SummaryTree tree;
        tree.load(name);
        for (const auto& [path, original] : std::map(tree.znodes)) {
            if (path == "/" || path.find("/parts/") != std::string::npos) continue;
            std::string root(tree::parentOf(path));
            for (const char* top : {"/clickhouse/tables/01/events", "/kafka", "/dubbo"})
                if (root.starts_with(top)) root = top;

            for (const char* value :
                 {"\xff\x1b{", "[]", "-9223372036854775808", R"({"id":[],"xlog_location":-1,"optime":{}})"}) {
                tree.add(path, value, original.stat.ephemeralOwner);
                EXPECT_FALSE(tree.at(root).kind.id.empty());
            }
            tree.znodes[path] = original;

            for (const auto code : {jute::ErrorCode::NoAuth, jute::ErrorCode::NoNode}) {
                tree.refusals = {{path, code}};
                EXPECT_FALSE(tree.at(root).kind.id.empty());
            }
            tree.refusals.clear();
        }
    }
}

} // namespace zk::summary
