#include <vivarium/client.h>

#include "net/dialer.h"
#include "net/loop_thread.h"

#include <algorithm>
#include <condition_variable>
#include <future>
#include <mutex>

namespace vivarium {

namespace {

using zk::client::SessionState;
template <class T>
using Callback = zk::client::Callback<T>;

// "create /a: the znode exists already". The client's own errors begin with the path where they know it.
Error explained(const std::string& call, const std::string& path, const zk::Error& error) {
    const auto code = static_cast<ErrorCode>(zk::client::toErrorCode(error));
    const std::string message = error.message();
    const bool named = path.empty() || message.rfind(path + ": ", 0) == 0;
    return {code, call + " " + (named ? "" : path + ": ") + message};
}

Stat toPublic(const zk::jute::Stat& stat) {
    Stat out;
    out.czxid = stat.czxid.value;
    out.mzxid = stat.mzxid.value;
    out.pzxid = stat.pzxid.value;
    out.ctimeMs = stat.ctime;
    out.mtimeMs = stat.mtime;
    out.version = stat.version;
    out.cversion = stat.cversion;
    out.aversion = stat.aversion;
    out.ephemeralOwner = stat.ephemeralOwner;
    out.dataLength = stat.dataLength;
    out.numChildren = stat.numChildren;
    return out;
}

zk::jute::CreateMode toWire(CreateMode mode) {
    using Wire = zk::jute::CreateMode;
    switch (mode) {
    case CreateMode::Persistent: return Wire::Persistent;
    case CreateMode::Ephemeral: return Wire::Ephemeral;
    case CreateMode::PersistentSequential: return Wire::PersistentSequential;
    case CreateMode::EphemeralSequential: return Wire::EphemeralSequential;
    case CreateMode::Container: return Wire::Container;
    }
    return Wire::Persistent;
}

struct OperationToWire {
    zk::client::Op operator()(const Create& op) const {
        return zk::client::CreateOp{op.path, op.data, zk::jute::openAcl(), toWire(op.mode), {}};
    }
    zk::client::Op operator()(const Set& op) const {
        return zk::client::SetDataOp{op.path, op.data, op.version};
    }
    zk::client::Op operator()(const Remove& op) const { return zk::client::DeleteOp{op.path, op.version}; }
    zk::client::Op operator()(const Check& op) const { return zk::client::CheckOp{op.path, op.version}; }
};

std::string nameOf(const Operation& operation) {
    static constexpr const char* kNames[] = {"create ", "set ", "remove ", "check "};
    return kNames[operation.index()] + std::visit([](const auto& op) { return op.path; }, operation);
}

// Null for what tells of the watch itself.
std::optional<Event::Type> typeOf(zk::jute::EventType type) {
    switch (type) {
    case zk::jute::EventType::Created: return Event::Type::Created;
    case zk::jute::EventType::Deleted: return Event::Type::Deleted;
    case zk::jute::EventType::DataChanged: return Event::Type::DataChanged;
    case zk::jute::EventType::ChildrenChanged: return Event::Type::ChildrenChanged;
    default: return std::nullopt;
    }
}

zk::client::Options toDial(const std::string& connectString, const ClientOptions& options) {
    auto parsed = zk::client::parseConnectString(connectString);
    if (!parsed) throw Error(ErrorCode::BadArguments, parsed.error().message());
    zk::client::Options dialled;
    dialled.connect = std::move(*parsed);
    dialled.sessionTimeout = options.sessionTimeout;
    dialled.expiresByItself = options.expiresByItself;
    return dialled;
}

} // namespace

struct Client::Impl {
    Impl(const std::string& connectString, const ClientOptions& options) : patience(options.patience) {
        connection = dialer->dial(toDial(connectString, options), [this](const zk::client::Status& now) {
            const std::lock_guard lock(mutex);
            status = now;
            statusChanged.notify_all();
        });
        std::unique_lock lock(mutex);
        statusChanged.wait_for(lock, patience, [this] { return status.state != SessionState::Connecting; });
        if (status.state != SessionState::Connected)
            throw Error(ErrorCode::OperationTimeout, "connect to " + connectString + ": " + silence());
    }

    // A watcher that is running may still ask.
    ~Impl() { watchers.finish(); }

    // Why nobody answers. With the mutex.
    std::string silence() const {
        return "no answer within " + std::to_string(patience.count()) + " ms" +
               (status.lastError.empty() ? "" : "; " + status.lastError.english());
    }

    // Asks on the dialer's thread and waits here. `call` and `path` are for the error's sentence.
    template <class T, class Question>
    zk::Result<T> answerTo(const std::string& call, const std::string& path, Question question) {
        struct Asked {
            std::promise<zk::Result<T>> answer;
            zk::client::RequestNumber number = 0; // the dialer's thread only
        };
        const auto asked = std::make_shared<Asked>();
        auto answer = asked->answer.get_future();
        connection->use([asked, question = std::move(question)](zk::client::Client& client) {
            question(client, [asked](zk::Result<T> result) { asked->answer.set_value(std::move(result)); });
            asked->number = client.lastRequest();
        });
        if (answer.wait_for(patience) == std::future_status::ready) return answer.get();
        connection->use([asked](zk::client::Client& client) { (void)client.cancel(asked->number); });
        const std::lock_guard lock(mutex);
        throw Error(ErrorCode::OperationTimeout, call + " " + path + ": " + silence());
    }

    // The answer, or its error thrown.
    template <class T, class Question>
    T ask(const std::string& call, const std::string& path, Question question) {
        auto answer = answerTo<T>(call, path, std::move(question));
        if (!answer) throw explained(call, path, answer.error());
        if constexpr (!std::is_void_v<T>) return std::move(*answer);
    }

    // Likewise, asked again where the connection was lost meanwhile: reading twice does no harm.
    template <class T, class Question>
    T read(const std::string& call, const std::string& path, const Question& question) {
        const auto until = std::chrono::steady_clock::now() + patience;
        for (;;) {
            auto answer = answerTo<T>(call, path, question);
            if (answer) return std::move(*answer);
            const Error error = explained(call, path, answer.error());
            if (error.code() != ErrorCode::ConnectionLoss || std::chrono::steady_clock::now() > until)
                throw error;
        }
    }

    void addWatch(const std::string& call, const std::string& path, zk::jute::AddWatchMode mode,
                  Watcher watcher) {
        const auto told = std::make_shared<const Watcher>(std::move(watcher));
        const auto pass = [this, told](const zk::client::WatchEvent& event) {
            const auto type = typeOf(event.type);
            if (type) watchers.post([told, out = Event{*type, event.path}] { (*told)(out); });
        };
        ask<void>(call, path, [=](zk::client::Client& client, Callback<void> done) {
            client.addWatch(path, mode, pass, std::move(done));
        });
    }

    const std::chrono::milliseconds patience;
    std::mutex mutex; // of the status
    std::condition_variable statusChanged;
    zk::client::Status status;
    // The dialer's thread posts to the watchers, so these are there for longer.
    zk::net::LoopThread watchers;
    const std::unique_ptr<zk::ensemble::Dialer> dialer = zk::net::makeDialer();
    std::shared_ptr<zk::ensemble::Dialer::Connection> connection;
};

Client::Client(const std::string& connectString, const ClientOptions& options)
    : impl_(std::make_unique<Impl>(connectString, options)) {}

Client::~Client() = default;

std::string Client::create(const std::string& path, const std::string& data, CreateMode mode) {
    return impl_
        ->ask<zk::client::Created>("create", path,
                                   [=](zk::client::Client& client, Callback<zk::client::Created> done) {
                                       client.create(path, data, zk::jute::openAcl(), toWire(mode),
                                                     std::move(done));
                                   })
        .path;
}

Znode Client::get(const std::string& path) const {
    auto data = impl_->read<zk::client::Data>(
        "get", path, [=](zk::client::Client& client, Callback<zk::client::Data> done) {
            client.getData(path, {}, std::move(done));
        });
    return {std::move(data.bytes).value_or(""), toPublic(data.stat)};
}

Stat Client::set(const std::string& path, const std::string& data, std::int32_t version) {
    return toPublic(impl_->ask<zk::jute::Stat>(
        "set", path, [=](zk::client::Client& client, Callback<zk::jute::Stat> done) {
            client.setData(path, data, version, std::move(done));
        }));
}

void Client::remove(const std::string& path, std::int32_t version) {
    impl_->ask<void>("remove", path, [=](zk::client::Client& client, Callback<void> done) {
        client.remove(path, version, std::move(done));
    });
}

std::optional<Stat> Client::exists(const std::string& path) const {
    using Found = std::optional<zk::jute::Stat>;
    const Found found =
        impl_->read<Found>("exists", path, [=](zk::client::Client& client, Callback<Found> done) {
            client.exists(path, {}, std::move(done));
        });
    return found ? std::optional(toPublic(*found)) : std::nullopt;
}

std::vector<std::string> Client::children(const std::string& path) const {
    auto names = impl_
                     ->read<zk::client::Children>(
                         "children", path,
                         [=](zk::client::Client& client, Callback<zk::client::Children> done) {
                             client.getChildren(path, {}, std::move(done));
                         })
                     .names;
    std::sort(names.begin(), names.end());
    return names;
}

std::vector<std::string> Client::multi(const std::vector<Operation>& operations) {
    using Outcomes = std::vector<zk::client::OpOutcome>;
    std::vector<zk::client::Op> ops;
    for (const Operation& operation : operations)
        ops.push_back(std::visit(OperationToWire(), operation));
    const auto outcomes =
        impl_->ask<Outcomes>("multi", "", [=](zk::client::Client& client, Callback<Outcomes> done) {
            client.multi(ops, std::move(done));
        });
    std::vector<std::string> created;
    for (std::size_t index = 0; index < outcomes.size(); ++index) {
        const zk::jute::ErrorCode err = outcomes[index].err;
        // Those beside the one that failed were only not carried out.
        if (err != zk::jute::ErrorCode::Ok && err != zk::jute::ErrorCode::RuntimeInconsistency)
            throw Error(static_cast<ErrorCode>(err), "multi, operation " + std::to_string(index + 1) + ", " +
                                                         nameOf(operations[index]) + ": " +
                                                         zk::jute::describe(err).english());
        if (std::holds_alternative<Create>(operations[index])) created.push_back(outcomes[index].path);
    }
    return created;
}

void Client::sync() {
    impl_->ask<void>("sync", "/", [](zk::client::Client& client, Callback<void> done) {
        client.sync("/", std::move(done));
    });
}

void Client::watch(const std::string& path, Watcher watcher) {
    impl_->addWatch("watch", path, zk::jute::AddWatchMode::Persistent, std::move(watcher));
}

void Client::watchTree(const std::string& path, Watcher watcher) {
    impl_->addWatch("watchTree", path, zk::jute::AddWatchMode::PersistentRecursive, std::move(watcher));
}

void Client::unwatch(const std::string& path) {
    impl_->ask<void>("unwatch", path, [=](zk::client::Client& client, Callback<void> done) {
        client.removeWatches(path, zk::jute::WatcherType::Any, false, std::move(done));
    });
    if (impl_->watchers.isCurrent()) return;
    const auto told = std::make_shared<std::promise<void>>(); // what came before the watches went
    auto isTold = told->get_future();
    impl_->watchers.post([told] { told->set_value(); });
    isTold.wait();
}

} // namespace vivarium
