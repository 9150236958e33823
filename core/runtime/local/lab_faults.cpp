#include "local/lab_faults.h"

#include "base/error_message.h"
#include "net/clock.h"

namespace zk::local {

using ensemble::FaultKind;
using ensemble::FaultTarget;
using ensemble::SessionQuery;

namespace {

constexpr Duration kSessionPollInterval = std::chrono::milliseconds(100);
constexpr Duration kExpiryPollInterval = std::chrono::milliseconds(10);
// The history is read without a server that has not responded after this time. Its records follow later.
constexpr Duration kHistoryTimeout = std::chrono::seconds(2);

} // namespace

LabFaults::LabFaults(ensemble::Ensemble& lab, net::LoopThread& thread, std::function<void()> changed,
                     Duration timeout)
    : lab_(lab), thread_(thread), changed_(std::move(changed)), timeout_(timeout) {}

void LabFaults::setServers(Servers servers) {
    thread_.post([this, servers = std::move(servers)] {
        for (const auto& [sid, server] : servers_)
            if (!servers.contains(sid)) history_.removeServer(sid, net::wallNow());
        servers_ = servers;
        if (active().empty() && !interceptor_ && resetAtMs_ == 0) return;
        faults_.removeIf([this](const ensemble::Fault& fault) { return !checkTarget(fault); });
        apply();
    });
}

ensemble::Faults LabFaults::active() const {
    const std::lock_guard lock(mutex_);
    return active_;
}

// --- Operations ---

void LabFaults::intercept(std::shared_ptr<ensemble::RequestInterceptor> interceptor, Done done) {
    thread_.post([this, interceptor = std::move(interceptor), done = std::move(done)] {
        interceptor_ = interceptor;
        apply(done);
    });
}

void LabFaults::noteReset(Done done) {
    thread_.post([this, done = std::move(done)] {
        resetAtMs_ = net::wallNow().ms;
        apply(done);
    });
}

void LabFaults::sessions(std::function<void(Result<std::vector<ensemble::LabSession>>)> done) {
    thread_.post([this, done = std::move(done)] {
        survey({}, [this, done](const SessionSurvey& found) {
            auto all = found.sessions();
            if (!all) return done(all);
            for (ensemble::LabSession& session : *all)
                session.isConsole = history_.isConsoleSession(session.id);
            done(all);
        });
    });
}

void LabFaults::inject(ensemble::Fault fault, Done done) {
    thread_.post([this, fault, done = std::move(done)] {
        if (const auto valid = ensemble::checkDelays(fault); !valid) return done(valid.error().sentence());
        if (fault.kind == FaultKind::Expire) return expire(fault.subject, done);
        if (fault.type().setting == ensemble::FaultSetting::Once) return injectOnce(fault, done);
        if (fault.type().target == FaultTarget::Session)
            return changeSession(fault.subject, [this, fault] { set(fault); }, done);
        if (const auto found = checkTarget(fault); !found) return done(found.error().sentence());
        set(fault);
        apply(done);
    });
}

void LabFaults::set(const ensemble::Fault& fault) {
    if (fault.kind == FaultKind::LoseReply && fault.on != faults_.find(fault.kind, fault.subject).isActive())
        lossTickets_[fault.subject] = fault.on ? ++lastTicket_ : 0;
    faults_.set(fault);
}

// Ends the faults of a session. Returns true if the plans have changed.
bool LabFaults::forget(SessionId session) {
    const ensemble::Faults ended = faults_.ofSession(session);
    for (const ensemble::Fault& fault : ended)
        faults_.set(fault.ended());
    return lossTickets_.erase(session) > 0 || !ended.empty();
}

// Fails if the fault's server or link does not exist.
Result<void> LabFaults::checkTarget(const ensemble::Fault& fault) const {
    if (fault.type().target == FaultTarget::Session) return {};
    const bool exists = servers_.contains(fault.subject);
    if (fault.type().target == FaultTarget::Server) {
        if (exists) return {};
        return makeError(Core::tr("There is no server %1.", fault.subject));
    }

    if (exists && fault.subject != fault.receiver && servers_.contains(fault.receiver)) return {};
    return makeError(Core::tr("There is no link from server %1 to server %2. Specify two different servers.",
                              fault.subject, fault.receiver));
}

void LabFaults::injectOnce(const ensemble::Fault& fault, const Done& done) {
    survey({{fault.subject}, fault.kind}, [session = fault.subject, done](const SessionSurvey& found) {
        const auto known = found.find(session);
        if (!known) return done(known.error().sentence());
        if (const std::optional<Sid> server = known->server; server && found.isPaused(*server))
            return done(Core::tr("Server %1 is paused. Resume or stop it first.", *server));
        done({});
    });
}

// Unlike the other faults that happen once, an expiry must be committed by the leader.
void LabFaults::expire(SessionId session, const Done& done) {
    survey({{session}}, [this, session, done](const SessionSurvey& found) {
        if (const auto known = found.find(session); !known) return done(known.error().sentence());
        if (!found.hasActiveLeader())
            return done(Core::tr("Cannot expire session %1, because the lab has no leader or its leader "
                                 "is paused. Resume the leader or wait for the election, and try again.",
                                 hex(session)));
        awaitExpiry(session, net::now() + timeout_, done);
    });
}

// Each attempt repeats the request, because the leader may have changed.
void LabFaults::awaitExpiry(SessionId session, Instant deadline, const Done& done) {
    survey({{session}, FaultKind::Expire}, [=, this](const SessionSurvey& found) {
        const bool isLate = net::now() >= deadline;
        if (found.hasEnded(session) && (isLate || !found.isVisible(session))) {
            if (forget(session)) return apply(done);
            return done({});
        }
        if (isLate)
            return done(
                Core::tr("The expiry of session %1 has not been committed yet. Check that the lab has "
                         "a quorum, and that no slow disk or delayed link is holding it up.",
                         hex(session)));
        beginRound(kExpiryPollInterval, [=, this](Round&) { awaitExpiry(session, deadline, done); });
    });
}

// Every change takes the same path, so that changes take effect in the order of the calls. The faults of a
// session can be changed even while no server is serving.
void LabFaults::changeSession(SessionId session, std::function<void()> change, Done done) {
    survey({{session}},
           [this, session, change = std::move(change), done = std::move(done)](const SessionSurvey& found) {
               const auto known = found.find(session);
               if (!known && (faults_.ofSession(session).empty() || found.hasEnded(session)))
                   return done(known.error().sentence());
               change();
               apply(done);
           });
}

void LabFaults::clear(Done done) {
    thread_.post([this, done = std::move(done)] {
        faults_.removeIf(
            [](const ensemble::Fault& fault) { return fault.type().target != FaultTarget::Session; });
        // This round ends after those of earlier calls to changeSession(), so it also clears their faults.
        survey({{SessionId{0}}}, [this, done](const SessionSurvey&) {
            faults_.removeIf(
                [](const ensemble::Fault& fault) { return fault.type().target == FaultTarget::Session; });
            lossTickets_.clear();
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
        thread_.post([this, done, problem] {
            if (problem)
                done(problem);
            else
                restoreLinks(done);
        });
    });
}

// --- The request history ---

void LabFaults::markConsoleSession(SessionId session) {
    thread_.post([this, session] { history_.markConsoleSession(session); });
}

void LabFaults::requests(ensemble::RequestCursor after,
                         std::function<void(Result<ensemble::LabRequests>)> done) {
    thread_.post([this, after, done = std::move(done)] {
        readers_.emplace_back([this, after, done] { done(history_.read(after)); });
        collectRequests();
    });
}

// Only one collection runs at a time, because two would fetch the same records.
void LabFaults::collectRequests() {
    if (isCollecting_ || readers_.empty()) return;
    isCollecting_ = true;

    const auto ask = [this](Sid sid, ensemble::ServerFaults& server, Respond respond) {
        server.querySessions({{}, {}, history_.cursorOf(sid)}, std::move(respond));
    };
    const auto merge = [this, readers = std::exchange(readers_, {})](Round& round) {
        std::erase_if(round.responses, [this](const auto& entry) { return !servers_.contains(entry.first); });
        const SessionSurvey found(round.responses);
        history_.update(round.responses, round.waiting,
                        [&found](SessionId session) { return found.hasEnded(session); });
        for (const std::function<void()>& reader : readers)
            reader();

        isCollecting_ = false;
        collectRequests();
    };
    queryAll(ask, merge, kHistoryTimeout);
}

// --- Plans ---

void LabFaults::apply(Done done) {
    std::erase_if(lossTickets_, [](const auto& entry) { return entry.second == 0; });
    publish();
    pollSessions();

    const ensemble::ReportSink sink = [this](ensemble::LossReport report) {
        thread_.post([this, report] { completeLoss(report.session, report.ticket); });
    };
    queryAll(
        [&](Sid sid, ensemble::ServerFaults& server, const Respond& respond) {
            server.setFaults(planFor(sid), sink, [respond] { respond({}); });
        },
        [done = std::move(done)](Round& round) {
            if (!done) return;
            if (round.waiting.empty()) return done({});
            done(Core::tr("Server %1 is not responding. The change will take effect there when it responds "
                          "or restarts.",
                          *round.waiting.begin()));
        });
}

void LabFaults::publish() {
    {
        const std::lock_guard lock(mutex_);
        if (faults_ == active_) return;
        active_ = faults_;
    }
    changed_();
}

ensemble::FaultPlan LabFaults::planFor(Sid sid) const {
    ensemble::FaultPlan plan;
    plan.interceptor = interceptor_;
    plan.lossTickets = lossTickets_;
    plan.resetAtMs = resetAtMs_;

    for (ensemble::Fault fault : faults_) {
        if (const FaultTarget target = fault.type().target; target != FaultTarget::Session) {
            Sid& self = target == FaultTarget::Link && fault.receiver == sid ? fault.receiver : fault.subject;
            if (self != sid) continue;
            self = ensemble::kThisServer;
        }
        plan.faults.set(fault);
    }
    return plan;
}

// Events would not be enough: a wiped lab reports no closed sessions, and a child process may drop events.
void LabFaults::pollSessions() {
    SessionQuery query;
    for (const auto& [session, faults] : faults_.bySession())
        query.sessions.insert(session);
    if (polling_ || query.sessions.empty()) return;

    polling_ = true;
    beginRound(kSessionPollInterval, [this, query](Round&) {
        const auto ask = [&query](Sid, ensemble::ServerFaults& server, Respond respond) {
            server.querySessions(query, std::move(respond));
        };
        queryAll(ask, [this, query](Round& round) {
            polling_ = false;
            const SessionSurvey found(std::move(round.responses));
            bool changed = false;
            for (const SessionId session : query.sessions)
                if (found.hasEnded(session) && forget(session)) changed = true;

            if (changed)
                apply();
            else
                pollSessions();
        });
    });
}

// Performs steps 2 and 3 of the sequence in ensemble/server_faults.h.
void LabFaults::completeLoss(SessionId session, std::int64_t ticket) {
    const auto isCurrent = [this, session, ticket] {
        return lossTickets_.contains(session) && lossTickets_.at(session) == ticket;
    };
    if (!isCurrent()) return;
    faults_.set({.kind = FaultKind::LoseReply, .subject = session, .on = false});
    apply([this, session, isCurrent](const Sentence&) {
        if (!isCurrent()) return;
        lossTickets_.erase(session);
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

void LabFaults::queryAll(const std::function<void(Sid, ensemble::ServerFaults&, Respond)>& ask,
                         std::function<void(Round&)> then, std::optional<Duration> timeout) {
    const std::uint64_t id = beginRound(timeout.value_or(timeout_), std::move(then));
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
    queryAll([&](Sid, ensemble::ServerFaults& server,
                 Respond respond) { server.querySessions(query, std::move(respond)); },
             [then = std::move(then)](Round& round) { then(SessionSurvey(std::move(round.responses))); });
}

} // namespace zk::local
