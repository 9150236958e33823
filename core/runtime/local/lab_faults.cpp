#include "local/lab_faults.h"

#include "net/clock.h"

namespace zk::local {

using ensemble::SessionPlan;
using ensemble::SessionQuery;

namespace {

constexpr Duration kSessionPollInterval = std::chrono::milliseconds(100);
constexpr Duration kExpiryPollInterval = std::chrono::milliseconds(10);

Sentence faultDelayProblem(Duration delay) {
    if (delay >= Duration::zero() && delay <= ensemble::kLongestFaultDelay) return {};
    return Core::tr("A delay of %1 ms is out of range. Specify a value from 0 to %2 ms.",
                    std::chrono::floor<std::chrono::milliseconds>(delay).count(),
                    ensemble::kLongestFaultDelay.count());
}

} // namespace

LabFaults::LabFaults(ensemble::Ensemble& lab, net::LoopThread& thread, std::function<void()> changed,
                     Duration timeout)
    : lab_(lab), thread_(thread), changed_(std::move(changed)), timeout_(timeout),
      subscribers_([this] { thread_.post([this] { apply(); }); }) {}

void LabFaults::setServers(Servers servers) {
    thread_.post([this, servers = std::move(servers)] {
        servers_ = servers;
        if (active().empty() && subscribers_.sessions().empty()) return;
        std::erase_if(slowDisks_, [this](const auto& entry) { return !servers_.contains(entry.first); });
        std::erase_if(delayedLinks_, [this](const auto& entry) {
            return !servers_.contains(entry.first.from) || !servers_.contains(entry.first.to);
        });
        apply();
    });
}

ensemble::Faults LabFaults::active() const {
    const std::lock_guard lock(mutex_);
    return active_;
}

// --- Operations ---

void LabFaults::sessions(std::function<void(Result<std::vector<ensemble::LabSession>>)> done) {
    thread_.post([this, done = std::move(done)] {
        survey({}, [done](const SessionSurvey& found) { done(found.sessions()); });
    });
}

void LabFaults::expire(SessionId session, Done done) {
    thread_.post([this, session, done = std::move(done)] {
        survey({{session}}, [this, session, done](const SessionSurvey& found) {
            if (const auto known = found.find(session); !known) return done(known.error().sentence());
            if (!found.hasActiveLeader())
                return done(Core::tr("Cannot expire session %1, because the lab has no leader or its leader "
                                     "is paused. Resume the leader or wait for the election, and try again.",
                                     hex(session)));
            awaitExpiry(session, net::now() + timeout_, done);
        });
    });
}

// Each attempt repeats the request, because the leader may have changed.
void LabFaults::awaitExpiry(SessionId session, Instant deadline, const Done& done) {
    survey({{session}, SessionQuery::Action::Expire}, [=, this](const SessionSurvey& found) {
        const bool isLate = net::now() >= deadline;
        if (found.hasEnded(session) && (isLate || !found.isVisible(session)))
            return sessions_.erase(session) > 0 ? apply(done) : done({});
        if (isLate)
            return done(
                Core::tr("The expiry of session %1 has not been committed yet. Check that the lab has "
                         "a quorum, and that no slow disk or delayed link is holding it up.",
                         hex(session)));
        beginRound(kExpiryPollInterval, [=, this](Round&) { awaitExpiry(session, deadline, done); });
    });
}

void LabFaults::disconnect(SessionId session, Done done) {
    thread_.post([this, session, done = std::move(done)] {
        survey({{session}, SessionQuery::Action::Disconnect}, [session, done](const SessionSurvey& found) {
            const auto known = found.find(session);
            if (!known) return done(known.error().sentence());
            if (const std::optional<Sid> server = known->server; server && found.isPaused(*server))
                return done(Core::tr("Server %1 is paused. Resume or stop it first.", *server));
            done({});
        });
    });
}

void LabFaults::stall(SessionId session, bool stalled, Done done) {
    changeSession(session, [stalled](SessionPlan& plan) { plan.faults.stalled = stalled; }, std::move(done));
}

void LabFaults::delay(SessionId session, Duration latency, Duration jitter, Done done) {
    for (const Duration value : {latency, jitter})
        if (const Sentence problem = faultDelayProblem(value))
            return thread_.post([problem, done] { done(problem); });
    const auto change = [latency, jitter](SessionPlan& plan) {
        plan.faults.latency = latency;
        plan.faults.jitter = jitter;
    };
    changeSession(session, change, std::move(done));
}

void LabFaults::loseReply(SessionId session, bool armed, Done done) {
    const auto change = [this, armed](SessionPlan& plan) {
        if (plan.faults.loseNextReply == armed) return;
        plan.faults.loseNextReply = armed;
        plan.lossTicket = armed ? ++lastTicket_ : 0;
    };
    changeSession(session, change, std::move(done));
}

// Every change takes the same path, so that changes take effect in the order of the calls. The faults of a
// session can be changed even while no server is serving.
void LabFaults::changeSession(SessionId session, std::function<void(SessionPlan&)> change, Done done) {
    thread_.post([this, session, change = std::move(change), done = std::move(done)] {
        survey({{session}}, [this, session, change, done](const SessionSurvey& found) {
            const auto known = found.find(session);
            if (!known && (!sessions_.contains(session) || found.hasEnded(session)))
                return done(known.error().sentence());
            change(sessions_[session]);
            apply(done);
        });
    });
}

void LabFaults::slowDisk(Sid sid, Duration delay, Done done) {
    thread_.post([this, sid, delay, done = std::move(done)] {
        if (const Sentence problem = faultDelayProblem(delay)) return done(problem);
        if (!servers_.contains(sid)) return done(Core::tr("There is no server %1 in this ensemble.", sid));
        slowDisks_[sid] = delay;
        apply(done);
    });
}

void LabFaults::delayLink(ensemble::Link link, Duration delay, Done done) {
    thread_.post([this, link, delay, done = std::move(done)] {
        if (const Sentence problem = faultDelayProblem(delay)) return done(problem);
        if (link.from == link.to || !servers_.contains(link.from) || !servers_.contains(link.to))
            return done(Core::tr("There is no link from server %1 to server %2. Specify two different "
                                 "servers of this ensemble.",
                                 link.from, link.to));
        delayedLinks_[link] = delay;
        apply(done);
    });
}

void LabFaults::clear(Done done) {
    thread_.post([this, done = std::move(done)] {
        slowDisks_.clear();
        delayedLinks_.clear();
        // This round ends after those of earlier calls to changeSession(), so it also clears their faults.
        survey({{SessionId{0}}}, [this, done](const SessionSurvey&) {
            sessions_.clear();
            apply([this, done](const Sentence& problem) {
                restoreLinks([problem, done](const Sentence& cut) { done(problem ? problem : cut); });
            });
        });
    });
}

void LabFaults::restoreLinks(const Done& done) {
    const ensemble::Links cuts = lab_.view().cuts;
    if (cuts.empty()) return done({});
    const ensemble::Link first = *cuts.begin();
    lab_.actOnLink(ensemble::LinkVerb::Heal, first.from, first.to, [this, done](const Sentence& problem) {
        thread_.post([this, done, problem] { problem ? done(problem) : restoreLinks(done); });
    });
}

ensemble::Subscription LabFaults::trace(SessionId session, TraceSink request, Done started) {
    auto subscription = subscribers_.add(session, std::move(request));
    changeSession(session, [](SessionPlan&) {}, std::move(started));
    return subscription;
}

// --- Plans ---

void LabFaults::apply(Done done) {
    std::erase_if(sessions_, [](const auto& entry) { return entry.second == SessionPlan(); });
    std::erase_if(slowDisks_, [](const auto& entry) { return entry.second == Duration::zero(); });
    std::erase_if(delayedLinks_, [](const auto& entry) { return entry.second == Duration::zero(); });
    publish();
    pollSessions();
    const ensemble::ReportSink sink = [this](ensemble::RequestReport report) {
        if (reports_.put(std::move(report))) thread_.post([this] { deliverReports(); });
    };
    askAll([&](Sid sid, ensemble::ServerFaults& server,
               const Respond& respond) { server.setFaults(planFor(sid), sink, [respond] { respond({}); }); },
           [done = std::move(done)](Round& round) {
               if (!done) return;
               if (round.waiting.empty()) return done({});
               done(
                   Core::tr("Server %1 is not responding. The change will take effect there when it responds "
                            "or restarts.",
                            *round.waiting.begin()));
           });
}

void LabFaults::publish() {
    ensemble::Faults faults{{}, slowDisks_, delayedLinks_};
    for (const auto& [session, plan] : sessions_)
        if (plan.faults != ensemble::SessionFaults()) faults.sessions[session] = plan.faults;
    {
        const std::lock_guard lock(mutex_);
        if (faults == active_) return;
        active_ = std::move(faults);
    }
    changed_();
}

ensemble::FaultPlan LabFaults::planFor(Sid sid) const {
    ensemble::FaultPlan plan;
    plan.sessions = sessions_;
    for (const SessionId session : subscribers_.sessions())
        plan.sessions[session].traced = true;
    if (const auto slow = slowDisks_.find(sid); slow != slowDisks_.end()) plan.syncDelay = slow->second;
    for (const auto& [link, delay] : delayedLinks_) {
        if (link.from == sid) plan.delayTo[link.to] = delay;
        if (link.to == sid) plan.delayFrom[link.from] = delay;
    }
    return plan;
}

// Events would not be enough: a wiped lab reports no closed sessions, and a child process may drop events.
void LabFaults::pollSessions() {
    if (polling_ || sessions_.empty()) return;
    polling_ = true;
    SessionQuery query;
    for (const auto& [session, plan] : sessions_)
        query.sessions.insert(session);
    beginRound(kSessionPollInterval, [this, query](Round&) {
        survey(query, [this, query](const SessionSurvey& found) {
            polling_ = false;
            const auto ended = std::erase_if(sessions_, [&](const auto& entry) {
                return query.sessions.contains(entry.first) && found.hasEnded(entry.first);
            });
            ended > 0 ? apply() : pollSessions();
        });
    });
}

void LabFaults::deliverReports() {
    const std::vector<ensemble::RequestReport> batch = reports_.take();
    for (const ensemble::RequestReport& report : batch) {
        subscribers_.deliver(report);
        if (report.lossTicket != 0) completeLoss(report.request.session, report.lossTicket);
    }
    if (!batch.empty()) thread_.post([this] { deliverReports(); });
}

// Performs steps 2 and 3 of the sequence in ensemble/server_faults.h.
void LabFaults::completeLoss(SessionId session, std::int64_t ticket) {
    const auto isCurrent = [this, session, ticket] {
        return sessions_.contains(session) && sessions_.at(session).lossTicket == ticket;
    };
    if (!isCurrent()) return;
    sessions_.at(session).faults.loseNextReply = false;
    apply([this, session, isCurrent](const Sentence&) {
        if (!isCurrent()) return;
        sessions_.at(session).lossTicket = 0;
        apply();
    });
}

// --- Requests to all servers ---

std::uint64_t LabFaults::beginRound(Duration timeout, std::function<void(Round&)> then) {
    const std::uint64_t id = ++lastRound_;
    Round& round = rounds_[id];
    round.then = std::move(then);
    round.timer = std::make_unique<net::Timer>(thread_.loop());
    round.timer->at(net::now() + timeout, [this, id] { endRound(id); });
    return id;
}

void LabFaults::endRound(std::uint64_t id) {
    if (const auto ended = rounds_.extract(id)) ended.mapped().then(ended.mapped());
}

void LabFaults::askAll(const std::function<void(Sid, ensemble::ServerFaults&, Respond)>& ask,
                       std::function<void(Round&)> then) {
    const std::uint64_t id = beginRound(timeout_, std::move(then));
    for (const auto& entry : servers_) {
        const Sid sid = entry.first;
        const auto server = entry.second.lock();
        if (!server) continue;
        rounds_.at(id).waiting.insert(sid);
        ask(sid, *server, [this, id, sid](ensemble::ServerSessions response) {
            thread_.post([this, id, sid, response = std::move(response)]() mutable {
                const auto round = rounds_.find(id);
                if (round == rounds_.end()) return;
                round->second.responses[sid] = std::move(response);
                round->second.waiting.erase(sid);
                if (round->second.waiting.empty()) endRound(id);
            });
        });
    }
    if (rounds_.at(id).waiting.empty()) endRound(id);
}

void LabFaults::survey(const SessionQuery& query, std::function<void(const SessionSurvey&)> then) {
    askAll([&](Sid, ensemble::ServerFaults& server,
               Respond respond) { server.querySessions(query, std::move(respond)); },
           [then = std::move(then)](Round& round) { then(SessionSurvey(std::move(round.responses))); });
}

} // namespace zk::local
