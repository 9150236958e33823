#include "subtrees/walk.h"

#include "tests/core/znodes/acts/fake_client.h"

#include <gtest/gtest.h>

#include <deque>

namespace zk::subtrees {
namespace {

// Responds only on request, so that tests can count the requests in flight.
class LateClient : public acts::FakeClient {
  public:
    std::deque<std::function<void()>> waiting;
    std::size_t most = 0;

    void getChildren(std::string path, client::Watcher watcher,
                     client::Callback<client::Children> done) override {
        waiting.emplace_back([=, this] { acts::FakeClient::getChildren(path, watcher, done); });
        most = std::max(most, waiting.size());
    }
    void answerAll() {
        while (!waiting.empty()) {
            const auto next = std::move(waiting.front());
            waiting.pop_front();
            next();
        }
    }
};

struct Met {
    std::vector<std::string> paths;
    int ends = 0;
    bool whole = false;

    Walk walk(std::size_t window, std::size_t atMost = 1000) {
        return {.window = window,
                .stopped = [this, atMost] { return paths.size() >= atMost; },
                .listed = [this](const std::string& path, const auto&) { paths.push_back(path); },
                .over = [this](bool all) { ++ends, whole = all; }};
    }
};

TEST(Walks, NoMoreIsUnderWayThanTheWindowHolds) {
    LateClient client;
    for (int i = 0; i < 50; ++i)
        client.znodes["/a" + std::to_string(i)] = {};
    Met met;
    walk(client, {"/"}, met.walk(7));
    EXPECT_EQ(met.ends, 0);
    client.answerAll();
    EXPECT_EQ(client.most, 7U);
    EXPECT_EQ(met.paths.size(), 53U);
    EXPECT_EQ(met.paths.front(), "/");
    EXPECT_EQ(met.ends, 1);
    EXPECT_TRUE(met.whole);
}

TEST(Walks, WhatIsStoppedEndsOnceTheLastAnswerIsThere) {
    LateClient client;
    for (int i = 0; i < 50; ++i)
        client.znodes["/a" + std::to_string(i)] = {};
    Met met;
    walk(client, {"/"}, met.walk(7, 10));
    client.answerAll();
    EXPECT_EQ(met.paths.size(), 16U) << "six more were under way";
    EXPECT_EQ(met.ends, 1);
    EXPECT_FALSE(met.whole);
}

TEST(Walks, AnswersWithinTheCallDoNotNest) {
    struct NestingClient : acts::FakeClient {
        int depth = 0, most = 0;
        void getChildren(std::string path, client::Watcher watcher,
                         client::Callback<client::Children> done) override {
            most = std::max(most, ++depth);
            acts::FakeClient::getChildren(std::move(path), std::move(watcher), std::move(done));
            --depth;
        }
    } client;
    for (int i = 0; i < 50; ++i)
        client.znodes["/a" + std::to_string(i)] = {};
    Met met;
    walk(client, {"/"}, met.walk(7));
    EXPECT_EQ(met.paths.size(), 53U);
    EXPECT_EQ(met.ends, 1);
    EXPECT_EQ(client.most, 1);
}

} // namespace
} // namespace zk::subtrees
