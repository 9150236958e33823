// The route to a target. It lists the members in the background, and opens each forward when it is needed.
#include "launch/containers.h"

#include "base/parse.h"
#include "launch/listings.h"
#include "launch/login_shell.h"
#include "launch/program.h"
#include "launch/tunnel.h"
#include "net/clock.h"
#include "net/loop_thread.h"

#include <algorithm>
#include <atomic>

namespace zk::launch {

namespace {

using ensemble::Deployment;
using ensemble::Instance;

constexpr std::chrono::seconds kForwardTimeout{30};
constexpr std::chrono::seconds kMissingMemberKept{60}; // After this, the ensemble counts as scaled down.
// The pauses before a program is run again. Each attempt without access may start a login plug-in.
constexpr std::chrono::seconds kRerunPause{2}, kNoAccessPause{10};
// While connections work, a listing is used for this long.
constexpr std::chrono::seconds kListingKept{60};

Instant nextRunAfter(const std::optional<Error>& error) {
    return net::now() + (error && net::isNoAccess(*error) ? kNoAccessPause : kRerunPause);
}

// Callbacks that wait for one result. If there are too many, the oldest has timed out and is dropped.
template <class Value>
class Waiters {
  public:
    void add(std::function<void(Value)> callback) {
        if (all_.size() == kWaitingMax) all_.erase(all_.begin());
        all_.push_back(std::move(callback));
    }
    // A callback may destroy this object.
    void notify(Value value) {
        const std::weak_ptr alive = alive_;
        for (const auto& callback : std::exchange(all_, {}))
            if (!alive.expired()) callback(value);
    }

  private:
    std::vector<std::function<void(Value)>> all_;
    std::shared_ptr<bool> alive_ = std::make_shared<bool>();
};

// One "kubectl port-forward", which is started again when it is needed after it has ended.
class PortForward {
  public:
    PortForward(net::Loop& loop, std::string kubectl, client::Target target, std::string pod,
                std::uint16_t port)
        : loop_(loop), kubectl_(std::move(kubectl)), target_(std::move(target)), pod_(std::move(pod)),
          port_(port), timeout_(loop) {}

    void find(net::Route::Found found) {
        if (end_) return found(*end_);
        if (net::now() < retryAt_) return found(failure_);
        waiting_.add(std::move(found));
        if (!program_) start();
    }
    bool isStarting() const { return program_ && !end_; }
    Sentence trouble() const { return failure_.detail; }

  private:
    void start() {
        out_ = err_ = {};
        auto started =
            Program::start(loop_, kubectl_,
                           {"port-forward", "--context=" + target_.context, "--namespace=" + target_.space,
                            "--address=127.0.0.1", "pod/" + pod_, ":" + std::to_string(port_)},
                           {[this](std::string_view bytes) { readOut(bytes); },
                            [this](std::string_view bytes) { readErr(bytes); }, [this](int) { ended(); }},
                           loginVariables());
        if (!started) return fail(explainStartFailure(target_, started.error()));
        program_ = std::move(*started);
        timeout_.at(net::now() + kForwardTimeout, [this] { ended(); });
    }

    void readOut(std::string_view bytes) {
        if (end_) return;
        constexpr std::string_view kListening = "Forwarding from 127.0.0.1:";
        appendTail(out_, bytes);
        const std::size_t at = out_.find(kListening);
        if (at == out_.npos) return;
        std::string_view rest = std::string_view(out_).substr(at + kListening.size());
        const auto port = parseInteger<std::uint16_t>(takeUntil(rest, ' '));
        if (!port || rest.empty()) return;
        timeout_.cancel();
        failure_ = {};
        end_ = client::Address{"127.0.0.1", *port};
        waiting_.notify(*end_);
    }

    // Older versions keep running after these errors, although they may never forward again.
    void readErr(std::string_view bytes) {
        appendTail(err_, bytes);
        if (end_ && err_.ends_with('\n') &&
            (printed("error occurred forwarding") || printed("error creating")))
            ended();
    }

    bool printed(std::string_view part) const { return err_.find(part) != err_.npos; }

    void ended() {
        program_.reset();
        timeout_.cancel();
        if (!std::exchange(end_, {})) return fail(explainFailure(target_, err_));
        failure_ = net::serverAbsent(printed("refused")
                                         ? Core::tr("pod %1 refused the connection to port %2", pod_, port_)
                                         : Core::tr("kubectl lost its connection to pod %1", pod_));
        if (printed("refused")) retryAt_ = nextRunAfter(failure_);
    }

    void fail(const Error& error) {
        failure_ = error;
        retryAt_ = nextRunAfter(error);
        waiting_.notify(error);
    }

    net::Loop& loop_;
    const std::string kubectl_;
    const client::Target target_;
    const std::string pod_;
    const std::uint16_t port_;
    net::Timer timeout_;
    std::shared_ptr<Program> program_;
    std::string out_, err_;
    std::optional<client::Address> end_; // The local end, while the forward is open.
    Error failure_;
    Instant retryAt_{};
    Waiters<Result<client::Address>> waiting_;
};

class ContainerRoute : public net::Route {
  public:
    ContainerRoute(net::Loop& loop, std::string directory, client::Target target)
        : loop_(loop), directory_(std::move(directory)), target_(std::move(target)) {}
    ~ContainerRoute() override { *alive_ = false; }

    // A pod's forward does not wait for a new list. A container's port may belong to another one by now,
    // unless the list is recent and no connection has failed since.
    void find(const client::Address& server, Found found) override {
        const Instance* instance = instanceAt(server);
        if (instance != nullptr && !instance->problem && (isKubernetes() || net::now() < outdatedAt_))
            return reach(server, std::move(found));
        refresh([this, server, then = std::move(found)](const Sentence& problem) {
            if (problem)
                then(*failure_);
            else
                reach(server, then);
        });
    }

    Sentence trouble(const client::Address& server) override {
        outdatedAt_ = {};
        const Instance* instance = instanceAt(server);
        return instance != nullptr && isKubernetes() ? forwardTo(*instance, server.port).trouble()
                                                     : Sentence();
    }

    const Deployment* deployment() const override { return known_ ? &*known_ : nullptr; }

    void refresh(std::function<void(Sentence)> done) override {
        if (!listing_ && net::now() < listAt_) return done(failure_ ? failure_->detail : Sentence());
        waiting_.add(std::move(done));
        listIfDue();
    }

  private:
    bool isKubernetes() const { return target_.platform == client::Target::Platform::Kubernetes; }

    const Instance* instanceAt(const client::Address& server) const {
        if (!known_) return nullptr;
        const auto found = std::ranges::find(known_->instances, server.host, &Instance::host);
        return found == known_->instances.end() ? nullptr : &*found;
    }

    PortForward& forwardTo(const Instance& pod, std::uint16_t port) {
        return forwards_[pod.uid]
            .try_emplace(port, loop_, directory_ + "kubectl", target_, pod.name, port)
            .first->second;
    }

    void reach(const client::Address& server, Found found) {
        const Instance* instance = instanceAt(server);
        if (instance == nullptr)
            return found(net::noAccess(Core::tr("%1 is not a member of %2", server.host, toString(target_))));
        if (instance->problem) return found(*instance->problem);
        if (isKubernetes()) {
            PortForward& forward = forwardTo(*instance, server.port);
            if (net::now() >= outdatedAt_ || forward.trouble()) listIfDue();
            return forward.find(std::move(found));
        }
        if (!instance->published.contains(server.port))
            return found(unpublishedPort(instance->name, server.port));
        found(instance->published.at(server.port));
    }

    void listIfDue() {
        if (net::now() < listAt_ || std::exchange(listing_, true)) return;
        listedSince_ = net::now();
        // The target of an earlier listing is pinned to its engine.
        thread_.post(
            [this, target = known_ ? known_->target : target_, selector = known_ ? known_->selector : ""] {
                const auto found =
                    makeFinder(directory_)->find(target, selector, [this] { return alive_->load(); });
                loop_.post([this, alive = alive_, found] {
                    if (*alive) listed(found);
                });
            });
    }

    void listed(const Result<std::vector<Deployment>>& found) {
        listing_ = false;
        failure_ = found ? std::nullopt : std::optional(found.error());
        // A slow program gets a longer pause. The limit is for one that has waited for the user to log in.
        const Duration took = std::min<Duration>(net::now() - listedSince_, kNoAccessPause);
        listAt_ = std::max(nextRunAfter(failure_), net::now() + took);
        outdatedAt_ = found ? net::now() + kListingKept : Instant();
        if (found) update(found->front());
        waiting_.notify(failure_ ? failure_->detail : Sentence());
    }

    void update(Deployment next) {
        auto& members = next.instances;
        // kubectl may not notice that its pod has been replaced. A forward that is starting has callers.
        for (auto& [uid, ports] : forwards_)
            if (std::ranges::count(members, uid, &Instance::uid) == 0)
                std::erase_if(ports, [](const auto& each) { return !each.second.isStarting(); });
        std::erase_if(forwards_, [](const auto& each) { return each.second.empty(); });

        const bool shrunk = known_ && members.size() < known_->instances.size();
        if (!shrunk) {
            completeAt_ = net::now();
        } else if (net::now() < completeAt_ + kMissingMemberKept) {
            for (Instance former : known_->instances) {
                if (std::ranges::count(members, former.host, &Instance::host) != 0) continue;
                former.ready = false;
                former.problem = net::serverAbsent(Core::tr("%1 has been deleted", former.name));
                members.push_back(former);
            }
            std::ranges::sort(members, {}, &Instance::name);
        }
        known_ = std::move(next);
    }

    net::Loop& loop_;
    const std::string directory_;
    const client::Target target_;
    std::optional<Deployment> known_;
    std::optional<Error> failure_; // Of the latest listing.
    bool listing_ = false;
    Instant listedSince_{}, listAt_{}, outdatedAt_{}, completeAt_{};
    Waiters<Sentence> waiting_;
    std::map<std::string, std::map<std::uint16_t, PortForward>> forwards_; // By the pod's UID and port.
    const std::shared_ptr<std::atomic<bool>> alive_ = std::make_shared<std::atomic<bool>>(true);
    net::LoopThread thread_; // It is last, so that it ends before the members that it reads.
};

} // namespace

net::Tunnels makeContainerTunnels(net::Tunnels others, std::string directory) {
    return [others, directory](net::Loop& loop, const TunnelOptions& options,
                               const std::vector<client::Address>& servers) -> std::shared_ptr<net::Route> {
        if (const auto target = client::targetOf(servers))
            return std::make_shared<ContainerRoute>(loop, directory, *target);
        return others ? others(loop, options, servers) : nullptr;
    };
}

} // namespace zk::launch
