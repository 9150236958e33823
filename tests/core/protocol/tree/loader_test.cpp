// Loading a snapshot on several threads. view_test.cpp tests the format, on one thread.
#include "tests/core/protocol/tree/fixture.h"

#include <future>

namespace zk::tree {
namespace {

class ThreadedLoader : public testing::Test {
  protected:
    // Builds a body of several batches, with interleaved parents and one value that is larger than a batch.
    ThreadedLoader() {
        Maker make{tree};
        make.apply(jute::OpCode::CreateSession, jute::CreateSessionTxn{4000});
        for (int index = 0; index < 4000; ++index) {
            make.create("/p" + std::to_string(index), std::string(1000, 'v'));
            make.create("/p" + std::to_string(index / 2) + "/c" + std::to_string(index), std::nullopt, true);
            if (index == 3000) make.create("/large", std::string(3'000'000, 'v'));
        }
        body = bodyOf(tree);
    }

    // Returns the number of bytes that `loader` took.
    static Result<std::size_t> feedInPieces(Loader& loader, std::string_view bytes) {
        std::size_t total = 0;
        while (total < bytes.size() && !loader.done()) {
            const auto taken = loader.feed(bytes.substr(total, 100'001));
            if (!taken) return taken;
            total += *taken;
        }
        return total;
    }

    DataTree tree;
    std::string body;
    int jobs = 0;
    const StartJob onThread = [this](std::function<void()> job) -> std::function<void()> {
        ++jobs;
        return [future = std::async(std::launch::async, std::move(job)).share()] { future.get(); };
    };
};

TEST_F(ThreadedLoader, BuildsTheSameTree) {
    Loader loader({}, onThread);
    EXPECT_EQ(*feedInPieces(loader, body + "the checksum"), body.size());
    const auto loaded = loader.finish(tree.lastZxid());
    EXPECT_GT(jobs, 2);
    EXPECT_EQ(loaded->digest(), tree.digest());
    EXPECT_EQ(loaded->ephemeralsBySession(), tree.ephemeralsBySession());
    EXPECT_TRUE(bodyOf(*loaded) == body);
}

TEST_F(ThreadedLoader, TheExpectedSizeDoesNotAffectTheTree) {
    for (const std::size_t size : {std::size_t{1}, body.size(), 10 * body.size(), std::string::npos}) {
        Loader loader({}, onThread);
        loader.expectSize(size);
        ASSERT_TRUE(feedInPieces(loader, body).has_value());
        const auto loaded = loader.finish(tree.lastZxid());
        EXPECT_TRUE(bodyOf(*loaded) == body) << size;
        for (int index = 0; index < 4000; ++index)
            ASSERT_TRUE(loaded->find("/p" + std::to_string(index))) << size;
    }
}

TEST_F(ThreadedLoader, ReportsTheFirstErrorAsOneThreadDoes) {
    const std::vector<std::pair<std::string, std::string>> damages{
        {"/p11", "/p10"}, {"/p999/c1998", "/x999/c1998"}, {"/p3999", "/p3998"}, {"/p2500", "/p2//0"}};
    for (const auto& [path, damagedPath] : damages) {
        std::string damaged = body;
        damaged.replace(damaged.find(path), path.size(), damagedPath);
        damaged.replace(damaged.find("/c3999"), 2, "//"); // This later error must not hide the first.
        Loader single, threaded({}, onThread);
        const auto expected = single.feed(damaged), actual = feedInPieces(threaded, damaged);
        ASSERT_TRUE(expected.has_error() && actual.has_error()) << path;
        EXPECT_EQ(actual.error().message(), expected.error().message());
        EXPECT_NE(actual.error().message().find(std::to_string(body.find(path) - 4)), std::string::npos);
        EXPECT_FALSE(threaded.done());
    }
}

TEST(LoadedSiblings, ADuplicateIsFoundAtEveryPosition) {
    DataTree tree;
    Maker make{tree};
    for (int index = 100; index < 240; ++index)
        make.create("/node" + std::to_string(index), std::nullopt);
    for (int index = 101; index < 240; ++index) {
        const std::string previous = "/node" + std::to_string(index - 1);
        std::string body = bodyOf(tree);
        body.replace(body.find("/node" + std::to_string(index)), previous.size(), previous);
        const auto loaded = Loader().feed(body);
        ASSERT_TRUE(loaded.has_error()) << index;
        EXPECT_TRUE(loaded.error().message().starts_with("the znode " + previous + " appears twice"));
    }
}

TEST_F(ThreadedLoader, CanBeAbandonedInATruncatedSnapshot) {
    Loader loader({}, onThread);
    ASSERT_TRUE(feedInPieces(loader, std::string_view(body).substr(0, 2'200'000)).has_value());
    EXPECT_GT(jobs, 0);
    EXPECT_FALSE(loader.done());
}

} // namespace
} // namespace zk::tree
