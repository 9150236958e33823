#include "ui/bridge/background_task.h"

#include "tests/ui/support/patience.h"

#include <gtest/gtest.h>

#include <QTest>

#include <atomic>
#include <thread>

namespace viv::test {
namespace {

zk::Result<int> runUntilCancelled(const zk::inspect::OnProgress& report) {
    while (report({zk::Sentence::data("working"), 1, 2}))
        std::this_thread::yield();
    return 1;
}

TEST(BackgroundTasks, NewWorkCancelsTheEarlierWorkAndWaitsForIt) {
    BackgroundTask task;
    std::vector<int> results;
    const auto keep = [&results](const zk::Result<int>& result) { results.push_back(*result); };
    const auto ended = std::make_shared<std::atomic<bool>>(false);
    task.start(
        [ended](const zk::inspect::OnProgress& report) {
            auto result = runUntilCancelled(report);
            *ended = true;
            return result;
        },
        keep);
    ASSERT_TRUE(QTest::qWaitFor([&] { return task.progress()->total == 2; }, kPatienceMs));
    task.start([ended](const zk::inspect::OnProgress&) { return zk::Result<int>(*ended ? 2 : 3); }, keep);
    ASSERT_TRUE(QTest::qWaitFor([&] { return !task.isRunning(); }, kPatienceMs));
    EXPECT_EQ(results, std::vector{2});
}

TEST(BackgroundTasks, CancelledOrDestroyedTasksDeliverNothing) {
    const auto unexpected = [](const zk::Result<int>&) { ADD_FAILURE(); };
    BackgroundTask cancelled;
    cancelled.start(runUntilCancelled, unexpected);
    cancelled.cancel();
    EXPECT_FALSE(cancelled.isRunning());
    BackgroundTask().start(runUntilCancelled, unexpected);
    BackgroundTask::waitForAll();
    QCoreApplication::processEvents();
}

TEST(BackgroundTasks, OnlySmallInputsAreProcessedOnTheGuiThread) {
    QObject receiver;
    const std::thread::id gui = std::this_thread::get_id();
    std::vector<std::thread::id> workers;
    const auto work = [] { return std::this_thread::get_id(); };
    const auto keep = [&](std::thread::id worker) {
        EXPECT_EQ(std::this_thread::get_id(), gui);
        workers.push_back(worker);
    };
    BackgroundTask::run(BackgroundTask::kInlineBytes, &receiver, work, keep);
    BackgroundTask::run(&receiver, work, keep);
    EXPECT_EQ(workers, std::vector{gui});
    ASSERT_TRUE(QTest::qWaitFor([&] { return workers.size() == 2; }, kPatienceMs));
    EXPECT_NE(workers.back(), gui);
}

TEST(BackgroundTasks, WorkFinishesWithoutItsReceiverButDeliversNothing) {
    auto receiver = std::make_unique<QObject>();
    std::atomic<int> runs = 0;
    BackgroundTask::run(receiver.get(), [&runs] { return ++runs; }, [](int) { ADD_FAILURE(); });
    receiver.reset();
    BackgroundTask::waitForAll();
    QCoreApplication::processEvents();
    EXPECT_EQ(runs, 1);
}

TEST(BackgroundTasks, AnExceptionBecomesAnError) {
    BackgroundTask task;
    std::string message;
    task.start(
        [](const zk::inspect::OnProgress&) -> zk::Result<void> { throw std::runtime_error("no memory"); },
        [&message](const zk::Result<void>& result) { message = result.error().message(); });
    ASSERT_TRUE(QTest::qWaitFor([&] { return !task.isRunning(); }, kPatienceMs));
    EXPECT_TRUE(message.ends_with("no memory")) << message;
}

} // namespace
} // namespace viv::test
