#include "sim/sim_ensemble.h"

#include "base/error_message.h"
#include "ensemble/forkable.h"
#include "ensemble/group.h"
#include "ensemble/scriptable.h"
#include "sim/rewindable_world.h"
#include "sim/sim_dialer.h"

#include <atomic>
#include <mutex>

namespace zk::sim {

namespace {

using ensemble::Verb;

class SimEnsemble : public ensemble::Group,
                    public ensemble::Forkable,
                    public ensemble::Scriptable,
                    private ensemble::Timeline {
  public:
    explicit SimEnsemble(const WorldOptions& options)
        : Group("simulation", {}),
          world_(options, [this](const trace::Event& event) { observers_.event(event); }),
          clients_(world_, [this](Instant limit) { return step(limit); }) {
        publish();
        Members members;
        for (const ensemble::ServerView& server : world_.servers())
            members.push_back(std::make_shared<Machine>(*this, server.sid));
        setMembers(std::move(members));
    }
    ~SimEnsemble() override {
        ending_ = true;
        worker_->finish();
        end();
    }

    Timeline* timeline() override { return this; }
    std::unique_ptr<ensemble::Dialer> dialer() { return makeSimDialer(worker_, clients_); }

  private:
    // A simulated server. Requests run on the ensemble's thread at the current virtual time.
    struct Machine : ensemble::Member {
        Machine(SimEnsemble& of, Sid sid) : Member(sid), owner(of) {}
        void workAtRest(server::AtRest what, Done done) override {
            if (what == server::AtRest::Inspect) return owner.post([done = std::move(done)] { done({}); });
            act(what == server::AtRest::Wipe ? Verb::Wipe : Verb::Advance, std::move(done));
        }
        void cut(const ensemble::Links& links, Done done) override {
            owner.post([this, links, done = std::move(done)] {
                owner.world_.cut(links);
                done({});
            });
        }
        void status(std::function<void(std::optional<admin::NodeStatus>)> done) override {
            owner.post([this, done = std::move(done)] { done(owner.world_.status(sid())); });
        }
        ensemble::ServerView view() const override {
            const std::lock_guard lock(owner.viewMutex_);
            return owner.servers_[static_cast<std::size_t>(sid() - 1)];
        }
        void act(Verb verb, Done done) override {
            owner.post([this, verb, done = std::move(done)] {
                const auto result = owner.world_.act(verb, sid());
                owner.publish();
                done(errorMessage(result));
            });
        }

        SimEnsemble& owner;
    };

    // --- Any thread ---
    void post(std::function<void()> work) override { worker_->post(std::move(work)); }
    // Runs without querying the other servers first, because the world already knows their zxids.
    void advance(Sid sid, std::function<void(Sentence)> done) override {
        find(sid)->workAtRest(server::AtRest::Advance, std::move(done));
    }
    void changeLab(Verb, std::int64_t, std::function<void(Sentence)> done) override {
        post([done = std::move(done)] {
            done(Core::tr("The servers and ports of a simulated ensemble cannot be changed. Create a new "
                          "simulation instead."));
        });
    }
    Instant now() const override { return Instant(Duration(now_)); }
    void runTo(Instant moment, std::function<void()> done) override {
        post([this, moment, done = std::move(done)] {
            while (world_.now() < moment && step(moment)) {
            }
            publish();
            done();
        });
    }
    void returnTo(Instant moment, std::function<void()> done) override {
        post([this, moment, done = std::move(done)] {
            if (moment < world_.now()) {
                clients_.rewind([&] { world_.returnTo(moment); }, clients_.histories());
                showCuts(world_.cuts());
            }
            clients_.unpin(); // Only the script needed its clients to stay on one server.
            publish();
            done();
        });
    }
    Restore saveHistory(Instant moment) override {
        const auto restoreWorld = std::make_shared<std::function<void()>>();
        const auto histories = std::make_shared<SimClients::Histories>();
        post([this, moment, restoreWorld, histories] {
            *restoreWorld = world_.saveHistory(moment);
            *histories = clients_.histories();
        });
        return [this, restoreWorld, histories] {
            post([this, restoreWorld, histories] {
                clients_.rewind(*restoreWorld, *histories);
                showCuts(world_.cuts());
                publish();
            });
        };
    }
    void znodes(std::function<void(Timeline::Znodes)> done) override {
        readTree({}, [done = std::move(done)](const Scriptable::Znodes& all) {
            done(all ? Timeline::Znodes(std::in_place, all->begin(), all->end()) : std::nullopt);
        });
    }
    void readTree(std::optional<Sid> server, std::function<void(Scriptable::Znodes)> done) override {
        post([this, server, done = std::move(done)] { done(world_.znodes(server)); });
    }
    void readWrites(std::function<void(std::vector<ensemble::LoggedWrite>)> done) override {
        post([this, done = std::move(done)] { done(world_.writes()); });
    }
    std::shared_ptr<Connection> dialScripted(client::Options options,
                                             std::function<void(const client::Status&)> onStatus) override {
        return dialScriptedClient(worker_, clients_, std::move(options), std::move(onStatus));
    }

    // --- The ensemble's thread ---
    bool step(Instant limit) {
        if (ending_) return false;
        const bool happened = world_.step(limit);
        now_ = world_.now().time_since_epoch().count();
        if (world_.changed()) publish();
        return happened;
    }
    void publish() {
        now_ = world_.now().time_since_epoch().count();
        {
            const std::lock_guard lock(viewMutex_);
            servers_ = world_.servers();
        }
        if (world_.takeChanged()) observers_.changed();
    }

    std::mutex viewMutex_;
    std::vector<ensemble::ServerView> servers_; // The copy that other threads read.
    std::atomic<Duration::rep> now_ = 0;
    std::atomic<bool> ending_ = false;
    // Used only on the ensemble's thread:
    RewindableWorld world_;
    SimClients clients_;
    const std::shared_ptr<Worker> worker_ = std::make_shared<Worker>(); // Shared with the dialer.
};

} // namespace

Result<ensemble::Stage::Opened> openSimulation(const ensemble::SimulationOptions& options) {
    if (options.servers < 1 || options.observers < 0 || options.servers + options.observers > kMostServers)
        return Error{
            Errc::Malformed,
            Core::tr("A simulated ensemble must have 1 to %1 servers, including at least one voting server.",
                     kMostServers)};
    if (options.tickTimeMs < 1)
        return Error{Errc::Malformed, Core::tr("The tick time must be at least 1 ms.")};

    WorldOptions world;
    world.servers = options.servers;
    world.observers = options.observers;
    world.seed = options.seed;
    world.network.electionLoss = 0; // Messages are lost only on links that the user cuts.
    world.tick = std::chrono::milliseconds(options.tickTimeMs);
    const config::ServerConfig usual;
    world.snapCount = usual.snapCount;
    world.commitLogCount = usual.commitLogCount;
    world.electionWay = options.olderElection ? config::ElectionWay::Polled : config::ElectionWay::Patient;

    const auto made = std::make_shared<SimEnsemble>(world);
    return ensemble::Stage::Opened{made, false, made->dialer()};
}

} // namespace zk::sim
