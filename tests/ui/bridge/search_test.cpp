#include "tests/ui/support/fakes.h"
#include "tests/ui/support/patience.h"
#include "ui/bridge/search.h"

#include <gtest/gtest.h>

#include <QSignalSpy>
#include <QTest>

namespace viv::test {
namespace {

using Budget = Search::Budget;

class SearchTest : public testing::Test {
  protected:
    SearchTest() {
        dialer.inZooKeeper([](FakeZooKeeper& keeper) {
            for (std::string path : {"/app", "/app/a", "/app/b", "/app/a/needle", "/app/b/x"})
                keeper.create(path, "value of " + path, zk::jute::CreateMode::Persistent, 0, nullptr);
        });
    }
    // Looks, and gives the paths with "name" or the excerpt.
    std::vector<std::string> look(Search::Query query) {
        query.root = "/app";
        EXPECT_EQ(Search::faultOf(query), QString());
        Search search(session, query);
        std::vector<std::string> all;
        QObject::connect(&search, &Search::found, [&all](const std::vector<Search::Hit>& hits) {
            for (const Search::Hit& hit : hits)
                all.push_back(hit.path + (hit.inName ? " name" : " " + hit.excerpt));
        });
        QSignalSpy ended(&search, &Search::ended);
        EXPECT_TRUE(QTest::qWaitFor([&] { return ended.size() == 1; }, kPatienceMs));
        stage = search.stage(), budget = search.budget(), znodes = search.znodes();
        unread = search.scope().protectedSubtrees.count;
        return all;
    }
    static Search::Query forText(const char* text) {
        Search::Query query;
        query.text = QString::fromLatin1(text);
        return query;
    }

    FakeDialer dialer;
    Session session{dialer, {}};
    Search::Stage stage = Search::Stage::Looking;
    Budget budget = Budget::Enough;
    std::size_t znodes = 0, unread = 0;
};

TEST_F(SearchTest, FindsNamesOrValues) {
    Search::Query query = forText("NEEDLE");
    EXPECT_EQ(look(query), std::vector<std::string>{"/app/a/needle name"});
    EXPECT_EQ(znodes, 5U);
    EXPECT_EQ(stage, Search::Stage::Finished);
    query.names = false, query.values = true;
    EXPECT_EQ(look(query), std::vector<std::string>{"/app/a/needle value of /app/a/needle"});
    query.capitalsCount = true;
    EXPECT_TRUE(look(query).empty());
}

TEST_F(SearchTest, FindsWordsInPathsAndThePhraseInValues) {
    dialer.inZooKeeper([](FakeZooKeeper& keeper) {
        std::string path = "/app/b/order%2Eyml";
        keeper.create(path, "pool-size: 5", zk::jute::CreateMode::Persistent, 0, nullptr);
    });
    const auto lookForWords = [this](const char* text) {
        Search::Query query = forText(text);
        query.values = true;
        return look(query);
    };
    EXPECT_EQ(lookForWords(".YML app"), std::vector<std::string>{"/app/b/order%2Eyml name"});
    EXPECT_EQ(lookForWords("ord* app"), std::vector<std::string>{"/app/b/order%2Eyml name"});
    EXPECT_EQ(lookForWords("size: 5"), std::vector<std::string>{"/app/b/order%2Eyml pool-size: 5"});
    EXPECT_TRUE(lookForWords("5 size:").empty());
    EXPECT_TRUE(lookForWords("size order pool").empty());
    EXPECT_TRUE(lookForWords("pool ").empty());
    EXPECT_EQ(lookForWords(" needle ").at(0), "/app/a/needle name");
    EXPECT_TRUE(lookForWords("needle pool").empty());
}

TEST_F(SearchTest, FindsEscapedTextAndMasksItsSecrets) {
    dialer.inZooKeeper([](FakeZooKeeper& keeper) {
        std::string path = "/app/json";
        keeper.create(path, R"("\u8ba2\u5355?token\u003dp\u0026n")", zk::jute::CreateMode::Persistent, 0,
                      nullptr);
    });
    Search::Query query = forText("token=p");
    query.values = true;
    EXPECT_EQ(look(query), std::vector<std::string>{"/app/json ***"});
    query.text = QStringLiteral("订单");
    EXPECT_EQ(look(query), std::vector<std::string>{"/app/json \"订单?token=***&n\""});
}

TEST_F(SearchTest, FindsJsonAsItIsDisplayedAndAsItIsStored) {
    dialer.inZooKeeper([](FakeZooKeeper& keeper) {
        std::string path = "/app/json";
        keeper.create(path, R"({"password":")" + std::string(80, 'x') + R"(","max":16})",
                      zk::jute::CreateMode::Persistent, 0, nullptr);
    });
    Search::Query query = forText(R"("max": 16)");
    query.values = true;
    EXPECT_EQ(look(query), std::vector<std::string>{R"(/app/json "max": 16)"});
    query.text = QStringLiteral("\"max\":16");
    EXPECT_EQ(look(query), std::vector<std::string>{R"(/app/json {"password":"***","max":16})"});
}

TEST_F(SearchTest, AnExcerptIsTheMatchingLineAndIsShortenedBetweenWords) {
    dialer.inZooKeeper([](FakeZooKeeper& keeper) {
        std::string path = "/app/lines";
        const std::string word(50, 'w');
        keeper.create(path, "pool:\r\n  size: 25\r\n" + word + ' ' + word + " long " + word + ' ' + word,
                      zk::jute::CreateMode::Persistent, 0, nullptr);
    });
    Search::Query query = forText("25");
    query.values = true;
    EXPECT_EQ(look(query), std::vector<std::string>{"/app/lines size: 25"});

    const std::string word(50, 'w');
    query.text = QStringLiteral("long");
    EXPECT_EQ(look(query), std::vector<std::string>{"/app/lines …" + word + " long " + word + "…"});
}

TEST_F(SearchTest, StopsAtEachOfItsLimits) {
    Search::Query query = forText("a");
    query.values = true;
    query.mostZnodes = 5;
    look(query);
    EXPECT_EQ(znodes, 5U) << "exactly as many as there are";
    query.mostZnodes = 4;
    look(query);
    EXPECT_EQ(znodes, 4U);
    EXPECT_EQ(budget, Budget::Znodes);
    query.mostZnodes = 100;
    query.mostHits = 1;
    EXPECT_EQ(look(query).size(), 1U);
    EXPECT_EQ(budget, Budget::Hits);
    query.mostHits = 100;
    query.mostBytes = 1;
    look(query);
    EXPECT_EQ(budget, Budget::Bytes);
}

TEST_F(SearchTest, GoesOnWhereAnAclKeepsItOut) {
    dialer.inZooKeeper([](FakeZooKeeper& keeper) { keeper.forbidden.insert("/app/b"); });
    look(forText("x"));
    EXPECT_EQ(stage, Search::Stage::Finished);
    EXPECT_EQ(unread, 1U);
}

TEST_F(SearchTest, SaysWhatIsWrongWithAQuestion) {
    Search::Query query = forText("(");
    query.isExpression = true;
    EXPECT_TRUE(Search::faultOf(query).contains(QStringLiteral("regular expression")));
    query.isExpression = false;
    EXPECT_EQ(Search::faultOf(query), QString());
    query.names = false;
    EXPECT_NE(Search::faultOf(query), QString());
    EXPECT_NE(Search::faultOf(forText("")), QString());
}

TEST_F(SearchTest, StopsAtAWord) {
    Search search(session, forText("x"));
    search.cancel();
    QSignalSpy ended(&search, &Search::ended);
    EXPECT_TRUE(QTest::qWaitFor([&] { return ended.size() == 1; }, kPatienceMs));
    EXPECT_NE(search.stage(), Search::Stage::Looking);
}

} // namespace
} // namespace viv::test
