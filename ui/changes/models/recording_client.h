// RecordingClient: a Client that hands everything on to another one, and notes what each change that goes
// through it took the place of, so that the journal can undo it. What was there is asked for right before the
// change, on the same connection; a value or an ACL that somebody changed in between is not noted, since
// nobody knows it. What is read through it is noted as seen.
//
// Lives on the dialer's thread. What belongs to the servers (/zookeeper) is not noted.
#pragma once

#include "ui/changes/models/journal.h"
#include "ui/changes/models/seen.h"

namespace viv {

struct RecordedChange {
    enum class Kind { Set, Create, Acl, Delete };
    Kind kind;
    Image before; // the path always; of a creation nothing else
    zk::jute::Stat after;
    bool kept = true; // false: what was deleted could not be read
};
void enter(Journal& journal, RecordedChange change);

class RecordingClient : public zk::client::Client {
  public:
    template <class T>
    using Done = zk::client::Callback<T>;
    using Watcher = zk::client::Watcher;
    using Acls = std::vector<zk::jute::Acl>;
    using Stat = zk::jute::Stat;

    explicit RecordingClient(Client& client) : client_(client) {}
    std::vector<RecordedChange> take() { return std::exchange(*changes_, {}); }
    std::vector<Seen::Sight> takeSights() { return std::exchange(*sights_, {}); }

    void create(std::string path, zk::Buffer data, Acls acl, zk::jute::CreateMode mode,
                Done<zk::client::Created> done) override;
    void createTtl(std::string path, zk::Buffer data, Acls acl, zk::jute::CreateMode mode,
                   std::chrono::milliseconds ttl, Done<zk::client::Created> done) override;
    void remove(std::string path, std::int32_t version, Done<void> done) override;
    void setData(std::string path, zk::Buffer data, std::int32_t version, Done<Stat> done) override;
    void setAcl(std::string path, Acls acl, std::int32_t version, Done<Stat> done) override;

    void exists(std::string path, Watcher watcher, Done<std::optional<Stat>> done) override {
        client_.exists(std::move(path), std::move(watcher), std::move(done));
    }
    void getData(std::string path, Watcher watcher, Done<zk::client::Data> done) override {
        client_.getData(path, std::move(watcher), sighted(Seen::Part::Value, path, std::move(done)));
    }
    void getChildren(std::string path, Watcher watcher, Done<zk::client::Children> done) override {
        client_.getChildren(std::move(path), std::move(watcher), std::move(done));
    }
    void getAcl(std::string path, Done<zk::client::AclAndStat> done) override {
        client_.getAcl(path, sighted(Seen::Part::Acl, path, std::move(done)));
    }
    void sync(std::string path, Done<void> done) override { client_.sync(std::move(path), std::move(done)); }
    void multi(std::vector<zk::client::Op> ops, Done<std::vector<zk::client::OpOutcome>> done) override {
        client_.multi(std::move(ops), std::move(done));
    }
    void multiRead(std::vector<zk::client::ReadOp> ops,
                   Done<std::vector<zk::client::ReadOutcome>> done) override {
        client_.multiRead(std::move(ops), std::move(done));
    }
    void getAllChildrenNumber(std::string path, Done<std::int32_t> done) override {
        client_.getAllChildrenNumber(std::move(path), std::move(done));
    }
    void getEphemerals(std::string prefix, Done<std::vector<std::string>> done) override {
        client_.getEphemerals(std::move(prefix), std::move(done));
    }
    void whoAmI(Done<std::vector<zk::jute::ClientInfo>> done) override { client_.whoAmI(std::move(done)); }
    void addWatch(std::string path, zk::jute::AddWatchMode mode, Watcher watcher, Done<void> done) override {
        client_.addWatch(std::move(path), mode, std::move(watcher), std::move(done));
    }
    void checkWatches(std::string path, zk::jute::WatcherType type, Done<void> done) override {
        client_.checkWatches(std::move(path), type, std::move(done));
    }
    void removeWatches(std::string path, zk::jute::WatcherType type, bool local, Done<void> done) override {
        client_.removeWatches(std::move(path), type, local, std::move(done));
    }
    void addAuth(zk::client::Identity identity, Done<void> done) override {
        client_.addAuth(std::move(identity), std::move(done));
    }
    void request(zk::jute::OpCode op, std::string body, Done<std::string> done) override {
        client_.request(op, std::move(body), std::move(done));
    }
    void close(std::function<void()> done) override { client_.close(std::move(done)); }
    zk::client::RequestNumber lastRequest() const override { return client_.lastRequest(); }
    bool cancel(zk::client::RequestNumber request) override { return client_.cancel(request); }
    void setMaxReplyBytes(std::size_t most) override { client_.setMaxReplyBytes(most); }
    void setReadOnly(bool locked) override { client_.setReadOnly(locked); }
    zk::client::Status status() const override { return client_.status(); }
    void onStatus(std::function<void(const zk::client::Status&)> callback) override {
        client_.onStatus(std::move(callback));
    }
    zk::client::Subscription subscribe(std::function<void(const zk::client::Status&)> callback) override {
        return client_.subscribe(std::move(callback));
    }

  private:
    Done<zk::client::Created> noted(Done<zk::client::Created> done) const;
    template <class T>
    Done<T> sighted(Seen::Part part, const std::string& path, Done<T> done) const {
        return [sights = sights_, part, path, done = std::move(done)](zk::Result<T> read) {
            if (read) sights->push_back({part, path, read->stat});
            done(std::move(read));
        };
    }

    Client& client_;
    // An answer may come when this has gone.
    std::shared_ptr<std::vector<RecordedChange>> changes_ = std::make_shared<std::vector<RecordedChange>>();
    std::shared_ptr<std::vector<Seen::Sight>> sights_ = std::make_shared<std::vector<Seen::Sight>>();
};

} // namespace viv
