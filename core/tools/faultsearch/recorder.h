// Recorder follows the sessions and requests of one run, and injects that run's fault. It is thread-safe.
#pragma once

#include "ensemble/ensemble.h"
#include "ensemble/request_interceptor.h"
#include "faultsearch/plan.h"

#include <mutex>

namespace zk::faultsearch {

// A run records this many selected requests, as many other steps, and as many steps after its fault.
inline constexpr std::size_t kRecordedRequestLimit = 10'000;
// An excerpt has this many steps before the fault. After it, each client has its own limit, so that a busy
// one does not hide the recovery of another.
inline constexpr std::size_t kStepsBeforeFault = 5, kStepsPerClient = 6, kClientsAfterFault = 4;

struct Recording {
    History history;          // In a run without a fault, it has only the requests that have a path.
    std::size_t requests = 0; // The number of selected requests, including those beyond the limit.
    int sessions = 0;
    Duration sessionTimeout{}; // The longest of all sessions.

    // Returns the request at which the fault was injected, or null.
    const Step* faultedStep() const;
    // Returns true if any client sent an application request after the fault. The requests that the faulted
    // client sent on its old connection do not count, because it did not know about the fault yet.
    bool continuesAfterFault() const;
    // Returns the steps around the fault, or the last ones if it was not reached.
    History excerpt() const;
};

class Recorder final : public ensemble::RequestInterceptor, public ensemble::Observer {
  public:
    // Only selected requests count as occurrences. `expire` must start to expire the session, without
    // blocking.
    Recorder(Selection selection, std::optional<Injection> injection, std::function<void(SessionId)> expire);

    // Returns what has been recorded. After this call, `expire` is not called any more.
    Recording finish();

    Decision requested(const Request& request) override;
    void completed(std::uint64_t ticket, jute::ErrorCode result, std::string_view path) override;
    void event(const trace::Event& event) override;
    void changed() override {}

  private:
    struct Client {
        int number = 0;
        bool hasEnded = false; // True once it has expired, or the client has requested to close it.
    };
    // Adds a step to the history if the limits allow it. Returns its ticket, or 0.
    std::uint64_t record(Step step);

    const Selection selection_;
    const std::optional<Injection> injection_;
    std::mutex mutex_; // Guards the fields below.
    std::function<void(SessionId)> expire_;
    Recording recording_;
    std::map<std::uint64_t, Step> steps_; // The key is the ticket.
    std::uint64_t lastTicket_ = 0;
    std::map<SessionId, Client> clients_;
    RequestFinder finder_{injection_.value_or(Injection())};
    std::size_t unselected_ = 0, afterFault_ = 0; // These count steps, including those beyond the limit.
    std::optional<SessionId> victim_;             // It is set when the fault is injected.
};

} // namespace zk::faultsearch
