// Interrupts random writes to a simulated ensemble, and compares the reported results with the servers' logs.
#include "acts/failure.h"
#include "jute/txn.h"
#include "sim/session.h"
#include "tests/seeds.h"
#include "writes/overwrite.h"
#include "writes/resolving_client.h"

#include <gtest/gtest.h>

namespace zk::writes {
namespace {

using namespace std::chrono_literals;

class InterruptedWriter {
  public:
    enum class Outcome { Applied, Rejected, Unknown };
    static constexpr int kKinds = 9, kEphemeralCreate = 6, kMulti = 8;

    explicit InterruptedWriter(std::uint64_t seed, Evidence required = Evidence::MatchingState)
        : world(optionsFor(seed)), other(world, clientOptions()) {
        writer = std::make_shared<ResolvingClient>(
            required, [](const auto&...) {}, [this] { return world.scheduler().now().time_since_epoch(); });
        for (const Sid sid : world.servers())
            if (!world.isUp(sid)) world.start(sid);
        openSession();

        other.use([](client::Client& client) {
            for (const char* path : {"/p", "/p/a", "/p/b"})
                client.create(path, "old", jute::openAcl(), jute::CreateMode::Persistent, [](const auto&) {});
        });
        world.runFor(5s);
        session->use([](client::Client& client) { client.sync("/", [](const auto&) {}); });
        world.runFor(100ms);

        world.onAppend([this, own = session->status().session](Sid, Zxid, const std::string& bytes) {
            const jute::Txn txn = jute::decodeTxn(bytes).value();
            const auto* multi = std::get_if<jute::MultiTxn>(&txn.body);
            const bool changes = multi != nullptr ? multi->txns.front().type > 0 : txn.header.type > 0;
            if (txn.header.clientId == own && changes) logged.insert(txn.header.zxid);
        });
    }
    ~InterruptedWriter() { writer->attach(nullptr); }

    void write(int kind) {
        const auto done = [this](const auto& result) {
            if (result)
                outcome = Outcome::Applied;
            else
                outcome = isInDoubt(result.error()) ? Outcome::Unknown : Outcome::Rejected;
        };
        session->use([&](client::Client&) { send(*writer, kind, done); });
    }
    template <class Done>
    static void send(client::Client& client, int kind, const Done& done) {
        using enum jute::CreateMode;
        const auto open = jute::openAcl();
        switch (kind) {
        case 0: return client.setData("/p/a", "new", 0, done);
        case 1: return client.setData("/p/a", "new", -1, done);
        case 2: return client.create("/p/c", "new", open, Persistent, done);
        case 3: return client.create("/p/s-", "new", open, PersistentSequential, done);
        case 4: return client.remove("/p/a", 0, done);
        case 5: return client.setAcl("/p/a", {{19, {"world", "anyone"}}}, 0, done);
        case kEphemeralCreate: return client.create("/p/c", "new", open, Ephemeral, done);
        case 7:
            return client.multi({client::DeleteOp{"/p/a", 0}, client::CreateOp{"/p/a", "new", open}}, done);
        default:
            return client.multi({client::SetDataOp{"/p/a", "new", 0}, client::DeleteOp{"/p/b", 0}}, done);
        }
    }
    void interfere(Rng& random) {
        other.use([&](client::Client& client) {
            const auto ignore = [](const auto&) {};
            if (random.chance(0.5)) client.setData("/p/a", "other", -1, ignore);
            if (random.chance(0.5)) client.remove("/p/b", -1, ignore);
            if (random.chance(0.5)) client.remove("/p/c", -1, ignore);
            client.create("/p/s-", "other", jute::openAcl(), jute::CreateMode::PersistentSequential, ignore);
        });
    }
    void openSession(std::optional<SaslOptions> sasl = {}) {
        client::Options options = clientOptions();
        options.sasl = std::move(sasl);
        auto next = std::make_unique<sim::SimSession>(world, options);
        next->use([this](client::Client& client) { writer->attach(&client); });
        session = std::move(next);
    }
    void reconnect() {
        session->mend();
        world.runUntil([&] { return outcome || session->status().state == client::SessionState::Expired; },
                       20s);
        if (!outcome) openSession();
        world.runUntil([&] { return outcome.has_value(); }, 20s);
    }

    sim::World world;
    sim::SimSession other;
    std::unique_ptr<sim::SimSession> session;
    std::shared_ptr<ResolvingClient> writer;
    std::set<Zxid> logged;
    std::optional<Outcome> outcome;

  private:
    static sim::WorldOptions optionsFor(std::uint64_t seed) {
        sim::WorldOptions options;
        options.seed = seed;
        return options;
    }
    client::Options clientOptions() const { return sim::sessionOptions(world, 4s, 1); }
};

TEST(ResolvingClient, ReportsWhatTheServersLogged) {
    using Outcome = InterruptedWriter::Outcome;
    std::set<std::pair<int, Outcome>> seen;
    for (const std::uint64_t seed : zk::test::SeedRange(280)) {
        Rng random(seed);
        InterruptedWriter run(seed);

        const int kind = int(seed % InterruptedWriter::kKinds);
        if (random.chance(0.5)) run.session->cut(); // The request is lost, instead of the response.
        run.write(kind);
        run.session->cut();

        const bool interferes = random.chance(0.5);
        if (interferes) run.interfere(random);
        run.world.runFor(random.chance(0.5) ? 10ms * static_cast<int>(random.below(4)) : 7000ms);
        run.reconnect();
        run.world.runFor(1s);

        ASSERT_TRUE(run.outcome);
        EXPECT_LE(run.logged.size(), 1U);
        if (run.outcome == Outcome::Unknown) {
            EXPECT_TRUE(interferes || kind == InterruptedWriter::kEphemeralCreate); // It may have expired.
        } else {
            EXPECT_EQ(run.outcome == Outcome::Applied, !run.logged.empty());
        }
        seen.emplace(kind, *run.outcome);
    }

    if (!zk::test::usesDefaultSeeds()) return;
    for (int kind = 0; kind < InterruptedWriter::kKinds; ++kind)
        EXPECT_TRUE(seen.contains({kind, Outcome::Applied}) && seen.contains({kind, Outcome::Rejected}))
            << kind;
}

TEST(ResolvingClient, ARivalsIdenticalWriteIsNotProof) {
    using Outcome = InterruptedWriter::Outcome;
    std::set<int> proven;
    for (const std::uint64_t seed : zk::test::SeedRange(135)) {
        Rng random(seed);
        InterruptedWriter run(seed, Evidence::Proof);
        const int kind = int(seed % InterruptedWriter::kKinds);
        if (random.chance(0.6))
            run.other.use(
                [kind](auto& client) { InterruptedWriter::send(client, kind, [](const auto&) {}); });
        run.world.runFor(1ms * static_cast<int>(random.below(20)));

        if (random.chance(0.3)) run.session->cut();
        run.write(kind);
        run.session->cut();
        run.world.runFor(50ms);
        run.reconnect();
        run.world.runFor(1s);

        ASSERT_TRUE(run.outcome);
        if (run.outcome == Outcome::Unknown) continue;
        EXPECT_EQ(run.outcome == Outcome::Applied, !run.logged.empty());
        if (run.outcome == Outcome::Applied) proven.insert(kind);
    }

    if (!zk::test::usesDefaultSeeds()) return;
    EXPECT_EQ(proven, std::set{InterruptedWriter::kEphemeralCreate});
}

TEST(ResolvingClient, AMultiDoesNotSucceedIfOnlyAPartOfItMatches) {
    InterruptedWriter run(1);
    run.session->cut();
    run.write(InterruptedWriter::kMulti);
    run.other.use([](client::Client& client) {
        const auto ignore = [](const auto&) {};
        client.setData("/p/a", "new", 0, ignore);
        client.remove("/p/b", 0, ignore);
        client.create("/p/b", "again", jute::openAcl(), jute::CreateMode::Persistent, ignore);
    });
    run.world.runFor(200ms);
    run.reconnect();

    EXPECT_TRUE(run.logged.empty());
    EXPECT_EQ(run.outcome, InterruptedWriter::Outcome::Unknown);
}

TEST(ResolvingClient, AWriteMayStillArriveIfItsSessionIsReplacedBeforeTheTimeout) {
    for (const bool isEarly : {true, false}) {
        InterruptedWriter run(1);
        run.session->cut();
        run.write(0);
        run.session->mend(); // The client notices the loss.
        run.session->cut();
        run.world.runFor(isEarly ? 100ms : 9s);
        run.openSession();
        run.world.runFor(1s);

        using enum InterruptedWriter::Outcome;
        EXPECT_EQ(run.outcome, isEarly ? Unknown : Rejected);
    }
}

TEST(ResolvingClient, TheCheckWaitsForALoginThatSucceeds) {
    SaslOptions rejected; // The simulated servers do not support SASL.
    rejected.login.user = "jo";
    rejected.login.password = "secret";

    for (const std::uint64_t seed : zk::test::SeedRange(18)) {
        Rng random(seed);
        InterruptedWriter run(seed);
        const int kind = int(random.below(InterruptedWriter::kEphemeralCreate));
        if (random.chance(0.5)) run.session->cut();
        run.write(kind);
        run.session->cut();
        run.world.runFor(9s);

        for (auto logins = 1 + random.below(ResolvingClient::kMaxChecks + 2); logins > 0; --logins) {
            run.openSession(rejected);
            run.world.runFor(1s);
            ASSERT_EQ(run.session->status().state, client::SessionState::AuthFailed);
            ASSERT_FALSE(run.outcome);
        }
        run.openSession();
        run.world.runFor(1s);

        using enum InterruptedWriter::Outcome;
        EXPECT_EQ(run.outcome, run.logged.empty() ? Rejected : Applied);
    }
}

TEST(ResolvingClient, NotAppliedHasItsOwnErrorCode) {
    EXPECT_FALSE(acts::isUnverifiable(notApplied()));
    EXPECT_FALSE(isNotApplied(acts::unverifiableWrite()));
}

TEST(ResolvingClient, LockingRefusesAWriteThatWaitsForTheConnection) {
    InterruptedWriter run(1);
    run.session->cut();
    run.session->mend();
    run.write(0);
    run.session->use([](client::Client& client) { client.setReadOnly(true); });
    run.world.runFor(3s);
    EXPECT_EQ(run.outcome, InterruptedWriter::Outcome::Rejected);
    EXPECT_TRUE(run.logged.empty());
}

} // namespace
} // namespace zk::writes
