#include "inspect/past_dialer.h"

#include <algorithm>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>

namespace zk::inspect {

namespace {

// The ID of every session. It is not 0, which is the owner of persistent znodes.
constexpr SessionId kPastSession = 1;

// The work of a dialer's thread.
class PastWorkQueue {
  public:
    void post(std::function<void()> work) {
        const std::lock_guard lock(mutex_);
        work_.push_back(std::move(work));
        changed_.notify_one();
    }
    // Makes run() return once there is no work left.
    void finish() {
        const std::lock_guard lock(mutex_);
        finished_ = true;
        changed_.notify_one();
    }
    void run() {
        // Each function is destroyed without the lock, because its destructor may call post().
        while (const std::function<void()> work = next())
            work();
    }

  private:
    std::function<void()> next() {
        std::unique_lock lock(mutex_);
        changed_.wait(lock, [this] { return finished_ || !work_.empty(); });
        if (work_.empty()) return {};
        std::function<void()> work = std::exchange(work_.front(), {});
        work_.pop_front();
        return work;
    }

    std::mutex mutex_;
    std::condition_variable changed_;
    std::deque<std::function<void()>> work_;
    bool finished_ = false;
};

// A dialer and its connections share the thread. The last of them may be destroyed on the thread itself.
class PastThread {
  public:
    PastThread() : thread_([queue = queue_] { queue->run(); }) {}
    ~PastThread() {
        queue_->finish();
        if (thread_.get_id() == std::this_thread::get_id())
            thread_.detach();
        else
            thread_.join();
    }
    PastWorkQueue& queue() const { return *queue_; }

  private:
    const std::shared_ptr<PastWorkQueue> queue_ = std::make_shared<PastWorkQueue>();
    std::thread thread_;
};

Error pastClientError(jute::ErrorCode code, Sentence detail = {}) {
    return {client::toErrorCode(code), std::move(detail)};
}

// Each response is a separate piece of work in the queue, so callbacks are in order and never nested.
class PastClient : public client::Client, public std::enable_shared_from_this<PastClient> {
  public:
    template <class T>
    using Callback = client::Callback<T>;
    using StatusCallback = std::function<void(const client::Status&)>;

    PastClient(std::shared_ptr<const PastTree> past, PastWorkQueue& queue, const client::Options& options)
        : past_(std::move(past)), queue_(queue), chroot_(options.connect.chroot) {
        status_.state = client::SessionState::Connected;
        status_.session = kPastSession;
        status_.timeout = options.sessionTimeout;
        status_.lastZxid = past_->zxid();
    }

    void exists(std::string path, client::Watcher, Callback<std::optional<jute::Stat>> done) override {
        enqueue(std::move(done), [this, path = std::move(path)]() -> Result<std::optional<jute::Stat>> {
            const tree::Znode* const znode = find(path);
            return znode != nullptr ? std::optional(znode->stat()) : std::nullopt;
        });
    }
    void getData(std::string path, client::Watcher, Callback<client::Data> done) override {
        read(std::move(path), std::move(done), dataOf);
    }
    void getChildren(std::string path, client::Watcher, Callback<client::Children> done) override {
        read(std::move(path), std::move(done),
             [](const tree::Znode& znode) { return client::Children{namesOf(znode), znode.stat()}; });
    }
    void getAcl(std::string path, Callback<client::AclAndStat> done) override {
        read(std::move(path), std::move(done), [this](const tree::Znode& znode) {
            return client::AclAndStat{past_->tree().acl(znode), znode.stat()};
        });
    }
    void getAllChildrenNumber(std::string path, Callback<std::int32_t> done) override {
        read(std::move(path), std::move(done),
             [](const tree::Znode& znode) { return static_cast<std::int32_t>(znode.descendantCount()); });
    }
    void multiRead(std::vector<client::ReadOp> ops,
                   Callback<std::vector<client::ReadOutcome>> done) override {
        enqueue(std::move(done), [this, ops = std::move(ops)] {
            std::vector<client::ReadOutcome> outcomes;
            for (const client::ReadOp& op : ops) {
                client::ReadOutcome& outcome = outcomes.emplace_back();
                const tree::Znode* const znode =
                    std::visit([this](const auto& one) { return find(one.path); }, op);
                if (znode == nullptr)
                    outcome.err = jute::ErrorCode::NoNode;
                else if (std::holds_alternative<client::GetDataOp>(op))
                    outcome.data = dataOf(*znode);
                else
                    outcome.names = namesOf(*znode);
            }
            return outcomes;
        });
    }

    void getEphemerals(std::string, Callback<std::vector<std::string>> done) override {
        succeed(std::move(done));
    }
    void whoAmI(Callback<std::vector<jute::ClientInfo>> done) override { succeed(std::move(done)); }
    void sync(std::string, Callback<void> done) override { succeed(std::move(done)); }
    void addAuth(client::Identity, Callback<void> done) override { succeed(std::move(done)); }
    void addWatch(std::string, jute::AddWatchMode, client::Watcher, Callback<void> done) override {
        succeed(std::move(done));
    }
    void checkWatches(std::string, jute::WatcherType, Callback<void> done) override {
        succeed(std::move(done));
    }
    void removeWatches(std::string, jute::WatcherType, bool, Callback<void> done) override {
        succeed(std::move(done));
    }

    void create(std::string, Buffer, std::vector<jute::Acl>, jute::CreateMode,
                Callback<client::Created> done) override {
        refuse(std::move(done));
    }
    void createTtl(std::string, Buffer, std::vector<jute::Acl>, jute::CreateMode, std::chrono::milliseconds,
                   Callback<client::Created> done) override {
        refuse(std::move(done));
    }
    void remove(std::string, std::int32_t, Callback<void> done) override { refuse(std::move(done)); }
    void setData(std::string, Buffer, std::int32_t, Callback<jute::Stat> done) override {
        refuse(std::move(done));
    }
    void setAcl(std::string, std::vector<jute::Acl>, std::int32_t, Callback<jute::Stat> done) override {
        refuse(std::move(done));
    }
    void multi(std::vector<client::Op>, Callback<std::vector<client::OpOutcome>> done) override {
        refuse(std::move(done));
    }
    void request(jute::OpCode, std::string, Callback<std::string> done) override {
        enqueue(std::move(done), [] { return pastClientError(jute::ErrorCode::Unimplemented); });
    }

    void close(std::function<void()> done) override {
        push([this, done = std::move(done)](const Error*) {
            if (std::exchange(status_.state, client::SessionState::Closed) != client::SessionState::Closed)
                reportStatus();
            if (done) done();
        });
    }
    client::RequestNumber lastRequest() const override { return lastRequest_; }
    bool cancel(client::RequestNumber number) override {
        const auto found = std::ranges::find(pending_, number, &Pending::number);
        if (found == pending_.end() || found->isCancelled) return false;
        found->isCancelled = true;
        std::rotate(pending_.begin(), found, std::next(found));
        return true;
    }
    void setMaxReplyBytes(std::size_t) override {}
    void setReadOnly(bool) override {}

    client::Status status() const override {
        client::Status now = status_;
        now.pending = pending_.size();
        return now;
    }
    void onStatus(StatusCallback callback) override { onStatus_ = std::move(callback); }
    client::Subscription subscribe(StatusCallback callback) override {
        std::erase_if(subscribers_, [](const auto& subscriber) { return subscriber.expired(); });
        auto subscriber = std::make_shared<StatusCallback>(std::move(callback));
        subscribers_.push_back(subscriber);
        return subscriber;
    }
    void reportStatus() {
        // The callbacks are copied, because they may call the client.
        if (const StatusCallback callback = onStatus_) callback(status());
        for (const auto& subscriber : std::vector(subscribers_))
            if (const auto callback = subscriber.lock(); callback && *callback) (*callback)(status());
    }

  private:
    struct Pending {
        client::RequestNumber number = 0;
        std::function<void(const Error* error)> respond; // If `error` is not null, it is the response.
        bool isCancelled = false;
    };

    static client::Data dataOf(const tree::Znode& znode) { return {Buffer(znode.data()), znode.stat()}; }
    static std::vector<std::string> namesOf(const tree::Znode& znode) {
        std::vector<std::string> names;
        names.reserve(znode.childCount());
        for (const std::string_view child : znode.children())
            names.emplace_back(child);
        return names;
    }
    const tree::Znode* find(const std::string& path) const {
        if (!path.starts_with('/')) return nullptr;
        return past_->tree().find(path == "/" ? chroot_ : chroot_ + path);
    }

    void push(std::function<void(const Error*)> respond) {
        pending_.push_back({++lastRequest_, std::move(respond)});
        queue_.post([weak = weak_from_this()] {
            if (const auto self = weak.lock()) self->respondToNext();
        });
    }
    void respondToNext() {
        const Pending next = std::move(pending_.front());
        pending_.pop_front();
        if (!next.isCancelled && status_.state == client::SessionState::Connected)
            return next.respond(nullptr);
        const Error error = next.isCancelled ? cancelled()
                                             : pastClientError(jute::ErrorCode::SessionExpired,
                                                               Core::tr("the session is closed"));
        next.respond(&error);
    }
    template <class T, class Compute>
    void enqueue(Callback<T> done, Compute compute) {
        push([done = std::move(done), compute = std::move(compute)](const Error* error) {
            if (done) done(error != nullptr ? Result<T>(*error) : Result<T>(compute()));
        });
    }
    template <class T, class Convert>
    void read(std::string path, Callback<T> done, Convert convert) {
        enqueue(std::move(done), [this, path = std::move(path), convert]() -> Result<T> {
            const tree::Znode* const znode = find(path);
            if (znode == nullptr) return pastClientError(jute::ErrorCode::NoNode);
            return convert(*znode);
        });
    }
    template <class T>
    void succeed(Callback<T> done) {
        enqueue(std::move(done), [] { return Result<T>(); });
    }
    template <class T>
    void refuse(Callback<T> done) {
        enqueue(std::move(done), [] {
            return pastClientError(jute::ErrorCode::NotReadOnly, Core::tr("a past state cannot be changed"));
        });
    }

    const std::shared_ptr<const PastTree> past_;
    PastWorkQueue& queue_; // It lives as long as the thread, on which the client is destroyed.
    const std::string chroot_;
    client::Status status_;
    client::RequestNumber lastRequest_ = 0;
    std::deque<Pending> pending_;
    StatusCallback onStatus_;
    std::vector<std::weak_ptr<StatusCallback>> subscribers_;
};

class PastConnection : public ensemble::Dialer::Connection {
  public:
    PastConnection(std::shared_ptr<PastThread> thread, std::shared_ptr<PastClient> session)
        : thread_(std::move(thread)), client_(std::move(session)) {}
    // The client lives until it has responded to the earlier requests.
    ~PastConnection() override {
        thread_->queue().post([session = std::move(client_)] {
            session->onStatus({});
            session->close([session] {});
        });
    }
    void use(std::function<void(client::Client&)> work) override {
        thread_->queue().post([session = client_, work = std::move(work)] { work(*session); });
    }

  private:
    const std::shared_ptr<PastThread> thread_;
    std::shared_ptr<PastClient> client_;
};

class PastTreeDialer : public ensemble::Dialer {
  public:
    explicit PastTreeDialer(std::shared_ptr<const PastTree> past) : past_(std::move(past)) {}
    std::shared_ptr<Connection> dial(client::Options options,
                                     std::function<void(const client::Status&)> onStatus) override {
        auto session = std::make_shared<PastClient>(past_, thread_->queue(), options);
        session->onStatus(std::move(onStatus));
        thread_->queue().post([session] { session->reportStatus(); });
        return std::make_shared<PastConnection>(thread_, std::move(session));
    }

  private:
    const std::shared_ptr<const PastTree> past_;
    const std::shared_ptr<PastThread> thread_ = std::make_shared<PastThread>();
};

} // namespace

std::shared_ptr<ensemble::Dialer> pastDialer(std::shared_ptr<const PastTree> tree) {
    return std::make_shared<PastTreeDialer>(std::move(tree));
}

} // namespace zk::inspect
