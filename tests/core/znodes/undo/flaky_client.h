// A fake client that queues its requests, as a real one does, and can lose the connection or stop at any of
// them.
#pragma once

#include "tests/core/znodes/acts/fake_client.h"

#include <deque>

namespace zk::undo {

class FlakyClient : public acts::FakeClient {
  public:
    // Specifies what happens to the requests in flight when the fault occurs.
    enum class Fault {
        RequestsLost,      // None of them reaches the server.
        FirstResponseLost, // Only the first one is executed.
        ResponsesLost,     // All of them are executed.
    };
    Fault fate = Fault::RequestsLost;
    int faultAt = -1;  // The fault occurs at the request with this zero-based index.
    bool dies = false; // If true, the fault ends the process instead of the connection.
    bool struck = false;

    // Executes the queued requests, and those that follow from them. Returns false if the process has ended.
    bool run() {
        while (!queue_.empty()) {
            if (step_++ != faultAt) {
                const auto request = std::move(queue_.front());
                queue_.pop_front();
                request(true, Reply::Delivered);
                continue;
            }

            struck = true;
            bool executed = fate != Fault::RequestsLost;
            for (const auto& request : std::exchange(queue_, {})) {
                request(executed, dies ? Reply::Never : Reply::ConnectionLoss);
                executed = fate == Fault::ResponsesLost;
            }
            if (dies) return false;

            client::Status connected;
            connected.state = client::SessionState::Connected;
            if (const auto subscriber = listener_.lock()) (*subscriber)(connected);
        }
        return true;
    }

    // Creates a znode at once, as another client would.
    void put(const std::string& path, Buffer data, std::vector<jute::Acl> acl = jute::openAcl()) {
        Znode& znode = znodes[path] = {std::move(data), {}, std::move(acl)};
        znode.stat.czxid = znode.stat.mzxid = Zxid(++zxid_);
    }

    // Makes all later zxids greater than this one.
    void continueAfter(Zxid last) { zxid_ = last.value; }

    client::Status status() const override {
        client::Status now;
        now.state = client::SessionState::Connected;
        now.lastZxid = seen_;
        return now;
    }
    void create(std::string path, Buffer data, std::vector<jute::Acl> acl, jute::CreateMode,
                client::Callback<client::Created> done) override {
        send(done, [=, this](const auto& reply) {
            if (znodes.contains(path)) return reply(error(jute::ErrorCode::NodeExists));
            if (const auto why = fault(std::string(tree::parentOf(path)))) return reply(*why);
            put(path, data, acl);
            reply(client::Created{path, znodes[path].stat});
        });
    }
    void setAcl(std::string path, std::vector<jute::Acl> acl, std::int32_t version,
                client::Callback<jute::Stat> done) override {
        send(done, [=, this](const auto& reply) {
            if (const auto why = fault(path)) return reply(*why);
            Znode& znode = znodes[path];
            if (version != znode.stat.aversion) return reply(error(jute::ErrorCode::BadVersion));
            znode.acl = acl;
            ++znode.stat.aversion;
            reply(znode.stat);
        });
    }
    void remove(std::string path, std::int32_t version, client::Callback<void> done) override {
        send(done, [=, this](const auto& reply) { FakeClient::remove(path, version, reply); });
    }
    void setData(std::string path, Buffer data, std::int32_t version,
                 client::Callback<jute::Stat> done) override {
        send(done, [=, this](const auto& reply) {
            FakeClient::setData(path, data, version, [&](const Result<jute::Stat>& written) {
                if (!written) return reply(written);
                znodes[path].stat.mzxid = Zxid(++zxid_);
                reply(znodes[path].stat);
            });
        });
    }
    void exists(std::string path, client::Watcher,
                client::Callback<std::optional<jute::Stat>> done) override {
        send(done, [=, this](const auto& reply) { FakeClient::exists(path, {}, reply); });
    }
    void getData(std::string path, client::Watcher, client::Callback<client::Data> done) override {
        send(done, [=, this](const auto& reply) { FakeClient::getData(path, {}, reply); });
    }
    void getChildren(std::string path, client::Watcher, client::Callback<client::Children> done) override {
        send(done, [=, this](const auto& reply) { FakeClient::getChildren(path, {}, reply); });
    }
    void getAcl(std::string path, client::Callback<client::AclAndStat> done) override {
        send(done, [=, this](const auto& reply) { FakeClient::getAcl(path, reply); });
    }
    client::Subscription subscribe(std::function<void(const client::Status&)> callback) override {
        const auto listener =
            std::make_shared<std::function<void(const client::Status&)>>(std::move(callback));
        listener_ = listener;
        return listener;
    }

  private:
    enum class Reply { Delivered, ConnectionLoss, Never };

    template <class T>
    void send(const client::Callback<T>& done,
              const std::type_identity_t<std::function<void(const client::Callback<T>&)>>& execute) {
        queue_.push_back([this, done, execute](bool executed, Reply reply) {
            const auto deliver = [&](Result<T> result) {
                seen_ = Zxid(zxid_);
                done(std::move(result));
            };
            if (reply == Reply::Delivered) return execute(deliver);
            if (executed) execute([](const Result<T>&) {});
            if (reply == Reply::ConnectionLoss) done(error(jute::ErrorCode::ConnectionLoss));
        });
    }

    std::deque<std::function<void(bool executed, Reply reply)>> queue_;
    std::weak_ptr<std::function<void(const client::Status&)>> listener_;
    int step_ = 0;
    std::int64_t zxid_ = 0;
    Zxid seen_; // The zxid of the last response that was delivered.
};

} // namespace zk::undo
