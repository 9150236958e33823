// Tests that a single check, which polls three times in two seconds, notices syncs that take longer than
// that.
#include "health/responses.h"
#include "health/tracker.h"
#include "modelled_ensemble.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <cmath>
#include <random>

namespace zk::health {
namespace {

// A server that syncs without a pause, polled once per second.
struct SyncingServer {
    State state = State::Following;
    double syncSeconds = 0.002;
    double phase = 0; // The first poll comes this far into a sync, from 0 to 1.
    int writesPerSecond = 5;
    bool syncs = true;
    std::optional<double> writeAgeMs = {}; // Only Vivarium reports it.

    // Returns the severity of the finding slow-disk after that many polls, or nothing.
    std::optional<Severity> severityAfter(int polls) const {
        const client::Address address{"zk1", 2181};
        Tracker tracker(std::chrono::seconds(1), kDefaultPacketLimit);
        tracker.setMembership({{{address, 1}}, 3});
        for (int second = 0; second < polls; ++second)
            tracker.addSample(address, sampleAt(second));

        for (const Finding& finding : tracker.report({}, {}).findings)
            if (finding.id == "slow-disk") return finding.severity;
        return std::nullopt;
    }

    Sample sampleAt(int second) const {
        Sample sample;
        sample.at = Instant() + std::chrono::seconds(100 + second);
        sample.time = {(100 + second) * 1000};
        sample.state = state;
        sample.zxid = Zxid(1, static_cast<std::uint32_t>(1000 + second * writesPerSecond));

        const double completed = writesPerSecond > 0 ? std::floor(phase + second / syncSeconds) : 0;
        sample.metrics["watch_count"] = 0;
        if (writeAgeMs) sample.metrics["disk_write_age_ms"] = *writeAgeMs;
        sample.metrics["cnt_fsynctime"] = syncs ? 50 + completed : 0;
        sample.metrics["sum_fsynctime"] = syncs ? 100 + completed * syncSeconds * 1000 : 0;
        return sample;
    }
};

TEST(SlowDisk, IsFoundWhateverTheLengthAndPhaseOfItsSyncs) {
    for (const unsigned seed : test::SeedRange(300)) {
        std::mt19937 random(seed);
        SyncingServer server;
        server.syncSeconds = 0.3 * std::pow(1000, static_cast<double>(random() % 1000) / 1000);
        server.phase = static_cast<double>(random() % 1000) / 1000;
        EXPECT_TRUE(server.severityAfter(3 + static_cast<int>(random() % 10))) << server.syncSeconds << " s";
    }
}

TEST(SlowDisk, AServerThatDoesNotNeedToSyncIsNotSlow) {
    EXPECT_FALSE(SyncingServer{}.severityAfter(10));
    EXPECT_FALSE(SyncingServer{.writesPerSecond = 0}.severityAfter(10));
    EXPECT_FALSE(SyncingServer{.syncs = false}.severityAfter(10)) << "forceSync=no";
    EXPECT_FALSE((SyncingServer{.state = State::Observing, .syncSeconds = 1e9}.severityAfter(10)));
}

TEST(SlowDisk, AnIdleDiskIsNotSlowWhileCommitsArriveLate) {
    EXPECT_FALSE((SyncingServer{.syncSeconds = 1e9, .writeAgeMs = 0}.severityAfter(3)));
    EXPECT_TRUE((SyncingServer{.syncSeconds = 1e9, .writeAgeMs = 1900}.severityAfter(3)));
}

TEST(SlowDisk, AWriteInProgressIsFoundOnAnIdleEnsemble) {
    EXPECT_FALSE((SyncingServer{.writesPerSecond = 0, .writeAgeMs = 300}.severityAfter(3)));
    EXPECT_TRUE((SyncingServer{.writesPerSecond = 0, .writeAgeMs = 1900}.severityAfter(3)));
}

// Updates a server's metrics as Apache's SyncRequestProcessor does.
struct ApacheLog {
    decltype(Sample::metrics)& metrics;

    explicit ApacheLog(ModelledEnsemble::Server& server) : metrics(server.metrics) {
        metrics["unrecoverable_error_count"] = 0;
        write();
    }

    void enqueue() { ++metrics["sync_processor_request_queued"]; }
    void countError() { ++metrics["unrecoverable_error_count"]; }

    void beginFlush() {
        enqueue();
        ++metrics["cnt_sync_processor_batch_size"];
    }

    void completeFlush(double ms) {
        ++metrics["cnt_sync_processor_queue_flush_time_ms"];
        ++metrics["cnt_sync_processor_queue_and_flush_time_ms"];
        ++metrics["cnt_fsynctime"];
        metrics["sum_fsynctime"] += ms;
    }

    void write() {
        beginFlush();
        completeFlush(2);
    }

    // Adds up to three incidents from which the server has recovered. Returns true if one counted an error.
    bool addPastIncidents(std::mt19937& random) {
        for (auto left = random() % 4; left > 0; --left) {
            const auto incident = random() % 3;
            if (incident == 0) beginFlush(); // The flush fails on a full disk.
            if (incident != 0) enqueue();    // The server leaves its quorum, and discards the transaction.
            if (incident != 2) countError();
        }
        return metrics["unrecoverable_error_count"] > 0;
    }
};

// The monitor's own session may be the only write, and may precede its first poll or follow it.
TEST(SlowDisk, ASingleCheckReportsAQuietApacheServerOnlyIfItsLogIsHung) {
    for (const unsigned seed : test::SeedRange(300)) {
        std::mt19937 random(seed);
        ModelledEnsemble model;
        model.servers.emplace_back().state = State::Observing;
        model.monitor({0, 1, 2, 3}, 3);
        ApacheLog log(model.servers[random() % 4]);
        const bool hasCountedError = log.addPastIncidents(random);
        const bool isHung = random() % 2 == 0;

        const int pollsBeforeWrite = static_cast<int>(random() % 2);
        model.poll(pollsBeforeWrite);
        log.beginFlush();
        if (!isHung) log.completeFlush(2);
        model.poll(3 - pollsBeforeWrite);

        // A flush that began before the first poll may be the one that failed, until another write waits.
        if (isHung && hasCountedError && pollsBeforeWrite == 0) {
            log.enqueue();
            model.poll(2);
        }
        EXPECT_EQ(model.finding("slow-disk") != nullptr, isHung);
    }
}

TEST(SlowDisk, HasRecoveredOnlyAfterAFastSync) {
    for (const unsigned seed : test::SeedRange(60)) {
        std::mt19937 random(seed);
        ModelledEnsemble model;
        ApacheLog log(model.servers[random() % 3]);
        log.addPastIncidents(random);
        model.poll();

        // Each sync takes several polls, and the next one begins at once.
        const auto pollsPerSync = 1 + random() % 20;
        log.beginFlush();
        for (int sync = 0; sync < 3; ++sync) {
            log.completeFlush(static_cast<double>(pollsPerSync) * 5000);
            log.beginFlush();
            for (unsigned poll = 0; poll < pollsPerSync; ++poll) {
                model.poll();
                ASSERT_TRUE(model.finding("slow-disk") && !model.finding("slow-disk")->clearing);
            }
        }

        log.completeFlush(5000);
        const bool hasFastSync = random() % 2 == 0;
        model.poll(5);
        if (hasFastSync) log.write();
        model.poll(hasFastSync ? 5 : 70);
        EXPECT_EQ(model.finding("slow-disk"), nullptr);
        EXPECT_EQ(model.eventTexts(Event::Kind::FindingCleared).size(), hasFastSync ? 1U : 0U);
    }
}

TEST(SlowDisk, AStallAmongFastSyncsIsFoundAndReportedAsMeasured) {
    for (const unsigned seed : test::SeedRange(100)) {
        std::mt19937 random(seed);
        ModelledEnsemble model;
        auto& metrics = model.servers[0].metrics;
        const auto fastSyncs = static_cast<int>(1 + random() % 100);
        const auto stallMs = static_cast<int>(1500 + random() % 8000);
        const bool isLongest = random() % 2 == 0;
        metrics["max_fsynctime"] = isLongest ? 20 : 40'000;
        model.eachRound = [&] {
            metrics["cnt_fsynctime"] += fastSyncs;
            metrics["sum_fsynctime"] += 2 * fastSyncs;
        };
        model.poll(5);
        ASSERT_EQ(model.finding("slow-disk"), nullptr);

        ++metrics["cnt_fsynctime"];
        metrics["sum_fsynctime"] += stallMs;
        if (isLongest) metrics["max_fsynctime"] = stallMs;
        model.poll();

        const std::string longest = "A recent fsync took " + std::to_string(stallMs) + " ms there.";
        const std::string total = "Between two recent polls, " + std::to_string(fastSyncs + 1) +
                                  " fsyncs completed there, taking " +
                                  std::to_string(stallMs + 2 * fastSyncs) + " ms in total.";
        ASSERT_NE(model.finding("slow-disk"), nullptr);
        EXPECT_EQ(model.finding("slow-disk")->evidence.english(), isLongest ? longest : total);
    }
}

TEST(SlowDisk, ADiskThatSyncsWithoutPauseHasNotStalled) {
    for (const double syncMs : {1, 4, 15, 60}) {
        ModelledEnsemble model;
        auto& metrics = model.servers[0].metrics;
        metrics["max_fsynctime"] = 40'000;
        model.eachRound = [&] {
            metrics["cnt_fsynctime"] += 5000 / syncMs;
            metrics["sum_fsynctime"] += 5000;
        };

        model.poll(10);
        EXPECT_EQ(model.finding("slow-disk"), nullptr) << syncMs;
    }
}

TEST(SlowDisk, ABusyLogThatAdvancesWithoutFsyncIsNotHung) {
    ModelledEnsemble model;
    auto& metrics = model.servers[0].metrics;
    metrics["cnt_sync_processor_batch_size"] = 1;
    model.eachRound = [&] {
        metrics["cnt_sync_processor_batch_size"] += 1000;
        metrics["cnt_sync_processor_queue_flush_time_ms"] += 1000;
    };

    model.poll(3);
    EXPECT_EQ(model.finding("slow-disk"), nullptr);
}

TEST(StuckDisk, AQuorumExistsOnlyIfAMajorityCanWrite) {
    for (const unsigned seed : test::SeedRange(60)) {
        std::mt19937 random(seed);
        ModelledEnsemble model;
        int writers = 0;
        for (ModelledEnsemble::Server& server : model.servers) {
            const auto fault = random() % 4;
            if (fault == 0 && &server == &model.servers.front())
                server.state = State::Down;
            else if (fault <= 1)
                server.metrics.insert({{"disk_write_age_ms", 45'000}, {"disk_write_stuck", 1}});
            else
                ++writers;
        }
        EXPECT_EQ(model.poll(3).quorum.exists, writers >= 2) << model.report.quorum.summary;
    }
}

TEST(StuckDisk, ItsVoterDoesNotCountTowardsTheTolerance) {
    for (std::size_t stuck = 0; stuck < 3; ++stuck) {
        ModelledEnsemble ensemble;
        ASSERT_EQ(ensemble.poll(3).quorum.tolerated, 1U);
        ensemble.servers[stuck].metrics.insert({{"disk_write_age_ms", 45'000}, {"disk_write_stuck", 1}});

        EXPECT_EQ(ensemble.poll().quorum.tolerated, 0U);
        ASSERT_NE(ensemble.finding("slow-disk"), nullptr);
        EXPECT_EQ(ensemble.finding("slow-disk")->member, ModelledEnsemble::address(stuck));

        ensemble.servers[stuck].metrics["disk_write_stuck"] = 0;
        EXPECT_EQ(ensemble.poll().quorum.tolerated, 1U);
    }
}

TEST(StuckDisk, AFollowerThatIsBehindIsNotLooking) {
    const std::string usual = std::string(admin::kNotServing) + "\n";
    Sample sample;
    parseWordResponse(Topic::Status, usual, sample);
    parseNotServingReason(usual, sample);
    EXPECT_EQ(sample.state, State::NotServing);

    parseNotServingReason(usual + "zk_not_serving_reason\tfollower_behind\n", sample);
    EXPECT_EQ(sample.state, State::Following);

    parseNotServingReason(R"({"not_serving_reason": "observer_behind", "disk_write_stuck": 1})", sample);
    EXPECT_EQ(sample.state, State::Observing);
    EXPECT_EQ(sample.metric("disk_write_stuck"), 1.0);
}

} // namespace
} // namespace zk::health
