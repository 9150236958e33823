// The examination: one step after the other, each with its clock, on the examiner's thread.
//
// Always true: at most one of lookup_, probe_ and transport_ is under way, and next() is called once for
// each.
#include "examine/examination.h"

#include "examine/findings.h"
#include "examine/login_findings.h"
#include "net/clock.h"
#include "net/loop_thread.h"
#include "net/transport.h"

#include <atomic>
#include <map>
#include <mutex>

namespace zk::examine {

using ensemble::Finding;
using ensemble::Step;
using Outcome = Finding::Outcome;

namespace {

// The session that asks for the server's mechanism is not authenticated, so it is left to expire.
constexpr std::chrono::seconds kProbeSessionTimeout{5};

// Returns true if the peer sent anything on this connection. `usesTls` is true if the probe did.
bool hasReceivedData(const Probe::Outcome& seen, bool usesTls, Duration timeout) {
    const bool endedWithoutData =
        seen.tlsFault == net::TlsFault::Closed || seen.answered >= timeout;
    const bool hasHandshakeData = usesTls && seen.connected && !endedWithoutData;
    return seen.secured || seen.speaksTls() || !seen.answer.empty() || hasHandshakeData;
}

class Walk {
  public:
    Walk(net::Loop& loop, client::Options options, net::Tunnels tunnels, Duration patience,
         std::function<void(const Finding&)> found, std::function<void()> done)
        : loop_(loop), options_(std::move(options)), tunnels_(std::move(tunnels)), patience_(patience),
          found_(std::move(found)), done_(std::move(done)), clock_(loop) {}

    void start() {
        begin();
        if (!net::needsRoute(options_)) return nextServer();
        if (!tunnels_)
            return tell(failedTunnel(Core::tr("this program does not support SSH tunnels"))),
                   rest(Core::tr("the SSH tunnel could not be opened"));
        route_ = net::routeFor(loop_, options_, tunnels_);
        if (isTarget_)
            return route_->refresh(
                [this](const Sentence& problem) { later([this, problem] { listed(problem); }); });
        route_->find(options_.connect.servers.front(), [this](Result<client::Address> at) {
            later([this, at = std::move(at)] {
                if (!at)
                    return tell(failedTunnel(at.error().sentence())),
                           rest(Core::tr("the SSH tunnel could not be opened"));
                workingTunnel_ = skipped(Step::Tunnel,
                                       Core::tr("ssh is connected to %1; the local end of the tunnel is %2",
                                                options_.tunnel->host, toString(*at)));
                workingTunnel_->outcome = Outcome::Fine;
                workingTunnel_->took = net::now() - since_;
                nextServer();
            });
        });
    }

  private:
    // From here on, the members of a target are examined like servers behind any other tunnel.
    void listed(const Sentence& problem) {
        if (problem) {
            tell(failedTunnel(problem));
            return rest(Core::tr("the tunnel could not be opened"));
        }
        options_.connect.servers = route_->deployment()->addresses(options_.tls.has_value());
        options_.tunnel.emplace();
        nextServer();
    }

    Finding failedTunnel(const Sentence& why) const {
        Finding made = skipped(Step::Tunnel, why);
        made.outcome = Outcome::Failed;
        if (!isTarget_)
            made.advice = Core::tr("Connect to the same host with ssh in a terminal to see the full error.");
        return made;
    }

    // Runs `work` in a later turn of the loop, unless the examination has been cancelled by then.
    void later(std::function<void()> work) {
        loop_.post([alive = std::weak_ptr(alive_), work = std::move(work)] {
            if (!alive.expired()) work();
        });
    }

    void begin() { since_ = net::now(); }
    void tell(Finding finding) {
        if (finding.took == Duration(0) && finding.outcome != Outcome::Skipped)
            finding.took = net::now() - since_;
        if (finding.step > Step::Tunnel && finding.step < Step::Session)
            finding.server = client::toString(server());
        if (finding.step == Step::Authentication && finding.outcome != Outcome::Skipped)
            if (const auto tried = status_.server ? status_.server : status_.trying)
                finding.server = client::toString(*tried);
        found_(finding);
    }
    const client::Address& server() const { return options_.connect.servers[at_]; }

    void nextServer() {
        if (at_ == options_.connect.servers.size()) return openSession();
        begin();
        if (options_.tunnel) {
            if (isTarget_) tell(skipped(Step::Name, Core::tr("the name belongs to a pod or a container")));
            return route_->find(server(), [this](Result<client::Address> at) {
                later([this, at = std::move(at)] {
                    if (at) return connect(at->host, at->port);
                    Finding failed = failedTunnel(at.error().sentence());
                    failed.server = client::toString(server());
                    tell(failed);
                    if (isTarget_) return skipServer(Core::tr("the tunnel could not be opened"));
                    rest(Core::tr("the SSH tunnel could not be opened"));
                });
            });
        }
        if (const auto proxy = net::proxyFor(server().host, net::systemProxies())) {
            tell(skipped(Step::Name, Core::tr("the system proxy %1 resolves the name", toString(*proxy))));
            return connect(server().host, server().port);
        }
        lookup_ = std::make_unique<net::Lookup>(
            loop_, server().host, patience_, [this](Result<std::vector<std::string>> addresses) {
                tell(ofLookup(addresses, server().host));
                later([this, known = addresses.has_value()] {
                    if (known) return connect(server().host, server().port);
                    skipServer(Core::tr("the host name could not be resolved"));
                });
            });
    }

    void skipServer(const Sentence& why, Step from = Step::Tcp) {
        for (const Step step : {Step::Tcp, Step::Tls, Step::Word})
            if (step >= from) tell(skipped(step, why));
        ++at_;
        nextServer();
    }

    void connect(const std::string& host, std::uint16_t port) {
        host_ = host;
        port_ = port;
        std::shared_ptr<const net::TlsContext> tls;
        if (options_.tls) {
            auto made = net::TlsContext::make(*options_.tls, net::TlsContext::Side::Client);
            if (!made) {
                Finding bad = skipped(Step::Tls, made.error().sentence());
                bad.outcome = Outcome::Failed;
                bad.advice =
                    Core::tr("Check this connection's certificate files, key file and key password.");
                tell(bad);
                return skipServer(Core::tr("the TLS files could not be loaded"), Step::Word);
            }
            tls = *made;
            tlsWarning_ = tls->warning();
        }
        begin();
        probe(tls, [this](const Probe::Outcome& seen) { probed(seen); });
    }

    void probe(std::shared_ptr<const net::TlsContext> tls, std::function<void(const Probe::Outcome&)> then) {
        probe_ = std::make_unique<Probe>(loop_, host_, port_, server().host, std::move(tls), patience_,
                                         std::move(then));
    }

    // If the probe has failed, a second one finds out whether the port expects the opposite TLS setting.
    void probed(const Probe::Outcome& seen) {
        const bool hasSucceeded = options_.tls ? seen.secured.has_value() : !seen.answer.empty();
        if (!seen.connected || hasSucceeded) return reportProbes(seen, nullptr);

        std::shared_ptr<const net::TlsContext> tls;
        if (!options_.tls) {
            auto made = net::TlsContext::make({}, net::TlsContext::Side::Client);
            if (!made) return reportProbes(seen, nullptr);
            tls = *made;
        }
        probe(tls, [this, seen](const Probe::Outcome& opposite) { reportProbes(seen, &opposite); });
    }

    void reportProbes(const Probe::Outcome& seen, const Probe::Outcome* opposite) {
        if (options_.tunnel && !isTarget_ && !checkSshTunnel(seen, opposite))
            return skipServer(Core::tr("no data arrived through the SSH tunnel"));

        Finding connecting = ofConnecting(seen, server(), options_.tunnel.has_value());
        connecting.took = seen.connected.value_or(net::now() - since_);
        tell(connecting);
        if (!seen.connected) return skipServer(Core::tr("the TCP connection failed"), Step::Tls);

        if (!options_.tls) {
            tell(skipped(Step::Tls, Core::tr("this connection does not use TLS")));
            return worded(seen, opposite);
        }
        secured(seen, opposite);
        if (!seen.secured) return skipServer(Core::tr("the TLS handshake failed"), Step::Word);
        worded(seen, nullptr);
    }

    // ssh accepts local connections even if its link has stalled, so only data from a server proves that the
    // tunnel works. Reports the tunnel's steps, and returns false if the probes reveal nothing about the server.
    bool checkSshTunnel(const Probe::Outcome& seen, const Probe::Outcome* opposite) {
        const bool usesTls = options_.tls.has_value();
        const bool hasData =
            hasReceivedData(seen, usesTls, patience_) || (opposite != nullptr && hasReceivedData(*opposite, !usesTls, patience_));
        const Sentence trouble = hasData ? Sentence() : route_->trouble(server());

        // A server that blocks four-letter words closes the connection without a response.
        const bool mayBlockWords =
            !usesTls && !trouble && !seen.silent && opposite != nullptr && opposite->connected;
        const bool canContinue = hasData || mayBlockWords;

        if (hasData && workingTunnel_) tell(std::exchange(workingTunnel_, std::nullopt).value());
        if (!canContinue) {
            Finding failed = failedTunnel(
                trouble ? trouble
                        : Core::tr("no data arrived through the SSH tunnel; either the SSH connection or the "
                                   "server is not responding"));
            failed.server = client::toString(server());
            failed.advice = Core::tr("Connect to %1 with ssh in a terminal. If that works, check that the "
                                     "server is running, and that the SSH host can reach it at this address.",
                                     options_.tunnel->host);
            tell(failed);
        }
        tell(skipped(Step::Name, Core::tr("the SSH host resolves the name")));
        return canContinue;
    }

    void secured(const Probe::Outcome& seen, const Probe::Outcome* plainly) {
        Finding made = ofTls(seen, plainly, options_);
        if (made.outcome == Outcome::Fine && tlsWarning_) {
            made.outcome = Outcome::Doubtful;
            made.advice = Core::tr("%1.", tlsWarning_);
        }
        made.took = seen.secured.value_or(seen.answered);
        tell(made);
    }

    void worded(const Probe::Outcome& seen, const Probe::Outcome* securely) {
        const Sentence trouble = route_ ? route_->trouble(server()) : Sentence();
        Finding made = ofWord(seen, securely, trouble, patience_);
        if (isTarget_ && made.result == trouble)
            made.advice = Core::tr("Check the status and the log of the pod.");
        made.took = seen.answered;
        tell(made);
        ++at_;
        later([this] { nextServer(); });
    }

    // --- once, for the whole connection ---

    void rest(const Sentence& why) {
        for (const Step step : {Step::Session, Step::Authentication, Step::Read})
            tell(skipped(step, why));
        done_();
    }

    void openSession() {
        probe_.reset();
        begin();
        client::Options plain = options_;
        plain.identities.clear();
        plain.readOnly = true; // nothing is written, whatever happens
        clock_.at(net::now() + patience_, [this] { sessionOver(); });
        transport_ = dial(plain, [this](const client::Status& status) {
            // A stalled login says more than a later attempt on a server that is down.
            const bool isConnecting = status.state == client::SessionState::Connecting;
            if (over_ || !isConnecting || status.loginStalled || !status_.loginStalled) status_ = status;
            // Not from inside the session's own call.
            if (!isConnecting && !over_) later([this] { sessionOver(); });
        });
    }

    std::unique_ptr<net::Transport> dial(const client::Options& options,
                                         std::function<void(const client::Status&)> onStatus) {
        return std::make_unique<net::Transport>(
            loop_, options, std::move(onStatus),
            [route = route_](net::Loop&, const TunnelOptions&, const auto&) { return route; });
    }

    void sessionOver() {
        if (std::exchange(over_, true)) return;
        clock_.cancel();
        tell(ofSession(status_, options_, patience_));
        if (status_.state == client::SessionState::AuthFailed || status_.loginStalled) return loginFailed();
        if (status_.state != client::SessionState::Connected) {
            for (const Step step : {Step::Authentication, Step::Read})
                tell(skipped(step, Core::tr("no session was established")));
            return end();
        }
        begin();
        if (options_.identities.empty()) {
            return read(options_.sasl
                            ? loginFinding(*options_.sasl)
                            : skipped(Step::Authentication, Core::tr("this connection has no credentials")));
        }
        authenticate();
    }

    void authenticate() {
        clock_.at(net::now() + patience_, [this] { authenticated(); });
        transport_->use([this](client::Client& client) {
            for (const client::Identity& identity : options_.identities)
                client.addAuth(identity, [this, name = identity.scheme + ":" +
                                                       identity.auth.substr(0, identity.auth.find(':'))](
                                             Result<void> taken) {
                    if (taken) accepted_.push_back(name);
                    if (!taken || accepted_.size() == options_.identities.size())
                        later([this] { authenticated(); });
                });
        });
    }

    void authenticated() {
        if (std::exchange(authenticated_, true)) return;
        clock_.cancel();
        Finding made = ofAuthentication(accepted_, status_);
        if (made.outcome != Outcome::Failed) {
            if (options_.sasl)
                made.result = Core::tr("%1; %2", loginFinding(*options_.sasl).result, made.result);
            return read(made);
        }
        tell(made);
        tell(skipped(Step::Read, Core::tr("the credentials were rejected")));
        end();
    }

    // Reports a failed, stalled or missing login. A server does not explain why it refuses a client, so a
    // second connection first finds out which mechanism it uses. That connection sends no credentials.
    void loginFailed() {
        const auto report = [this, status = status_](ServerMechanism mechanism) {
            later([this, status, mechanism] {
                if (!std::exchange(mechanismProbe_, nullptr)) return;
                clock_.cancel();
                reportLoginFailure(status, mechanism);
            });
        };
        if (!dependsOnMechanism(status_)) return reportLoginFailure(status_, ServerMechanism::Unknown);
        client::Options anonymous = options_;
        anonymous.identities.clear();
        anonymous.sasl.reset();
        anonymous.connect.servers = {*status_.trying};
        anonymous.sessionTimeout = kProbeSessionTimeout;
        clock_.at(net::now() + patience_, [report] { report(ServerMechanism::Unknown); });
        mechanismProbe_ = dial(anonymous, nullptr);
        mechanismProbe_->use([&](client::Client& client) { askForMechanism(client, report); });
    }

    void reportLoginFailure(const client::Status& status, ServerMechanism mechanism) {
        tell(loginFailureFinding(status, options_, mechanism));
        tell(skipped(Step::Read, Core::tr("the connection is not authenticated")));
        end();
    }

    // Only a request reveals that the server requires authentication, so that step is reported after the
    // read.
    void read(Finding authentication) {
        if (authentication.outcome != Outcome::Skipped) authentication.took = net::now() - since_;
        begin();
        const auto told = [this, authentication](Result<client::Data> data) {
            later([this, authentication, data = std::move(data)] {
                if (std::exchange(read_, true)) return;
                clock_.cancel();
                if (status_.state == client::SessionState::AuthFailed) return loginFailed();
                tell(authentication);
                tell(ofRead(data, options_));
                end();
            });
        };
        clock_.at(net::now() + patience_, [told] {
            told(Error{client::toErrorCode(jute::ErrorCode::OperationTimeout),
                       Core::tr("the request timed out")});
        });
        transport_->use([told](client::Client& client) { client.getData("/", nullptr, told); });
    }

    void end() {
        transport_->close(patience_, [this] { later([this] { done_(); }); });
    }

    // First, so that it is still valid if the destructor of another member calls later().
    const std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
    net::Loop& loop_;
    client::Options options_;
    const bool isTarget_ = client::targetOf(options_.connect.servers).has_value();
    const net::Tunnels tunnels_;
    const Duration patience_;
    const std::function<void(const Finding&)> found_;
    const std::function<void()> done_;
    std::shared_ptr<net::Route> route_;
    std::size_t at_ = 0; // of the server
    std::optional<Finding> workingTunnel_; // It is reported when data first arrives through the SSH tunnel.
    Sentence tlsWarning_;
    std::string host_; // The host that is dialled.
    std::uint16_t port_ = 0;
    Instant since_;
    std::unique_ptr<net::Lookup> lookup_;
    std::unique_ptr<Probe> probe_;
    std::unique_ptr<net::Transport> transport_, mechanismProbe_;
    client::Status status_;
    std::vector<std::string> accepted_;
    bool over_ = false, authenticated_ = false, read_ = false;
    net::Timer clock_;
};

// Whom an examination tells, until it is destroyed.
struct Audience {
    std::recursive_mutex mutex; // the examination may be destroyed in what it tells
    bool gone = false;
    std::function<void(const Finding&)> found;
    std::function<void()> done;

    template <class Tell>
    void tell(Tell tell) {
        const std::lock_guard lock(mutex);
        if (!gone) tell();
    }
};

// What the examiner's thread owns.
struct Floor {
    net::LoopThread thread;
    std::map<std::uint64_t, std::unique_ptr<Walk>> walks; // the thread's

    ~Floor() {
        thread.post([this] { walks.clear(); });
        thread.finish();
    }
};

class LocalExamination : public ensemble::Examiner::Examination {
  public:
    LocalExamination(std::weak_ptr<Floor> floor, std::uint64_t id, std::shared_ptr<Audience> audience)
        : floor_(std::move(floor)), id_(id), audience_(std::move(audience)) {}
    ~LocalExamination() override {
        audience_->tell([this] { audience_->gone = true; });
        if (const auto floor = floor_.lock())
            floor->thread.post([at = floor.get(), id = id_] { at->walks.erase(id); });
    }

  private:
    const std::weak_ptr<Floor> floor_;
    const std::uint64_t id_;
    const std::shared_ptr<Audience> audience_;
};

class LocalExaminer : public ensemble::Examiner {
  public:
    LocalExaminer(net::Tunnels tunnels, Duration patience)
        : tunnels_(std::move(tunnels)), patience_(patience) {}

    std::unique_ptr<Examination> examine(client::Options options, std::function<void(const Finding&)> found,
                                         std::function<void()> done) override {
        const auto audience = std::make_shared<Audience>();
        audience->found = std::move(found);
        audience->done = std::move(done);
        const std::uint64_t id = ++lastId_;
        floor_->thread.post([this, floor = floor_.get(), id, options = std::move(options), audience] {
            floor->walks[id] = std::make_unique<Walk>(
                floor->thread.loop(), options, tunnels_, patience_,
                [audience](const Finding& finding) { audience->tell([&] { audience->found(finding); }); },
                [audience] { audience->tell([&] { audience->done(); }); });
            floor->walks[id]->start();
        });
        return std::make_unique<LocalExamination>(floor_, id, audience);
    }
    Result<std::vector<CertificateInfo>> certificatesIn(const KeyStore& store) override {
        return net::certificatesIn(store);
    }

  private:
    const net::Tunnels tunnels_;
    const Duration patience_;
    std::atomic<std::uint64_t> lastId_ = 0;
    const std::shared_ptr<Floor> floor_ = std::make_shared<Floor>();
};

} // namespace

std::unique_ptr<ensemble::Examiner> makeExaminer(net::Tunnels tunnels, Duration patience) {
    return std::make_unique<LocalExaminer>(std::move(tunnels), patience);
}

} // namespace zk::examine
