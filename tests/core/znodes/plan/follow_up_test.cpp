#include "plan/follow_up.h"

#include "slow_link.h"

namespace zk::plan {
namespace {

constexpr const char* kKafkaSetting = R"({"version":1,"config":{"retention.ms":"1"}})";

bool followUpMentions(std::string_view path, std::string_view value, std::string_view text) {
    return followUpOf(path, value).english().find(text) != std::string::npos;
}

TEST(FollowUp, NamesKafkasNotificationBelowAnyRoot) {
    EXPECT_TRUE(followUpMentions("/config/topics/orders", kKafkaSetting,
                                 R"( /config/changes/config_change_ with the value )"
                                 R"({"version":2,"entity_path":"topics/orders"})"));
    EXPECT_TRUE(
        followUpMentions("/config/eu/config/brokers/1", kKafkaSetting, " /config/eu/config/changes/"));
    EXPECT_TRUE(followUpMentions("/kafka/config/users/ann/clients/a", "", R"("users/ann/clients/a")"));
}

TEST(FollowUp, RecognisesKafkaWithoutAValueOrATellingRoot) {
    EXPECT_TRUE(followUpMentions("/config/users/bob", "", R"("users/bob")"));
    EXPECT_TRUE(followUpMentions("/controller_epoch", "", "delete /controller to"));
    EXPECT_TRUE(followUpMentions("/kafka-acl/Topic/orders", "", "kafka-acls.sh"));
    EXPECT_TRUE(followUpMentions("/eu/kafka-acl-extended/prefixed/Topic/o", "", "kafka-acls.sh"));
}

TEST(FollowUp, NamesSolrsConfigsetAndDubbosRestart) {
    EXPECT_TRUE(followUpMentions("/configs/shop/solrconfig.xml", "", "the configset shop,"));
    EXPECT_TRUE(followUpMentions("/solr/configs/shop/lang/stopwords_en.txt", "", "action=RELOAD"));
    EXPECT_TRUE(followUpMentions("/security.json", R"({"authentication":{"":{"v":3}}})", "its version"));
    EXPECT_TRUE(followUpMentions("/dubbo/config/dubbo/dubbo.properties", "", "restart"));
}

TEST(FollowUp, IsEmptyIfTheWriteSufficesOrTheApplicationIsUnknown) {
    for (const char* path :
         {"/", "/config/users/ann", "/configs/shop/db.xml", "/kafka/config/topics", "/kafka/controller",
          "/kafka/config/changes/config_change_0000000001", "/solr/configs/shop", "/solr/clusterprops.json",
          "/dubbo/config/dubbo/shop.Greeter::.configurators", "/shop/dubbo.properties"})
        EXPECT_EQ(followUpOf(path, R"({"version":1})").english(), "") << path;
}

class PlanFollowUps : public testing::Test, protected RemoteUser {
  protected:
    Plan planWriting(const std::vector<std::string>& paths, const std::string& value) {
        Images images;
        for (const std::string& path : paths)
            images.push_back({path, value, jute::openAcl(), {}});
        return plan(shared(images));
    }
};

TEST_F(PlanFollowUps, ConcernOnlyTheSelectedChangesToAnExistingApplication) {
    const std::vector<std::string> files{"/solr/configs/shop/schema.xml", "/solr/configs/shop/synonyms.txt"};
    const Plan creation = planWriting(files, "old");
    EXPECT_EQ(followUpsOf(creation).size(), 0U);
    perform(creation);

    EXPECT_EQ(followUpsOf(planWriting(files, "old")).size(), 0U);
    EXPECT_EQ(followUpsOf(plan(deleting(files[1]))).size(), 1U);
    EXPECT_EQ(followUpsOf(plan(deleting("/solr"))).size(), 0U);
    EXPECT_EQ(followUpsOf(plan(settingAcl("/solr", {{jute::kPermRead, {"world", "anyone"}}}))).size(), 0U);

    Plan change = planWriting(files, "new");
    EXPECT_EQ(followUpsOf(change), std::vector{followUpOf(files[0], "")});
    selectIf(change, [](const Row&) { return true; }, false);
    EXPECT_EQ(followUpsOf(change).size(), 0U);
}

TEST_F(PlanFollowUps, AreCountedBeyondTheLimit) {
    create("/config");
    create("/config/topics");
    std::vector<std::string> topics;
    for (std::size_t number = 0; number < kMaxFollowUps; ++number)
        topics.push_back("/config/topics/t" + std::to_string(number));
    EXPECT_EQ(followUpsOf(planWriting(topics, kKafkaSetting)).size(), kMaxFollowUps);

    topics.insert(topics.end(), {"/config/topics/u", "/config/topics/v"});
    const std::vector<Sentence> notes = followUpsOf(planWriting(topics, kKafkaSetting));
    ASSERT_EQ(notes.size(), kMaxFollowUps + 1);
    EXPECT_EQ(notes.back().english(), "2 more settings need such a step to take effect.");
}

} // namespace
} // namespace zk::plan
