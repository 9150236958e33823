#include "sim/world.h"

#include <gtest/gtest.h>

namespace zk::sim {

namespace {

TEST(World, AServerLosesItsPowerWhileItStartsAlsoAfterAFaultOfItsDisk) {
    constexpr int kTries = 100;
    World world{{}};
    int started = 0;
    world.onEvent([&](const trace::Event& event) { started += event.is<trace::Started>(); });
    for (int number = 0; number < kTries; ++number) {
        world.start(1);
        world.failDisk(1);
        world.crash(1);
        world.crashStarting(1);
    }
    EXPECT_EQ(world.faults(), std::vector<std::string>());
    EXPECT_LT(started, 2 * kTries) << "now and then it has not read its disk yet";
}

WorldOptions standalone() {
    WorldOptions options;
    options.servers = 0;
    return options;
}

class WorldClient : public testing::Test {
  protected:
    void SetUp() override {
        world_.start(1);
        id_ = world_.connectClient(1, {[this](std::string_view) { ++answers_; }, [this] { ++ends_; }});
        letTimePass();
    }
    void letTimePass() { world_.runFor(std::chrono::milliseconds(100)); }

    World world_{standalone()};
    ClientId id_ = 0;
    int answers_ = 0, ends_ = 0;
};

TEST_F(WorldClient, HearsOnceThatItsConnectionHasEnded) {
    world_.pause(1); // The server must not notice before it crashes.
    world_.dropClients(1);
    letTimePass();
    EXPECT_EQ(ends_, 1);
    world_.crash(1);
    letTimePass();
    EXPECT_EQ(ends_, 1);
}

TEST_F(WorldClient, HearsWhatAServerSaidBeforeItDied) {
    world_.feedClient(id_, "srvr");
    world_.turn(1, [](server::Node&) {});
    world_.crash(1);
    letTimePass();
    EXPECT_EQ(answers_, 1);
    EXPECT_EQ(ends_, 1);
}

TEST_F(WorldClient, HearsNothingOnceItHasClosed) {
    world_.feedClient(id_, "srvr");
    world_.turn(1, [](server::Node&) {});
    world_.crash(1);
    world_.closeClient(id_);
    letTimePass();
    EXPECT_EQ(answers_, 0);
    EXPECT_EQ(ends_, 0);
}

} // namespace

} // namespace zk::sim
