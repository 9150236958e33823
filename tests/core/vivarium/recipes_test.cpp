// The recipes, without faults and after a lost reply, a lost connection or an expired session.
#include "support.h"

namespace vivarium {
namespace {

using LibraryRecipes = TwoClients;
using MemberMap = std::map<std::string, std::string>;

template <class Call>
auto inBackground(Call call) {
    return std::async(std::launch::async, call);
}

template <class T>
bool becomes(const Watched<T>& watched, const std::type_identity_t<T>& wanted) {
    return watched.waitUntil([&](const T& value) { return value == wanted; }, kLongWait);
}

// Returns the code of the error that a recipe reports to its error callback.
template <class Recipe>
ErrorCode reportedError(Recipe& recipe) {
    const auto code = std::make_shared<std::promise<ErrorCode>>();
    auto reported = code->get_future();
    recipe.onError([code](const Error& error) { code->set_value(error.code()); });
    return reported.get();
}

TEST_F(LibraryRecipes, ALockHasOneHolderAndIsReleasedByItsDestructor) {
    auto first = std::make_unique<Lock>(ann, "/app/lock", LockMode::Exclusive, "ann");
    Lock second(bob, "/app/lock", LockMode::Exclusive, "bob");
    ASSERT_TRUE(first->tryAcquire(0ms));
    EXPECT_EQ(first->state(), LockState::Held);
    ZK_EXPECT_ERROR(first->acquire(), BadArguments);
    EXPECT_FALSE(second.tryAcquire(0ms));
    EXPECT_FALSE(second.tryAcquire(20ms));
    EXPECT_EQ(second.state(), LockState::Free);
    EXPECT_EQ(second.contenders(), Names{"ann"});

    auto acquired = inBackground([&] { return second.tryAcquire(std::chrono::milliseconds::max()); });
    ASSERT_TRUE(hasChildren(ann, "/app/lock", 2));
    EXPECT_EQ(first->contenders(), (Names{"ann", "bob"}));
    first.reset();
    EXPECT_TRUE(acquired.get());
}

TEST_F(LibraryRecipes, ReadersShareALockAndExcludeAWriter) {
    Lock one(ann, "/lock", LockMode::Shared), other(bob, "/lock", LockMode::Shared), writer(bob, "/lock");
    EXPECT_TRUE(one.tryAcquire(0ms) && other.tryAcquire(0ms));
    other.release();
    EXPECT_FALSE(writer.tryAcquire(0ms));
    one.release();
    EXPECT_TRUE(writer.tryAcquire(0ms));
    EXPECT_FALSE(one.tryAcquire(0ms));
}

TEST_F(LibraryRecipes, ALockLeavesNoOrphanAfterALostReply) {
    ann.create("/lock");
    Lock lock(ann, "/lock");
    zookeeper.loseReply(ann.sessionId());
    lock.acquire();
    EXPECT_EQ(bob.children("/lock").size(), 1U);
    zookeeper.loseReply(ann.sessionId());
    lock.release();
    EXPECT_TRUE(Lock(bob, "/lock").tryAcquire(0ms));
}

TEST_F(LibraryRecipes, ALockIsInDoubtWhileDisconnectedAndLostAfterExpiry) {
    std::vector<LockState> states;
    std::promise<void> lost;
    Lock lock(ann, "/lock"), next(bob, "/lock");
    lock.acquire();
    lock.onChange([&](LockState state) {
        states.push_back(state);
        if (state == LockState::Lost) lost.set_value();
    });
    zookeeper.disconnect(ann.sessionId());
    ann.exists("/");
    ASSERT_TRUE(lock.waitFor(LockState::Held, kLongWait));
    EXPECT_FALSE(next.tryAcquire(0ms));

    zookeeper.expire(ann.sessionId());
    EXPECT_TRUE(next.tryAcquire(0ms));
    lost.get_future().wait();
    states.resize(3);
    EXPECT_EQ(states, (std::vector{LockState::Held, LockState::InDoubt, LockState::Held}));
    ZK_EXPECT_ERROR(lock.acquire(), SessionExpired);
}

TEST_F(LibraryRecipes, TheNextParticipantLeadsAfterTheLeaderExpires) {
    ann.create("/election");
    zookeeper.loseReply(ann.sessionId());
    LeaderElection first(ann, "/election", "ann"), second(bob, "/election", "bob");
    EXPECT_TRUE(first.isLeader());
    EXPECT_FALSE(second.tryAwaitLeadership(10ms));
    EXPECT_EQ(second.participants(), (Names{"ann", "bob"}));
    zookeeper.expire(ann.sessionId());
    second.awaitLeadership();
    EXPECT_EQ(reportedError(first), ErrorCode::SessionExpired);
    EXPECT_FALSE(first.isLeader());
    ZK_EXPECT_ERROR(first.awaitLeadership(), SessionExpired);
}

TEST_F(LibraryRecipes, ALeaderStepsDownWhileItIsDisconnected) {
    std::promise<void> inDoubt;
    LeaderElection election(ann, "/election", "ann");
    election.onChange([&](bool isLeader) {
        if (isLeader) return;
        election.onChange({});
        inDoubt.set_value();
    });
    zookeeper.stop(1);
    inDoubt.get_future().wait();
    EXPECT_FALSE(election.isLeader());
    zookeeper.start(1);
    election.awaitLeadership();
}

TEST_F(LibraryRecipes, AQueueOrdersByPriorityAndLosesNothingToTimeouts) {
    Queue producer(ann, "/queue"), consumer(bob, "/queue");
    EXPECT_FALSE(consumer.tryTake(0ms));
    EXPECT_FALSE(consumer.tryTake(10ms));
    producer.put("second");
    const std::string name = producer.put("first", 0);
    ZK_EXPECT_ERROR(producer.put("", 1000), BadArguments);
    EXPECT_EQ(consumer.size(), 2U);
    EXPECT_EQ(consumer.tryTake(0ms).value().name, name);
    EXPECT_EQ(consumer.take().data, "second");

    [[maybe_unused]] const auto produced = inBackground([&] {
        for (int number = 0; number < 100; ++number)
            producer.put(std::to_string(number));
    });
    for (int number = 0; number < 100;)
        if (const auto entry = number % 2 == 0 ? consumer.tryTake(0ms) : consumer.take()) {
            ASSERT_EQ(entry->data, std::to_string(number++));
        }
}

TEST_F(LibraryRecipes, AQueueNeitherDuplicatesNorDropsAnEntryAfterALostReply) {
    ann.create("/queue");
    Queue queue(ann, "/queue");
    zookeeper.loseReply(ann.sessionId());
    ZK_EXPECT_ERROR(queue.put("job"), ConnectionLoss);
    EXPECT_EQ(queue.size(), 1U);
    zookeeper.loseReply(ann.sessionId());
    const QueueEntry entry = queue.tryTake(0ms).value();
    EXPECT_EQ(entry.data, "job");
    EXPECT_FALSE(entry.certain);

    auto waiting = inBackground([&] { return queue.take(); });
    zookeeper.expire(ann.sessionId());
    ZK_EXPECT_ERROR(waiting.get(), SessionExpired);
}

TEST_F(LibraryRecipes, ACounterAppliesEachAdditionOnce) {
    Counter one(ann, "/counter"), other(bob, "/counter");
    auto added = inBackground([&] {
        for (int count = 0; count < 20; ++count)
            other.add();
    });
    for (int count = 0; count < 20; ++count)
        one.add(2);
    added.get();
    EXPECT_FALSE(one.compareAndSet(59, 0));
    EXPECT_TRUE(one.compareAndSet(60, -1));
    zookeeper.loseReply(ann.sessionId());
    ZK_EXPECT_ERROR(one.add(5), ConnectionLoss);
    EXPECT_EQ(one.get(), 4);
    zookeeper.expire(ann.sessionId());
    ZK_EXPECT_ERROR(one.add(), SessionExpired);
    bob.set("/counter", "text");
    ZK_EXPECT_ERROR(other.get(), SystemError);
}

TEST_F(LibraryRecipes, ABarrierCanBeReusedImmediately) {
    const auto participate = [](Client& client) {
        DoubleBarrier barrier(client, "/barrier", 3);
        for (int round = 0; round < 30; ++round)
            if (!barrier.tryEnter(kLongWait) || !barrier.tryLeave(kLongWait)) return false;
        return true;
    };
    auto second = inBackground([&] { return participate(bob); });
    auto third = inBackground([&] { return participate(bob); });
    EXPECT_TRUE(participate(ann) && second.get() && third.get());
    EXPECT_EQ(ann.children("/barrier"), Names{});
}

TEST_F(LibraryRecipes, ABarrierSurvivesATimeoutALostReplyAndAnExpiredParticipant) {
    ann.create("/barrier");
    DoubleBarrier first(ann, "/barrier", 2), second(bob, "/barrier", 2);
    ZK_EXPECT_ERROR(first.leave(), BadArguments);
    EXPECT_FALSE(first.tryEnter(20ms));
    EXPECT_EQ(bob.children("/barrier"), Names{});
    zookeeper.loseReply(ann.sessionId());
    auto entered = inBackground([&] { first.enter(); });
    second.enter();
    auto left = inBackground([&] { second.leave(); });
    entered.get();
    ZK_EXPECT_ERROR(first.enter(), BadArguments);
    EXPECT_EQ(left.wait_for(20ms), std::future_status::timeout);
    zookeeper.expire(ann.sessionId());
    left.get();
    EXPECT_EQ(bob.children("/barrier"), Names{});
    ZK_EXPECT_ERROR(first.leave(), SessionExpired);
}

TEST_F(LibraryRecipes, AGroupFollowsItsMembers) {
    ann.create("/group");
    Group group(bob, "/group"), own(ann, "/group");
    EXPECT_EQ(group.get(), MemberMap{});
    zookeeper.loseReply(ann.sessionId());
    GroupMember member(ann, "/group", "ann", "1");
    EXPECT_EQ(bob.get(member.path()).data, "1");
    ZK_EXPECT_ERROR(GroupMember(bob, "/group", "ann", "", 20ms), OperationTimeout);
    zookeeper.loseReply(ann.sessionId());
    member.update("2");
    EXPECT_TRUE(becomes(own, {{"ann", "2"}}));
    (void)GroupMember(bob, "/group", "bob");
    EXPECT_FALSE(bob.exists("/group/bob"));

    zookeeper.expire(ann.sessionId());
    EXPECT_TRUE(becomes(group, {}));
    EXPECT_EQ(reportedError(member), ErrorCode::SessionExpired);
    EXPECT_EQ(reportedError(own), ErrorCode::SessionExpired);
    ZK_EXPECT_ERROR(member.update("3"), SessionExpired);
    ZK_EXPECT_ERROR(own.get(), SessionExpired);
}

TEST_F(LibraryRecipes, DiscoveryReturnsTheLiveInstancesInTurn) {
    const ServiceAddress first{"one.example", 80}, second{"::1", 8080};
    zookeeper.loseReply(ann.sessionId());
    const ServiceRegistration one(ann, "/services", "web", "a", first);
    ServiceRegistration other(bob, "/services", "web", "b", second);
    ZK_EXPECT_ERROR(other.update({"a,b", 80}), BadArguments);
    ServiceDiscovery web(bob, "/services", "web");
    for (const ServiceAddress& expected : {first, second, first})
        EXPECT_EQ(web.next(), expected);
    zookeeper.expire(ann.sessionId());
    other.update(first);
    EXPECT_TRUE(becomes(web, {{"b", first}}));
    EXPECT_FALSE(ServiceDiscovery(bob, "/services", "mail").next());
}

TEST_F(LibraryRecipes, ABoardShowsTheLatestProgress) {
    const ProgressBoard board(bob, "/tasks");
    ProgressReport report(ann, "/tasks", "import");
    zookeeper.loseReply(ann.sessionId());
    for (int done = 1; done <= 50; ++done)
        report.update({done, 50, "rows"});
    EXPECT_TRUE(becomes(board, {{"import", {50, 50, "rows"}}}));
    zookeeper.expire(ann.sessionId());
    EXPECT_TRUE(becomes(board, {}));
}

TEST_F(LibraryRecipes, AConfigValueFollowsWritesAndChecksVersions) {
    ConfigValue config(ann, "/app/config");
    EXPECT_FALSE(config.get());
    EXPECT_FALSE(config.compareAndSet(0, "missing"));
    config.set("0");
    EXPECT_FALSE(config.compareAndSet(std::nullopt, "exists") || config.compareAndSet(3, "stale"));
    EXPECT_TRUE(config.compareAndSet(0, "1"));
    zookeeper.loseReply(ann.sessionId());
    ZK_EXPECT_ERROR(config.set("2"), ConnectionLoss);
    EXPECT_TRUE(config.waitUntil([](const auto& value) { return value && value->data == "2"; }, kLongWait));
    EXPECT_EQ(config.get()->version, 2);
    zookeeper.expire(ann.sessionId());
    EXPECT_EQ(reportedError(config), ErrorCode::SessionExpired);
}

TEST_F(LibraryRecipes, ASlowCallbackSkipsChangesButGetsTheLatest) {
    std::promise<void> proceed, finished;
    const auto proceeding = proceed.get_future();
    int calls = 0;
    ConfigValue config(ann, "/config");
    config.onChange([&](const auto& value) {
        proceeding.wait();
        ++calls;
        if (value && value->version == 99) finished.set_value();
    });
    for (int version = 0; version < 100; ++version) {
        config.set("");
        config.waitUntil([&](const auto& value) { return value && value->version == version; }, kLongWait);
    }
    proceed.set_value();
    finished.get_future().wait();
    EXPECT_LE(calls, 65); // One that is running, and 64 that are waiting.
}

TEST_F(LibraryRecipes, ACallbackMayDestroyItsRecipe) {
    const auto destroyed = std::make_shared<std::promise<void>>();
    auto lock = std::make_unique<Lock>(ann, "/lock");
    lock->acquire();
    lock->onChange([&lock, destroyed](LockState state) {
        if (state != LockState::Lost) return;
        lock.reset();
        destroyed->set_value();
    });
    bob.remove("/lock/" + bob.children("/lock").front());
    destroyed->get_future().wait();
}

TEST_F(LibraryRecipes, RecipesOutliveTheirClient) {
    auto client = std::make_unique<Client>(zookeeper.connectString());
    Lock held(*client, "/lock"), waiting(*client, "/lock");
    const LeaderElection election(*client, "/election", "id");
    GroupMember member(*client, "/group", "name");
    const Group group(*client, "/group");
    DoubleBarrier barrier(*client, "/barrier", 2);
    Queue queue(*client, "/queue");
    Counter counter(*client, "/counter");

    held.acquire();
    std::future<void> blocked[] = {inBackground([&] { waiting.acquire(); }),
                                   inBackground([&] { queue.take(); }),
                                   inBackground([&] { barrier.enter(); })};
    EXPECT_TRUE(hasChildren(bob, "/lock", 2) && hasChildren(bob, "/barrier", 1));

    client.reset();
    EXPECT_EQ(held.state(), LockState::Lost);
    EXPECT_FALSE(election.isLeader());
    for (auto& call : blocked)
        ZK_EXPECT_ERROR(call.get(), SessionExpired);
    ZK_EXPECT_ERROR(member.update(""), SessionExpired);
    ZK_EXPECT_ERROR(group.get(), SessionExpired);
    ZK_EXPECT_ERROR(counter.add(), SessionExpired);
    EXPECT_EQ(bob.children("/lock"), Names{});
}

TEST_F(LibraryRecipes, AServerThatDoesNotRespondCausesATimeout) {
    ClientOptions options;
    options.patience = 200ms;
    std::optional<Client> client;
    while (codeThrownBy([&] { client.emplace(zookeeper.connectString(), options); }))
        options.patience *= 2;
    zookeeper.stop(1);
    ZK_EXPECT_ERROR(Lock(*client, "/lock").tryAcquire(0ms), OperationTimeout);
    ZK_EXPECT_ERROR(Queue(*client, "/queue").tryTake(0ms), OperationTimeout);
    ZK_EXPECT_ERROR(LeaderElection(*client, "/election", "id"), OperationTimeout);
    ZK_EXPECT_ERROR(Group(*client, "/group"), OperationTimeout);
}

TEST_F(LibraryRecipes, InvalidPathsAndNamesAreRejected) {
    ZK_EXPECT_ERROR(Lock(ann, "lock"), BadArguments);
    ZK_EXPECT_ERROR(Queue(ann, "/"), BadArguments);
    ZK_EXPECT_ERROR(Counter(ann, "/a/"), BadArguments);
    ZK_EXPECT_ERROR(DoubleBarrier(ann, "/barrier", 0), BadArguments);
    ZK_EXPECT_ERROR(GroupMember(ann, "/group", "a/b"), BadArguments);
    ZK_EXPECT_ERROR(ServiceDiscovery(ann, "/services", ""), BadArguments);
}

} // namespace
} // namespace vivarium
