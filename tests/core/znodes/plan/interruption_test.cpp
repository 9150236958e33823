// Interrupts operations at random moments, and compares their reports with the server.
#include "queries/search.h"
#include "slow_link.h"
#include "tests/seeds.h"

namespace zk::plan {
namespace {

enum class Interruption { Reconnection, Expiry, StopOffline, StopOnline };

void interruptOperation(RemoteUser& user, Interruption how) {
    user.world.runFor(user.link.roundTrip * static_cast<int>(user.rng.below(300)) / 100);
    user.session->cut();
    user.world.runFor(user.link.roundTrip * static_cast<int>(user.rng.below(60)) / 100);
    if (how == Interruption::Expiry) {
        user.session->expire();
        user.openSession();
    } else {
        user.session->mend();
        if (how == Interruption::StopOffline) {
            user.stopped = true;
            user.session->use([&](client::Client& client) { user.executor->stop(client); });
            EXPECT_TRUE(user.progress().hasEnded());
        }
        user.until([&] { return user.session->status().state == client::SessionState::Connected; });
        if (how == Interruption::StopOnline) user.stopped = true;
    }
}

std::size_t countChanges(RemoteUser::Values before, const RemoteUser::Values& after) {
    std::size_t count = 0;
    for (const auto& [path, value] : after)
        if (const auto old = before.extract(path); !old || old.mapped() != value) ++count;
    return count + before.size();
}

void checkInterrupted(std::uint64_t seed, const std::string& operation) {
    RemoteUser user(seed);
    user.link.roundTrip = user.rng.chance(0.7) ? 150ms : 6ms; // Only the slow link uses batches.
    user.createTree(1 + user.rng.below(6), user.rng.below(150), 20);
    const std::string root = operation == "create" ? "/copy" : "/app";
    const auto images = std::make_shared<Images>(*user.readFor("/app", root));
    const auto before = user.values(root);
    if (operation == "delete") {
        user.start(user.plan(deleting("/app")));
    } else if (operation == "move away") {
        user.start(user.plan(deletingExactly(*images)));
    } else {
        for (Image& image : *images)
            image.bytes = "new";
        user.start(user.plan(images));
    }
    const auto how = static_cast<Interruption>(seed % 4);
    // A further interruption often hits the checks of the writes that the previous one has lost.
    for (auto earlier = user.rng.below(3); earlier > 0; --earlier)
        interruptOperation(user, Interruption::Reconnection);
    interruptOperation(user, how);
    const std::size_t applied = countChanges(before, user.values(root));
    if (how == Interruption::StopOffline) {
        EXPECT_LE(user.count(Outcome::Applied), applied);
        EXPECT_GE(user.count(Outcome::Applied) + user.progress().unverified, applied);
    }
    user.session->use([&](client::Client& client) { user.executor->verify(client); });
    user.finish();

    const std::size_t changed = countChanges(before, user.values(root));
    if (how != Interruption::StopOnline) {
        EXPECT_EQ(changed, how == Interruption::Reconnection ? images->size() : applied);
    }
    EXPECT_EQ(user.count(Outcome::Applied), changed);
    EXPECT_EQ(user.record->steps.size(), changed);
    EXPECT_EQ(user.executor->errors().size() + user.progress().unverified, 0U);

    user.undo();
    EXPECT_TRUE(user.executor->hasSucceeded());
    EXPECT_TRUE(user.values(root) == before);
}

TEST(Interruptions, EachAppliedWriteIsCountedOnceAndCanBeUndone) {
    for (const std::string operation : {"delete", "move away", "create", "overwrite"}) {
        SCOPED_TRACE(operation);
        zk::test::forEachSeed([&](std::uint64_t seed) { checkInterrupted(seed, operation); }, 20);
    }
}

TEST(Interruptions, WritesThatAreNeverVerifiedAreCountedAsUnknown) {
    std::size_t unknown = 0;
    zk::test::forEachSeed(
        [&](std::uint64_t seed) {
            RemoteUser user(seed);
            user.createTree(3, 100, 20);
            const auto before = user.values("/app");

            user.start(user.plan(deleting("/app")));
            interruptOperation(user, Interruption::StopOffline);
            const std::size_t unverified = user.progress().unverified;
            user.executor->giveUp();

            const std::size_t applied = countChanges(before, user.values("/app"));
            EXPECT_EQ(user.count(Outcome::Unknown), unverified);
            EXPECT_EQ(user.count(Outcome::Failed) + user.progress().unverified, 0U);
            EXPECT_LE(user.count(Outcome::Applied), applied);
            EXPECT_GE(user.count(Outcome::Applied) + unverified, applied);
            EXPECT_EQ(user.record->steps.size(), user.count(Outcome::Applied) + unverified);
            unknown += unverified;
        },
        10);
    EXPECT_GT(unknown, 0U);
}

TEST(Interruptions, ACreationThatAnotherClientHasOverwrittenIsUnknown) {
    RemoteUser user;
    user.start(user.plan(std::make_shared<const Images>(Images{{"/app", "ours", jute::openAcl(), {}}})));
    user.until([&] { return user.find("/app") != nullptr; });
    user.session->cut();
    user.asOther([](client::Client& client) { client.setData("/app", "theirs", -1, {}); });
    user.session->mend();
    user.finish();
    EXPECT_EQ(user.count(Outcome::Unknown), 1U);
    EXPECT_EQ(user.count(Outcome::Applied) + user.count(Outcome::Failed), 0U);
}

TEST(Interruptions, ASearchResumesOrIsMarkedAsIncomplete) {
    zk::test::forEachSeed(
        [](std::uint64_t seed) {
            RemoteUser user(seed);
            user.createTree(5, 200, 1);
            const auto look = [](std::string_view text) {
                return text == "key7" || text == "8x" ? std::optional(std::string(text)) : std::nullopt;
            };
            const bool values = seed % 2 == 0, expires = seed % 3 == 0;
            const auto search = std::make_shared<queries::Search>(
                queries::Search::Query{.root = "/app", .values = values}, look, Stopped());

            user.session->use([&](client::Client& client) { search->start(client); });
            user.world.runFor(1ms * static_cast<int>(user.rng.below(700)));
            if (expires)
                user.session->expire();
            else
                user.session->mend();
            user.until([&] { return search->report().stage != queries::Search::Stage::Looking; });

            EXPECT_EQ(search->report().verdict().hasOmission(queries::Search::kConnectionLost), expires);
            if (expires) return;
            EXPECT_EQ(search->report().znodes, 1006U);
            EXPECT_EQ(search->report().scope.matches, values ? 10U : 5U);
        },
        12);
}

TEST(Interruptions, AnOversizedValueFailsAloneAndNamesTheLimit) {
    RemoteUser user;
    const auto images = std::make_shared<Images>();
    for (const char* path : {"/app", "/app/a", "/app/b", "/app/c"})
        images->push_back({path, "", jute::openAcl(), {}});
    (*images)[2].bytes = std::string(2'000'000, 'x');
    user.perform(user.plan(images));
    EXPECT_EQ(user.count(Outcome::Applied), 3U);
    EXPECT_EQ(user.count(Outcome::Failed), 1U);
    for (const std::string& text :
         {user.executor->plan().summary.details.at(0).english(), user.executor->errors().at(3).message()}) {
        EXPECT_NE(text.find("000 bytes"), std::string::npos) << text;
        EXPECT_NE(text.find("jute.maxbuffer"), std::string::npos) << text;
    }
}

} // namespace
} // namespace zk::plan
