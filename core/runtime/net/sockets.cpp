#include "net/sockets.h"

#include "base/address.h"
#include "net/clock.h"
#include "net/open_files.h"
#include "net/port_holder.h"
#include "net/port_overlap.h"
#include "net/resolver.h"
#include "net/stream_impl.h"
#include "net/wait_awake.h"

#include <boost/asio/error.hpp>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ip/v6_only.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

#include <algorithm>

namespace zk::net {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

namespace {

constexpr auto kAcceptPause = std::chrono::milliseconds(200); // after a failed accept
constexpr auto kRefusalReportInterval = std::chrono::seconds(10);

std::chrono::steady_clock::time_point steady(Instant when) {
    return std::chrono::steady_clock::time_point(
        std::chrono::duration_cast<std::chrono::steady_clock::duration>(when.time_since_epoch()));
}

} // namespace

// --- Loop ---

struct Loop::Impl {
    asio::io_context context{1};
    asio::executor_work_guard<asio::io_context::executor_type> guard{context.get_executor()};
    WaitAwake awake;
    std::size_t read = 0; // bytes, in this turn
};

Loop::Loop() : impl_(std::make_unique<Impl>()), scratch_(kReadBytes, '\0') {}
Loop::~Loop() = default;

void Loop::post(std::function<void()> work) {
    asio::post(impl_->context, std::move(work));
}
void Loop::stop() {
    impl_->context.stop();
}
void Loop::hasRead(std::size_t bytes) {
    impl_->read += bytes;
}
boost::asio::io_context& Loop::context() {
    return impl_->context;
}

void Loop::run(const std::function<void()>& endOfTurn) {
    while (!impl_->context.stopped()) {
        impl_->read = 0;
        if (!pollAwake()) impl_->context.run_one();
        for (int handlers = 1;
             handlers < kTurnHandlers && impl_->read < kTurnBytes && impl_->context.poll_one() > 0;)
            ++handlers;
        endOfTurn();
    }
    impl_->context.restart();
}

// Runs a handler that comes while this is to stay awake; false where none came.
bool Loop::pollAwake() {
    return awakeUntil_ != Instant() &&
           impl_->awake.wait(awakeUntil_, [this] { return impl_->context.poll_one() > 0; });
}

void Loop::turn(Instant until) {
    impl_->context.run_one_until(steady(until));
    for (int handlers = 1; handlers < kTurnHandlers && impl_->context.poll_one() > 0;)
        ++handlers;
}

// --- Timer ---

struct Timer::Impl {
    explicit Impl(Loop& loop) : timer(loop.context()) {}
    asio::steady_timer timer;
    std::uint64_t turn = 0; // of the latest at() or cancel(); an older wait is void
};

Timer::Timer(Loop& loop) : impl_(std::make_shared<Impl>(loop)) {}
Timer::~Timer() {
    cancel();
}

void Timer::at(Instant when, std::function<void()> due) {
    impl_->timer.expires_at(steady(when));
    impl_->timer.async_wait([impl = impl_, turn = ++impl_->turn, due = std::move(due)](const error_code&) {
        if (turn == impl->turn) due();
    });
}

void Timer::cancel() {
    ++impl_->turn;
    impl_->timer.cancel();
}

// --- Listener ---

struct Listener::Impl : std::enable_shared_from_this<Impl> {
    explicit Impl(Loop& of) : loop(of), acceptor(of.context()), pause(of) {}

    void next() {
        acceptor.async_accept([self = shared_from_this()](const error_code& error, tcp::socket socket) {
            if (!self->acceptor.is_open()) return;
            if (!error && self->refuses(socket)) return self->next();
            if (!error) {
                self->accepted(
                    std::make_unique<Stream>(std::make_shared<Stream::Impl>(self->loop, std::move(socket))));
                if (self->acceptor.is_open()) self->next();
                return;
            }
            self->trouble(Core::tr("cannot accept a connection on port %1: %2; retrying", self->port, error));
            self->pause.at(now() + kAcceptPause, [self] { self->next(); });
        });
    }

    // The system hands out the lowest free descriptor, so a high one means that all below it are in use.
    bool refuses(tcp::socket& socket) {
        const auto limit = openFileLimit();
        if (!limit) return false;
        const std::int64_t reserved =
            std::min(kReservedFiles, *limit / 4) / (callers == Callers::Peers ? 2 : 1);
        if (static_cast<std::int64_t>(socket.native_handle()) < *limit - reserved) return false;
        if (now() >= nextReport) {
            nextReport = now() + kRefusalReportInterval;
            trouble(
                Core::tr("refusing connections to port %1: the process is near its limit of %2 open files. "
                         "Raise the hard limit (ulimit -Hn, or LimitNOFILE in systemd)",
                         port, *limit));
        }
        return true;
    }

    Loop& loop;
    tcp::acceptor acceptor;
    Callers callers = Callers::Peers;
    Instant nextReport{};
    Timer pause;
    Accepted accepted;
    Trouble trouble;
    std::uint16_t port = 0;
};

namespace {

error_code bindOnly(tcp::acceptor& acceptor, const tcp::endpoint& endpoint, bool dualStack) {
    error_code error;
    if (acceptor.is_open()) acceptor.close(error);
    acceptor.open(endpoint.protocol(), error);
    if (!error) keepFromChildren(acceptor.native_handle());
    if (!error) error = allowRestart(acceptor);
    if (!error && endpoint.address() == asio::ip::address_v6::any())
        acceptor.set_option(asio::ip::v6_only(!dualStack), error);
    if (!error) acceptor.bind(endpoint, error);
    return error;
}

// Opens, binds and listens on one address.
error_code bind(tcp::acceptor& acceptor, const tcp::endpoint& endpoint, bool dualStack, int backlog) {
    // A probe does not listen, so the firewall does not ask the user about it.
    const auto isTaken = [&](std::string_view address) {
        tcp::acceptor probe(acceptor.get_executor());
        // An IPv6 address overlaps no IPv4 address, so its probe must not collide with one.
        const bool coversIpv4 = address == "::" && endpoint.address().is_v4();
        return bindOnly(probe, {asio::ip::make_address(address), endpoint.port()}, coversIpv4) ==
               asio::error::address_in_use;
    };
    if (kAllowsOverlappingListeners && endpoint.port() != 0 &&
        overlapsListener(endpoint.address().to_string(), isTaken))
        return asio::error::address_in_use;
    error_code error = bindOnly(acceptor, endpoint, dualStack);
    if (!error) acceptor.listen(backlog > 0 ? backlog : asio::socket_base::max_listen_connections, error);
    return error;
}

// Listens on one address. As in Java, both 0.0.0.0 and :: stand for all IPv4 and IPv6 addresses.
error_code listenOn(tcp::acceptor& acceptor, const tcp::endpoint& endpoint, int backlog) {
    if (!endpoint.address().is_unspecified()) return bind(acceptor, endpoint, false, backlog);
    const error_code error = bind(acceptor, {tcp::v6(), endpoint.port()}, true, backlog);
    // The error on a machine without IPv6 depends on the system and on how IPv6 was disabled.
    if (!error || error == asio::error::address_in_use || endpoint.address().is_v6()) return error;
    return bind(acceptor, endpoint, false, backlog);
}

bool isUnknownName(const error_code& error) {
    return error == asio::error::host_not_found || error == asio::error::host_not_found_try_again ||
           error == asio::error::no_data;
}

Sentence cannotListen(const Sentence& purpose, const std::string& where, std::uint16_t port,
                      const error_code& error) {
    // Windows denies access to a port that belongs to another account.
    const bool denied = error == asio::error::access_denied;
    const bool inUse = error == asio::error::address_in_use;
    if (const Sentence holder = inUse || denied ? portHolder(port) : Sentence(); inUse || holder)
        return Core::tr(
            "The %1 cannot be opened on %2: the port is in use by %3. Stop it or choose another port.",
            purpose, where, holder ? holder : Core::tr("another program"));
    if (denied)
        return Core::tr("The %1 cannot be opened on %2: permission denied. %3", purpose, where,
                        deniedPortAdvice());
    if (error == boost::system::errc::address_not_available)
        return Core::tr("The %1 cannot be opened on %2: the address does not belong to this machine. Choose "
                        "a local address.",
                        purpose, where);
    if (isUnknownName(error))
        return Core::tr(
            "The %1 cannot be opened on %2: unknown host name. Add it to %3, or use its IP address.", purpose,
            where, kHostsFile);
    return Core::tr("The %1 cannot be opened on %2: %3. Choose an address of this machine.", purpose, where,
                    error);
}

} // namespace

Result<std::unique_ptr<Listener>> Listener::open(Loop& loop, const std::string& host, std::uint16_t port,
                                                 int backlog, const Sentence& purpose) {
    auto impl = std::make_shared<Impl>(loop);
    error_code error;
    if (host.empty()) {
        error = listenOn(impl->acceptor, {tcp::v4(), port}, backlog);
    } else {
        tcp::resolver resolver(loop.context());
        const auto found = resolver.resolve(host, std::to_string(port), tcp::resolver::passive, error);
        // Of a name with addresses of both kinds Java's servers and clients use the IPv4 one.
        const auto ipv4 = std::find_if(found.begin(), found.end(),
                                       [](const auto& entry) { return entry.endpoint().address().is_v4(); });
        if (!error)
            error = listenOn(impl->acceptor, (ipv4 == found.end() ? found.begin() : ipv4)->endpoint(),
                             backlog);
    }
    if (error)
        return Error{error, cannotListen(purpose, hostAndPort(host.empty() ? "*" : host, port), port, error)};
    impl->port = impl->acceptor.local_endpoint(error).port();
    return std::make_unique<Listener>(std::move(impl));
}

Result<std::unique_ptr<Listener>> Listener::openWithLoopback(Loop& loop, const std::string& host,
                                                             std::uint16_t port, int backlog,
                                                             const Sentence& purpose) {
    auto listener = open(loop, host, port, backlog, purpose);
    if (!listener) return listener;
    error_code ignored;
    const asio::ip::address bound = (*listener)->impl_->acceptor.local_endpoint(ignored).address();
    for (const char* const address : {"127.0.0.1", "::1"}) {
        if (bound.is_unspecified() || bound.to_string() == address) continue;
        auto other = open(loop, address, (*listener)->port(), backlog, purpose);
        if (other)
            (*listener)->loopback_.push_back(std::move(*other));
        else if (other.error().code == asio::error::address_in_use)
            return other;
    }
    return listener;
}

bool portIsFree(const std::string& host, std::uint16_t port) {
    asio::io_context context;
    tcp::acceptor acceptor(context);
    error_code error;
    const auto address = asio::ip::make_address(host, error);
    if (error || listenOn(acceptor, {address, port}, 1)) return false;
    return port == 0 || host != "127.0.0.1" ||
           listenOn(acceptor, {asio::ip::address_v6::loopback(), port}, 1) != asio::error::address_in_use;
}

Listener::Listener(std::shared_ptr<Impl> impl) : impl_(std::move(impl)) {}

Listener::~Listener() {
    error_code ignored;
    impl_->acceptor.close(ignored);
    impl_->pause.cancel();
}

void Listener::accept(Accepted accepted, Trouble trouble, Callers callers) {
    for (const auto& other : loopback_)
        other->accept(accepted, trouble, callers);
    impl_->callers = callers;
    impl_->accepted = std::move(accepted);
    impl_->trouble = std::move(trouble);
    impl_->next();
}

std::uint16_t Listener::port() const {
    return impl_->port;
}

// --- Dial and Lookup ---

namespace {

// Something that begins with a name to be resolved: it has a deadline, and tells one outcome, once.
template <class Value>
struct Attempt {
    using Done = std::function<void(Result<Value>)>;
    Attempt(Loop& loop, Done then) : resolver(loop), deadline(loop), done(std::move(then)) {}
    virtual ~Attempt() = default;

    void finish(Result<Value> result) {
        const Done told = std::exchange(done, nullptr);
        cancel();
        if (told) told(std::move(result));
    }
    virtual void cancel() {
        done = nullptr;
        deadline.cancel();
        resolver.cancel();
    }

    Resolver resolver;
    Timer deadline;
    Done done;
};

} // namespace

struct Dial::Impl : Attempt<std::unique_ptr<Stream>>, std::enable_shared_from_this<Impl> {
    Impl(Loop& of, Done then) : Attempt(of, std::move(then)), loop(of), socket(of.context()) {}

    void start(const std::string& host, std::uint16_t port, Duration patience, std::size_t turn) {
        where = hostAndPort(host, port);
        deadline.at(now() + patience, [self = shared_from_this()] {
            self->fail({}, Core::tr("timed out waiting for a response"));
        });
        error_code isName;
        if (const auto address = asio::ip::make_address(host, isName); !isName)
            return connect({{address, port}}, 0);
        resolver.resolve(
            host, port,
            [self = shared_from_this(), turn](const error_code& error, Resolver::Endpoints found) {
                if (error)
                    return self->fail(error, isUnknownName(error)
                                                 ? Core::tr("unknown host name")
                                                 : Core::tr("cannot resolve the host name: %1", error));
                self->connect(std::move(found), turn);
            });
    }

    // There is nobody to wait for, and from here on the two kinds of sockets are used alike.
    void startLocal(const std::string& path) {
        where = path;
        const error_code error = connectLocally(socket, path);
        asio::post(loop.context(), [self = shared_from_this(), error] {
            if (!self->done) return;
            if (error) return self->fail(error, sentence(error));
            auto stream = std::make_shared<Stream::Impl>(self->loop, std::move(self->socket));
            stream->address = self->where;
            stream->port = 0;
            self->finish(std::make_unique<Stream>(std::move(stream)));
        });
    }

    void connect(std::vector<tcp::endpoint> found, std::size_t turn) {
        addresses = std::move(found);
        std::rotate(addresses.begin(),
                    addresses.begin() + static_cast<std::ptrdiff_t>(turn % addresses.size()),
                    addresses.end());
        tryAddress(0);
    }

    // Asio's own loop over addresses reopens the socket, which would discard its options.
    void tryAddress(std::size_t index) {
        const tcp::endpoint& address = addresses[index];
        error_code ignored; // If opening fails, async_connect() tries again and reports the error.
        socket.close(ignored);
        socket.open(address.protocol(), ignored);
        if (socket.is_open() && address.address().is_loopback()) reportRefusalAtOnce(socket);
        socket.async_connect(address, [self = shared_from_this(), index](const error_code& error) {
            if (!self->done) return;
            if (error && index + 1 < self->addresses.size()) return self->tryAddress(index + 1);
            if (error) return self->fail(error, sentence(error));
            self->finish(std::make_unique<Stream>(
                std::make_shared<Stream::Impl>(self->loop, std::move(self->socket))));
        });
    }

    void fail(error_code error, const Sentence& why) {
        if (!error) error = asio::error::timed_out;
        finish(Error{error, Core::tr("cannot connect to %1: %2", where, why)});
    }

    void cancel() override {
        Attempt::cancel();
        error_code ignored;
        socket.close(ignored);
    }

    Loop& loop;
    tcp::socket socket;
    std::string where;
    std::vector<tcp::endpoint> addresses;
};

Dial::Dial(Loop& loop, const std::string& host, std::uint16_t port, Duration patience, Done done,
           std::size_t turn)
    : impl_(std::make_shared<Impl>(loop, std::move(done))) {
    if (isLocalSocket(host))
        impl_->startLocal(host);
    else
        impl_->start(host, port, patience, turn);
}

Dial::~Dial() {
    impl_->cancel();
}

struct Lookup::Impl : Attempt<std::vector<std::string>>, std::enable_shared_from_this<Impl> {
    using Attempt::Attempt;

    void limit(const std::string& host, Duration timeout) {
        deadline.at(now() + timeout, [self = shared_from_this(), host] {
            self->finish(Error{make_error_code(asio::error::timed_out),
                               Core::tr("the DNS lookup of %1 timed out", host)});
        });
    }

    void startReverse(const std::string& address, Duration timeout) {
        limit(address, timeout);
        resolver.resolveAddress(address, [self = shared_from_this()](const std::string& name) {
            self->finish(name.empty() ? std::vector<std::string>() : std::vector<std::string>{name});
        });
    }

    void start(const std::string& host, Duration patience) {
        limit(host, patience);
        resolver.resolve(
            host, 0, [self = shared_from_this(), host](const error_code& error, const auto& found) {
                if (error)
                    return self->finish(
                        Error{error, Core::tr("cannot resolve the host name %1: %2", host, error)});
                std::vector<std::string> addresses;
                for (const auto& each : found) {
                    const std::string text = each.address().to_string();
                    if (std::find(addresses.begin(), addresses.end(), text) == addresses.end())
                        addresses.push_back(text);
                }
                self->finish(std::move(addresses));
            });
    }
};

Lookup::Lookup(Loop& loop, const std::string& host, Duration patience, Done done)
    : impl_(std::make_shared<Impl>(loop, std::move(done))) {
    impl_->start(host, patience);
}

Lookup::Lookup(Loop& loop, const Reverse& query, Duration timeout, Done done)
    : impl_(std::make_shared<Impl>(loop, std::move(done))) {
    impl_->startReverse(query.address, timeout);
}

Lookup::~Lookup() {
    impl_->cancel();
}

} // namespace zk::net
