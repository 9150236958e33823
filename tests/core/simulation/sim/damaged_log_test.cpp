// Tests that a member with a damaged log cannot make an ensemble forget acknowledged writes.
#include "base/rng.h"
#include "sim/machine.h"
#include "storage/txn_log.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

namespace zk::sim {
namespace {

bool comeToServe(World& world, const std::vector<Sid>& servers) {
    const auto serves = [&world](Sid sid) { return world.node(sid)->serving(); };
    return world.runUntil([&] { return std::ranges::all_of(servers, serves); }, std::chrono::seconds(30));
}

// Commits some updates of /only-on-2 on the servers 2 and 3, which must be stopped and remain running.
void commitWithoutServer1(World& world, std::uint64_t updates) {
    for (; updates > 0; --updates)
        ASSERT_TRUE(world.workAtRest(2, server::AtRest::Advance));
    world.start(2);
    world.start(3);
    ASSERT_TRUE(comeToServe(world, {2, 3}));
}

void zeroRandomSector(World::Machine& machine, Rng& rng) {
    const auto logs =
        storage::filesNamed(*machine.disk, machine.config.dataDir + "/version-2", "log").value();
    const std::string& path = logs[rng.below(logs.size())].path;
    const std::size_t used = storage::readFile(*machine.disk, path)->find_last_not_of('\0') + 1;
    (*machine.disk->open(path))->write(rng.below(used) / 512 * 512, std::string(512, '\0')).value();
}

TEST(DamagedLog, AMemberAndALaggingOneDoNotOutvoteTheIntactCopy) {
    for (const unsigned seed : zk::test::SeedRange(30)) {
        WorldOptions options;
        options.seed = seed;
        World world(options);
        Rng rng(seed);
        for (const Sid sid : world.servers())
            world.start(sid);
        ASSERT_TRUE(comeToServe(world, {1, 2, 3}));
        for (const Sid sid : world.servers())
            world.stop(sid);

        // Each round is an epoch of its own.
        std::uint64_t digest = 0;
        for (std::uint64_t rounds = 1 + rng.below(3); rounds > 0; --rounds) {
            commitWithoutServer1(world, 1 + rng.below(20));
            digest = world.node(2)->tree().digest();
            for (const Sid sid : {2, 3}) {
                if (seed % 2 == 0) world.stop(sid);
                world.kill(sid);
            }
        }

        zeroRandomSector(world.machine(2), rng);
        world.start(1);
        if (world.boot(2)) comeToServe(world, {1, 2});
        world.start(3);
        ASSERT_TRUE(comeToServe(world, {1, 3}));
        for (const Sid sid : world.servers())
            EXPECT_TRUE(!world.isUp(sid) || world.node(sid)->tree().digest() == digest) << "server " << sid;
    }
}

} // namespace
} // namespace zk::sim
