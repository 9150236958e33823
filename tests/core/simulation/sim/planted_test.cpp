// Each promise has bugs that are put in on purpose, through the ports of a World, and its checker catches
// them. Without them it is silent: seeds_test.cpp.
#include "base/assert.h"
#include "base/bytes.h"
#include "election/election.h"
#include "sim/checkers.h"
#include "sim/run.h"
#include "tests/core/simulation/sim/front_disk.h"
#include "tests/core/simulation/sim/tampering.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <ostream>

namespace zk::sim {

namespace {

using jute::OpCode;

struct Bug {
    std::string_view name, promise; // that it breaks
    void (*plant)(RunOptions& options);
};

std::ostream& operator<<(std::ostream& out, const Bug& bug) {
    return out << bug.name;
}

constexpr std::uint64_t kTries = 48; // in one of which it must show

// --- Bugs of a disk ---

struct Unsynced : FrontFile {
    using FrontFile::FrontFile;
    Result<void> sync() override { return {}; }
};

// The log is durable only by chance.
struct LyingDisk : FrontDisk {
    using FrontDisk::FrontDisk;
    std::unique_ptr<storage::File> inFront(const std::string& path,
                                           std::unique_ptr<storage::File> file) override {
        if (path.find("/log.") == std::string::npos && !path.ends_with("/lastSynced")) return file;
        return std::make_unique<Unsynced>(std::move(file));
    }
};

void lieAboutSyncs(RunOptions& options) {
    options.shape = [](WorldOptions& world) {
        world.losesUnsynced = true;
        world.disk = [](Sid, storage::Disk& disk) { return std::make_unique<LyingDisk>(disk); };
    };
}

struct NeverShrinkingFile : FrontFile {
    using FrontFile::FrontFile;
    Result<void> truncate(std::uint64_t bytes) override {
        const auto current = size();
        return current && bytes < *current ? Result<void>() : FrontFile::truncate(bytes);
    }
};
struct NeverShrinkingDisk : FrontDisk {
    using FrontDisk::FrontDisk;
    std::unique_ptr<storage::File> inFront(const std::string&, std::unique_ptr<storage::File> file) override {
        return std::make_unique<NeverShrinkingFile>(std::move(file));
    }
};

// A TRUNC leaves the discarded transactions in the log.
void keepTruncatedEntries(RunOptions& options) {
    options.shape = [](WorldOptions& world) {
        world.disk = [](Sid, storage::Disk& disk) { return std::make_unique<NeverShrinkingDisk>(disk); };
    };
}

struct BrokenFile : FrontFile {
    using FrontFile::FrontFile;
    Result<void> write(std::uint64_t, std::string_view) override { throw BrokenPromise("the log is broken"); }
};
struct BrokenLogDisk : FrontDisk {
    using FrontDisk::FrontDisk;
    std::unique_ptr<storage::File> inFront(const std::string& path,
                                           std::unique_ptr<storage::File> file) override {
        if (path.find("/log.") == std::string::npos) return file;
        return std::make_unique<BrokenFile>(std::move(file));
    }
};

void breakAPromise(RunOptions& options) {
    options.shape = [](WorldOptions& world) {
        world.disk = [](Sid, storage::Disk& disk) { return std::make_unique<BrokenLogDisk>(disk); };
    };
}

// --- Bugs between the servers ---

void changeProposals(RunOptions& options) {
    options.prepare = [](World& world) {
        world.network().tamperWith([rng = Rng(1)](Sid, Sid, std::string& bytes) mutable {
            const auto at = bytes.find("value-");
            if (at != std::string::npos && rng.chance(0.1)) bytes[at] = 'V';
        });
    };
}

// Server 1 believes that it is the only voter.
void countOneVoter(RunOptions& options) {
    options.shape = [](WorldOptions& world) {
        world.configure = [](config::ServerConfig& config) {
            if (config.self != 1) return;
            for (auto& [sid, server] : config.servers)
                if (sid != 1) server.role = config::Role::Observer;
        };
    };
}

// Server 2 takes every vote for one for itself.
void countEveryVote(RunOptions& options) {
    options.prepare = [](World& world) {
        world.network().tamperWithElection([](Sid, Sid to, std::string& bytes) {
            if (to != 2) return;
            auto notification = election::decodeNotification(bytes);
            if (!notification) return;
            notification->vote.leader = to;
            bytes = election::encode(*notification);
        });
    };
}

void spoilVotes(RunOptions& options) {
    options.prepare = [](World& world) {
        world.network().tamperWithElection([](Sid, Sid, std::string& bytes) { bytes.resize(3); });
    };
}

// --- Bugs in reconfiguration ---

// Makes every seed reconfigure, and not only a quarter of them.
template <config::PlantedBug Planted>
void reconfigureWith(RunOptions& options) {
    options.shape = [](WorldOptions& world) {
        world.servers = 3;
        world.observers = world.spares = 0;
        world.joiners = 2;
        world.readOnlyMode = false;
        world.configure = [](config::ServerConfig& config) { config.plantedBug = Planted; };
    };
}

// Server 2 receives a different client port for server 1 from the one that the leader sent.
void changeProposedMembers(RunOptions& options) {
    options.prepare = [](World& world) {
        world.network().tamperWith([](Sid, Sid to, std::string& bytes) {
            if (const auto at = bytes.find(":2181"); to == 2 && at != std::string::npos) bytes[at + 1] = '9';
        });
    };
}

// --- Bugs between a server and its clients ---

// Has the frames of each turn changed that go this way.
void tamper(RunOptions& options, World::Way way, std::function<void(Frames&)> change) {
    options.prepare = [way, change = std::move(change)](World& world) {
        tamperWithFrames(world, way, change);
    };
}

// Now and then a server gives an answer that it has given before.
void answerFromACache(RunOptions& options) {
    tamper(options, World::Way::ToClient, [old = std::string(), count = 0](Frames& frames) mutable {
        constexpr std::size_t xid = 4;
        for (std::string& frame : frames) {
            if (xidOf(frame) <= 0 || frame.find("value-") == std::string::npos) continue;
            if (old.empty()) old = frame.substr(xid);
            if (++count % 20 == 0) frame.replace(xid, std::string::npos, old);
        }
    });
}

void holdWatchesBack(RunOptions& options) {
    tamper(options, World::Way::ToClient, [](Frames& frames) {
        std::stable_partition(frames.begin(), frames.end(), [](const std::string& frame) {
            return xidOf(frame) != jute::kXidNotification;
        });
    });
}

void loseWatches(RunOptions& options) {
    tamper(options, World::Way::ToClient, [](Frames& frames) {
        std::erase_if(frames,
                      [](const std::string& frame) { return xidOf(frame) == jute::kXidNotification; });
    });
}

// The server takes up a client's second request before the first.
void swapRequests(RunOptions& options) {
    tamper(options, World::Way::ToServer, [](Frames& frames) {
        if (frames.size() < 2 || xidOf(frames[0]) <= 0 || asks(frames[1], OpCode::CloseSession)) return;
        const std::string first = frames[0].substr(0, 4), second = frames[1].substr(0, 4);
        std::swap(frames[0], frames[1]);
        frames[0].replace(0, 4, first);
        frames[1].replace(0, 4, second);
    });
}

void swapAnswers(RunOptions& options) {
    tamper(options, World::Way::ToClient, [](Frames& frames) {
        if (frames.size() >= 2 && xidOf(frames[0]) > 0 && xidOf(frames[1]) > 0)
            std::swap(frames[0], frames[1]);
    });
}

void forgetThatItIsEphemeral(RunOptions& options) {
    tamper(options, World::Way::ToServer, [](Frames& frames) {
        for (std::string& frame : frames)
            if (asks(frame, OpCode::Create) &&
                numberAt(frame, frame.size() - 4) == static_cast<std::int32_t>(jute::CreateMode::Ephemeral))
                storeBigEndian(frame.data() + frame.size() - 4, std::int32_t{0});
    });
}

// An ACL that is set gives the right to read, and no other.
void setPoorAcls(RunOptions& options) {
    tamper(options, World::Way::ToServer, [](Frames& frames) {
        for (std::string& frame : frames)
            if (const auto perms = frame.find(std::string("\0\0\0\x1f", 4));
                asks(frame, OpCode::SetAcl) && perms != std::string::npos)
                frame[perms + 3] = static_cast<char>(jute::kPermRead);
    });
}

void acknowledgeWhatIsRefused(RunOptions& options) {
    tamper(options, World::Way::ToClient, [](Frames& frames) {
        constexpr std::size_t error = 12;
        for (std::string& frame : frames)
            if (xidOf(frame) > 0 &&
                numberAt(frame, error) == static_cast<std::int32_t>(jute::ErrorCode::NotReadOnly))
                storeBigEndian(frame.data() + error, std::int32_t{0});
    });
}

// --- Bugs in back-pressure ---

// The servers keep their default limit, although the run has set a tiny one.
template <std::size_t config::BufferLimits::* Limit>
void ignoreLimit(RunOptions& options) {
    options.seed = 13 * options.seed + 6; // These seeds have tiny limits.
    options.shape = [](WorldOptions& world) {
        world.configure = [](config::ServerConfig& config) {
            config.buffers.*Limit = config::BufferLimits().*Limit;
        };
    };
}

void disconnectSlowReaders(RunOptions& options) {
    options.seed = 13 * options.seed + 6;
    options.shape = [](WorldOptions& world) { world.buffers.clientUnread = world.buffers.clientOutput; };
}

constexpr std::string_view kWithinLimits = "queues stay within their limits";

constexpr Bug kBugs[] = {
    {"LieAboutSyncs", "acknowledged writes are never lost", lieAboutSyncs},
    {"BreakAPromise", "servers never fail on their own", breakAPromise},
    {"ChangeProposals", "all servers commit the same transactions", changeProposals},
    {"ChangeData", "servers at the same zxid have the same tree", changeProposals},
    {"KeepTruncatedEntries", "servers at the same zxid have the same tree", keepTruncatedEntries},
    {"CountOneVoter", "one leader per epoch", countOneVoter},
    {"CountEveryVote", "every leader has a quorum", countEveryVote},
    {"OldQuorumOnly", "every commit has a quorum", reconfigureWith<config::PlantedBug::OldQuorumOnly>},
    {"NewQuorumOnly", "every commit has a quorum", reconfigureWith<config::PlantedBug::NewQuorumOnly>},
    {"OldQuorumAfterCommit", "every commit has a quorum",
     reconfigureWith<config::PlantedBug::OldQuorumAfterCommit>},
    {"RemovedLeaderStays", "every commit has a quorum",
     reconfigureWith<config::PlantedBug::RemovedLeaderStays>},
    {"ElectionIgnoresPending", "every leader has a quorum",
     reconfigureWith<config::PlantedBug::ElectionIgnoresPending>},
    {"RestartForgetsPending", "every leader has a quorum",
     reconfigureWith<config::PlantedBug::RestartForgetsPending>},
    {"ChangeProposedMembers", "reconfigurations take effect on all servers", changeProposedMembers},
    {"SpoilVotes", "the ensemble recovers after faults", spoilVotes},
    {"AnswerFromACache", "reads never go back in time", answerFromACache},
    {"HoldWatchesBack", "watch events arrive before the changed data", holdWatchesBack},
    {"LoseWatches", "watch events arrive before the changed data", loseWatches},
    {"SwapRequests", "a session's requests are processed in order", swapRequests},
    {"SwapAnswers", "a session's requests are processed in order", swapAnswers},
    {"ForgetThatItIsEphemeral", "ephemeral znodes last as long as their session", forgetThatItIsEphemeral},
    {"SetPoorAcls", "valid requests are not rejected", setPoorAcls},
    {"AcknowledgeWhatIsRefused", "read-only servers never write", acknowledgeWhatIsRefused},
    {"UnlimitedRequests", kWithinLimits, ignoreLimit<&config::BufferLimits::clientRequests>},
    {"UnlimitedClientOutput", kWithinLimits, ignoreLimit<&config::BufferLimits::clientOutput>},
    {"UnlimitedWrites", kWithinLimits, ignoreLimit<&config::BufferLimits::writes>},
    {"UnlimitedCommittedLog", kWithinLimits, ignoreLimit<&config::BufferLimits::committedLog>},
    {"UnlimitedLearnerOutput", kWithinLimits, ignoreLimit<&config::BufferLimits::learnerOutput>},
    {"UnlimitedLearnerQueue", kWithinLimits, ignoreLimit<&config::BufferLimits::learnerQueue>},
    {"DisconnectSlowReaders", "load alone causes no outage", disconnectSlowReaders},
};

class Planted : public testing::TestWithParam<Bug> {};

TEST_P(Planted, IsCaught) {
    const Bug& bug = GetParam();
    std::string others;
    for (std::uint64_t seed = 1; seed <= kTries; ++seed) {
        RunOptions options;
        options.seed = seed;
        options.scenario = Scenario();
        bug.plant(options);
        for (const std::string& violation : run(options).violations) {
            if (violation.starts_with(bug.promise)) return;
            others += "\n  seed " + std::to_string(seed) + ": " + violation;
        }
    }
    FAIL() << "in " << kTries << " seeds nobody says \"" << bug.promise << "\"; what is said:" << others;
}

INSTANTIATE_TEST_SUITE_P(Bugs, Planted, testing::ValuesIn(kBugs),
                         [](const auto& bug) { return std::string(bug.param.name); });

// So it is the bug that is caught, and not the way on which it comes.
TEST(Ports, BreakNothingByThemselves) {
    for (const World::Way way : {World::Way::ToServer, World::Way::ToClient})
        for (std::uint64_t seed = 1; seed <= 8; ++seed) { // an ensemble of each shape
            RunOptions options;
            options.seed = seed;
            options.scenario = Scenario();
            options.shape = [](WorldOptions& world) {
                world.losesUnsynced = true;
                world.disk = [](Sid, storage::Disk& disk) { return std::make_unique<FrontDisk>(disk); };
            };
            tamper(options, way, [](Frames&) {});
            EXPECT_EQ(run(options).violations, Violations()) << "seed " << seed;
        }
}

TEST(Promises, EachIsBrokenByABug) {
    for (const Promise& promise : promises())
        EXPECT_TRUE(std::ranges::any_of(kBugs, [&](const Bug& bug) { return bug.promise == promise.name; }))
            << promise.name;
}

} // namespace

} // namespace zk::sim
