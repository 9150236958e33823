// SessionTracker joins the client connections that the members report into one list of sessions, and
// remembers each session's address after the session has ended. It performs no I/O. Use it on one thread.
#pragma once

#include "health/sample.h"

#include <deque>
#include <memory>

namespace zk::health {

struct SessionInfo {
    SessionId id = 0;
    std::string host; // The client's IP address when it was last seen.
    std::uint16_t port = 0;
    client::Address server; // The member that the client was last connected to.
    std::int64_t timeoutMs = 0;
    std::int64_t queued = 0;
    std::optional<double> requestsPerSecond; // Empty until the connection has been seen twice.
    std::string lastOperation;
    WallTime firstSeen, lastSeen;
    // Connected: a member reports it. Unknown: its member does not respond, or the client may still
    // reconnect. Ended: no member has reported it for longer than its timeout.
    enum class Status { Connected, Unknown, Ended };
    Status status = Status::Connected;
    bool isMonitor = false; // True for the monitor's own session.
    // The lower of the two latest request rates, which a single burst does not raise.
    std::optional<double> sustainedRequestsPerSecond = {};
};
// An immutable list that may be shared between threads. It is sorted by session id.
using SessionList = std::shared_ptr<const std::vector<SessionInfo>>;

class SessionTracker {
  public:
    // The number of ended sessions that are kept in memory. The oldest ones are dropped first.
    static constexpr std::size_t kEndedKept = 10'000;

    // At most this many open sessions are tracked. Further ones are ignored.
    static constexpr std::size_t kOpenKept = 100'000;
    // A session may be alive on a member that does not respond or does not list its clients. It is then
    // Unknown for this long, and afterwards Ended without being returned by addSample().
    static constexpr Duration kUnknownFor = std::chrono::minutes(10);

    // Records a member's sample, including a failed one. Returns the sessions that are now known to have
    // ended, whether they were closed or have expired. No session ends while no member is serving.
    // `clientsHidden` is true if the ensemble may have clients that no sample lists.
    std::vector<SessionInfo> addSample(const client::Address& member, const Sample& sample,
                                       bool clientsHidden = false);
    // Forgets a member that is no longer polled. Its sessions are Unknown until another member reports them.
    void remove(const client::Address& member);
    void setMonitorSession(SessionId id);
    // Returns the current and the ended sessions. The result is never null.
    SessionList list();

  private:
    struct Source {
        client::Address address;
        bool serving = false, listsClients = false;
    };
    struct Entry {
        SessionInfo info;
        std::uint64_t sample = 0; // The number of the last sample that listed the session.
        Instant seen;             // The time of that sample.
        std::int64_t received = 0;
        WallTime established;
        std::optional<Instant> missingSince;
        std::uint64_t ending = 0; // The key in `ended_`, if the session is no longer tracked.
    };

    void note(const client::Address& member, const Sample& sample);
    void recordConnection(const client::Address& member, const Sample& sample,
                          const ClientConnection& connection);
    void end(Entry& entry, SessionInfo::Status status);
    void dropOldestEnded();

    std::vector<Source> sources_;
    std::optional<Instant> servingSince_; // Empty while no member is serving.
    std::map<SessionId, Entry> entries_;
    std::map<std::uint64_t, SessionId> ended_; // The keys increase in the order in which the sessions ended.
    std::uint64_t samples_ = 0, endings_ = 0;
    std::deque<SessionId> monitors_; // The latest sessions of the monitor.
    SessionList list_;               // Null if the entries have changed since the last call of list().
};

} // namespace zk::health
