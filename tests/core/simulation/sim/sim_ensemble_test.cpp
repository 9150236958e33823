#include "sim/sim_ensemble.h"

#include "client/client.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <future>

namespace zk::sim {
namespace {

using ensemble::LinkVerb;
using ensemble::Verb;
using trace::ServerState;
using namespace std::chrono_literals;

// A simulated ensemble with an observer. Each request blocks until it completes.
class ClassroomPage : ensemble::Observer {
  public:
    explicit ClassroomPage(int servers = 3, bool olderElection = false) {
        ensemble::SimulationOptions options;
        options.servers = servers;
        options.olderElection = olderElection;
        auto opened = openSimulation(options);
        EXPECT_TRUE(opened.has_value());
        ensemble_ = std::move(opened->ensemble);
        dialer = std::move(opened->dialer);
        watching_ = ensemble_->subscribe(*this);
        EXPECT_EQ(outcome([&](auto done) { ensemble_->actOnAll(Verb::Start, done); }), "");
    }

    ensemble::Ensemble& operator*() { return *ensemble_; }
    ensemble::Ensemble* operator->() { return ensemble_.get(); }
    ensemble::Timeline& time() { return *ensemble_->timeline(); }

    static std::string outcome(const std::function<void(std::function<void(Sentence)>)>& request) {
        std::promise<std::string> told;
        request([&](const Sentence& problem) { told.set_value(problem.english()); });
        return told.get_future().get();
    }
    void runTo(Duration moment) {
        outcome([&](auto done) { time().runTo(Instant(moment), [done] { done({}); }); });
    }
    void returnTo(Duration moment) {
        outcome([&](auto done) { time().returnTo(Instant(moment), [done] { done({}); }); });
    }
    std::string act(Verb verb, Sid sid) {
        return outcome([&](auto done) { ensemble_->act(verb, sid, done); });
    }
    void all(Verb verb) {
        EXPECT_EQ(outcome([&](auto done) { ensemble_->actOnAll(verb, done); }), "");
    }
    void link(LinkVerb verb, Sid from, Sid to) {
        EXPECT_EQ(outcome([&](auto done) { ensemble_->actOnLink(verb, from, to, done); }), "");
    }
    std::vector<Sid> in(ServerState state) const {
        std::vector<Sid> found;
        for (const auto& server : ensemble_->view().servers)
            if (server.state == state) found.push_back(server.sid);
        return found;
    }
    bool serves(Sid sid) const {
        return ensemble_->view().servers[static_cast<std::size_t>(sid - 1)].serving;
    }

    std::vector<std::string> events; // Written on the ensemble's thread, and read while that is idle.
    std::shared_ptr<ensemble::Dialer> dialer;

  private:
    void event(const trace::Event& event) override {
        events.push_back(std::to_string(event.at.time_since_epoch().count()) + " " +
                         std::to_string(event.server) + " " + sentence(event).english());
    }
    void changed() override {}

    std::shared_ptr<ensemble::Ensemble> ensemble_;
    ensemble::Subscription watching_;
};

// A blocking client of the simulated ensemble.
class Visitor {
  public:
    explicit Visitor(ClassroomPage& classroom) {
        client::Options options;
        options.connect = *client::parseConnectString(classroom->view().connectString);
        connection_ = classroom.dialer->dial(options, [expired = expired](const client::Status& status) {
            if (status.state == client::SessionState::Expired) *expired = true;
        });
    }
    // Returns true if the znode exists, or nothing if no server responds.
    std::optional<bool> has(const std::string& path) {
        return ask([&](client::Client& client, auto answer) {
            client.exists(path, nullptr, [answer](const Result<std::optional<jute::Stat>>& stat) {
                answer(stat ? std::optional(stat->has_value()) : std::nullopt);
            });
        });
    }
    std::optional<bool> create(const std::string& path) {
        return ask([&](client::Client& client, auto answer) {
            client.create(path, "", jute::openAcl(), jute::CreateMode::Persistent,
                          [answer](const Result<client::Created>& made) { answer(made.has_value()); });
        });
    }
    const std::shared_ptr<std::atomic<bool>> expired = std::make_shared<std::atomic<bool>>(false);

  private:
    using Answer = std::function<void(std::optional<bool>)>;
    std::optional<bool> ask(const std::function<void(client::Client&, Answer)>& question) {
        std::promise<std::optional<bool>> answered;
        connection_->use([&](client::Client& client) {
            question(client, [&](std::optional<bool> answer) { answered.set_value(answer); });
        });
        return answered.get_future().get();
    }
    std::shared_ptr<ensemble::Dialer::Connection> connection_;
};

TEST(SimEnsemble, TheOlderElectionFindsALeaderToo) {
    ClassroomPage classroom(3, true);
    classroom.runTo(5s);
    EXPECT_EQ(classroom.in(ServerState::Leading), std::vector<Sid>{3});
    EXPECT_TRUE(classroom.serves(1));
    EXPECT_TRUE(std::any_of(classroom.events.begin(), classroom.events.end(), [](const std::string& event) {
        return event.find("vote sent to server 2: no candidate") != std::string::npos;
    })) << "it asks instead of telling";
}

TEST(SimEnsemble, StandsStillUntilItIsToldToGoOn) {
    ClassroomPage classroom(5);
    EXPECT_EQ(classroom.time().now(), Instant());
    EXPECT_EQ(classroom.in(ServerState::Looking).size(), 5U);
    classroom.runTo(10s);
    EXPECT_EQ(classroom.time().now(), Instant(10s));
    EXPECT_EQ(classroom.in(ServerState::Leading).size(), 1U);
    EXPECT_EQ(classroom.in(ServerState::Following).size(), 4U);
    classroom.runTo(5s);
    EXPECT_EQ(classroom.time().now(), Instant(10s)) << "that has been";
}

TEST(SimEnsemble, TellsTheSameOfTheSameActs) {
    const auto play = [] {
        ClassroomPage classroom;
        classroom.runTo(5s);
        classroom.outcome([&](auto done) { classroom->act(Verb::Crash, 3, done); });
        classroom.runTo(20s);
        return classroom.events;
    };
    const auto events = play();
    EXPECT_GT(events.size(), 20U);
    EXPECT_EQ(events, play());
}

TEST(SimEnsemble, ALeaderThatIsNotHeardIsReplacedAndTakenBack) {
    ClassroomPage classroom;
    classroom.runTo(10s);
    const Sid leader = classroom.in(ServerState::Leading).front();
    for (const Sid other : classroom.in(ServerState::Following))
        classroom.link(LinkVerb::Cut, leader, other);
    EXPECT_EQ(classroom->view().cuts.size(), 2U);
    classroom.runTo(60s);
    ASSERT_EQ(classroom.in(ServerState::Leading).size(), 1U);
    EXPECT_NE(classroom.in(ServerState::Leading).front(), leader);
    EXPECT_FALSE(classroom.serves(leader));
    for (const ensemble::Link& cut : classroom->view().cuts)
        classroom.link(LinkVerb::Heal, cut.from, cut.to);
    classroom.runTo(180s);
    EXPECT_TRUE(classroom.serves(leader));
}

TEST(SimEnsemble, ItsTreeIsBrowsedAndEditedWhileTheTimeStands) {
    ClassroomPage classroom;
    classroom.runTo(10s);
    Visitor visitor(classroom);
    EXPECT_EQ(visitor.create("/a"), true);
    EXPECT_EQ(visitor.has("/a"), true);
    EXPECT_EQ(visitor.has("/b"), false);
    EXPECT_LT(classroom.time().now(), Instant(11s)) << "an answer takes some milliseconds";
}

TEST(SimEnsemble, InThePastNobodyHasWrittenWhatCameLater) {
    ClassroomPage classroom;
    classroom.runTo(10s);
    {
        Visitor early(classroom);
        EXPECT_EQ(early.create("/early"), true);
    }
    classroom.runTo(20s);
    Visitor late(classroom);
    EXPECT_EQ(late.create("/late"), true);
    classroom.returnTo(15s);
    EXPECT_TRUE(*late.expired) << "so that whoever shows the tree reads it anew";
    Visitor visitor(classroom);
    EXPECT_EQ(visitor.has("/early"), true);
    EXPECT_EQ(visitor.has("/late"), false);
}

TEST(SimEnsemble, InThePastLinksAreCutAsTheyWere) {
    ClassroomPage classroom;
    classroom.link(LinkVerb::Cut, 1, 2);
    classroom.runTo(10s);
    classroom.link(LinkVerb::Heal, 1, 2);
    classroom.link(LinkVerb::Cut, 2, 3);
    classroom.runTo(20s);
    classroom.returnTo(5s);
    EXPECT_EQ(classroom->view().cuts, (ensemble::Links{{1, 2}}));
}

TEST(SimEnsemble, ALargerZxidBeatsALargerId) {
    ClassroomPage classroom;
    classroom.runTo(10s);
    EXPECT_EQ(classroom.in(ServerState::Leading), std::vector<Sid>{3});
    EXPECT_EQ(classroom.act(Verb::Advance, 1), "Server 1 is running. Stop it first.");
    classroom.all(Verb::Stop);
    EXPECT_EQ(classroom.act(Verb::Advance, 1), "");
    EXPECT_EQ(classroom.act(Verb::Advance, 1), "") << "twice: the same znode, written again";
    EXPECT_NE(classroom.act(Verb::Advance, 2), "") << "1 is ahead of it";
    classroom.all(Verb::Start);
    classroom.runTo(20s);
    EXPECT_EQ(classroom.in(ServerState::Leading), std::vector<Sid>{1});
    EXPECT_EQ(Visitor(classroom).has("/only-on-1"), true) << "now all have it";
}

TEST(SimEnsemble, WhatOnlyAFormerLeaderHasIsGoneWhenItComesBack) {
    ClassroomPage classroom;
    classroom.runTo(10s);
    EXPECT_EQ(Visitor(classroom).create("/of-all"), true);
    classroom.runTo(15s);
    EXPECT_EQ(classroom.act(Verb::Crash, 3), "");
    EXPECT_EQ(classroom.act(Verb::Advance, 3), "");
    EXPECT_GT(classroom->view().servers[2].zxid, classroom->view().servers[1].zxid);
    classroom.runTo(25s);
    EXPECT_EQ(classroom.in(ServerState::Leading), std::vector<Sid>{2});
    EXPECT_EQ(classroom.act(Verb::Start, 3), "");
    classroom.runTo(40s);
    EXPECT_TRUE(classroom.serves(3));
    EXPECT_EQ(Visitor(classroom).has("/of-all"), true);
    EXPECT_EQ(Visitor(classroom).has("/only-on-3"), false);
}

TEST(SimEnsemble, AServerThatIsWipedStartsAsANewOne) {
    ClassroomPage classroom;
    classroom.runTo(10s);
    EXPECT_EQ(Visitor(classroom).create("/a"), true);
    classroom.runTo(20s);
    const Zxid before = classroom->view().servers[0].zxid;
    EXPECT_EQ(classroom.act(Verb::Wipe, 1), "Server 1 is running. Stop it first.");
    classroom.all(Verb::Stop);
    EXPECT_EQ(classroom.act(Verb::Wipe, 1), "");
    EXPECT_EQ(classroom->view().servers[0].zxid, Zxid());
    classroom.returnTo(15s);
    EXPECT_EQ(classroom->view().servers[0].zxid, before) << "it has not been wiped yet";
    classroom.all(Verb::Stop);
    classroom.all(Verb::Wipe);
    classroom.all(Verb::Start);
    classroom.runTo(30s);
    EXPECT_EQ(Visitor(classroom).has("/a"), false);
}

TEST(SimEnsemble, ADialerMayLiveLonger) {
    std::shared_ptr<ensemble::Dialer> dialer;
    std::shared_ptr<ensemble::Dialer::Connection> connection;
    {
        ClassroomPage classroom;
        dialer = classroom.dialer;
        client::Options options;
        options.connect = *client::parseConnectString(classroom->view().connectString);
        connection = dialer->dial(options, {});
    }
    connection->use([](client::Client&) { FAIL() << "there is no ensemble any more"; });
}

TEST(SimEnsemble, AConnectionMayEndWithTheLastUseOfIt) {
    ClassroomPage classroom;
    classroom.runTo(10s);
    client::Options options;
    options.connect = *client::parseConnectString(classroom->view().connectString);
    auto connection = classroom.dialer->dial(options, {});
    ensemble::Dialer::Connection& used = *connection;
    used.use([held = std::move(connection)](client::Client&) {});
    classroom.runTo(15s); // Closing the session takes a few milliseconds, before or after this call.
    classroom.runTo(20s);
    EXPECT_EQ(classroom.time().now(), Instant(20s));
}

TEST(SimEnsemble, RefusesWhatMakesNoEnsemble) {
    using Options = ensemble::SimulationOptions;
    for (const Options& options :
         {Options{0, 1, 1, 2000}, Options{3, -1, 1, 2000}, Options{99, 1, 1, 2000}, Options{3, 0, 1, 0}}) {
        const auto opened = openSimulation(options);
        ASSERT_FALSE(opened.has_value());
        EXPECT_TRUE(opened.error().message().ends_with(".")) << opened.error().message();
    }
    ClassroomPage classroom;
    EXPECT_NE(classroom.outcome([&](auto done) { classroom->act(Verb::AddServer, false, done); }), "");
}

} // namespace
} // namespace zk::sim
