#include <vivarium/client.h>

#include "config/client_settings.h"
#include "config/environment.h"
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

// Builds an error such as "create /a: CAUSE". The path may already be the cause's first value.
Error toPublicError(const std::string& call, const std::string& path, const zk::Error& error) {
    const auto code = static_cast<ErrorCode>(zk::client::toErrorCode(error));
    const zk::Sentence cause = error.sentence();
    const bool named =
        path.empty() || (!cause.values().empty() && cause.values().front() == zk::Sentence::data(path));
    return {code, call + " " + (named ? "" : path + ": ") + cause.english()};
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

// Returns nullopt for events about the watch itself, such as its removal.
std::optional<Event::Type> typeOf(zk::jute::EventType type) {
    switch (type) {
    case zk::jute::EventType::Created: return Event::Type::Created;
    case zk::jute::EventType::Deleted: return Event::Type::Deleted;
    case zk::jute::EventType::DataChanged: return Event::Type::DataChanged;
    case zk::jute::EventType::ChildrenChanged: return Event::Type::ChildrenChanged;
    default: return std::nullopt;
    }
}

zk::SaslOptions toCoreSasl(const SaslOptions& options) {
    zk::SaslOptions core;
    if (options.mechanism == SaslOptions::Mechanism::Kerberos)
        core.login.mechanism = zk::SaslLogin::Mechanism::Kerberos;
    core.login.user = options.user;
    core.login.password = options.password;
    core.login.principal = options.principal;
    core.login.keyTab = options.keyTab;
    core.login.ticketCache = options.ticketCache;
    core.service = options.service;
    core.serverRealm = options.serverRealm;
    core.serverPrincipal = options.serverPrincipal;
    core.canonicalizeHost = options.canonicalizeHost;
    return core;
}

zk::client::Options toDial(const std::string& connectString, const ClientOptions& options) {
    auto parsed = zk::client::parseConnectString(connectString);
    if (!parsed) throw Error(ErrorCode::BadArguments, parsed.error().message());
    zk::client::Options dialled;
    dialled.connect = std::move(*parsed);
    dialled.sessionTimeout = options.sessionTimeout;
    dialled.expiresByItself = options.expiresByItself;
    if (options.sasl) dialled.sasl = toCoreSasl(*options.sasl);
    return dialled;
}

} // namespace

SaslOptions SaslOptions::fromJaas(const std::string& file, const std::string& section) {
    const auto jaas = zk::config::readClientJaas(file, zk::config::clientEnvironment(), section);
    if (!jaas) throw Error(ErrorCode::BadArguments, jaas.error().message());
    const zk::SaslLogin& login = jaas->options.login;
    SaslOptions options;
    if (login.mechanism == zk::SaslLogin::Mechanism::Kerberos) options.mechanism = Mechanism::Kerberos;
    options.user = login.user;
    options.password = login.password;
    options.principal = login.principal;
    options.keyTab = login.keyTab;
    options.ticketCache = login.ticketCache;
    return options;
}

struct Client::Impl {
    Impl(const std::string& connectString, const ClientOptions& options) : timeout(options.patience) {
        connection = dialer->dial(toDial(connectString, options), [this](const zk::client::Status& now) {
            const std::lock_guard lock(mutex);
            status = now;
            statusChanged.notify_all();
        });
        std::unique_lock lock(mutex);
        statusChanged.wait_for(lock, timeout, [this] { return status.state != SessionState::Connecting; });
        if (status.state == SessionState::AuthFailed)
            throw Error(ErrorCode::AuthFailed, status.lastError.english());
        if (status.state != SessionState::Connected)
            throw Error(ErrorCode::OperationTimeout,
                        "connect to " + connectString + ": " + describeTimeout());
    }

    // Stops the watcher thread first, because a running watcher may still call the client.
    ~Impl() { watchers.finish(); }

    // Describes a timeout and the last connection error. The caller must hold the mutex.
    std::string describeTimeout() const {
        return "no response within " + std::to_string(timeout.count()) + " ms" +
               (status.lastError.empty() ? "" : "; " + status.lastError.english());
    }

    // Sends a request on the dialer's thread and waits for the result. `call` and `path` go into the error.
    template <class T, class Request>
    zk::Result<T> resultOf(const std::string& call, const std::string& path, Request request) {
        struct Pending {
            std::promise<zk::Result<T>> response;
            zk::client::RequestNumber number = 0; // Used only on the dialer's thread.
        };
        const auto pending = std::make_shared<Pending>();
        auto response = pending->response.get_future();
        connection->use([pending, request = std::move(request)](zk::client::Client& client) {
            request(client,
                    [pending](zk::Result<T> result) { pending->response.set_value(std::move(result)); });
            pending->number = client.lastRequest();
        });
        if (response.wait_for(timeout) == std::future_status::ready) return response.get();
        connection->use([pending](zk::client::Client& client) { (void)client.cancel(pending->number); });
        const std::lock_guard lock(mutex);
        throw Error(ErrorCode::OperationTimeout, call + " " + path + ": " + describeTimeout());
    }

    // Returns the value of the response, or throws its error.
    template <class T, class Request>
    T ask(const std::string& call, const std::string& path, Request request) {
        auto response = resultOf<T>(call, path, std::move(request));
        if (!response) throw toPublicError(call, path, response.error());
        if constexpr (!std::is_void_v<T>) return std::move(*response);
    }

    // Like ask(), but retries after a connection loss. That is safe because reads are idempotent.
    template <class T, class Request>
    T read(const std::string& call, const std::string& path, const Request& request) {
        const auto until = std::chrono::steady_clock::now() + timeout;
        for (;;) {
            auto response = resultOf<T>(call, path, request);
            if (response) return std::move(*response);
            const Error error = toPublicError(call, path, response.error());
            if (error.code() != ErrorCode::ConnectionLoss || std::chrono::steady_clock::now() > until)
                throw error;
        }
    }

    void addWatch(const std::string& call, const std::string& path, zk::jute::AddWatchMode mode,
                  Watcher watcher) {
        const auto shared = std::make_shared<const Watcher>(std::move(watcher));
        const auto pass = [this, shared](const zk::client::WatchEvent& event) {
            const auto type = typeOf(event.type);
            if (type) watchers.post([shared, out = Event{*type, event.path}] { (*shared)(out); });
        };
        ask<void>(call, path, [=](zk::client::Client& client, Callback<void> done) {
            client.addWatch(path, mode, pass, std::move(done));
        });
    }

    const std::chrono::milliseconds timeout;
    std::mutex mutex; // Guards `status`.
    std::condition_variable statusChanged;
    zk::client::Status status;
    // Declared before the dialer so that it outlives it: the dialer's thread posts events to it.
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
        // The other operations of a failed transaction report Ok or RuntimeInconsistency.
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
    // Waits for the events that were queued before the watches were removed.
    const auto drained = std::make_shared<std::promise<void>>();
    auto isDrained = drained->get_future();
    impl_->watchers.post([drained] { drained->set_value(); });
    isDrained.wait();
}

} // namespace vivarium
