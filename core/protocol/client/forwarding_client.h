// ForwardingClient passes every call on to another client. It is the base of clients that add something to a
// few of the calls. Use it on the other client's thread only.
#pragma once

#include "client/client.h"

namespace zk::client {

class ForwardingClient : public Client {
  public:
    using Acls = std::vector<jute::Acl>;

    void create(std::string path, Buffer data, Acls acl, jute::CreateMode mode,
                Callback<Created> done) override {
        target().create(std::move(path), std::move(data), std::move(acl), mode, std::move(done));
    }
    void createTtl(std::string path, Buffer data, Acls acl, jute::CreateMode mode,
                   std::chrono::milliseconds ttl, Callback<Created> done) override {
        target().createTtl(std::move(path), std::move(data), std::move(acl), mode, ttl, std::move(done));
    }
    void remove(std::string path, std::int32_t version, Callback<void> done) override {
        target().remove(std::move(path), version, std::move(done));
    }
    void exists(std::string path, Watcher watcher, Callback<std::optional<jute::Stat>> done) override {
        target().exists(std::move(path), std::move(watcher), std::move(done));
    }
    void getData(std::string path, Watcher watcher, Callback<Data> done) override {
        target().getData(std::move(path), std::move(watcher), std::move(done));
    }
    void setData(std::string path, Buffer data, std::int32_t version, Callback<jute::Stat> done) override {
        target().setData(std::move(path), std::move(data), version, std::move(done));
    }
    void getChildren(std::string path, Watcher watcher, Callback<Children> done) override {
        target().getChildren(std::move(path), std::move(watcher), std::move(done));
    }
    void getAcl(std::string path, Callback<AclAndStat> done) override {
        target().getAcl(std::move(path), std::move(done));
    }
    void setAcl(std::string path, Acls acl, std::int32_t version, Callback<jute::Stat> done) override {
        target().setAcl(std::move(path), std::move(acl), version, std::move(done));
    }
    void sync(std::string path, Callback<void> done) override {
        target().sync(std::move(path), std::move(done));
    }
    void multi(std::vector<Op> ops, Callback<std::vector<OpOutcome>> done) override {
        target().multi(std::move(ops), std::move(done));
    }
    void multiRead(std::vector<ReadOp> ops, Callback<std::vector<ReadOutcome>> done) override {
        target().multiRead(std::move(ops), std::move(done));
    }
    void getAllChildrenNumber(std::string path, Callback<std::int32_t> done) override {
        target().getAllChildrenNumber(std::move(path), std::move(done));
    }
    void getEphemerals(std::string prefix, Callback<std::vector<std::string>> done) override {
        target().getEphemerals(std::move(prefix), std::move(done));
    }
    void whoAmI(Callback<std::vector<jute::ClientInfo>> done) override { target().whoAmI(std::move(done)); }
    void addWatch(std::string path, jute::AddWatchMode mode, Watcher watcher, Callback<void> done) override {
        target().addWatch(std::move(path), mode, std::move(watcher), std::move(done));
    }
    void checkWatches(std::string path, jute::WatcherType type, Callback<void> done) override {
        target().checkWatches(std::move(path), type, std::move(done));
    }
    void removeWatches(std::string path, jute::WatcherType type, bool local, Callback<void> done) override {
        target().removeWatches(std::move(path), type, local, std::move(done));
    }
    void addAuth(Identity identity, Callback<void> done) override {
        target().addAuth(std::move(identity), std::move(done));
    }
    void request(jute::OpCode op, std::string body, Callback<std::string> done) override {
        target().request(op, std::move(body), std::move(done));
    }
    void close(std::function<void()> done) override { target().close(std::move(done)); }
    RequestNumber lastRequest() const override { return target().lastRequest(); }
    bool cancel(RequestNumber request) override { return target().cancel(request); }
    void setMaxReplyBytes(std::size_t most) override { target().setMaxReplyBytes(most); }
    void setReadOnly(bool locked) override { target().setReadOnly(locked); }
    Status status() const override { return target().status(); }
    void onStatus(std::function<void(const Status&)> callback) override {
        target().onStatus(std::move(callback));
    }
    Subscription subscribe(std::function<void(const Status&)> callback) override {
        return target().subscribe(std::move(callback));
    }

  protected:
    // Returns the client that receives the calls.
    virtual Client& target() const = 0;
};

} // namespace zk::client
