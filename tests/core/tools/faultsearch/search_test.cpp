#include "faultsearch/search.h"

#include "base/exit_status.h"
#include "faultsearch/coverage.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <random>

namespace zk::faultsearch {
namespace {

using namespace std::chrono_literals;

// Opens another session, and reads the result in it.
void checkResult(Recorder& recorder) {
    recorder.event({{}, {}, 1, trace::ClientConnected{8, ""}});
    recorder.requested({8, jute::OpCode::GetData, "/result"});
}

// Returns the run of a command that takes one second, and sets /a so many times. After a fault, it checks the
// result.
Run runWithWrites(const Trial& trial, std::size_t writes, int status = 0) {
    Recorder recorder(trial.selection, trial.injection, nullptr);
    recorder.event({{}, {}, 1, trace::SessionOpened{7, 30'000}});
    recorder.event({{}, {}, 1, trace::ClientConnected{7, ""}});
    while (writes-- > 0)
        recorder.completed(recorder.requested({7, jute::OpCode::SetData, "/a"}).ticket, jute::ErrorCode::Ok,
                           "/a");
    if (trial.injection) checkResult(recorder);
    return {status, 1s, {}, recorder.finish()};
}

Report searchExpiries(std::function<Result<Run>(const Trial&)> run, std::size_t maxRuns = SIZE_MAX) {
    Search search;
    search.selection.kinds = {Kind::Expire};
    search.maxRuns = maxRuns;
    search.run = std::move(run);
    return searchFaults(search);
}

TEST(FaultSearch, FaultsThatAreNotReachedOrNotRunDoNotPass) {
    const Report report =
        searchExpiries([](const Trial& trial) { return runWithWrites(trial, trial.injection ? 1 : 6); }, 3);
    EXPECT_EQ(report.count(Verdict::Passed), 1U);
    EXPECT_EQ(report.count(Verdict::NotReached), 2U);
    EXPECT_EQ(report.count(Verdict::NotRun), 3U);
    EXPECT_EQ(report.timeout, 63s);
}

TEST(FaultSearch, TheExampleOfAGroupIsAFailureThatRecurred) {
    std::vector<int> tried;
    const Report report = searchExpiries([&](const Trial& trial) {
        if (!trial.injection) return runWithWrites(trial, 4);
        tried.push_back(trial.injection->occurrence);
        return runWithWrites(trial, 3, tried.size() > 4 && tried.size() < 8 ? 0 : 1);
    });

    EXPECT_EQ(tried, (std::vector{1, 2, 3, 4, 1, 1, 2, 2}));
    EXPECT_EQ(report.outcomes.front().recurrences, 0);
    const auto endings = report.endings();
    ASSERT_EQ(endings.size(), 2U) << "the last run failed without its fault";
    const FailureGroup& group = endings.front().front();
    EXPECT_EQ(group.size(), 3U);
    EXPECT_EQ(group.front()->injection.occurrence, 2);
    EXPECT_EQ(std::pair(group.front()->recurrences, group.front()->repetitions), std::pair(1, 2));
}

TEST(FaultSearch, EachWayOfEndingHasItsOwnGroup) {
    // The first passes, the second hangs, and only the last is a mere connection error.
    const std::vector<std::string> endings{"",
                                           "",
                                           "AssertionError: 8 items left\n",
                                           "AssertionError: 7 items left\n",
                                           "kazoo.exceptions.ConnectionLoss\nthe count is wrong\n",
                                           "kazoo.exceptions.ConnectionLoss\n"};
    for (const unsigned seed : zk::test::SeedRange(30)) {
        std::mt19937 random(seed);
        std::vector<std::size_t> truth(12);
        std::ranges::generate(truth, [&] { return random() % endings.size(); });
        const auto run = [&](const Trial& trial) {
            const std::size_t ending = trial.injection ? truth[trial.injection->occurrence - 1] : 0;
            faultsearch::Run made = runWithWrites(trial, truth.size(), ending == 0 ? 0 : 1);
            if (ending == 1) made.status.reset();
            made.output =
                "12:00:" + std::to_string(random() % 60) + " ConnectionLoss, retrying\n" + endings[ending];
            return made;
        };

        const Report report = searchExpiries(run);
        std::set<std::size_t> failing(truth.begin(), truth.end());
        failing.erase(0);
        EXPECT_EQ(std::ssize(truth) - std::ranges::count(truth, 0U), report.count(Verdict::Failed));

        std::vector<std::size_t> shown;
        for (const EndingGroup& group : report.endings()) {
            shown.push_back(truth[group.front().front()->injection.occurrence - 1]);
            for (const Outcome* const each : group.front())
                EXPECT_EQ(truth[each->injection.occurrence - 1], shown.back());
        }
        ASSERT_EQ(std::set(shown.begin(), shown.end()), failing);
        EXPECT_EQ(shown.size(), failing.size());
        EXPECT_EQ(shown.front() == 1, failing.contains(1));
        EXPECT_EQ(shown.back() == 5, failing.contains(5));
    }
}

// The command polls a varying number of times, and then sends the same request twice more.
TEST(FaultSearch, AFaultThatHitAnotherOccurrenceDoesNotPass) {
    for (const unsigned seed : zk::test::SeedRange(50)) {
        std::mt19937 random(seed);
        const bool varies = seed % 5 != 0;
        int plannedPolls = 0;
        std::map<int, bool> hitAnother;
        const Report report = searchExpiries([&](const Trial& trial) {
            const int polls = varies ? 1 + static_cast<int>(random() % 3) : 2;
            Recorder recorder(trial.selection, trial.injection, nullptr);
            recorder.event({{}, {}, 1, trace::ClientConnected{7, ""}});
            for (int request = 0; request < polls + 2; ++request)
                recorder.completed(recorder.requested({7, jute::OpCode::Exists, "/flag"}).ticket,
                                   request < polls ? jute::ErrorCode::NoNode : jute::ErrorCode::Ok, "/flag");

            if (trial.injection) checkResult(recorder);
            if (!trial.injection) plannedPolls = polls;
            const int occurrence = trial.injection ? trial.injection->occurrence : 0;
            hitAnother[occurrence] = polls != plannedPolls && occurrence > std::min(polls, plannedPolls);
            return faultsearch::Run{0, 1s, {}, recorder.finish()};
        });

        for (const Outcome& outcome : report.outcomes) {
            const bool hasPassed = outcome.verdict == Verdict::Passed;
            EXPECT_FALSE(hasPassed && hitAnother[outcome.injection.occurrence]) << idOf(outcome.injection);
            EXPECT_TRUE(hasPassed || varies) << "a run that never varies needs no warning";
        }
    }
}

enum class Reaction { Checks, GivesUp, Fails };

// Returns the run of a command that sets /a so many times, and reacts to a fault in this way. Its library
// also sends requests of its own, and some that it had queued before the fault.
Run runWithReaction(const Trial& trial, int writes, Reaction reaction, std::mt19937& random) {
    Recorder recorder(trial.selection, trial.injection, nullptr);
    recorder.event({{}, {}, 1, trace::ClientConnected{7, ""}});
    for (int write = trial.injection ? trial.injection->occurrence : writes; write > 0; --write)
        recorder.requested({7, jute::OpCode::SetData, "/a"});
    if (!trial.injection) return {0, 1s, {}, recorder.finish()};

    if (random() % 2 == 0) recorder.requested({7, jute::OpCode::GetData, "/queued"});
    const SessionId session = trial.injection->kind == Kind::Expire || random() % 2 == 0 ? 8 : 7;
    recorder.event({{}, {}, 1, trace::ClientConnected{session, ""}});
    if (random() % 2 == 0) recorder.requested({session, jute::OpCode::SetWatches, ""});
    if (random() % 2 == 0) recorder.requested({session, jute::OpCode::GetData, "/zookeeper/config"});
    if (reaction == Reaction::Checks) recorder.requested({session, jute::OpCode::GetData, "/a"});
    if (random() % 2 == 0) recorder.requested({session, jute::OpCode::CloseSession, ""});
    return {reaction == Reaction::Fails ? 1 : 0, 1s, {}, recorder.finish()};
}

TEST(FaultSearch, TheStatusIsZeroOnlyIfEveryRunHasCheckedItsResult) {
    for (const unsigned seed : zk::test::SeedRange(200)) {
        std::mt19937 random(seed);
        const int writes = 1 + static_cast<int>(random() % 3);
        std::map<std::string, Reaction> reactions;
        Search search;
        search.run = [&](const Trial& trial) {
            const auto drawn = random() % 6 == 0 ? static_cast<Reaction>(random() % 3) : Reaction::Checks;
            const std::string id = trial.injection ? idOf(*trial.injection) : "";
            return runWithReaction(trial, writes, reactions.emplace(id, drawn).first->second, random);
        };
        const Report report = searchFaults(search);
        ASSERT_EQ(std::ssize(report.outcomes), 3 * writes);

        int status = kStatusOk;
        for (const Outcome& outcome : report.outcomes) {
            const Injection& fault = outcome.injection;
            const Reaction reaction = reactions.at(idOf(fault));
            const bool hasAllResponses = fault.kind == Kind::Expire && fault.occurrence == writes;
            Verdict expected = Verdict::Passed;
            if (reaction == Reaction::Fails) {
                expected = Verdict::Failed;
                status = kStatusFailed;
            } else if (reaction == Reaction::GivesUp && !hasAllResponses) {
                expected = Verdict::Unchecked;
                if (status == kStatusOk) status = kStatusCannotTell;
            }
            EXPECT_EQ(outcome.verdict, expected) << idOf(fault);
            EXPECT_EQ(repeatFault(search, fault).outcomes.front().verdict, expected) << idOf(fault);
        }
        EXPECT_EQ(exitStatus(coverageOf(report), kStatusFailed), status);
    }
}

TEST(FaultSearch, AMissedFaultMakesTheSearchIncompleteUnlessASimilarOneWasReached) {
    const Report polled =
        searchExpiries([](const Trial& trial) { return runWithWrites(trial, trial.injection ? 1 : 3); });
    EXPECT_EQ(exitStatus(coverageOf(polled), kStatusFailed), kStatusOk);

    Report missed = polled;
    missed.outcomes.back().injection.pattern = "/other";
    EXPECT_EQ(exitStatus(coverageOf(missed), kStatusFailed), kStatusCannotTell);
}

TEST(FaultSearch, StopsIfEitherRunWithoutFaultsFails) {
    for (const int failing : {1, 2}) {
        int runs = 0;
        const Report report = searchExpiries(
            [&](const Trial& trial) { return runWithWrites(trial, 1, ++runs == failing ? 1 : 0); });
        EXPECT_EQ(runs, failing);
        EXPECT_TRUE(report.outcomes.empty());
    }
}

TEST(FaultSearch, AnInterruptedRepetitionKeepsTheFailure) {
    int runs = 0;
    const Report report = searchExpiries([&](const Trial& trial) -> Result<faultsearch::Run> {
        if (++runs > 4) return Error{make_error_code(boost::system::errc::operation_canceled), {}};
        return runWithWrites(trial, 2, trial.injection ? 1 : 0);
    });

    EXPECT_TRUE(report.wasInterrupted());
    EXPECT_EQ(report.count(Verdict::Failed), 2U);
    EXPECT_EQ(report.outcomes.front().repetitions, 0);
}

TEST(FaultSearch, RecordingsAreLimited) {
    Trial trial;
    const Recording whole = runWithWrites(trial, kRecordedRequestLimit + 1).recording;
    EXPECT_EQ(whole.history.size(), kRecordedRequestLimit);
    EXPECT_EQ(whole.requests, kRecordedRequestLimit + 1);

    trial.injection = parseInjection("lose-reply:1:setData:/a:50").value();
    const Recording faulted = runWithWrites(trial, kRecordedRequestLimit + 100).recording;
    EXPECT_EQ(faulted.history.size(), 1 + 50 + kRecordedRequestLimit + 1);
    const History around = faulted.excerpt();
    ASSERT_EQ(around.size(), kStepsBeforeFault + kStepsPerClient + 2);
    EXPECT_TRUE(around[kStepsBeforeFault].fault);
    EXPECT_EQ(around.back().type, Step::Type::Omitted);
}

} // namespace
} // namespace zk::faultsearch
