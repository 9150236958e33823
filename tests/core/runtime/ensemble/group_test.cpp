#include "ensemble/group.h"

#include <gtest/gtest.h>

#include <deque>

namespace zk::ensemble {
namespace {

// Queues the work that members and groups normally do on their own threads, until the test runs it.
using TaskQueue = std::deque<std::function<void()>>;

void runAll(TaskQueue& later) {
    while (!later.empty()) {
        const auto work = std::move(later.front());
        later.pop_front();
        work();
    }
}

// A fake member that logs each request, for example "start 1; ".
class FakeMember : public Member {
  public:
    FakeMember(Sid sid, ServerState state, TaskQueue& later, std::string& told)
        : Member(sid), later_(later), told_(told), state_(state) {}
    void act(Verb verb, Done done) override {
        const ServerState next = verb == Verb::Stop    ? ServerState::Stopped
                                 : verb == Verb::Crash ? ServerState::Crashed
                                 : verb == Verb::Pause ? ServerState::Paused
                                                       : ServerState::Looking;
        become(findLabCommand(verb)->name, next, std::move(done));
    }
    void workAtRest(server::AtRest what, Done done) override {
        if (what == server::AtRest::Inspect) zxid_ = onDisk;
        const auto* const name = what == server::AtRest::Inspect ? "look"
                                 : what == server::AtRest::Wipe  ? "wipe"
                                                                 : "advance";
        become(name, state_, std::move(done));
    }
    void cut(const Links& links, Done done) override {
        std::string what = "cut";
        for (const auto [from, to] : links)
            what += " " + std::to_string(from) + "-" + std::to_string(to);
        become(what + " at", state_, std::move(done));
    }
    void status(std::function<void(std::optional<admin::NodeStatus>)> done) override {
        later_.push_back([this, done = std::move(done)] {
            admin::NodeStatus status;
            status.sid = sid();
            done(status);
        });
    }
    ServerView view() const override {
        ServerView view;
        view.sid = sid();
        view.state = state_;
        view.clientPort = static_cast<std::uint16_t>(2180 + sid());
        view.zxid = isRunning(state_) ? onDisk : zxid_;
        view.epoch = view.zxid.epoch();
        return view;
    }
    Zxid onDisk;      // A stopped server reports this only after its disk has been read.
    Sentence problem; // The result of every request.

  private:
    void become(const std::string& what, ServerState state, Done done) {
        later_.push_back([this, what, state, done = std::move(done)] {
            told_ += what + " " + std::to_string(sid()) + "; ";
            state_ = state;
            done(problem);
        });
    }

    TaskQueue& later_;
    std::string& told_;
    ServerState state_;
    Zxid zxid_;
};

class FakeGroup : public Group {
  public:
    explicit FakeGroup(const std::vector<ServerState>& states) : Group("fake", "/fake") {
        for (const ServerState state : states)
            all.push_back(std::make_shared<FakeMember>(std::ssize(all) + 1, state, later, told));
        setMembers({all.begin(), all.end()});
    }
    ~FakeGroup() override { end(); }
    void changeLab(Verb verb, Sid sid, std::function<void(Sentence)>) override {
        ASSERT_EQ(verb, Verb::RemoveServer);
        std::erase_if(all, [sid](const auto& member) { return member->sid() == sid; });
        setMembers({all.begin(), all.end()});
    }

    // Returns the result of a request and the calls that the members received.
    std::string outcomeOf(const std::function<void(std::function<void(Sentence)>)>& request) {
        told.clear();
        std::string outcome;
        int answers = 0;
        request([&](const Sentence& problem) {
            outcome = problem.english();
            ++answers;
        });
        EXPECT_EQ(answers, 0) << "it comes later";
        runAll(later);
        EXPECT_EQ(answers, 1);
        return outcome;
    }
    std::string toAll(Verb verb) {
        EXPECT_EQ(outcomeOf([&](auto done) { actOnAll(verb, done); }), "");
        return told;
    }

    TaskQueue later;
    std::string told;
    std::vector<std::shared_ptr<FakeMember>> all;

  private:
    void post(std::function<void()> work) override { later.push_back(std::move(work)); }
};

constexpr auto kEachState = {ServerState::Stopped, ServerState::Crashed, ServerState::Leading,
                             ServerState::Paused};

TEST(Group, AsksThoseToWhomItApplies) {
    EXPECT_EQ(FakeGroup(kEachState).toAll(Verb::Start), "start 1; start 2; ");
    EXPECT_EQ(FakeGroup(kEachState).toAll(Verb::Stop), "stop 3; stop 4; ");
    EXPECT_EQ(FakeGroup(kEachState).toAll(Verb::Crash), "kill 3; look 3; kill 4; look 4; ");
    EXPECT_EQ(FakeGroup(kEachState).toAll(Verb::Pause), "pause 3; ");
    EXPECT_EQ(FakeGroup(kEachState).toAll(Verb::Resume), "resume 4; ");
    EXPECT_EQ(FakeGroup(kEachState).toAll(Verb::Wipe), "wipe 1; wipe 2; ");
    EXPECT_EQ(FakeGroup({ServerState::Stopped, ServerState::Leading}).toAll(Verb::Restart),
              "stop 1; start 1; stop 2; start 2; ");
    EXPECT_EQ(FakeGroup({ServerState::Leading}).toAll(Verb::Start), "")
        << "and answers where there is nobody";
}

// Otherwise two servers hold different transactions under one zxid.
TEST(Group, AdvancesOnlyAServerWhoseNextZxidNobodyElseUses) {
    const auto advance = [](std::vector<ServerState> states, std::vector<Zxid> zxids) {
        FakeGroup group(states);
        for (std::size_t each = 0; each < zxids.size(); ++each)
            group.all[each]->onDisk = zxids[each];
        const std::string outcome =
            group.outcomeOf([&](auto done) { group.act(Verb::Advance, 1, std::move(done)); });
        return group.told.ends_with("advance 1; ") ? "advanced" : outcome.substr(0, outcome.find('.'));
    };
    const auto down = ServerState::Stopped, crashed = ServerState::Crashed, leads = ServerState::Leading,
               follows = ServerState::Following;

    EXPECT_EQ(advance({down, crashed}, {Zxid(1, 5), Zxid(1, 5)}), "advanced");
    EXPECT_EQ(advance({down, crashed}, {Zxid(1, 5), Zxid(1, 6)}),
              "Server 2 has a higher zxid than server 1, so the next zxid of server 1 is already in use");
    EXPECT_EQ(advance({crashed, follows}, {Zxid(1, 5), Zxid(1, 5)}), "advanced") << "it has led them";
    EXPECT_EQ(
        advance({down, leads}, {Zxid(1, 5), Zxid(1, 5)}),
        "Cannot add a transaction to the log of server 1, because server 2 may still use the same zxid");
    EXPECT_EQ(
        advance({down, ServerState::Paused}, {Zxid(1, 5), Zxid(1, 4)}),
        "Cannot add a transaction to the log of server 1, because server 2 may still use the same zxid");
    EXPECT_EQ(advance({leads, follows}, {Zxid(1, 5), Zxid(1, 5)}), "advanced")
        << "which is the member's to refuse";
}

TEST(Group, TellsOneOutcomeOfSeveral) {
    FakeGroup group(kEachState);
    group.all[0]->problem = Sentence::data("The port is taken.");
    group.all[1]->problem = Sentence::data("The directory is read-only.");
    EXPECT_EQ(group.outcomeOf([&](auto done) { group.actOnAll(Verb::Start, done); }),
              "The port is taken.\nThe directory is read-only.");
}

TEST(Group, AnswersForAServerThatThereIsNot) {
    FakeGroup group({ServerState::Leading});
    EXPECT_EQ(group.outcomeOf([&](auto done) { group.act(Verb::Stop, 7, done); }), "There is no server 7.");
    std::optional<admin::NodeStatus> status = admin::NodeStatus();
    group.status(7, [&](std::optional<admin::NodeStatus> answer) { status = std::move(answer); });
    runAll(group.later);
    EXPECT_FALSE(status.has_value());
    group.status(1, [&](std::optional<admin::NodeStatus> answer) { status = std::move(answer); });
    runAll(group.later);
    ASSERT_TRUE(status.has_value());
    EXPECT_EQ(status->sid, 1);
}

TEST(Group, ShowsItsServersInTheirOrder) {
    const FakeGroup group({ServerState::Leading, ServerState::Following});
    const EnsembleView view = group.view();
    EXPECT_EQ(view.name, "fake");
    EXPECT_EQ(view.directory, "/fake");
    EXPECT_EQ(view.connectString, "127.0.0.1:2181,127.0.0.1:2182");
    ASSERT_EQ(view.servers.size(), 2U);
    EXPECT_EQ(view.servers[1].state, ServerState::Following);
}

TEST(Group, TellsBothEndsOfALinkThatIsCut) {
    FakeGroup group({ServerState::Leading, ServerState::Following, ServerState::Following});
    const auto link = [&](LinkVerb verb, Sid from, Sid to) {
        return group.outcomeOf([&](auto done) { group.actOnLink(verb, from, to, done); }) + group.told;
    };
    EXPECT_EQ(link(LinkVerb::Cut, 3, 1), "cut 3-1 at 3; cut 3-1 at 1; ");
    EXPECT_EQ(link(LinkVerb::Cut, 1, 2), "cut 1-2 3-1 at 1; cut 1-2 3-1 at 2; ");
    EXPECT_EQ(group.view().cuts, (Links{{1, 2}, {3, 1}}));
    EXPECT_EQ(link(LinkVerb::Heal, 1, 3), "cut 1-2 3-1 at 1; cut 1-2 3-1 at 3; ")
        << "the other way is still cut";
    EXPECT_EQ(link(LinkVerb::Heal, 3, 1), "cut 1-2 at 3; cut 1-2 at 1; ");
    const std::string refused = "There is no link from server 2 to server ";
    EXPECT_TRUE(link(LinkVerb::Cut, 2, 2).starts_with(refused + "2"));
    EXPECT_TRUE(link(LinkVerb::Cut, 2, 9).starts_with(refused + "9"));
    EXPECT_EQ(group.view().cuts, (Links{{1, 2}}));
}

TEST(Group, ForgetsTheCutsOfAServerThatGoes) {
    FakeGroup group({ServerState::Leading, ServerState::Following, ServerState::Following});
    for (const Sid to : {2, 3})
        EXPECT_EQ(group.outcomeOf([&](auto done) { group.actOnLink(LinkVerb::Cut, 1, to, done); }), "");
    group.told.clear();
    group.act(Verb::RemoveServer, 3, {});
    runAll(group.later);
    EXPECT_EQ(group.view().cuts, (Links{{1, 2}}));
    EXPECT_EQ(group.told, "cut 1-2 at 1; cut 1-2 at 2; ");
}

} // namespace
} // namespace zk::ensemble
