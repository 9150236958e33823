// OwnSession is a read-only session of the monitor. The main one watches the ensemble's configuration and
// surveys the tree. Each member has another one, which times requests there and reads that member's own
// server list. A new session is opened after an expiry. Use it on the loop's thread.
#pragma once

#include "health/report.h"
#include "health/roster.h"
#include "health/survey.h"
#include "monitor/access.h"
#include "net/transport.h"

#include <list>

namespace zk::monitor {

// Keeps sessions alive while they are being closed.
class ClosingSessions {
  public:
    // Closes the session, which takes at most a second. If the server is still opening it, this first waits
    // up to `handshakeWait` for that. A transport that is null or has no connection is simply discarded.
    void close(std::unique_ptr<net::Transport> transport, Duration handshakeWait);
    // Calls `done` as soon as no session is left.
    void whenEmpty(std::function<void()> done);

  private:
    std::list<std::unique_ptr<net::Transport>> transports_;
    std::function<void()> emptied_;
};

class OwnSession {
  public:
    // Each callback runs in its own turn of the loop, and may destroy the session.
    struct Events {
        // Called after each connection and each change of the configuration. `servers` is empty if the server
        // has no configuration znode. See Roster::setConfiguration() for the other arguments.
        std::function<void(std::vector<health::ConfiguredServer> servers, const client::Address& source,
                           std::optional<Sid> creator)>
            connected;
        // Called when no server has accepted the session, or when it has ended.
        std::function<void()> unavailable;
        std::function<void(std::vector<health::ZnodeSize>)> surveyed;
        // Called when a new session has been opened, and when a sync has completed. It must not destroy the
        // session.
        std::function<void(const health::Timing&)> timed;
    };

    // `access` and `closing` must outlive the session. The session connects only to `member` if that is set,
    // and otherwise to the connect string, which must have at least one server.
    OwnSession(Access& access, ClosingSessions& closing, std::chrono::seconds timeout, Events events,
               std::optional<client::Address> member = {});
    ~OwnSession();

    // Starts a survey that includes these znodes, unless the session is disconnected or a survey is in
    // progress.
    void survey(const std::vector<std::string>& paths);
    // Times a sync, unless the session is disconnected or the previous sync is still waiting.
    void sync();
    // Returns the opening or the sync that is waiting for its response, if there is one.
    std::optional<health::Timing> waitingRequest() const;
    // Returns the server that the session is connected or connecting to, if it has not ended.
    std::optional<client::Address> server() const { return server_ ? server_ : status().trying; }
    // Continues the session on another server, which needs no write. Precondition: server() is not empty.
    void moveTo(const client::Address& server) { transport_->moveTo(server); }
    // Returns the address to which the session has had a connection since `time` or earlier, if there is one.
    std::optional<client::Address> connectedSince(Instant time) const;
    // Returns the ID of the connected server, if the session's ID reveals it.
    std::optional<Sid> serverId() const { return serverId_; }
    // Returns true if the connected server may not be the one whose ID is part of the session's ID.
    bool hasReconnected() const { return server_ && *server_ != creator_; }
    bool isSurveying() const { return surveyState_ != SurveyState::Idle; }
    // Returns true until the session has either read the configuration or been refused.
    bool isOpening() const { return !hasWorked_ && !problem_; }
    // Returns the lines of the connected server's own /zookeeper/config, which may be empty.
    const health::ServerSettings& serverList() const { return serverList_; }
    // Returns what the latest survey has left out.
    const health::SurveyCoverage& surveyCoverage() const { return coverage_; }
    SessionId id() const { return id_; } // Returns 0 until a server has accepted the session.
    // Returns the server's zxid just after the first session was opened, or nothing until that is known.
    std::optional<Zxid> firstZxid() const { return firstZxid_; }
    // Returns why the servers refuse the session, or an empty message. A lost connection does not count.
    const Sentence& problem() const { return problem_; }
    // Returns true if authentication has failed. The session is then not opened again.
    bool hasFailedAuthentication() const { return authProblem_.has_value(); }
    // Returns true if authentication has failed, unless Kerberos had no ticket to send to the server.
    bool wasRejected() const {
        using enum client::AuthProblem;
        return authProblem_ && authProblem_ != NoTicket && authProblem_ != WrongPrincipal;
    }

  private:
    enum class SurveyState {
        Idle,
        Running,
        Interrupted, // The connection was lost during the survey, so its result will be dropped.
    };

    template <class Work>
    auto deferred(Work work);
    client::Status status() const { return transport_ ? transport_->status() : client::Status(); }
    void open();
    void close();
    void statusChanged(const client::Status& status);
    void readConfiguration();
    void configurationRead(const Result<client::Data>& data, const jute::Dialect& dialect);

    Access& access_;
    ClosingSessions& closing_;
    const std::chrono::seconds timeout_;
    const Events events_;
    const std::optional<client::Address> member_;
    std::unique_ptr<net::Transport> transport_;
    std::unique_ptr<health::Survey> survey_;
    health::SurveyCoverage coverage_;
    health::ServerSettings serverList_;
    std::optional<client::Address> server_; // Empty while the session is disconnected.
    client::Address creator_;               // The server that created the session.
    std::optional<Sid> serverId_;
    SessionId id_ = 0;
    std::optional<Zxid> firstZxid_;
    SurveyState surveyState_ = SurveyState::Idle;
    bool watching_ = false, hasWorked_ = false;
    std::optional<client::AuthProblem> authProblem_;
    std::optional<Instant> syncSentAt_;
    Sentence problem_;
    Duration reopenDelay_;
    net::Timer reopen_;
    std::shared_ptr<bool> alive_; // Guards the callbacks of the current transport.
};

} // namespace zk::monitor
