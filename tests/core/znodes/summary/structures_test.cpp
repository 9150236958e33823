// Summaries of trees that the tests build, in the formats of the applications' source code.
#include "formats/packing.h"
#include "summary/cells.h"
#include "summary_tree.h"

#include <map>
#include <random>

namespace zk::summary {

namespace {

void addContenders(SummaryTree& tree, std::initializer_list<const char*> names) {
    SessionId session = 0;
    for (const char* name : names) {
        ++session;
        tree.add(std::string("/x/") + name, "c" + std::to_string(session), session);
    }
}

void addKafkaCluster(SummaryTree& tree) {
    tree.add("/k/controller", R"({"version":1,"brokerid":2,"timestamp":"5"})", 2);
    tree.add("/k/controller_epoch", "3");
    tree.add("/k/brokers/ids/1", R"({"version":1,"host":"a","port":9092})", 1);
    tree.add("/k/brokers/ids/2", R"({"version":4,"host":null,"endpoints":["SSL://b:9093"],"rack":"east"})",
             2);
    tree.add("/k/config/brokers/2",
             R"({"version":1,"config":{"ssl.key.password":"s3cret","num.io.threads":"8"}})");
    tree.add("/k/brokers/topics/t", R"({"version":2,"partitions":{"0":[1,2],"1":[2,3],"2":[3],"3":[3]}})");
    tree.add("/k/brokers/topics/t/partitions/0/state", R"({"leader":1,"isr":[1,2]})");
    tree.add("/k/brokers/topics/t/partitions/1/state", R"({"leader":2,"isr":[2]})");
    tree.add("/k/brokers/topics/t/partitions/2/state", R"({"leader":-1,"isr":[3]})");
    tree.add("/k/brokers/topics/t/partitions/3/state", R"({"leader":3,"isr":[3]})");
}

std::string solrStateJson(const std::string& options) {
    return R"({"books":{)" + options + R"("shards":{
        "shard1":{"state":"active","replicas":{"n1":{"node_name":"a:8983_solr","state":"active","leader":"true"},
                                               "n2":{"node_name":"b:8983_solr","state":"recovering"}}},
        "shard2":{"state":"active","replicas":{"n3":{"node_name":"c:8983_solr","state":"active","leader":"true"}}}}}})";
}

void addSolrCluster(SummaryTree& tree, const std::string& state) {
    tree.add("/solr/live_nodes/a:8983_solr", "", 1);
    tree.add("/solr/live_nodes/b:8983_solr", "", 2);
    tree.add("/solr/collections/books/state.json", state);
}

} // namespace

TEST(LockSummary, AVanishedHolderPassesTheLockOnButAProtectedOneDoesNot) {
    SummaryTree tree;
    addContenders(tree, {"b__lock__0000000001", "a__lock__0000000002"});
    tree.deny("/x/b__lock__0000000001");
    EXPECT_EQ(fact(tree.at("/x"), "holder"), "b__lock__0000000001");
    EXPECT_EQ(column(tree.at("/x"), "state"), "holding|waiting");
    EXPECT_TRUE(mentions(tree.at("/x").gaps, "ACL"));
    tree.vanish("/x/b__lock__0000000001");
    EXPECT_EQ(fact(tree.at("/x"), "holder"), "c2");
    tree.vanish("/x/a__lock__0000000002");
    EXPECT_EQ(fact(tree.at("/x"), "holder"), "?");
}

TEST(LockSummary, KeepsTheOrderOfCreationAcrossAnOverflow) {
    SummaryTree tree;
    addContenders(tree, {"lock-2147483646", "lock-2147483647", "lock--2147483648", "lock--2147483647",
                         "lock--000000009"});
    EXPECT_EQ(fact(tree.at("/x"), "holder"), "?");
    tree.vanish("/x/lock--000000009");
    tree.znodes.erase("/x/lock--000000009");
    EXPECT_EQ(column(tree.at("/x"), "value"), "c1|c2|c3|c4");
    EXPECT_TRUE(mentions(tree.at("/x").warnings, "overflowed"));
}

TEST(LockSummary, NamesNoHolderIfLibrariesAreMixed) {
    SummaryTree tree;
    addContenders(tree, {"a__lock__0000000001", "_c_1-lock-0000000002"});
    EXPECT_EQ(column(tree.at("/x"), "state"), "?|?");
}

// The model is Curator's read-write lock: a writer that holds the lock may also take the read lock.
TEST(LockSummary, StatesOnlyWhatTheClientsReallyHold) {
    for (unsigned seed = 1; seed <= 200; ++seed) {
        std::mt19937 random(seed);
        SummaryTree tree;
        std::map<std::string, bool> holds;
        const auto add = [&](const char* marker, int number, bool isHeld) {
            const std::string path = tree::sequential("/x/_c_" + std::to_string(random()) + marker, number);
            tree.add(path, "", number + 1);
            holds[path] = isHeld;
        };

        bool followsWriter = false;
        for (int number = 0, count = 1 + int(random() % 4); number < count; ++number) {
            const bool writes = random() % 2 == 0;
            add(writes ? "-__WRIT__" : "-__READ__", number, writes ? number == 0 : !followsWriter);
            if (writes && number == 0 && random() % 2 == 0) add("-__READ__", number, true);
            followsWriter = followsWriter || writes;
        }
        const bool hasOtherRecipe = random() % 4 == 0;
        if (hasOtherRecipe) tree.add("/x/leases/_c_1-lease-0000000000", "", 99);

        const Summary summary = tree.at("/x");
        EXPECT_EQ(fact(summary, "holder") == "?", hasOtherRecipe) << "seed " << seed;
        for (const Row& row : summary.tables.at(0).rows) {
            const Cell& state = row.cells.at(1);
            if (state == unknownCell()) continue;
            EXPECT_EQ(state.tone == Tone::Good, holds.at(row.path)) << "seed " << seed;
        }
    }
}

TEST(LockSummary, SolrBreaksATieByName) {
    SummaryTree tree;
    addContenders(tree,
                  {"9-core_node1-n_0000000003", "7-core_node2-n_0000000004", "8-core_node3-n_0000000004"});
    EXPECT_EQ(fact(tree.at("/x"), "leader"), "c1");
    EXPECT_EQ(column(tree.at("/x"), "value"), "c1|c2|c3");
}

TEST(LockSummary, IgnoresOtherSequentialZnodes) {
    SummaryTree tree;
    tree.add("/group/member-0000000001", "", 1);
    tree.add("/blocks/block-0000000001", "", 1);
    tree.add("/temp/abandonable_lock-0000000001", "", 1);
    tree.add("/archive/lock-0000000001");
    for (const char* path : {"/group", "/blocks", "/temp", "/archive"})
        EXPECT_EQ(tree.at(path).kind.id, "children") << path;
    tree.add("/job-lock/request-0000000001", "", 1);
    EXPECT_TRUE(mentions(tree.at("/job-lock").warnings, "assumes"));
}

TEST(KafkaSummary, FindsOfflineAndUnderReplicatedPartitions) {
    SummaryTree tree;
    addKafkaCluster(tree);
    const Summary summary = tree.at("/k");
    EXPECT_EQ(fact(summary, "controller"), "2");
    EXPECT_EQ(column(summary, "endpoints"), "a:9092|SSL://b:9093");
    EXPECT_EQ(column(summary, "configuration"), R"(-|{"ssl.key.password":"***","num.io.threads":"8"})");
    EXPECT_EQ(column(summary, "state", 2), "offline|offline|under-replicated");
    EXPECT_EQ(fact(summary, "offline"), "2");
    EXPECT_TRUE(summary.gaps.empty());
    tree.add("/k/brokers/topics/t/partitions/1/state", "{}");
    EXPECT_EQ(fact(tree.at("/k"), "underReplicated"), "?");
    EXPECT_EQ(fact(tree.at("/k"), "offline"), "2+");
}

TEST(KafkaSummary, CountsFiveThousandPartitionsInMoreTopicsThanItLists) {
    SummaryTree tree;
    addKafkaCluster(tree);
    for (int number = 0; number < 1000; ++number) {
        const std::string topic = "/k/brokers/topics/u" + std::to_string(number);
        tree.add(topic, R"({"partitions":{"0":[1],"1":[1],"2":[1],"3":[1],"4":[1]}})");
        for (int partition = 0; partition < 5; ++partition)
            tree.add(topic + "/partitions/" + std::to_string(partition) + "/state",
                     number == 999 ? R"({"leader":-1,"isr":[1]})" : R"({"leader":1,"isr":[1]})");
    }

    const Summary summary = tree.at("/k");
    EXPECT_EQ(fact(summary, "partitions"), "5004");
    EXPECT_EQ(fact(summary, "offline"), "7");
    EXPECT_EQ(summary.tables.at(1).rows.size(), kMaxRows);
    EXPECT_TRUE(mentions(summary.gaps, "first 500 of 1001 rows"));
}

TEST(KafkaSummary, StopsAtTheZnodeLimitWithoutReportingHealth) {
    SummaryTree tree;
    addKafkaCluster(tree);
    std::string partitions;
    for (std::size_t number = 0; number < kMaxZnodes; ++number) {
        partitions += (number == 0 ? "\"" : ",\"") + std::to_string(number) + "\":[1]";
        tree.add("/k/brokers/topics/t/partitions/" + std::to_string(number) + "/state",
                 R"({"leader":1,"isr":[1]})");
    }
    tree.add("/k/brokers/topics/t", R"({"partitions":{)" + partitions + "}}");
    const Summary summary = tree.at("/k");
    EXPECT_EQ(tree.stats, kMaxZnodes);
    EXPECT_EQ(fact(summary, "offline"), "?");
    EXPECT_TRUE(mentions(summary.gaps, "at most 20000 znodes"));
}

TEST(KafkaSummary, StopsAtTheByteLimit) {
    SummaryTree tree;
    addKafkaCluster(tree);
    for (int topic = 0; topic < 9; ++topic)
        tree.add("/k/brokers/topics/" + std::to_string(topic),
                 R"({"partitions":{}})" + std::string(1 << 20, ' '));
    EXPECT_TRUE(mentions(tree.at("/k").gaps, "8 MiB"));
    EXPECT_LE(tree.valueBytes, kMaxBytes);
}

TEST(SolrSummary, AReplicaIsActiveOnlyOnALiveNode) {
    SummaryTree tree;
    addSolrCluster(tree, solrStateJson(""));
    EXPECT_EQ(column(tree.at("/solr/collections/books"), "state"), "active|recovering|node not live");
    EXPECT_TRUE(mentions(tree.at("/solr/collections/books").warnings, "leader: shard2"));
    tree.deny("/solr/live_nodes");
    EXPECT_EQ(column(tree.at("/solr/collections/books"), "state"), "?|recovering|?");
}

TEST(SolrSummary, AShardWithoutItsLeaderZnodeHasNoLeader) {
    SummaryTree tree;
    addSolrCluster(tree, solrStateJson(""));
    tree.add("/solr/collections/books/leaders/shard1");
    EXPECT_TRUE(mentions(tree.at("/solr/collections/books").warnings, "leader: shard1, shard2"));

    tree.add("/solr/collections/books/leaders/shard1/leader", "{}", 1);
    EXPECT_TRUE(mentions(tree.at("/solr/collections/books").warnings, "leader: shard2"));
}

TEST(SolrSummary, TheNewestPerReplicaStateCounts) {
    SummaryTree tree;
    addSolrCluster(tree, solrStateJson(R"("perReplicaState":true,)"));
    for (const char* name : {"n1:9:A:L", "n1:10:D", "n2:4:A:L"})
        tree.add(std::string("/solr/collections/books/state.json/") + name);
    EXPECT_EQ(column(tree.at("/solr/collections/books"), "state"), "down|active|node not live");
    EXPECT_EQ(column(tree.at("/solr/collections/books"), "role"), "-|leader|-");
}

TEST(SolrSummary, RefusesAStateThatDecompressesBeyondTheLimit) {
    SummaryTree tree;
    addSolrCluster(tree, formats::packed(solrStateJson("") + std::string(kMaxUnpackedBytes, ' '),
                                         formats::Packing::Zlib));
    EXPECT_EQ(fact(tree.at("/solr/collections/books"), "notActive"), "?");
}

TEST(KafkaSummary, ReplicasThatAreBeingAddedNeedNotBeInSync) {
    SummaryTree tree;
    addKafkaCluster(tree);
    tree.add("/k/brokers/topics/t", R"({"version":3,"partitions":{"0":[3,1,2],"1":[3,2,1]},
        "adding_replicas":{"0":[3],"1":[3]},"removing_replicas":{"0":[2]}})");
    EXPECT_EQ(fact(tree.at("/k"), "reassigning"), "2");
    EXPECT_EQ(column(tree.at("/k"), "partition", 2), "1") << "It has lost one of its original replicas.";

    tree.add("/k/brokers/topics/t", R"({"version":1,"partitions":{"0":[3,1,2]}})");
    EXPECT_EQ(fact(tree.at("/k"), "underReplicated"), "1");
    tree.add("/k/admin/reassign_partitions",
             R"({"partitions":[{"topic":"t","partition":0,"replicas":[3,1]}]})");
    EXPECT_EQ(fact(tree.at("/k"), "underReplicated"), "0");
    EXPECT_EQ(fact(tree.at("/k"), "reassigning"), "1");
}

TEST(KafkaSummary, APartitionWithoutAStateIsOfflineUnlessItsTopicIsBeingDeleted) {
    SummaryTree tree;
    addKafkaCluster(tree);
    tree.add("/k/admin/delete_topics/t");
    EXPECT_EQ(column(tree.at("/k"), "topic", 2), "");
    EXPECT_EQ(fact(tree.at("/k"), "deleting"), "1");

    tree.add("/k/brokers/topics/new", R"({"partitions":{"0":[1,3]}})");
    EXPECT_EQ(fact(tree.at("/k"), "offline"), "1");
}

TEST(KafkaSummary, ABrokerThatHasMigratedToKraftIsNotOffline) {
    SummaryTree tree;
    addKafkaCluster(tree);
    tree.add("/k/migration", R"({"version":0,"kraft_controller_id":3000,"kraft_controller_epoch":1})");
    tree.add("/k/controller", R"({"version":2,"brokerid":3000,"kraftControllerEpoch":1})");
    const Summary summary = tree.at("/k");
    EXPECT_EQ(column(summary, "partition", 2), "2|1");
    EXPECT_EQ(fact(summary, "brokers"), "2+");
    EXPECT_NE(fact(summary, "kraft").find("out of date"), std::string::npos);
    // After a rollback, a broker is the controller again.
    tree.add("/k/controller", R"({"version":2,"brokerid":2,"kraftControllerEpoch":-1})", 2);
    EXPECT_EQ(fact(tree.at("/k"), "offline"), "2");
}

TEST(PatroniSummary, ShowsTheStatesAndRolesOfPatronictl) {
    SummaryTree tree;
    const auto member = [&](const std::string& name, const std::string& fields) {
        tree.add("/pg/members/" + name, R"({"api_url":"http://h","version":"4.0.10",)" + fields + "}", 1);
    };
    tree.add("/pg/initialize");
    member("a", R"("role":"uninitialized","state":"initializing new cluster")");
    EXPECT_EQ(tree.at("/pg").kind.id, "patroni");
    EXPECT_TRUE(tree.at("/pg").warnings.empty());

    tree.add("/pg/initialize", "7");
    tree.add("/pg/leader", "a", 1);
    tree.add("/pg/config",
             R"({"synchronous_mode":"quorum","standby_cluster":{"create_replica_methods":[]}})");
    tree.add("/pg/sync", R"({"leader":"a","quorum":0,"sync_standby":"x, B"})");
    tree.add("/pg/status", "100");
    tree.add("/pg/failover", R"({"leader":"a","scheduled_at":"2030-01-01T00:00:00+00:00"})");
    member("a", R"("role":"primary","state":"running","pending_restart":true)");
    member("b", R"("role":"replica","state":"running","replication_state":"streaming","xlog_location":90)");
    member("c", R"("role":"replica","state":"running","replication_state":"in archive recovery")");
    member("d", R"("role":"replica","state":"running","xlog_location":0)");
    member("e", R"("role":"uninitialized","state":"creating replica")");
    member("f", R"("role":"replica","state":"start failed")");
    const Summary summary = tree.at("/pg");
    EXPECT_EQ(column(summary, "state"),
              "running|streaming|in archive recovery|running|creating replica|start failed");
    EXPECT_EQ(column(summary, "role"), "leader|quorum standby|replica|replica|replica|replica");
    EXPECT_EQ(column(summary, "lagBytes"), "-|10|?|?|?|?");
    EXPECT_EQ(fact(summary, "pendingRestart"), "a");
    EXPECT_EQ(fact(summary, "switchover"), "2030-01-01T00:00:00+00:00");
    EXPECT_TRUE(mentions(summary.warnings, "not running: f"));
    EXPECT_TRUE(mentions(summary.warnings, "not streaming: c, d"));
    EXPECT_TRUE(summary.gaps.empty());

    tree.add("/pg/config", R"({"synchronous_mode":false,"pause":"on"})");
    EXPECT_EQ(column(tree.at("/pg"), "role"), "leader|replica|replica|replica|replica|replica");
    EXPECT_TRUE(mentions(tree.at("/pg").warnings, "paused"));
}

} // namespace zk::summary
