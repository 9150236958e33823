// Session: a client session as a QObject. Calls return at once, their work is done on the dialer's thread,
// and the answer comes back on the GUI thread while the receiver lives. A session that the ensemble has
// expired is opened anew.
#pragma once

#include <QDateTime>
#include <QObject>
#include <QTimer>

#include "ensemble/ensemble.h"
#include "ui/bridge/guarded.h"
#include "ui/bridge/obstacle.h"
#include "ui/bridge/write_gate.h"

#include <functional>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace zk::writes {
class ResolvingClient;
}

namespace viv {

class SessionModels;

class Session : public QObject {
    Q_OBJECT

  public:
    template <class T>
    using Done = std::function<void(zk::Result<T>)>;
    using Work = std::function<void(zk::client::Client&)>;

    // WhenLed: it waits for goTo(), and so does what it is asked until then.
    enum class Begins { Now, WhenLed };
    Session(zk::ensemble::Dialer& dialer, zk::client::Options options, Begins begins = Begins::Now,
            QObject* parent = nullptr);
    ~Session() override;

    const zk::client::Options& options() const { return options_; }
    // Returns the dialer, with which another session to the same servers can be opened.
    zk::ensemble::Dialer& dialer() const { return dialer_; }
    // As last told; round trip, watches and pending requests are at most half a second old.
    const zk::client::Status& status() const { return status_; }
    bool connected() const { return status_.state == zk::client::SessionState::Connected; }
    // Returns true if the connection is open, but no request has had a response for about a second.
    bool isWaiting() const;
    bool readOnly() const { return options_.readOnly; }
    // Returns why a command with this need cannot run now, or nothing if it can.
    std::optional<Obstacle> whyNot(Need need) const;
    // Returns true if whyNot() has no objection. Otherwise emits commandRefused(). `refusal` is the first
    // sentence of that message, such as "The ACL was not changed."
    bool admits(Need need, const QString& refusal);
    // Sets the name by which the user knows the connection, and whether it is marked as production.
    void setLabel(const QString& name, bool production) { name_ = name, production_ = production; }
    const QString& name() const { return name_; }
    bool isProduction() const { return production_; }
    // Returns the path with the connection's name, for confirmations and plans: "Shop (production): /config".
    // Without a name it returns only the path.
    QString describe(const QString& path) const;
    // The ensemble is to be found there now. Another session takes the place of the one that was.
    void goTo(std::vector<zk::client::Address> servers);
    // Replaces the session with a new one. This is the only way out of the state AuthFailed.
    void retry();
    // Sets the TLS files and the SASL login. If they differ, a session that has started is replaced.
    void setCredentials(const std::optional<zk::TlsOptions>& tls, const std::optional<zk::SaslOptions>& sasl);

    // Why nobody answers, where that is known, and what can be done about it: it is said instead of a lost
    // connection.
    struct Absence {
        QString sentence, remedy; // the remedy as a button says it; empty: there is none
        QString advice = {};      // What to do if there is no remedy, and waiting does not help.
        bool operator==(const Absence&) const = default;
    };
    const Absence& absence() const { return absence_; }
    void setAbsence(const Absence& absence);
    // Locks it, or lifts the lock, for what is asked for from now on.
    void setReadOnly(bool locked);
    // Unlocks the connection for this long. Time during which the computer is suspended counts too.
    void unlockFor(std::chrono::milliseconds time);
    // When it comes back; null where it was not lifted for a time.
    std::optional<QDateTime> unlockedUntil() const { return unlockedUntil_; }

    // Something that can be given up. Its answer is then the error operation_canceled, or the true one where
    // that was quicker.
    struct Asking;
    using Asked = std::shared_ptr<Asking>;
    static void giveUp(const Asked& asked);
    // `work` runs on the dialer's thread. Given up, what it has asked for when it returns is cancelled, and
    // what goes on later can find out; `notAsked` is for what was given up before it began.
    using GivenUp = std::function<bool()>;
    Asked ask(std::function<void(zk::client::Client&, const GivenUp&)> work, std::function<void()> notAsked);

    // `watched`: a one-shot watch is left, unless one stands there already; when it fires, watchFired()
    // tells. Names come in the server's order.
    Asked children(const std::string& path, bool watched, QObject* receiver, Done<zk::client::Children> done);
    // What a row shows of a znode, asked for at once.
    struct Details {
        std::optional<zk::jute::Stat> stat; // null: it does not exist, or must not be looked at
        bool isProtected = false;           // its ACL lets us read neither its value nor the ACL
        bool hasQuota = false;              // a limit stands at this very znode
    };
    Asked details(const std::string& path, QObject* receiver, Done<Details> done);
    void data(const std::string& path, bool watched, QObject* receiver, Done<zk::client::Data> done);
    void stat(const std::string& path, QObject* receiver, Done<std::optional<zk::jute::Stat>> done);
    // Leaves the watch that data() leaves, without reading the value.
    void watch(const std::string& path, QObject* receiver, Done<std::optional<zk::jute::Stat>> done);
    void acl(const std::string& path, QObject* receiver, Done<zk::client::AclAndStat> done);
    void create(const std::string& path, std::string bytes, zk::jute::CreateMode mode, QObject* receiver,
                Done<zk::client::Created> done);
    void set(const std::string& path, zk::Buffer bytes, std::int32_t version, QObject* receiver,
             Done<zk::jute::Stat> done);
    // For work of many requests: runs on the dialer's thread.
    void use(Work work);
    // Like use(), but for work that writes. Its requests never wait for a connection: they fail if whyNot()
    // objects now, or if the connection is lost before they are sent (write_gate.h). If a response is lost,
    // the write's callback receives the true result after reconnecting (writes/resolving_client.h).
    WriteHandle write(Work work);
    // Returns the client that checks lost writes. Unlike with write(), its requests wait for a connection, so
    // the user must be able to see and cancel them. Call it only from work on the dialer's thread.
    std::shared_ptr<zk::client::Client> writer() const;
    // Returns the paths of the writes whose result has not been checked yet.
    const std::vector<std::string>& unknownWrites() const { return unknownWrites_; }
    // Returns the paths of the writes whose check has not determined the result.
    const std::vector<std::string>& unresolvedWrites() const { return unresolvedWrites_; }
    void forgetUnresolvedWrites();
    // Once the server has taken it, the session has it to its end, and so has the one that comes after it.
    void authenticate(const zk::client::Identity& identity, QObject* receiver, Done<void> done);
    // It was given to the server by other ways.
    void noteIdentity(const zk::client::Identity& identity);
    // Replies of up to this size are taken from now on.
    void expectReply(std::size_t bytes);

    // Watches these znodes and their lists of children from now on, at most kFollowed of them, and no others:
    // with a persistent watch each, or, where the server has none, with one-shot watches that are left anew.
    // told() tells.
    static constexpr std::size_t kFollowed = 500;
    void follow(std::vector<std::string> paths);
    std::size_t following() const;

  Q_SIGNALS:
    void statusChanged();
    void lockChanged();
    // Emitted when whyNot() may have another result.
    void availabilityChanged();
    // Emitted by admits(), so that the session's tab shows the message.
    void commandRefused(const QString& message);
    void unknownWritesChanged();
    void identified(); // as one more: what was refused may be allowed now
    void watchFired(zk::jute::EventType type, const std::string& path);
    // Of the znodes that are followed, ten times a second at most: those that something may have happened to.
    void told(const std::vector<std::string>& changed);
    // The old session has expired, or was left; this is another one, without its watches and ephemerals.
    void renewed();
    void remedyAsked(); // of its absence

  private:
    void dial();
    void renew();
    void poll();
    void reportAvailability();
    void take(const zk::client::Status& status);
    // A watcher to leave on the znode, and what to call if it was not left after all. Both null where one
    // stands.
    struct NewWatch {
        zk::client::Watcher fired;
        std::function<void()> notLeft;
    };
    using Watched = std::set<std::string> Session::*;
    NewWatch newWatch(Watched kind, const std::string& path);
    struct Follower;
    void makeFollower();
    void unfollow(const std::string& path);
    void tellFollowed();

    zk::ensemble::Dialer& dialer_;
    zk::client::Options options_;
    std::shared_ptr<zk::ensemble::Dialer::Connection> connection_;
    std::shared_ptr<zk::writes::ResolvingClient> writer_;
    std::vector<std::string> unknownWrites_, unresolvedWrites_;
    std::optional<QDateTime> unlockedUntil_;
    zk::client::RequestNumber completed_ = 0; // The number of completed requests at the last poll.
    int stalledPolls_ = 0;    // The number of polls in a row that found the same request at the front.
    std::vector<Work> early_; // before there is a connection
    zk::client::Status status_;
    Absence absence_;
    std::optional<Obstacle> reportedObstacle_;
    QString name_;
    bool production_ = false;
    int generation_ = 0; // of the connection; what an older one still tells is not heard
    std::set<std::string> watchedData_, watchedChildren_; // paths with a watch that has not fired
    std::shared_ptr<Follower> follower_;
    std::set<std::string> followed_;
    std::set<std::string>
        lingering_; // not wanted any more; taken away once no other watch of ours stands there
    QTimer poll_, tell_, relock_;

    friend class SessionModels;
    SessionModels* models_ = nullptr; // SessionModels::of() creates this child. It is opaque in this layer.
};

} // namespace viv
