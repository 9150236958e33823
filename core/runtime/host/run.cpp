#include "host/run.h"

#include "host/log_prefetch.h"
#include "host/process_status.h"
#include "lab/ttl_check.h"
#include "net/clock.h"
#include "sasl/exchange.h"
#include "server/recovery.h"
#include "storage/data_loss.h"
#include "storage/store_files.h"

#include <algorithm>
#include <future>
#include <random>

namespace zk::host {

namespace {

constexpr std::uint64_t kPrefillBytes = 1024 * 1024;
// An election that succeeds within this time does not rewrite the registration.
constexpr std::chrono::milliseconds kReasonDelay{500};
constexpr std::chrono::seconds kReportedPause{2};
// This is shorter than the 10 seconds after which "docker stop" kills a process.
constexpr std::chrono::seconds kAuditStopTimeout{5};
// The queue of the server's log has room for this much, so that none of the copied lines is dropped.
constexpr std::size_t kCopiedAuditBytes = std::size_t{2} << 20;

storage::Compression compressionOf(const config::ServerConfig& config) {
    switch (config.snapshotCompression) {
    case config::Compression::Gz: return storage::Compression::Gz;
    case config::Compression::Snappy: return storage::Compression::Snappy;
    case config::Compression::None: break;
    }
    return storage::Compression::None;
}

// Returns the age at which a write counts as stuck.
Duration stuckWriteAge(const config::ServerConfig& config) {
    return std::max<Duration>(config.tickTime, config.fsyncWarning);
}

Error storeProblem(Error problem, storage::Disk& disk, const config::ServerConfig& config) {
    if (problem.code != storage::Errc::Locked) return problem;
    const bool isLogDirectory = !config.dataLogDir.empty() && disk.lock(config.dataDir).has_value();
    problem.detail = Core::tr("%1. Each server needs its own %2", problem,
                              std::string_view(isLogDirectory ? "dataLogDir" : "dataDir"));
    return problem;
}

// A repair of the log needs space for the bytes that it keeps. If the volume is full, autopurge can free
// some.
Result<std::unique_ptr<storage::Store>> openStore(storage::Disk& disk, const config::ServerConfig& config) {
    const storage::StoreOptions options = storeOptions(config);
    auto store = storage::Store::open(disk, options);
    if (store || store.error().code != storage::Errc::Io || config.purgeInterval.count() <= 0) return store;

    if (storage::StoreFiles files(disk, options); !files.open(false) || !files.purge(config.snapRetainCount))
        return store;
    return storage::Store::open(disk, options);
}

// Explains why the server cannot listen on `host`, the address in its own line.
Sentence foreignAddressProblem(const config::ServerConfig& config, const std::string& host) {
    const auto isLocal = [](const auto& member) { return net::portIsFree(member.second.election.host, 0); };
    if (std::ranges::any_of(config.servers, isLocal))
        return Core::tr("Server %1 is configured with the address %2, which does not belong to this "
                        "machine. Check the server ID in %3/myid.",
                        *config.self, host, config.dataDir);
    return Core::tr("Server %1 is configured with the address %2, which does not belong to this machine. If "
                    "that address is forwarded to this machine, like the public address of a cloud server, "
                    "add quorumListenOnAllIPs=true to %4. Otherwise, check the server ID in %3/myid.",
                    *config.self, host, config.dataDir, config.file);
}

// Fails if no client could log in, for example because the keytab lacks the server's key.
Result<void> checkClientLogin(const config::ClientSasl& clients) {
    if (!clients.login) return {};
    const auto usable = sasl::checkAcceptor(*clients.login);
    if (usable) return {};
    return Error{usable.error().code, Core::tr("Clients cannot be authenticated with the JAAS section %1. %2",
                                               clients.section, usable.error())};
}

// Implements tree::StartJob. The destructor of the last copy of the future waits for the thread.
std::function<void()> startOnThread(std::function<void()> job) {
    return [future = std::async(std::launch::async, std::move(job)).share()] { future.get(); };
}

std::uint64_t seed() {
    std::random_device device;
    return (std::uint64_t{device()} << 32) | device();
}

} // namespace

storage::StoreOptions storeOptions(const config::ServerConfig& config) {
    storage::StoreOptions options;
    options.dataDir = config.dataDir;
    options.dataLogDir = config.dataLogDir;
    options.preallocateBytes = config.preallocateKilobytes * 1024;
    options.forceSync = config.forceSync;
    options.prefillBytes = config.keepsHistory ? kPrefillBytes : 0; // Files in memory gain nothing.
    options.serializeLastProcessedZxid = config.serializeLastProcessedZxid;
    options.createDirectories = config.dataDirAutocreate;
    options.alone = config.standalone();
    options.canRejoin = !config.standalone();
    if (config.txnLogSizeLimitKilobytes > 0)
        options.logSizeLimit = static_cast<std::uint64_t>(config.txnLogSizeLimitKilobytes) * 1024;
    options.compression = compressionOf(config);
    return options;
}

Run::Run(net::Loop& loop, config::ServerConfig config, std::unique_ptr<storage::Disk> disk, trace::Sink& sink)
    : loop_(loop), config_(std::move(config)), tracer_(config_.self.value_or(1), sink),
      sink_(sink, [this] { publishReasonSoon(); }), disk_(std::move(disk), config_.fsyncWarning),
      timer_(loop), reasonTimer_(loop), auditTimer_(loop), snapshotTimer_(loop) {}

Run::~Run() {
    *alive_ = false;
    queue_.reset(); // waits for the batch that is under way
}

Result<std::unique_ptr<Run>> Run::start(net::Loop& loop, config::ServerConfig config,
                                        std::unique_ptr<storage::Disk> disk, trace::Sink& sink) {
    if (const auto usable = checkClientLogin(config.sasl); !usable) return usable.error();
    admin::NodeStatus process;
    fillProcessStatus(process); // Its first call reads files, which must not happen while the server runs.
    if (config.audit.enabled) config.audit.user = auditUser(config);
    std::unique_ptr<Run> run(new Run(loop, std::move(config), std::move(disk), sink));
    run->tracer_.setTime(net::now(), net::wallNow());
    const storage::StoreOptions options = storeOptions(run->config_);
    const LogPrefetch prefetch(options.prefillBytes > 0 ? logsToReplay(run->disk_, options)
                                                        : std::vector<std::string>());
    auto store = openStore(run->disk_, run->config_);
    if (!store) return storeProblem(store.error(), run->disk_, run->config_);
    run->store_ = std::move(*store);
    for (Sentence& warning : run->store_->takeWarnings()) // A repair is logged even if the start fails.
        run->log(trace::Severity::Warning, std::move(warning));
    if (run->config_.keepsHistory && options.forceSync) {
        const storage::StoreFiles files(run->disk_, options);
        run->markFlusher_ = std::make_unique<MarkFlusher>(loop, run->disk_, files.snapDir(), files.logDir());
    }
    if (const auto opened = run->openAuditLog(); !opened) return opened.error();
    if (const auto bound = run->bind(); !bound) return bound.error();
    if (const auto recovered = run->recover(); !recovered) return recovered.error();
    if (run->audit_)
        if (const auto logged = run->audit_->started(); !logged) return logged.error();
    run->inTurn_ = true;
    run->node_->start(net::now(), net::wallNow());
    run->clients_->open();
    if (run->elections_) run->elections_->open();
    if (run->quorums_) run->quorums_->open();
    run->admin_ =
        std::make_unique<AdminServer>(*run, loop, run->config_, run->disk_, compressionOf(run->config_));
    run->registerAsRunning();
    if (run->registrar_) run->registrar_->drain();
    if (run->audit_) {
        run->collectAudit();
        run->watchAudit();
    }
    run->again();
    return run;
}

// "client port of server 1"; where it stands alone, there is no other.
Sentence Run::ofThisServer(const Sentence& port) const {
    return config_.standalone() ? port : Core::tr("%1 of server %2", port, *config_.self);
}

void Run::registerAsRunning() {
    if (!config_.keepsHistory) return;
    if (queuedRegistrations_ > 0) return publishReasonSoon();
    if (!sign_) {
        sign_ = std::make_unique<ServerRegistration>();
        registrar_ = std::make_unique<FileThread>();
    }

    ++queuedRegistrations_;
    registrar_->post([this, port = clientPort(), securePort = secureClientPort(),
                      mistake = mistake_.english(), reason = sink_.lastReason().english(),
                      condition = condition_, isSnapshotStuck = isSnapshotStuck_ || isAuditStuck_] {
        sign_->publish(config_, port, securePort, mistake, reason, condition, isSnapshotStuck);
        --queuedRegistrations_;
    });
}

void Run::publishReasonSoon() {
    if (std::exchange(isReasonPending_, true)) return;
    reasonTimer_.at(net::now() + kReasonDelay, [this] {
        isReasonPending_ = false;
        registerAsRunning();
    });
}

// After a pause, the node's timeouts expire, and its messages would blame the other servers.
void Run::reportPause(Instant now) {
    if (wakeAt_ == kNever) return;
    const auto pause = std::chrono::floor<std::chrono::milliseconds>(now - std::max(wakeAt_, lastTurn_));
    if (pause >= kReportedPause)
        tracer_.log(
            trace::Severity::Warning,
            Core::tr("this server did not run for %1 ms or longer, which may cause the timeouts that follow; "
                     "its process or machine was paused or overloaded",
                     pause.count()));
}

void Run::reportMistake(Sentence mistake) {
    if (mistake_) return;
    mistake_ = mistake;
    log(trace::Severity::Warning, std::move(mistake));
    registerAsRunning();
}

Result<std::unique_ptr<net::Listener>> Run::bindClient(const config::Endpoint& at, const Sentence& port) {
    const auto open = config_.listensOnLoopback ? net::Listener::openWithLoopback : net::Listener::open;
    return open(loop_, at.host, at.port, config_.clientPortListenBacklog, ofThisServer(port));
}

Result<void> Run::bindClients() {
    ClientLinks::Doors doors;
    const auto open = [&](const config::Endpoint& where, const Sentence& port,
                          std::unique_ptr<net::Listener>& to) -> Result<void> {
        auto listener = bindClient(where, port);
        if (!listener) return listener.error();
        to = std::move(*listener);
        return {};
    };
    if (config_.secureClient || config_.portUnification) {
        auto tls = net::TlsSource::open(config_.tls, net::TlsContext::Side::Server);
        if (!tls) return tls.error();
        doors.tls = std::move(*tls);
    }
    if (config_.plainClients)
        if (auto bound = open(config_.client, Core::tr("client port"), doors.plain); !bound) return bound;
    if (config_.secureClient)
        if (auto bound = open(*config_.secureClient, Core::tr("secure client port"), doors.secure); !bound)
            return bound;
    doors.unified = config_.portUnification;
    clients_ = std::make_unique<ClientLinks>(*this, loop_, std::move(doors), config_);
    clients_->keepAlive(config_.clientTcpKeepAlive);
    return {};
}

// A port of this server's own line.
Result<std::unique_ptr<net::Listener>> Run::bindOwn(const config::Endpoint& at, const Sentence& port) {
    auto listener = net::Listener::open(loop_, config_.quorumListenOnAllIPs ? std::string() : at.host,
                                        at.port, 0, ofThisServer(port));
    if (!listener && listener.error().code == boost::system::errc::address_in_use)
        return Error{listener.error().code,
                     Core::tr("%1 If that is another server of this ensemble, check that the two do not both have the myid %2.",
                              listener.error().sentence(), *config_.self)};
    if (listener || listener.error().code != boost::system::errc::address_not_available) return listener;
    return Error{listener.error().code, foreignAddressProblem(config_, at.host)};
}

Result<void> Run::bind() {
    if (auto bound = bindClients(); !bound) return bound;
    if (config_.standalone()) return {};

    auto gate = PeerGate::open(*this, loop_, config_);
    if (!gate) return gate.error();
    gate_ = std::move(*gate);
    const config::Server& self = config_.servers.at(*config_.self);
    trackOwnPorts(self);
    auto election = bindOwn(self.election, Core::tr("election port"));
    if (!election) return election.error();
    elections_ = std::make_unique<ElectionLinks>(*this, loop_, *gate_, config_, std::move(*election));
    if (config_.role() == config::Role::Observer) {
        quorums_ = std::make_unique<QuorumLinks>(*this, loop_, *gate_, config_, nullptr);
        return {};
    }
    auto quorum = bindOwn(self.quorum, Core::tr("quorum port"));
    if (!quorum) return quorum.error();
    quorums_ = std::make_unique<QuorumLinks>(*this, loop_, *gate_, config_, std::move(*quorum));
    return {};
}

void Run::trackOwnPorts(const config::Server& self) {
    using Opened = std::unique_ptr<net::Listener>;
    const Sentence client = Core::tr("client port"), quorum = Core::tr("quorum port"),
                   election = Core::tr("election port");
    ownPorts_ = std::make_unique<OwnPorts>(
        *this, loop_,
        OwnPorts::Port{client, config_.plainClients ? std::optional(config_.client) : std::nullopt,
                       [this, client](const config::Endpoint& at) { return bindClient(at, client); },
                       [this](Opened listener) {
                           clients_->listen(std::move(listener));
                           registerAsRunning();
                       }},
        OwnPorts::Port{quorum,
                       self.role == config::Role::Observer ? std::nullopt : std::optional(self.quorum),
                       [this, quorum](const config::Endpoint& at) { return bindOwn(at, quorum); },
                       [this](Opened listener) { quorums_->listen(std::move(listener)); }},
        OwnPorts::Port{election, self.election,
                       [this, election](const config::Endpoint& at) { return bindOwn(at, election); },
                       [this](Opened listener) { elections_->listen(std::move(listener)); }});
}

void Run::setMembers(const std::map<Sid, config::Server>& members) {
    gate_->setMembers(members);
    if (const auto self = members.find(config_.self.value_or(0)); self != members.end())
        ownPorts_->moveTo(config_.listensOnLoopback ? ownPorts_->restricted(self->second) : self->second);
}

Result<void> Run::recover() {
    auto recovered = server::recover(*store_, config_, net::now, startOnThread);
    if (!recovered) return recovered.error();
    if (const auto& loss = store_->loss()) loss_ = Core::tr("%1\n%2", *loss, storage::describeRejoin());

    if (const auto safe = lab::checkTtlSetting(*recovered->tree, config_); !safe) {
        if (config_.protectsTtlZnodes) return safe;
        recovered->warnings.push_back(safe.error().sentence());
    }
    node_ = std::make_unique<server::Node>(config_, std::move(*recovered), seed(), sink_);
    if (config_.sasl.login) node_->setDefaultRealm(sasl::defaultRealm());
    node_->onStatus([this](admin::NodeStatus& status, admin::Parts parts) {
        if (parts.has(admin::Part::Process)) fillProcessStatus(status);
        const Duration otherWrites =
            std::max(queue_->backgroundWriteAge(), audit_ ? audit_->writeAge() : Duration());
        status.diskWriteAgeMs =
            std::max<std::int64_t>(status.diskWriteAgeMs, otherWrites / std::chrono::milliseconds(1));
        if (parts.has(admin::Part::Files)) dataStatus_.fill(status, config_.dataDir, config_.dataLogDir);
        if (parts.has(admin::Part::Measures)) disk_.fillSyncTimes(status);
    });
    node_->onReset([this] { disk_.forgetSyncTimes(); });
    queue_ = std::make_unique<DiskQueue>(std::move(store_), config_, [this, alive = alive_] {
        loop_.post([this, alive] {
            if (*alive) collect();
        });
    });
    return {};
}

Result<void> Run::openAuditLog() {
    if (!config_.audit.enabled) return {};
    audit_ = std::make_unique<AuditQueue>([this, alive = alive_] {
        loop_.post([this, alive] {
            if (*alive) collectAudit();
        });
    });
    return audit_->open(disk_, config_);
}

void Run::collectAudit() {
    AuditQueue::Progress progress = audit_->takeProgress();
    for (Sentence& warning : progress.warnings)
        log(trace::Severity::Warning, std::move(warning));
    clients_->auditWritten(progress.written);
    if (!progress.failure || std::exchange(auditFailed_, true)) return;

    fault_ = progress.failure;
    log(trace::Severity::Error, std::move(progress.failure));
}

// A stuck audit log delays only this server's own responses. The server still counts towards the quorum, so
// this is not part of its condition.
void Run::watchAudit() {
    constexpr std::chrono::milliseconds kInterval{500};
    const Duration age = audit_->writeAge();
    const bool isStuck = age >= stuckWriteAge(config_);
    if (std::exchange(isAuditStuck_, isStuck) != isStuck) {
        registerAsRunning();
        if (isStuck)
            log(trace::Severity::Warning,
                Core::tr(
                    "a write to this server's disk has been in progress for %1 ms; check the disk of the "
                    "audit log, %2",
                    age / std::chrono::milliseconds(1), config_.auditFile()));
    }

    auditTimer_.at(net::now() + kInterval, [this] { watchAudit(); });
}

void Run::reportUnwrittenAudit() {
    if (!audit_) return;
    const std::vector<std::string> lines = audit_->awaitUnwritten(kAuditStopTimeout);
    if (lines.empty()) return;

    std::size_t copied = 0;
    for (std::size_t bytes = 0; copied < lines.size() && bytes < kCopiedAuditBytes; ++copied)
        bytes += lines[copied].size();

    log(trace::Severity::Error,
        Core::tr(
            "the server is stopping, and the audit log %1 may lack its last %2 {line|lines}; lines copied "
            "below: %3",
            config_.auditFile(), lines.size(), copied));
    for (std::size_t index = 0; index < copied; ++index)
        log(trace::Severity::Error, Core::tr("unwritten audit line: %1", Sentence::data(lines[index])));
}

// A stuck snapshot or purge does not delay the log, so it is not part of the server's condition. But the
// epochs are in the same directory, and the next election would wait for it.
void Run::watchSnapshots(Duration wait) {
    snapshotTimer_.at(net::now() + wait, [this] {
        const Duration age = queue_->backgroundWriteAge();
        if (age == Duration()) return;
        if (age < stuckWriteAge(config_)) return watchSnapshots(stuckWriteAge(config_) - age);

        isSnapshotStuck_ = true;
        registerAsRunning();
        log(trace::Severity::Warning,
            Core::tr("a write to this server's disk has been in progress for %1 ms; check the disk of the "
                     "snapshots, %2",
                     age / std::chrono::milliseconds(1), config_.dataDir));
        watchSnapshots(std::chrono::minutes(1));
    });
}

bool Run::collect() {
    std::vector<DiskQueue::Done> finished = queue_->takeDone();
    if (!finished.empty())
        for (Sentence& warning : disk_.takeSlowSyncs())
            log(trace::Severity::Warning, std::move(warning));
    for (DiskQueue::Done& done : finished) {
        const Sentence failure =
            done.performed.result ? Sentence() : done.performed.result.error().sentence();
        if (done.batches.empty()) {
            if (std::exchange(isSnapshotStuck_, false)) publishReasonSoon();
            node().snapshotStored(std::move(done.performed));
            if (failure && !fault_ && hasCrashed()) fault_ = failure;
            continue;
        }
        if (failure) fault_ = failure;
        sync_.came(net::now());
        if (markFlusher_) markFlusher_->markChanged();
        if (done.performed.snapshotPending) watchSnapshots(stuckWriteAge(config_));
        for (std::size_t index = 0; index + 1 < done.batches.size(); ++index)
            node().stored(done.batches[index], {});
        node().stored(done.batches.back(), std::move(done.performed));
    }
    return !finished.empty();
}

server::Node& Run::node() {
    if (!inTurn_) {
        inTurn_ = true;
        const Instant instant = net::now();
        const WallTime wall = net::wallNow();
        tracer_.setTime(instant, wall);
        reportPause(instant);
        lastTurn_ = instant;
        node_->tick(instant, wall);
    }
    return *node_;
}

void Run::finishTurn() {
    if (loss_ && node_->serving()) loss_ = {};
    if (!inTurn_ && !anotherTurn_) return;
    anotherTurn_ = false;
    server::Ready ready = node_->take();
    if (!ready.audit.empty()) audit_->submit(std::move(ready.audit));
    if (auditFailed_) return;
    if (!ready.store.empty()) {
        queue_->submit(ready.storeBatch, std::move(ready.store));
        sync_.await(net::now());
    }
    const admin::Condition current = node_->condition();
    if (std::exchange(condition_, current) != current) publishReasonSoon();
    if (ready.members) setMembers(*ready.members);
    if (elections_) elections_->finish(ready);
    if (quorums_) quorums_->finish(ready);
    clients_->finish(ready, audit_ ? audit_->submitted() : 0);
    loop_.stayAwake(std::max(sync_.awakeUntil(), clients_->awakeUntil()));
    inTurn_ = false;
    if (ready.again) {
        node(); // begins that turn
        anotherTurn_ = true;
    }
    if (anotherTurn_) loop_.post([] {}); // whose turn ends here again
    wake(ready.wakeAt);
}

// Leaves a wait that ends earlier as it is: waking up once too often is cheaper than setting the timer at
// each turn.
void Run::wake(Instant at) {
    if (at >= wakeAt_) return;
    wakeAt_ = at;
    timer_.at(at, [this] {
        node();
        wakeAt_ = kNever;
    });
}

void Run::cutOff(const CutPeers& peers) {
    if (gate_) gate_->cutOff(peers);
    if (elections_) elections_->cutOff(peers);
    if (quorums_) quorums_->cutOff(peers);
}

void Run::stop() {
    clients_->closePorts(); // Clients must not wait here while the disk finishes.
    disk_.setSyncDelay({});
    node().stop();
    finishTurn();
    reportUnwrittenAudit();

    do {
        finishTurn();
        queue_->drain();
    } while (collect()); // the node gives one batch at a time
    if (!audit_) return;
    const auto logged = audit_->stopped();
    collectAudit();
    if (!logged && !auditFailed_) log(trace::Severity::Error, logged.error().sentence());
}

void Run::kill() {
    if (hasCrashed()) clients_->abandon();
    reportUnwrittenAudit();
    if (audit_) audit_->drain();
    disk_.shut();
}

void Run::log(trace::Severity severity, Sentence text) {
    tracer_.setTime(net::now(), net::wallNow());
    tracer_.log(severity, std::move(text));
}

void Run::tell(trace::What what) {
    tracer_.setTime(net::now(), net::wallNow());
    tracer_.tell(std::move(what));
}

void Run::again() {
    anotherTurn_ = true;
}

} // namespace zk::host
