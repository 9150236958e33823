// AppZnodes: a session with a ZooKeeper in memory that holds /app, /app/a, /app/a/x and /app/b.
#pragma once

#include "tests/ui/support/fakes.h"
#include "tests/ui/support/patience.h"
#include "ui/bridge/session.h"

#include <gtest/gtest.h>

#include <QTest>

namespace viv::test {

class AppZnodes : public testing::Test {
  protected:
    void SetUp() override {
        ASSERT_TRUE(QTest::qWaitFor([this] { return session.status().session != 0; }, kPatienceMs));
        for (const char* path : {"/app", "/app/a", "/app/a/x", "/app/b"})
            make(path);
    }
    void inZooKeeper(const std::function<void(FakeZooKeeper&)>& work) { dialer.inZooKeeper(work); }
    void make(const std::string& path, zk::jute::CreateMode mode = zk::jute::CreateMode::Persistent,
              std::int64_t owner = 7) {
        inZooKeeper([&](FakeZooKeeper& keeper) {
            std::string made = path;
            EXPECT_EQ(keeper.create(made, "of " + path, mode, owner, nullptr), zk::jute::ErrorCode::Ok)
                << path;
        });
    }

    FakeDialer dialer;
    Session session{dialer, {}};
};

} // namespace viv::test
