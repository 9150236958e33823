// Fault scenarios that every kind of lab must pass. Each expects a lab of three servers that are serving.
#pragma once

#include "tests/core/runtime/local/labs.h"

#include "local/await_requests.h"

#include <algorithm>

namespace zk::local {

// Returns the lab's sessions, or an empty list if that fails.
inline std::vector<ensemble::LabSession> labSessions(ensemble::Ensemble& lab) {
    const auto found = std::make_shared<std::vector<ensemble::LabSession>>();
    outcome([&](auto done) {
        lab.faultInjector()->sessions([found, done](auto sessions) {
            if (sessions) *found = *sessions;
            done({});
        });
    });
    return *found;
}

using ensemble::FaultKind;

// Injects a fault, and returns the error message.
inline std::string injectFault(ensemble::FaultInjector& injector, const ensemble::Fault& fault) {
    return outcome([&](auto done) { injector.inject(fault, done); });
}

// A connected client that counts its lost connections.
struct FaultClient {
    explicit FaultClient(ensemble::Ensemble& of, Sid only = -1, std::chrono::milliseconds timeout = 10s)
        : lab(of), session(withTimeout(clientOf(of, only), timeout), [this](const client::Status& status) {
              losses += state == client::SessionState::Connected && status.state != state;
              state = status.state;
          }) {
        EXPECT_TRUE(reaches(client::SessionState::Connected));
        id = session.status().session;
    }
    static client::Options withTimeout(client::Options options, std::chrono::milliseconds timeout) {
        options.sessionTimeout = timeout;
        return options;
    }
    bool reaches(client::SessionState wanted, int afterLosses = 0) {
        return session.runUntil([&] { return state == wanted && losses >= afterLosses; }, kPatience);
    }
    ensemble::LabSession listed() const {
        const auto sessions = labSessions(lab);
        const auto found = std::ranges::find(sessions, id, &ensemble::LabSession::id);
        return found == sessions.end() ? ensemble::LabSession() : *found;
    }
    // These inject or end a fault of this session, and return the error message.
    std::string inject(FaultKind kind, Duration delay = {}, Duration jitter = {}) {
        return injectFault(*lab.faultInjector(), {kind, id, delay, jitter});
    }
    std::string end(FaultKind kind) {
        return injectFault(*lab.faultInjector(), ensemble::Fault{kind, id}.ended());
    }

    ensemble::Ensemble& lab;
    client::SessionState state = client::SessionState::Connecting;
    int losses = 0;
    BlockingSession session;
    SessionId id = 0;
};

// Returns the later requests of a session as lines such as "getData /a NoNode".
class FaultTrace {
  public:
    explicit FaultTrace(FaultClient& client)
        : lab_(*client.lab.faultInjector()), session_(client.id),
          start_(awaitRequests(lab_).value().page.next) {}

    std::string text() const {
        const ensemble::LabRequests read = awaitRequests(lab_, start_).value();
        std::string text;
        for (const ensemble::RequestRecord& record : read.page.records) {
            if (record.type == ensemble::RequestRecord::Type::Gap)
                text += "gap at server " + std::to_string(record.server) + "\n";
            if (record.isRequest() && record.session == session_)
                text += std::string(jute::name(record.op)) + " " + record.path + " " +
                        std::string(record.resultName()) + (record.replyLost ? " lost\n" : "\n");
        }

        const auto client = std::ranges::find(read.clients, session_, &ensemble::LabClient::session);
        return client != read.clients.end() && client->hasEnded() && !client->server ? text + "end\n" : text;
    }
    testing::AssertionResult shows(const std::string& lines) const {
        if (eventually([&] { return text().find(lines) != std::string::npos; }))
            return testing::AssertionSuccess();
        return testing::AssertionFailure() << text();
    }

  private:
    ensemble::FaultInjector& lab_;
    const SessionId session_;
    const ensemble::RequestCursor start_;
};

using ensemble::FaultInjector;

inline Duration timeToWrite(FaultClient& client) {
    const auto start = std::chrono::steady_clock::now();
    EXPECT_TRUE(create(client.session, "/timed", "", jute::CreateMode::EphemeralSequential).has_value());
    return std::chrono::steady_clock::now() - start;
}

inline std::string clearFaults(ensemble::Ensemble& lab) {
    return outcome([&](auto done) { lab.faultInjector()->clear(done); });
}

inline void expectExpiryOnEveryServer(ensemble::Ensemble& lab) {
    for (Sid sid = 1; sid <= 3; ++sid) {
        FaultClient owner(lab, sid), other(lab, sid % 3 + 1);
        ASSERT_TRUE(create(owner.session, "/owned", "", jute::CreateMode::Ephemeral).has_value());
        const ensemble::LabSession listed = owner.listed();
        EXPECT_EQ(listed.server, sid);
        EXPECT_TRUE(listed.address.starts_with("127.0.0.1:")) << listed.address;
        EXPECT_EQ(listed.timeout, 10s);
        EXPECT_EQ(listed.ephemerals, 1);

        if (sid == 2) { // This client does not reconnect, because it runs only while the test waits for it.
            ASSERT_EQ(owner.inject(FaultKind::Disconnect), "");
            EXPECT_EQ(owner.listed().server, std::nullopt);
        }
        ASSERT_EQ(owner.inject(FaultKind::LoseReply), "");
        ASSERT_EQ(owner.inject(FaultKind::Expire), "");

        EXPECT_TRUE(lab.view().faults.empty());
        const auto gone = get(other.session, "/owned");
        EXPECT_TRUE(!gone && client::is(gone.error(), jute::ErrorCode::NoNode));
        EXPECT_TRUE(owner.reaches(client::SessionState::Expired));
        EXPECT_NE(owner.inject(FaultKind::Expire).find("does not exist"), std::string::npos);
    }
}

inline void expectExactlyOneLostReply(ensemble::Ensemble& lab) {
    FaultClient writer(lab);
    const FaultTrace trace(writer);
    for (int round = 1; round <= 3; ++round) {
        const std::string path = "/lost" + std::to_string(round);
        ASSERT_EQ(writer.inject(FaultKind::LoseReply), "");
        EXPECT_FALSE(create(writer.session, "/no/parent", "").has_value());
        EXPECT_TRUE(lab.view().faults.find(FaultKind::LoseReply, writer.id).isActive())
            << "a failed write does not count";

        const auto made = create(writer.session, path, "");
        EXPECT_TRUE(!made && client::is(made.error(), jute::ErrorCode::ConnectionLoss));
        ASSERT_TRUE(writer.reaches(client::SessionState::Connected, round));
        EXPECT_TRUE(create(writer.session, path + "/child", "").has_value());
        EXPECT_EQ(writer.losses, round);
        EXPECT_TRUE(eventually([&] { return lab.view().faults.empty(); }));
        EXPECT_TRUE(trace.shows(path + " OK lost\n"));
    }

    EXPECT_TRUE(trace.shows(" /no/parent NoNode\n"));
    EXPECT_TRUE(get(writer.session, "/lost1").has_value());
    EXPECT_TRUE(trace.shows("getData /lost1 OK\n"));
}

inline void expectDelayToSurviveARestart(ensemble::Ensemble& lab) {
    const Sid follower = leader(lab) == 1 ? 2 : 1;
    {
        FaultClient slow(lab, follower);
        ASSERT_EQ(slow.inject(FaultKind::Delay, 100ms, 20ms), "");
        EXPECT_EQ(lab.view().faults, (ensemble::Faults{{FaultKind::Delay, slow.id, 100ms, 20ms}}));
        EXPECT_GE(timeToWrite(slow), 100ms);
        ASSERT_EQ(one(lab, Verb::Restart, follower), "");
        ASSERT_TRUE(slow.reaches(client::SessionState::Connected, 1));
        EXPECT_GE(timeToWrite(slow), 100ms);
    }
    EXPECT_TRUE(eventually([&] { return lab.view().faults.empty(); })) << "the session was closed";
}

inline void expectStallToExpireTheSession(ensemble::Ensemble& lab) {
    FaultClient stalled(lab, -1, 2s);
    ASSERT_EQ(stalled.inject(FaultKind::Stall), "");
    EXPECT_TRUE(stalled.reaches(client::SessionState::Expired));
    EXPECT_EQ(stalled.losses, 1) << "no reconnect succeeded";
    EXPECT_TRUE(eventually([&] { return lab.view().faults.empty() && stalled.listed().id == 0; }));
}

inline void expectSlowDisksAndLinks(ensemble::Ensemble& lab) {
    FaultInjector& faults = *lab.faultInjector();
    const Sid first = leader(lab), follower = first == 1 ? 2 : 1;
    FaultClient writer(lab, follower);
    for (const ensemble::Link slow : {ensemble::Link{first, follower}, ensemble::Link{follower, first}}) {
        const ensemble::Fault delayed{FaultKind::DelayLink, slow.from, 100ms, {}, slow.to};
        ASSERT_EQ(injectFault(faults, delayed), "");
        EXPECT_EQ(lab.view().faults, ensemble::Faults{delayed});
        EXPECT_GE(timeToWrite(writer), 100ms);
        ASSERT_EQ(injectFault(faults, delayed.ended()), "");
        EXPECT_TRUE(lab.view().faults.empty());
    }
    for (Sid sid = 1; sid <= 3; ++sid)
        ASSERT_EQ(injectFault(faults, {FaultKind::SlowDisk, sid, 100ms}), "");
    EXPECT_GE(timeToWrite(writer), 100ms);
    ASSERT_EQ(link(lab, LinkVerb::Cut, 1, 2), "");
    ASSERT_EQ(clearFaults(lab), "");
    EXPECT_TRUE(lab.view().faults.empty() && lab.view().cuts.empty());
}

// Crashes the leader while a write is in flight there, and returns the writer's trace once it contains
// `wanted`.
inline std::string traceOfCrashDuringWrite(ensemble::Ensemble& lab, const std::string& wanted) {
    const Sid first = leader(lab);
    FaultClient writer(lab, first);
    const FaultTrace trace(writer);
    for (const Sid follower : {first % 3 + 1, (first + 1) % 3 + 1})
        EXPECT_EQ(one(lab, Verb::Pause, follower), "");

    // Both requests are sent together, so the response to the read shows that the write has arrived.
    bool hasArrived = false;
    writer.session.use([&](client::Client& client) {
        client.getData("/", {}, [&](const auto&) { hasArrived = true; });
        client.setData("/", "new", -1, [](const auto&) {});
    });
    EXPECT_TRUE(writer.session.runUntil([&] { return hasArrived; }, kPatience));
    EXPECT_TRUE(trace.shows("getData / OK\n"));

    EXPECT_EQ(one(lab, Verb::Crash, first), "");
    EXPECT_TRUE(trace.shows(wanted));
    return trace.text();
}

inline void expectAllFaultsToWork(ensemble::Ensemble& lab) {
    ASSERT_TRUE(isUp(lab, 2));
    expectExpiryOnEveryServer(lab);
    expectExactlyOneLostReply(lab);
    expectStallToExpireTheSession(lab);
    expectSlowDisksAndLinks(lab);
    expectDelayToSurviveARestart(lab);
}

} // namespace zk::local
