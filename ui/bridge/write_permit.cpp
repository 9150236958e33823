#include "ui/bridge/write_permit.h"

#include "client/forwarding_client.h"
#include "client/schedulable.h"

#include <atomic>
#include <list>
#include <utility>

namespace viv {
namespace {

// Lifts the lock of its target for the duration of each call that writes. A client only queues a request in
// that call, and runs no callback, so no other request can pass in between.
//
// It has a scheduler of its own, because the session's scheduler also sends the requests of other operations.
class PermittedClient : public zk::client::ForwardingClient, public zk::client::Schedulable {
  public:
    template <class T>
    using Done = zk::client::Callback<T>;

    PermittedClient(Client& next, const std::atomic<bool>& isValid) : next_(next), isValid_(isValid) {}

    void create(std::string path, zk::Buffer data, Acls acl, zk::jute::CreateMode mode,
                Done<zk::client::Created> done) override {
        send(&Client::create, std::move(path), std::move(data), std::move(acl), mode, std::move(done));
    }
    void createTtl(std::string path, zk::Buffer data, Acls acl, zk::jute::CreateMode mode,
                   std::chrono::milliseconds ttl, Done<zk::client::Created> done) override {
        send(&Client::createTtl, std::move(path), std::move(data), std::move(acl), mode, ttl,
             std::move(done));
    }
    void remove(std::string path, std::int32_t version, Done<void> done) override {
        send(&Client::remove, std::move(path), version, std::move(done));
    }
    void setData(std::string path, zk::Buffer data, std::int32_t version,
                 Done<zk::jute::Stat> done) override {
        send(&Client::setData, std::move(path), std::move(data), version, std::move(done));
    }
    void setAcl(std::string path, Acls acl, std::int32_t version, Done<zk::jute::Stat> done) override {
        send(&Client::setAcl, std::move(path), std::move(acl), version, std::move(done));
    }
    void multi(std::vector<zk::client::Op> ops, Done<std::vector<zk::client::OpOutcome>> done) override {
        send(&Client::multi, std::move(ops), std::move(done));
    }

  private:
    Client& target() const override { return next_; }

    template <class Request, class... Arguments>
    void send(Request request, Arguments&&... arguments) {
        const bool liftsLock = isValid_;
        if (liftsLock) next_.setReadOnly(false);
        (next_.*request)(std::forward<Arguments>(arguments)...);
        if (liftsLock) next_.setReadOnly(true);
    }

    Client& next_;
    const std::atomic<bool>& isValid_;
};

} // namespace

struct WritePermit::State {
    std::atomic<bool> isValid = true;

    // The remaining members belong to the dialer's thread.
    std::shared_ptr<zk::client::Client> writer;
    std::list<PermittedClient> clients;
    zk::client::Subscription connection;
};

WritePermit WritePermit::grant(Session& session) {
    WritePermit permit;
    if (!needsPermit(session)) return permit;

    permit.state_ = std::make_shared<State>();
    permit.state_->writer = session.writer();
    const auto revoke = [weak = std::weak_ptr(permit.state_)] {
        if (const auto state = weak.lock()) state->isValid = false;
    };

    session.use([state = permit.state_, revoke](zk::client::Client& client) {
        const auto check = [revoke](const zk::client::Status& status) {
            if (status.state != zk::client::SessionState::Connected) revoke();
        };
        check(client.status());
        state->connection = client.subscribe(check);
    });
    QObject::connect(&session, &Session::renewed, &session, revoke, Qt::SingleShotConnection);

    // A permitted request may have locked the client again after the user has unlocked it.
    const auto followLock = [&session, revoke] {
        session.use([revoke, isLocked = session.readOnly()](zk::client::Client& client) {
            revoke();
            client.setReadOnly(isLocked);
        });
    };
    QObject::connect(&session, &Session::lockChanged, &session, followLock, Qt::SingleShotConnection);
    return permit;
}

bool WritePermit::isValid() const {
    return state_ != nullptr && state_->isValid;
}

void WritePermit::end() const {
    if (state_ != nullptr) state_->isValid = false;
}

std::optional<Obstacle> WritePermit::whyNotWrite(const Session& session) const {
    return isValid() && needsPermit(session) ? std::nullopt : session.whyNot(Need::Write);
}

WriteHandle WritePermit::write(Session& session, Session::Work work) const {
    if (!isValid() || !needsPermit(session)) return session.write(std::move(work));

    WriteHandle handle;
    session.use([permit = *this, handle, work = std::move(work)](zk::client::Client&) {
        zk::client::Client& permitted = permit.clientFor(*permit.state_->writer);
        work(*makeWriteGate({permit.state_, &permitted}, handle, std::nullopt));
    });
    return handle;
}

zk::client::Client& WritePermit::clientFor(zk::client::Client& client) const {
    return state_ != nullptr ? state_->clients.emplace_back(client, state_->isValid) : client;
}

bool needsPermit(const Session& session) {
    const std::optional<Obstacle> obstacle = session.whyNot(Need::Write);
    return obstacle && obstacle->kind == Obstacle::Kind::Locked;
}

} // namespace viv
