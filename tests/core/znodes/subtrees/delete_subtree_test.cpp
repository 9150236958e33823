#include "subtrees/delete_subtree.h"

#include "tests/core/znodes/acts/fake_client.h"

#include <gtest/gtest.h>

#include <deque>

namespace zk::subtrees {
namespace {

// A fake client that generates the children and grandchildren of /top instead of storing them. It responds
// only on request, like a distant server.
class LargeClient : public acts::FakeClient {
  public:
    static constexpr std::size_t kParents = 300, kChildren = 2000;

    std::size_t named = 0, used = 0, most = 0, listings = 0; // Names returned, and names processed since.

    void remove(std::string path, std::int32_t, client::Callback<void> done) override {
        waiting_.emplace_back([this, path, done = std::move(done)] {
            if (depth(path) < 3 && leftBelow(path) > 0) return done(error(jute::ErrorCode::NotEmpty));
            isDeleting_ = true;
            ++used;
            if (depth(path) > 1) --leftBelow(std::string(tree::parentOf(path)));
            done({});
        });
    }
    void getChildren(std::string path, client::Watcher, client::Callback<client::Children> done) override {
        waiting_.emplace_back([this, path, done = std::move(done)] {
            ++listings;
            if (!isDeleting_ && depth(path) > 1) ++used;
            client::Children children;
            for (std::size_t at = 0; depth(path) < 3 && at < leftBelow(path); ++at)
                children.names.push_back(std::to_string(at));
            named += children.names.size();
            most = std::max(most, named - used);
            done(std::move(children));
        });
    }
    void answerAll() {
        while (!waiting_.empty()) {
            const auto next = std::move(waiting_.front());
            waiting_.pop_front();
            next();
        }
    }

  private:
    static std::ptrdiff_t depth(const std::string& path) { return std::ranges::count(path, '/'); }
    std::size_t& leftBelow(const std::string& path) {
        return left_.try_emplace(path, depth(path) == 1 ? kParents : kChildren).first->second;
    }

    bool isDeleting_ = false;
    std::map<std::string, std::size_t> left_;
    std::deque<std::function<void()>> waiting_;
};

TEST(DeleteSubtree, ItsMemoryDoesNotGrowWithTheBranch) {
    LargeClient client;
    std::size_t count = 0;
    deleteSubtree(client, "/top", 500, {}, [&](const auto& deleted) { count = deleted.value(); });
    client.answerAll();
    EXPECT_EQ(count, 1 + LargeClient::kParents * (1 + LargeClient::kChildren));
    EXPECT_EQ(client.listings, count + 1 + LargeClient::kParents) << "only parents are listed again";
    EXPECT_LT(client.most, count / 2);
}

TEST(DeleteSubtree, NothingGoesWhereAPartMayNotBeListed) {
    acts::FakeClient client;
    client.znodes["/a"] = client.znodes["/a/b"] = client.znodes["/a/c"] = {};
    client.refusals["/a/b"] = jute::ErrorCode::NoAuth;
    Result<std::size_t> result = 0;
    deleteSubtree(client, "/a", 10, {}, [&](const auto& deleted) {
        result = deleted ? Result<std::size_t>(*deleted) : deleted.error().error;
    });
    ASSERT_FALSE(result);
    EXPECT_TRUE(client::is(result.error(), jute::ErrorCode::NoAuth));
    EXPECT_TRUE(client.znodes.contains("/a/c"));
}

TEST(DeleteSubtree, WhatGetsChildrenMeanwhileStays) {
    struct BusyClient : acts::FakeClient {
        void remove(std::string path, std::int32_t version, client::Callback<void> done) override {
            if (path == "/a/b") znodes["/a/new"] = {};
            acts::FakeClient::remove(std::move(path), version, std::move(done));
        }
    } client;
    client.znodes["/a"] = client.znodes["/a/b"] = {};
    Result<std::size_t> result = 0;
    deleteSubtree(client, "/a", 10, {}, [&](const auto& deleted) {
        result = deleted ? Result<std::size_t>(*deleted) : deleted.error().error;
    });
    ASSERT_FALSE(result);
    EXPECT_TRUE(client::is(result.error(), jute::ErrorCode::NotEmpty));
    EXPECT_TRUE(client.znodes.contains("/a/new"));
}

TEST(DeleteSubtree, OfTheRootAllButTheServersOwnGoes) {
    acts::FakeClient client;
    client.znodes["/a"] = client.znodes["/a/b"] = client.znodes["/c"] = {};
    std::size_t count = 0;
    deleteSubtree(client, "/", 10, {}, [&](const auto& deleted) { count = deleted.value(); });
    EXPECT_EQ(count, 3U);
    EXPECT_EQ(client.childrenOf("/"), std::vector<std::string>{"zookeeper"});
}

} // namespace
} // namespace zk::subtrees
