#include "ui/bridge/session.h"

#include "client/hosts.h"
#include "tree/quota.h"
#include "ui/bridge/unlock_hold.h"
#include "writes/resolving_client.h"

#include <algorithm>
#include <atomic>
#include <tuple>
#include <utility>

namespace viv {

using zk::client::Client;
using zk::client::SessionState;
using zk::client::Status;

namespace {
constexpr int kPollEveryMs = 500, kStatusEveryMs = 100;
}

// Everything of it that somebody may show.
static auto facts(const Status& of) {
    return std::tie(of.state, of.session, of.readOnlyServer, of.server, of.timeout, of.roundTrip, of.lastZxid,
                    of.watches, of.pending, of.lastError, of.trying, of.failedAttempts, of.nextAttemptIn,
                    of.disconnectedFor, of.lostEphemerals, of.authProblem, of.loginStalled);
}

struct Session::Asking {
    std::atomic<bool> givenUp = false;
    std::weak_ptr<zk::ensemble::Dialer::Connection> connection;
    zk::client::RequestNumber first = 1, last = 0; // the dialer's thread's
};

Session::Session(zk::ensemble::Dialer& dialer, zk::client::Options options, Begins begins, QObject* parent)
    : QObject(parent), dialer_(dialer), options_(std::move(options)) {
    writer_ = std::make_shared<zk::writes::ResolvingClient>(
        zk::writes::Evidence::MatchingState,
        guarded(this,
                [this](std::vector<std::string> waiting, const std::vector<std::string>& unresolved) {
                    unknownWrites_ = std::move(waiting);
                    unresolvedWrites_.insert(unresolvedWrites_.begin(), unresolved.begin(), unresolved.end());
                    Q_EMIT unknownWritesChanged();
                }),
        [] {
            return std::chrono::duration_cast<zk::Duration>(
                std::chrono::steady_clock::now().time_since_epoch());
        });
    connect(&poll_, &QTimer::timeout, this, &Session::poll);
    tell_.setSingleShot(true);
    tell_.setInterval(kStatusEveryMs);
    connect(&tell_, &QTimer::timeout, this, &Session::tellFollowed);
    relock_.setSingleShot(true);
    connect(&relock_, &QTimer::timeout, this, [this] {
        if (UnlockHold::existsFor(*this)) return relock_.start(kStatusEveryMs);
        setReadOnly(true);
    });
    reportedObstacle_ = whyNot(Need::Write);
    connect(this, &Session::statusChanged, this, &Session::reportAvailability);
    connect(this, &Session::lockChanged, this, &Session::reportAvailability);
    makeFollower();
    if (begins == Begins::Now) dial();
}

Session::~Session() {
    if (connection_) connection_->use([writer = writer_](Client&) { writer->attach(nullptr); });
}

void Session::poll() {
    const auto polled = [this, mine = generation_](const Status& status, zk::client::RequestNumber requests) {
        if (mine != generation_) return;
        const bool wasWaiting = isWaiting();
        const zk::client::RequestNumber completed = requests - status.pending;
        if (std::exchange(completed_, completed) != completed || status.pending == 0) stalledPolls_ = 0;
        if (status.pending > 0) ++stalledPolls_;
        take(status);
        if (isWaiting() != wasWaiting) Q_EMIT statusChanged();
    };
    use([back = guarded(this, polled)](Client& client) { back(client.status(), client.lastRequest()); });
}

bool Session::isWaiting() const {
    return connected() && stalledPolls_ > 1000 / kPollEveryMs;
}

void Session::dial() {
    const int mine = generation_;
    const auto previous = connection_; // It must exist until the writer has switched to the new one.
    connection_ = dialer_.dial(options_, guarded(this, [this, mine](const Status& status) {
                                   if (mine == generation_) take(status);
                               }));
    connection_->use([writer = writer_](Client& client) { writer->attach(&client); });
    for (Work& work : std::exchange(early_, {}))
        use(std::move(work));
    poll_.start(kPollEveryMs);
}

// Nothing of the session before is left.
void Session::renew() {
    watchedData_.clear();
    watchedChildren_.clear();
    followed_.clear();
    lingering_.clear();
    ++generation_;
    makeFollower();
    dial();
    Q_EMIT renewed();
}

void Session::goTo(std::vector<zk::client::Address> servers) {
    options_.connect.servers = std::move(servers);
    retry();
}

void Session::retry() {
    if (!connection_) return dial();

    // The other servers may accept the login.
    if (status_.state == SessionState::AuthFailed && status_.trying)
        options_.seed = zk::client::seedAvoiding(*status_.trying, options_.connect.servers, options_.seed);
    status_ = {};
    renew();
    Q_EMIT statusChanged();
}

void Session::setCredentials(const std::optional<zk::TlsOptions>& tls,
                             const std::optional<zk::SaslOptions>& sasl) {
    if (tls == options_.tls && sasl == options_.sasl) return;
    options_.tls = tls;
    options_.sasl = sasl;
    if (connection_) retry();
    Q_EMIT identified();
}

QString Session::describe(const QString& path) const {
    if (name_.isEmpty()) return path;
    return (production_ ? tr("%1 (production): %2") : tr("%1: %2")).arg(name_, path);
}

void Session::setAbsence(const Absence& absence) {
    if (absence == absence_) return;
    absence_ = absence;
    Q_EMIT statusChanged();
}

void Session::take(const Status& status) {
    if (facts(status) == facts(status_)) return; // a session at rest wakes nobody
    const bool back = status.state == SessionState::Connected && status_.state == SessionState::Connecting &&
                      status_.session != 0; // The ID changes after a read-only server.
    status_ = status;
    // Its watches that stay are set again, but no server tells them what has happened in between.
    if (back && !followed_.empty()) Q_EMIT told({followed_.begin(), followed_.end()});
    if (status_.state == SessionState::Expired) renew();
    Q_EMIT statusChanged();
}

void Session::forgetUnresolvedWrites() {
    unresolvedWrites_.clear();
    Q_EMIT unknownWritesChanged();
}

// Returns the error with which the write path reports an obstacle.
static zk::Error errorOfObstacle(const Obstacle& obstacle) {
    const auto code = obstacle.kind == Obstacle::Kind::Locked
                          ? zk::client::toErrorCode(zk::jute::ErrorCode::NotReadOnly)
                          : zk::writes::notApplied().code;
    return {code, zk::Sentence::data(obstacle.text().toStdString())};
}

WriteHandle Session::write(Work work) {
    const std::optional<Obstacle> obstacle = whyNot(Need::Write);
    WriteHandle handle;
    use([gate = makeWriteGate(writer_, handle,
                              obstacle ? std::optional(errorOfObstacle(*obstacle)) : std::nullopt),
         work = std::move(work)](Client&) { work(*gate); });
    return handle;
}

std::shared_ptr<Client> Session::writer() const {
    return writer_;
}

void Session::use(Work work) {
    // Timers stop while the computer is suspended, so every request also checks the wall clock.
    if (unlockedUntil_ && QDateTime::currentDateTimeUtc() >= *unlockedUntil_ && !UnlockHold::existsFor(*this))
        setReadOnly(true);
    connection_ ? connection_->use(std::move(work)) : early_.push_back(std::move(work));
}

Session::NewWatch Session::newWatch(Watched kind, const std::string& path) {
    if (!(this->*kind).insert(path).second) return {};
    return {guarded(this,
                    [this, kind, path](const zk::client::WatchEvent& event) {
                        if (event.type == zk::jute::EventType::None) return;
                        (this->*kind).erase(path);
                        Q_EMIT watchFired(event.type, event.path);
                    }),
            guarded(this, [this, kind, path] { (this->*kind).erase(path); })};
}

void Session::giveUp(const Asked& asked) {
    if (asked && !asked->givenUp.exchange(true))
        if (const auto connection = asked->connection.lock())
            connection->use([asked](Client& client) {
                for (auto number = asked->first; number <= asked->last; ++number)
                    client.cancel(number);
            });
}

Session::Asked Session::ask(std::function<void(Client&, const GivenUp&)> work,
                            std::function<void()> notAsked) {
    auto asked = std::make_shared<Asking>();
    asked->connection = connection_;
    use([asked, work = std::move(work), notAsked = std::move(notAsked)](Client& client) {
        if (asked->givenUp) return notAsked();
        asked->first = client.lastRequest() + 1;
        work(client, [asked] { return asked->givenUp.load(); });
        asked->last = client.lastRequest();
    });
    return asked;
}

static zk::Error givenUp() {
    return {boost::system::errc::make_error_code(boost::system::errc::operation_canceled), {}};
}

Session::Asked Session::children(const std::string& path, bool watched, QObject* receiver,
                                 Done<zk::client::Children> done) {
    const auto back = guarded(receiver, std::move(done));
    const NewWatch watch = watched ? newWatch(&Session::watchedChildren_, path) : NewWatch();
    const auto answer = [watch, back](zk::Result<zk::client::Children> result) {
        if (!result && watch.notLeft) watch.notLeft();
        back(std::move(result));
    };
    return ask([path, fired = watch.fired,
                answer](Client& client, const GivenUp&) { client.getChildren(path, fired, answer); },
               [answer] { answer(givenUp()); });
}

Session::Asked Session::details(const std::string& path, QObject* receiver, Done<Details> done) {
    // The three answers come in the order of the questions.
    const auto back = guarded(receiver, std::move(done));
    const bool quotas = options_.connect.chroot.empty(); // they stand outside of it
    return ask(
        [path, back, quotas](Client& client, const GivenUp&) {
            const auto gathered = std::make_shared<Details>();
            client.getAcl(path, [gathered](const auto& acl) {
                gathered->isProtected =
                    !acl && zk::client::toErrorCode(acl.error()) == zk::jute::ErrorCode::NoAuth;
            });
            if (quotas && path != "/")
                client.exists(zk::tree::quotaLimitsPath(path), nullptr,
                              [gathered](const auto& stat) { gathered->hasQuota = stat && *stat; });
            client.exists(path, nullptr, [gathered, back](const auto& stat) {
                // Newer servers tell nothing at all of what may not be read.
                const bool refused =
                    !stat && zk::client::toErrorCode(stat.error()) == zk::jute::ErrorCode::NoAuth;
                if (!stat && !refused) return back(zk::Result<Details>(stat.error()));
                gathered->isProtected = gathered->isProtected || refused;
                if (stat) gathered->stat = *stat;
                back(zk::Result<Details>(*gathered));
            });
        },
        [back] { back(zk::Result<Details>(givenUp())); });
}

void Session::setReadOnly(bool locked) {
    const bool ofTime = std::exchange(unlockedUntil_, std::nullopt).has_value();
    relock_.stop();
    if (locked == options_.readOnly && !ofTime) return;
    options_.readOnly = locked;
    use([locked](Client& client) { client.setReadOnly(locked); });
    Q_EMIT lockChanged();
}

void Session::unlockFor(std::chrono::milliseconds time) {
    unlockedUntil_.reset();
    options_.readOnly = false;
    use([](Client& client) { client.setReadOnly(false); });
    unlockedUntil_ = QDateTime::currentDateTime().addMSecs(time.count());
    relock_.start(time);
    Q_EMIT lockChanged();
}

void Session::authenticate(const zk::client::Identity& identity, QObject* receiver, Done<void> done) {
    const auto taken = guarded(this, [this, identity] { noteIdentity(identity); });
    use([identity, taken, back = guarded(receiver, std::move(done))](Client& client) {
        client.addAuth(identity, [taken, back](const zk::Result<void>& result) {
            if (result) taken();
            back(result);
        });
    });
}

void Session::noteIdentity(const zk::client::Identity& identity) {
    std::erase(options_.identities, identity); // The ACL editor shows which password was entered last.
    options_.identities.push_back(identity);
    Q_EMIT identified();
}

void Session::expectReply(std::size_t bytes) {
    use([bytes = std::max(bytes, options_.maxReplyBytes)](Client& client) {
        client.setMaxReplyBytes(bytes);
    });
}

void Session::data(const std::string& path, bool watched, QObject* receiver, Done<zk::client::Data> done) {
    use([path, watch = watched ? newWatch(&Session::watchedData_, path) : NewWatch(),
         back = guarded(receiver, std::move(done))](Client& client) {
        client.getData(path, watch.fired, [watch, back](zk::Result<zk::client::Data> result) {
            if (!result && watch.notLeft) watch.notLeft();
            back(std::move(result));
        });
    });
}

void Session::stat(const std::string& path, QObject* receiver, Done<std::optional<zk::jute::Stat>> done) {
    use([path, back = guarded(receiver, std::move(done))](Client& client) {
        client.exists(path, nullptr, back);
    });
}

void Session::watch(const std::string& path, QObject* receiver, Done<std::optional<zk::jute::Stat>> done) {
    use([path, watch = newWatch(&Session::watchedData_, path),
         back = guarded(receiver, std::move(done))](Client& client) {
        client.exists(path, watch.fired, [watch, back](const zk::Result<std::optional<zk::jute::Stat>>& now) {
            if (!now && watch.notLeft) watch.notLeft();
            back(now);
        });
    });
}

void Session::acl(const std::string& path, QObject* receiver, Done<zk::client::AclAndStat> done) {
    use([path, back = guarded(receiver, std::move(done))](Client& client) { client.getAcl(path, back); });
}

void Session::create(const std::string& path, std::string bytes, zk::jute::CreateMode mode, QObject* receiver,
                     Done<zk::client::Created> done) {
    use([path, bytes = std::move(bytes), mode, back = guarded(receiver, std::move(done))](Client& client) {
        client.create(path, bytes, zk::jute::openAcl(), mode, back);
    });
}

void Session::set(const std::string& path, zk::Buffer bytes, std::int32_t version, QObject* receiver,
                  Done<zk::jute::Stat> done) {
    use([path, bytes = std::move(bytes), version, back = guarded(receiver, std::move(done))](Client& client) {
        client.setData(path, bytes, version, back);
    });
}

} // namespace viv
