// LabFaults is the FaultInjector of a lab that this process hosts. It owns the active faults, and sends each
// server its plan (see ensemble/server_faults.h). While a session has faults, it polls the servers to find
// out when the session ends. It collects their requests when the history is read. Otherwise it does no work.
//
// After a lost response, the connection closes only when every server has been notified, so that the client's
// retry on another server is not lost too.
//
// All functions may be called from any thread. The state is used only on the thread given to the constructor.
#pragma once

#include "ensemble/request_history.h"
#include "local/session_survey.h"
#include "net/loop_thread.h"

#include <mutex>

namespace zk::local {

// An operation waits this long for a server's response, and for an expiry to be committed.
inline constexpr Duration kFaultTimeout = std::chrono::seconds(20);

class LabFaults final : public ensemble::FaultInjector {
  public:
    using Servers = std::map<Sid, std::weak_ptr<ensemble::ServerFaults>>;

    // `changed` is called when active() has changed. Before this object is destroyed, `thread` must have
    // finished and the servers must have been destroyed. Operations in progress are then abandoned.
    LabFaults(ensemble::Ensemble& lab, net::LoopThread& thread, std::function<void()> changed,
              Duration timeout = kFaultTimeout);

    // Replaces the servers, and ends the faults of those that were removed.
    void setServers(Servers servers);
    ensemble::Faults active() const;
    // Passes all further requests of all sessions to the interceptor, which replaces any earlier one.
    void intercept(std::shared_ptr<ensemble::RequestInterceptor> interceptor, Done done);
    // Call it after the data of all servers has been wiped. See FaultPlan::resetAtMs.
    void noteReset(Done done);

    void sessions(std::function<void(Result<std::vector<ensemble::LabSession>>)> done) override;
    void inject(ensemble::Fault fault, Done done) override;
    void clear(Done done) override;
    void requests(ensemble::RequestCursor after,
                  std::function<void(Result<ensemble::LabRequests>)> done) override;
    void markConsoleSession(SessionId session) override;

  private:
    using Responses = std::map<Sid, ensemble::ServerSessions>;
    using Respond = std::function<void(ensemble::ServerSessions)>;
    // A request to all servers. It ends when all have responded, or when its timer is due.
    struct Round {
        std::unique_ptr<net::Timer> timer;
        std::set<Sid> waiting;
        Responses responses;
        std::function<void(Round&)> then;
    };
    std::uint64_t beginRound(Duration timeout, std::function<void(Round&)> then);
    void endRound(std::uint64_t id);
    void queryAll(const std::function<void(Sid, ensemble::ServerFaults&, Respond)>& ask,
                  std::function<void(Round&)> then, std::optional<Duration> timeout = {});
    void survey(const ensemble::SessionQuery& query, std::function<void(const SessionSurvey&)> then);

    Result<void> checkTarget(const ensemble::Fault& fault) const;
    void injectOnce(const ensemble::Fault& fault, const Done& done);
    void expire(SessionId session, const Done& done);
    void changeSession(SessionId session, std::function<void()> change, Done done);
    void set(const ensemble::Fault& fault);
    bool forget(SessionId session);
    void awaitExpiry(SessionId session, Instant deadline, const Done& done);
    void restoreLinks(const Done& done);
    void pollSessions();
    void collectRequests();
    void completeLoss(SessionId session, std::int64_t ticket);
    ensemble::FaultPlan planFor(Sid sid) const;
    void publish();
    // Updates active() and sends all servers their plans.
    void apply(Done done = {});

    ensemble::Ensemble& lab_;
    net::LoopThread& thread_;
    const std::function<void()> changed_;
    const Duration timeout_;
    Servers servers_;
    ensemble::Faults faults_;
    std::shared_ptr<ensemble::RequestInterceptor> interceptor_;
    std::map<SessionId, std::int64_t> lossTickets_; // See FaultPlan::lossTickets.
    std::int64_t lastTicket_ = 0, resetAtMs_ = 0;
    std::uint64_t lastRound_ = 0;
    std::map<std::uint64_t, Round> rounds_;
    bool polling_ = false;
    ensemble::RequestHistory history_;
    bool isCollecting_ = false;
    std::vector<std::function<void()>> readers_; // These wait for the next collection of requests.
    mutable std::mutex mutex_;                   // Guards active_.
    ensemble::Faults active_;
};

} // namespace zk::local
