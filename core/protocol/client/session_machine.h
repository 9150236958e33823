// SessionMachine is the only implementation of SessionClient. session_machine.cpp connects, pings and times
// out, and session_replies.cpp matches replies with requests. session_calls.cpp and session_reads.cpp have
// the calls of Client, and session_older.cpp handles servers that are too old for a call. session_login.cpp
// has the SASL phase, and session_resume.cpp handles servers that refuse to resume the session.
//
// Always true: pending_ is in the order of the calls, so callbacks come in that order. The first awaited_ of
// its entries have been given to the driver or are refusals; the rest wait for a connection. A request that
// has not been taken outlives a lost connection; one that has been taken fails with ConnectionLoss, as nobody
// knows whether it was carried out.
#pragma once

#include "client/hosts.h"
#include "client/schedulable.h"
#include "client/session.h"
#include "client/watch_set.h"

#include <deque>
#include <map>
#include <set>
#include <utility>

namespace zk::client {

inline constexpr std::size_t kPendingMax = 100'000; // requests that wait for answers; more are refused
inline constexpr std::chrono::milliseconds kCloseWait{3000}; // for the answer to close()
inline constexpr std::chrono::milliseconds kSettled{1000};   // a connection that held so long was a good one
inline constexpr std::chrono::milliseconds kFirstSounding{100},
    kLongestSounding{60000}; // of servers that take writes
inline constexpr std::chrono::milliseconds kShortestDial{500}, kLongestDial{10000};
inline constexpr std::chrono::seconds kSilenceNoted{2}; // of who has taken the connection

// What leaves the data as it is; not numbers that we do not know.
bool isRead(jute::OpCode op);
// Returns true for an operation that ZooKeeper 3.4 does not have.
bool isNewer(jute::OpCode op);

class SessionMachine final : public SessionClient, public Schedulable {
  public:
    explicit SessionMachine(Options options);
    ~SessionMachine() override;

    void start(Instant now) override;
    void connected(Instant now) override;
    void received(Instant now, std::string_view bytes) override;
    void disconnected(Instant now, const Sentence& why) override;
    void connectFailed(Instant now, const Sentence& why) override;
    void redirect(Instant now, std::vector<Address> members) override;
    void moveTo(Instant now, const Address& server) override;
    void sounded(Instant now, const Address& server, bool takesWrites) override;
    void stepped(Instant now, const Result<std::optional<std::string>>& token, bool isComplete) override;
    void tick(Instant now) override;
    SessionReady take() override;

    void create(std::string path, Buffer data, std::vector<jute::Acl> acl, jute::CreateMode mode,
                Callback<Created> done) override;
    void createTtl(std::string path, Buffer data, std::vector<jute::Acl> acl, jute::CreateMode mode,
                   std::chrono::milliseconds ttl, Callback<Created> done) override;
    void remove(std::string path, std::int32_t version, Callback<void> done) override;
    void exists(std::string path, Watcher watcher, Callback<std::optional<jute::Stat>> done) override;
    void getData(std::string path, Watcher watcher, Callback<Data> done) override;
    void setData(std::string path, Buffer data, std::int32_t version, Callback<jute::Stat> done) override;
    void getChildren(std::string path, Watcher watcher, Callback<Children> done) override;
    void getAcl(std::string path, Callback<AclAndStat> done) override;
    void setAcl(std::string path, std::vector<jute::Acl> acl, std::int32_t version,
                Callback<jute::Stat> done) override;
    void sync(std::string path, Callback<void> done) override;
    void multi(std::vector<Op> ops, Callback<std::vector<OpOutcome>> done) override;
    void multiRead(std::vector<ReadOp> ops, Callback<std::vector<ReadOutcome>> done) override;
    void getAllChildrenNumber(std::string path, Callback<std::int32_t> done) override;
    void getEphemerals(std::string prefix, Callback<std::vector<std::string>> done) override;
    void whoAmI(Callback<std::vector<jute::ClientInfo>> done) override;
    void addWatch(std::string path, jute::AddWatchMode mode, Watcher watcher, Callback<void> done) override;
    void checkWatches(std::string path, jute::WatcherType type, Callback<void> done) override;
    void removeWatches(std::string path, jute::WatcherType type, bool local, Callback<void> done) override;
    void addAuth(Identity identity, Callback<void> done) override;
    void request(jute::OpCode op, std::string body, Callback<std::string> done) override;
    void close(std::function<void()> done) override;
    RequestNumber lastRequest() const override { return asked_; }
    bool cancel(RequestNumber request) override;
    void setMaxReplyBytes(std::size_t most) override { options_.maxReplyBytes = most; }
    void setReadOnly(bool locked) override;
    Status status() const override;
    void onStatus(std::function<void(const Status&)> callback) override { onStatus_ = std::move(callback); }
    Subscription subscribe(std::function<void(const Status&)> callback) override;

  private:
    enum class Phase { Idle, Dialing, Handshake, Login, Running, Over };
    // What is known about a server that closes the connection instead of resuming the session.
    enum class Refusal {
        Unexplained,
        SessionUnknown, // The server has answered a probe, and does not know the session.
        DataLost,       // After that, it has refused an ordinary handshake again.
    };
    // The body of the answer, valid during the call, or why there is none.
    using Answer = std::function<void(const Result<std::string_view>&)>;
    using Listener = std::function<void(const Status&)>;
    struct Pending {
        RequestNumber number = 0;
        std::int32_t xid = 0;
        jute::OpCode op = jute::OpCode::Error;
        std::string frame;   // of a write: until it is sent
        std::string subject; // what an error's sentence begins with: the path
        Answer done;
        std::optional<Error> refusal; // never sent; answered when its turn comes
        std::string older;            // the frame for servers of 3.4, while this one may be of them
        bool isOlder = false;         // `frame` is that one now
        // For a multi: an operation in it that has no older form, if there is one.
        std::optional<jute::OpCode> contains;
        Instant sentAt{};
        void useOlder() {
            frame = std::exchange(older, {});
            isOlder = true;
        }
    };
    struct KnownIdentity {
        Identity identity;
        Callback<void> done; // of an addAuth that no server has answered yet
    };

    // What the calls are made of (session_calls.cpp, session_call.h).
    template <class Response, class Value, class Request, class Convert>
    void call(jute::OpCode op, const std::string& path, const Request& request, Callback<Value> done,
              Convert convert);
    static std::string frameOf(std::int32_t xid, jute::OpCode op, std::string_view body);
    std::int32_t nextXid();
    void enqueue(jute::OpCode op, const std::string& subject, std::string_view body, Answer done);
    void refuse(Error error, Answer done);
    void keepEphemeral(const std::string& path, const jute::Stat& stat);
    jute::MultiOp toWire(const Op& op) const;
    std::optional<Error> refusalOf(jute::OpCode op, std::string_view body = {}) const;
    std::string toServer(const std::string& path) const;
    std::string toUser(std::string_view path) const;

    // Multi requests (session_multi.cpp).
    struct MultiCall;
    void multiAnswered(const std::shared_ptr<MultiCall>& call, const Result<std::string_view>& body);
    // Reads the time of the transaction from a znode that it creates, and then completes the call.
    void readCreationTime(const std::shared_ptr<MultiCall>& call, const std::string& path);

    // Servers that are too old (session_older.cpp). A release is the N of ZooKeeper 3.N.
    std::optional<Error> tooNew(jute::OpCode op) const;
    // May the request that was just made need another form? offerOlder() gives it one.
    bool mayNeedOlder() const { return !hasCreate2_ && !pending_.back().refusal; }
    void offerOlder(jute::OpCode op, std::string_view body);
    // Of a znode whose creation is being answered: what is known of it where the answer has no Stat.
    void completeStat(jute::Stat& stat, jute::CreateMode mode) const;
    std::optional<int> releaseLacking(const jute::ReplyHeader& header) const;
    // Selects Keeper's dialect if the handshake is not ZooKeeper's own.
    void adaptTo(const jute::ConnectResponse& response);
    // Called when the server closes the connection. Detects an operation that it rejects in this way.
    void noteClosedByServer();
    // Refuses a request that the servers cannot execute, or converts it to its older form. Returns true if
    // it did either.
    bool adapt(Pending& pending) const;
    // Returns true for a read that may make the server close the connection.
    bool mayBeUnknownRead(jute::OpCode op) const;
    // Returns true if sending the request now would put a write and such a read in flight together.
    bool endangersWrite(jute::OpCode op) const;

    // Each returns false where a callback has destroyed this object: then nothing of it may be touched any
    // more.
    [[nodiscard]] bool frame(std::string_view bytes);
    [[nodiscard]] bool welcome(std::string_view bytes);
    [[nodiscard]] bool startRunning();
    [[nodiscard]] bool notification(std::string_view body);
    [[nodiscard]] bool authReply(std::int32_t err);
    [[nodiscard]] bool reply(const jute::ReplyHeader& header, std::string_view body);
    [[nodiscard]] bool doWithout(int release);
    [[nodiscard]] bool tooLarge(const jute::ReplyHeader& header, std::size_t size);
    [[nodiscard]] bool answerRefusals();
    // Closes the connection and dials again. If `meanwhile` is Connected, the callers notice nothing unless
    // that one attempt fails, in which case all their requests fail with ConnectionLoss.
    [[nodiscard]] bool drop(const Sentence& why, SessionState meanwhile = SessionState::Connecting);
    [[nodiscard]] bool finish(SessionState state, jute::ErrorCode code, const Sentence& why);
    [[nodiscard]] bool fail(std::vector<Pending> failed, jute::ErrorCode code, const Sentence& why);
    [[nodiscard]] bool report();

    // Authentication (session_login.cpp). The results have the same meaning as above.
    [[nodiscard]] bool startLogin();
    [[nodiscard]] bool continueLogin(Login::Next next);
    [[nodiscard]] bool loginReply(const jute::ReplyHeader& header, std::string_view body);
    [[nodiscard]] bool authRequired();
    [[nodiscard]] bool failAuth(AuthProblem problem, jute::ErrorCode code, const Sentence& why);
    // Reports that the login takes long, or gives up the connection if its deadline has passed.
    void loginIsSlow();

    // Refused handshakes (session_resume.cpp). The last two results have the same meaning as above.
    bool shouldProbe() const;
    [[nodiscard]] bool probeAnswered(bool sessionExists);
    [[nodiscard]] bool resumeRefused(const Sentence& why);

    void dialNext();
    void hangUp();
    void sendFixed(std::int32_t xid, jute::OpCode op, std::string_view body);
    void sendAuth(std::size_t index);
    // Sends the queued requests. Unless `all` is set, it stops at one for which endangersWrite() is true.
    void sendWaiting(bool all);
    void setWatchesAgain();
    Duration dialTime() const;
    Duration pingEvery() const { return negotiated_ / 3; }
    Duration silenceMax() const { return negotiated_ * 2 / 3; }
    Instant wakeAt() const;

    Options options_;
    Hosts hosts_;
    WatchSet watches_;
    std::vector<KnownIdentity> identities_;
    Listener onStatus_;
    std::vector<std::weak_ptr<const Listener>> listeners_;
    std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);

    Phase phase_ = Phase::Idle;
    SessionState state_ = SessionState::Connecting;
    SessionId session_ = 0;
    Buffer password_ = std::string(jute::kPasswordSize, '\0');
    std::chrono::milliseconds negotiated_{0};
    Zxid lastZxid_;
    Zxid replyZxid_; // The zxid in the header of the reply that is being processed.
    Sentence lastError_;
    std::optional<Duration> roundTrip_;
    Address server_;              // dialled or connected
    bool readOnlyServer_ = false; // connected to a server without a quorum
    bool everWritable_ = false;   // the session is one of the ensemble, not of such a server
    Instant soundAt_ = kNever;
    std::chrono::milliseconds soundPause_{kFirstSounding};

    std::optional<Login> login_; // Set in the phase Login.
    std::int32_t loginXid_ = 0;  // The SASL request in flight, or 0 while the driver runs a step.
    bool loginStalled_ = false;
    bool everRunning_ = false; // Until it is true, the user has not seen the session, and it can be replaced.
    AuthProblem authProblem_ = AuthProblem::None;

    std::map<std::string, Refusal> refusals_; // By server, since the session was last resumed.
    Instant probeAt_ = kNever;                // No probe is sent before this time.
    bool probing_ = false;                    // True if the latest handshake is a probe.

    Instant now_{}, deadline_{}, connectedAt_{}, lastHeard_{}, lastSent_{};
    Instant disconnectedAt_{}, dialAt_{};
    Instant expiresAt_ = kNever; // by itself, unless a server greets us before
    Instant silentAt_ = kNever;  // when it is said that a server does not greet us; kNever: it has been said
    std::size_t failedAttempts_ = 0;
    std::set<std::string> ephemerals_; // this session's own, by the user's paths
    std::string input_;
    std::size_t skip_ = 0; // bytes still to come of a reply that is too large
    SessionReady ready_;
    RequestNumber asked_ = 0;
    std::deque<Pending> pending_;
    std::size_t awaited_ = 0;
    bool hasCreate2_ = false;             // a server has carried one out
    std::optional<int> lacking_;          // the first release that the servers are known to be older than
    const jute::Dialect* dialect_ = &jute::kZooKeeperDialect;
    std::set<jute::OpCode> supported_;    // The newer operations to which a server has replied.
    std::set<jute::OpCode> rejected_;     // The newer operations on which the servers close the connection.
    std::optional<jute::OpCode> suspect_; // The operation on which the previous connection was closed.
    RequestNumber lastWriteSent_ = 0, lastUnknownReadSent_ = 0;
    std::deque<Answer> cancelled_;        // to be told so
    std::deque<Instant> pings_;           // sent and not answered
    std::deque<std::size_t> authAwaited_; // indices of identities_
    std::int32_t lastXid_ = 0;
    bool closing_ = false;
    std::int32_t closeXid_ = 0;
    std::vector<std::function<void()>> closed_;
};

} // namespace zk::client
