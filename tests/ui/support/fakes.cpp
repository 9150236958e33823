// The fake ZooKeeper: its znodes, the clients that work on them, and their dialer.
#include "tests/ui/support/fakes.h"

#include "tree/path.h"

#include <chrono>

namespace viv::test {

using zk::client::Options;
using zk::client::SessionState;
using zk::client::Status;
using zk::jute::ErrorCode;
using zk::jute::EventType;

Worker::Worker() {
    thread_ = std::thread([this] {
        std::unique_lock lock(mutex_);
        while (true) {
            there_.wait(lock, [this] { return ends_ || !queue_.empty(); });
            if (queue_.empty()) return;
            auto work = std::move(queue_.front());
            queue_.pop_front();
            lock.unlock();
            work();
            work = nullptr;
            lock.lock();
        }
    });
}

Worker::~Worker() {
    {
        const std::lock_guard lock(mutex_);
        ends_ = true;
    }
    there_.notify_one();
    thread_.join();
}

void Worker::post(std::function<void()> work) {
    const std::lock_guard lock(mutex_);
    queue_.push_back(std::move(work));
    there_.notify_one();
}

// The znodes.

FakeZooKeeper::FakeZooKeeper() {
    nodes_["/"];
    std::string path = "/zookeeper";
    create(path, std::string(), zk::jute::CreateMode::Persistent, 0, nullptr);
}

FakeZooKeeper::Node* FakeZooKeeper::find(const std::string& path) {
    const auto at = nodes_.find(path);
    return at == nodes_.end() ? nullptr : &at->second;
}

ErrorCode FakeZooKeeper::create(std::string& path, zk::Buffer data, zk::jute::CreateMode mode,
                                std::int64_t session, zk::jute::Stat* stat) {
    const std::string parentPath(zk::tree::parentOf(path));
    Node* parent = find(parentPath);
    if (parent == nullptr) return ErrorCode::NoNode;
    if (isSequential(mode)) {
        std::string digits = std::to_string(parent->sequence++);
        path += std::string(10 - digits.size(), '0') + digits;
    }
    if (find(path) != nullptr) return ErrorCode::NodeExists;
    zxid_ = zxid_.next();
    Node& node = nodes_[path];
    node.data = std::move(data);
    node.stat.czxid = node.stat.mzxid = node.stat.pzxid = zxid_;
    node.stat.ctime = node.stat.mtime = 1700000000000;
    node.stat.dataLength = std::int32_t(node.data ? node.data->size() : 0);
    if (isEphemeral(mode)) node.stat.ephemeralOwner = session;
    if (mode == zk::jute::CreateMode::Container)
        node.stat.ephemeralOwner = std::numeric_limits<std::int64_t>::min();
    parent->children.insert(std::string(zk::tree::nameOf(path)));
    parent->stat.numChildren = std::int32_t(parent->children.size());
    parent->stat.pzxid = zxid_;
    ++parent->stat.cversion;
    if (stat != nullptr) *stat = node.stat;
    fire(dataWatches_, EventType::Created, path);
    fire(childWatches_, EventType::ChildrenChanged, parentPath);
    fireLasting(EventType::Created, path);
    fireLasting(EventType::ChildrenChanged, parentPath);
    return ErrorCode::Ok;
}

ErrorCode FakeZooKeeper::remove(const std::string& path, std::int32_t version) {
    Node* node = find(path);
    if (node == nullptr) return ErrorCode::NoNode;
    if (version != -1 && version != node->stat.version) return ErrorCode::BadVersion;
    if (!node->children.empty()) return ErrorCode::NotEmpty;
    zxid_ = zxid_.next();
    nodes_.erase(path);
    const std::string parentPath(zk::tree::parentOf(path));
    Node& parent = *find(parentPath);
    parent.children.erase(std::string(zk::tree::nameOf(path)));
    parent.stat.numChildren = std::int32_t(parent.children.size());
    parent.stat.pzxid = zxid_;
    ++parent.stat.cversion;
    fire(dataWatches_, EventType::Deleted, path);
    fire(childWatches_, EventType::Deleted, path);
    fire(childWatches_, EventType::ChildrenChanged, parentPath);
    fireLasting(EventType::Deleted, path);
    fireLasting(EventType::ChildrenChanged, parentPath);
    return ErrorCode::Ok;
}

ErrorCode FakeZooKeeper::set(const std::string& path, zk::Buffer data, std::int32_t version,
                             zk::jute::Stat* stat) {
    ++setsSeen;
    lastSetVersion = version;
    Node* node = find(path);
    if (node == nullptr) return ErrorCode::NoNode;
    if (version != -1 && version != node->stat.version) return ErrorCode::BadVersion;
    zxid_ = zxid_.next();
    node->data = std::move(data);
    node->stat.mzxid = zxid_;
    ++node->stat.version;
    node->stat.dataLength = std::int32_t(node->data ? node->data->size() : 0);
    if (stat != nullptr) *stat = node->stat;
    fire(dataWatches_, EventType::DataChanged, path);
    fireLasting(EventType::DataChanged, path);
    return ErrorCode::Ok;
}

void FakeZooKeeper::watchData(const std::string& path, zk::client::Watcher watcher) {
    if (watcher) dataWatches_.emplace(path, std::move(watcher));
}
void FakeZooKeeper::watchChildren(const std::string& path, zk::client::Watcher watcher) {
    if (watcher) childWatches_.emplace(path, std::move(watcher));
}

void FakeZooKeeper::fire(Watches& watches, EventType type, const std::string& path) {
    const auto [begin, end] = watches.equal_range(path);
    std::vector<zk::client::Watcher> fired;
    for (auto at = begin; at != end; ++at)
        fired.push_back(std::move(at->second));
    watches.erase(begin, end);
    for (const auto& watcher : fired)
        watcher({type, path});
}

void FakeZooKeeper::watchAlways(const std::string& path, zk::client::Watcher watcher) {
    lasting_.emplace(path, std::move(watcher));
}
void FakeZooKeeper::forgetWatches(const std::string& path) {
    lasting_.erase(path);
    dataWatches_.erase(path);
    childWatches_.erase(path);
}
void FakeZooKeeper::fireLasting(EventType type, const std::string& path) {
    const auto [begin, end] = lasting_.equal_range(path);
    for (auto at = begin; at != end; ++at)
        at->second({type, path});
}

// The clients.

namespace {

zk::Error errorOf(ErrorCode code) {
    return {zk::client::toErrorCode(code), {}};
}

class FakeClient : public zk::client::Client {
  public:
    FakeClient(FakeZooKeeper& keeper, Options options, std::int64_t session)
        : keeper_(keeper), options_(std::move(options)) {
        status_.session = session;
        status_.state = SessionState::Connected;
        status_.server = options_.connect.servers.empty() ? zk::client::Address{"fake", 2181}
                                                          : options_.connect.servers.front();
        status_.timeout = options_.sessionTimeout;
        status_.roundTrip = std::chrono::microseconds(400);
    }

    void create(std::string path, zk::Buffer data, std::vector<zk::jute::Acl> acl, zk::jute::CreateMode mode,
                zk::client::Callback<zk::client::Created> done) override {
        zk::client::Created created;
        const auto code = refuse()
                              ? ErrorCode::NotReadOnly
                              : keeper_.create(path, std::move(data), mode, status_.session, &created.stat);
        if (code != ErrorCode::Ok) return done(errorOf(code));
        keeper_.find(path)->acl = std::move(acl);
        created.path = path;
        done(created);
    }
    void createTtl(std::string path, zk::Buffer data, std::vector<zk::jute::Acl> acl,
                   zk::jute::CreateMode mode, std::chrono::milliseconds,
                   zk::client::Callback<zk::client::Created> done) override {
        create(std::move(path), std::move(data), std::move(acl), mode, std::move(done));
    }
    void remove(std::string path, std::int32_t version, zk::client::Callback<void> done) override {
        auto code = refuse()           ? ErrorCode::NotReadOnly
                    : keeper_.removing ? keeper_.removing(path)
                                       : ErrorCode::Ok;
        if (code == ErrorCode::Ok) code = keeper_.remove(path, version);
        code == ErrorCode::Ok ? done(zk::Result<void>()) : done(errorOf(code));
    }
    void exists(std::string path, zk::client::Watcher watcher,
                zk::client::Callback<std::optional<zk::jute::Stat>> done) override {
        keeper_.watchData(path, std::move(watcher));
        const auto* node = keeper_.find(path);
        done(node == nullptr ? std::optional<zk::jute::Stat>() : std::optional(node->stat));
    }
    void getData(std::string path, zk::client::Watcher watcher,
                 zk::client::Callback<zk::client::Data> done) override {
        const auto* node = keeper_.find(path);
        if (node == nullptr) return done(errorOf(ErrorCode::NoNode));
        ++keeper_.valuesRead;
        keeper_.watchData(path, std::move(watcher));
        done(zk::client::Data{node->data, node->stat});
    }
    void setData(std::string path, zk::Buffer data, std::int32_t version,
                 zk::client::Callback<zk::jute::Stat> done) override {
        zk::jute::Stat stat;
        const auto code =
            refuse() ? ErrorCode::NotReadOnly : keeper_.set(path, std::move(data), version, &stat);
        code == ErrorCode::Ok ? done(stat) : done(errorOf(code));
    }
    void getChildren(std::string path, zk::client::Watcher watcher,
                     zk::client::Callback<zk::client::Children> done) override {
        const auto* node = keeper_.find(path);
        if (node == nullptr) return done(errorOf(ErrorCode::NoNode));
        ++keeper_.listings;
        if (keeper_.forbidden.contains(path) && !admitted_) return done(errorOf(ErrorCode::NoAuth));
        keeper_.watchChildren(path, std::move(watcher));
        done(zk::client::Children{{node->children.begin(), node->children.end()}, node->stat});
    }
    void getAcl(std::string path, zk::client::Callback<zk::client::AclAndStat> done) override {
        const auto* node = keeper_.find(path);
        if (node == nullptr) return done(errorOf(ErrorCode::NoNode));
        ++keeper_.detailsAsked;
        if (keeper_.forbidden.contains(path) && !admitted_) return done(errorOf(ErrorCode::NoAuth));
        done(zk::client::AclAndStat{node->acl, node->stat});
    }
    void setAcl(std::string path, std::vector<zk::jute::Acl> acl, std::int32_t version,
                zk::client::Callback<zk::jute::Stat> done) override {
        auto* node = keeper_.find(path);
        if (refuse()) return done(errorOf(ErrorCode::NotReadOnly));
        if (node == nullptr) return done(errorOf(ErrorCode::NoNode));
        if (version != -1 && version != node->stat.aversion) return done(errorOf(ErrorCode::BadVersion));
        node->acl = std::move(acl);
        ++node->stat.aversion;
        done(node->stat);
    }
    void sync(std::string, zk::client::Callback<void> done) override { done({}); }
    void multi(std::vector<zk::client::Op>,
               zk::client::Callback<std::vector<zk::client::OpOutcome>> done) override {
        done(errorOf(ErrorCode::Unimplemented));
    }
    template <class T>
    using Done = zk::client::Callback<T>;
    void multiRead(std::vector<zk::client::ReadOp>,
                   Done<std::vector<zk::client::ReadOutcome>> done) override {
        done(errorOf(ErrorCode::Unimplemented));
    }
    void getAllChildrenNumber(std::string, Done<std::int32_t> done) override { done(0); }
    void getEphemerals(std::string, Done<std::vector<std::string>> done) override {
        done(std::vector<std::string>());
    }
    void whoAmI(Done<std::vector<zk::jute::ClientInfo>> done) override {
        done(std::vector<zk::jute::ClientInfo>());
    }
    void addWatch(std::string path, zk::jute::AddWatchMode, zk::client::Watcher watcher,
                  Done<void> done) override {
        // A real one ends the connection with its answer, and so all else that was asked on it.
        if (!keeper_.hasPersistentWatches)
            return done(errorOf(std::exchange(refused_, true) ? ErrorCode::ConnectionLoss
                                                              : ErrorCode::Unimplemented));
        // What happens while there is no server is never told, as by a real one.
        keeper_.watchAlways(path, [lost = lost_, watcher = std::move(watcher)](const auto& event) {
            if (!*lost) watcher(event);
        });
        done({});
    }
    void checkWatches(std::string, zk::jute::WatcherType, Done<void> done) override { done({}); }
    void removeWatches(std::string path, zk::jute::WatcherType, bool, Done<void> done) override {
        keeper_.forgetWatches(path);
        done({});
    }
    void addAuth(zk::client::Identity identity, zk::client::Callback<void> done) override {
        admitted_ = identity.auth == keeper_.password;
        done({});
    }
    void request(zk::jute::OpCode op, std::string body, zk::client::Callback<std::string> done) override {
        if (op != zk::jute::OpCode::GetData) return done(errorOf(ErrorCode::Unimplemented));
        const auto* node = keeper_.find(zk::jute::decode<zk::jute::ReadRequest>(body)->path);
        if (node == nullptr) return done(errorOf(ErrorCode::NoNode));
        done(zk::jute::encode(zk::jute::GetDataResponse{node->data, node->stat}));
    }
    void close(std::function<void()> done) override { done(); }
    zk::client::RequestNumber lastRequest() const override { return 0; }
    bool cancel(zk::client::RequestNumber) override { return false; }
    void setMaxReplyBytes(std::size_t) override {}
    void setReadOnly(bool locked) override { options_.readOnly = locked; }
    zk::client::Subscription subscribe(std::function<void(const Status&)> callback) override {
        auto listener = std::make_shared<const std::function<void(const Status&)>>(std::move(callback));
        listeners_.push_back(listener);
        return listener;
    }
    Status status() const override {
        Status now = status_;
        now.lastZxid = keeper_.zxid();
        now.watches = keeper_.watches();
        return now;
    }
    void onStatus(std::function<void(const Status&)> callback) override { callback_ = std::move(callback); }

    void lose(const std::string& why, std::chrono::seconds ago) {
        *lost_ = true;
        status_.state = SessionState::Connecting;
        status_.trying = zk::client::Address{"10.0.0.2", 2181};
        status_.failedAttempts = 3;
        status_.nextAttemptIn = std::chrono::seconds(4);
        status_.disconnectedFor = ago;
        status_.lastError = zk::Sentence::data(why);
        report();
    }
    void find() {
        *lost_ = false;
        status_.state = SessionState::Connected;
        report();
    }
    void expire(const std::vector<std::string>& lost) {
        status_.state = SessionState::Expired;
        status_.lostEphemerals = lost;
        report();
    }
    void begin() { callback_(status()); }

  private:
    bool refuse() const { return options_.readOnly; }
    void report() {
        callback_(status_);
        for (const auto& listener : std::vector(listeners_))
            if (const auto held = listener.lock()) (*held)(status_);
    }

    FakeZooKeeper& keeper_;
    Options options_;
    Status status_;
    bool admitted_ = false;
    bool refused_ = false; // what older servers do not know
    const std::shared_ptr<bool> lost_ = std::make_shared<bool>(false);
    std::function<void(const Status&)> callback_;
    std::vector<std::weak_ptr<const std::function<void(const Status&)>>> listeners_;
};

} // namespace

struct FakeDialer::Live {
    FakeZooKeeper keeper;
    std::vector<std::weak_ptr<FakeClient>> clients;
    std::int64_t sessions = 0x100000000000001;
    Worker worker; // first to go
};

namespace {
class FakeConnection : public zk::ensemble::Dialer::Connection {
  public:
    FakeConnection(std::shared_ptr<FakeClient> client, Worker& worker)
        : client_(std::move(client)), worker_(worker) {}
    ~FakeConnection() override {
        worker_.post([client = std::move(client_)] {});
    }
    void use(std::function<void(zk::client::Client&)> work) override {
        worker_.post([client = client_, work = std::move(work)] { work(*client); });
    }

  private:
    std::shared_ptr<FakeClient> client_;
    Worker& worker_;
};
} // namespace

FakeDialer::FakeDialer() : live_(std::make_shared<Live>()) {}
FakeDialer::~FakeDialer() = default;

std::shared_ptr<zk::ensemble::Dialer::Connection>
FakeDialer::dial(Options options, std::function<void(const Status&)> onStatus) {
    auto client = std::make_shared<FakeClient>(live_->keeper, std::move(options), live_->sessions++);
    client->onStatus(std::move(onStatus));
    live_->worker.post([live = live_.get(), client] {
        live->clients.push_back(client);
        client->begin();
    });
    return std::make_shared<FakeConnection>(client, live_->worker);
}

void FakeDialer::inZooKeeper(const std::function<void(FakeZooKeeper&)>& work) {
    std::mutex mutex;
    std::condition_variable finished;
    bool done = false;
    live_->worker.post([&] {
        work(live_->keeper);
        const std::lock_guard lock(mutex);
        done = true;
        finished.notify_one();
    });
    std::unique_lock lock(mutex);
    finished.wait(lock, [&] { return done; });
}

void FakeDialer::expireAll(std::vector<std::string> lost) {
    live_->worker.post([live = live_.get(), lost = std::move(lost)] {
        for (const auto& client : live->clients)
            if (const auto held = client.lock()) held->expire(lost);
    });
}

void FakeDialer::loseAll(const std::string& why, std::chrono::seconds ago) {
    live_->worker.post([live = live_.get(), why, ago] {
        for (const auto& client : live->clients)
            if (const auto held = client.lock()) held->lose(why, ago);
    });
}

void FakeDialer::findAll() {
    live_->worker.post([live = live_.get()] {
        for (const auto& client : live->clients)
            if (const auto held = client.lock()) held->find();
    });
}

} // namespace viv::test
