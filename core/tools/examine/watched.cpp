#include "examine/watched.h"

#include "admin/status.h"
#include "ensemble/observers.h"
#include "net/clock.h"
#include "net/loop_thread.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <mutex>

namespace zk::examine {

using ensemble::ServerView;
using trace::ServerState;

namespace {

class Watched : public ensemble::Ensemble {
  public:
    Watched(const client::Options& options, Duration every, Duration timeout)
        : every_(every), timeout_(timeout), timer_(thread_.loop()) {
        for (const client::Address& address : options.connect.servers) {
            if (!view_.connectString.empty()) view_.connectString += ',';
            view_.connectString += client::toString(address);
            ServerView& server = view_.servers.emplace_back();
            server.sid = std::ssize(view_.servers);
            server.host = address.host;
            server.clientPort = address.port;
            server.inferred = true;
        }
        if (options.tls)
            if (auto made = net::TlsContext::make(*options.tls, net::TlsContext::Side::Client))
                tls_ = std::move(*made);
        wanting_ = observers_.onWantTransactions([this] { thread_.post([this] { ask(); }); });
    }
    ~Watched() override {
        wanting_.reset();
        thread_.post([this] {
            timer_.cancel();
            probes_.clear();
        });
        thread_.finish();
    }

    ensemble::EnsembleView view() const override {
        const std::lock_guard lock(mutex_);
        return view_;
    }
    std::vector<ensemble::Verb> verbs() const override { return {}; }
    void act(ensemble::Verb, Sid, std::function<void(Sentence)> done) override { refuse(std::move(done)); }
    void actOnAll(ensemble::Verb, std::function<void(Sentence)> done) override { refuse(std::move(done)); }
    void actOnLink(ensemble::LinkVerb, Sid, Sid, std::function<void(Sentence)> done) override {
        refuse(std::move(done));
    }
    void status(Sid, std::function<void(std::optional<admin::NodeStatus>)> done) override {
        thread_.post([done = std::move(done)] { done(std::nullopt); });
    }
    ensemble::Subscription subscribe(ensemble::Observer& observer) override {
        return observers_.subscribe(observer);
    }
    ensemble::Subscription listenToTransactions(ensemble::Observer& observer) override {
        return observers_.listenToTransactions(observer);
    }

  private:
    void refuse(std::function<void(Sentence)> done) {
        thread_.post([done = std::move(done)] {
            done(Core::tr(
                "This ensemble can only be monitored from here. Control it on the machines where it runs."));
        });
    }

    // --- These functions run on thread_. ---
    void ask() {
        if (!observers_.wantTransactions()) return; // There are no listeners.
        for (const ServerView& server : view_.servers)
            if (auto& probe = probes_[server.sid]; probe == nullptr)
                probe = std::make_unique<Probe>(
                    thread_.loop(), server.host, server.clientPort, server.host, tls_, timeout_,
                    [this, sid = server.sid](const Probe::Outcome& outcome) { update(sid, outcome); });
        timer_.at(net::now() + every_, [this] { ask(); });
    }

    void update(Sid sid, const Probe::Outcome& outcome) {
        probes_[sid].reset();
        const ServerView next = viewOf(outcome);
        ServerView& server = view_.servers[static_cast<std::size_t>(sid - 1)];
        const bool moved = next.zxid != server.zxid, changed = next.state != server.state;
        {
            const std::lock_guard lock(mutex_);
            server.state = next.state;
            server.serving = next.serving;
            server.observer = next.observer;
            server.problem = next.problem;
            if (next.serving) server.zxid = next.zxid, server.epoch = next.epoch;
        }
        if (changed) {
            publish(sid, trace::StateChanged{server.state, server.zxid, server.epoch, next.problem});
            publishLeader();
            observers_.changed();
        } else if (moved && next.serving) {
            publish(sid, trace::Committed{next.zxid});
        }
    }

    // "srvr" does not name the leader, so every serving server is assumed to follow the one that is leading.
    void publishLeader() {
        const auto leader = std::ranges::find(view_.servers, ServerState::Leading, &ServerView::state);
        if (leader == view_.servers.end()) return;
        const trace::Vote vote{leader->sid, leader->zxid, 0, leader->epoch};
        for (const ServerView& server : view_.servers) {
            if (!server.serving) continue;
            publish(server.sid, trace::ElectionDecided{server.state, vote});
            publish(server.sid, trace::Serving{leader->epoch});
        }
    }

    void publish(Sid sid, trace::What what) {
        observers_.event({net::now(), net::wallNow(), sid, std::move(what)});
    }

    const Duration every_, timeout_;
    ensemble::Observers observers_;
    std::shared_ptr<const net::TlsContext> tls_;
    mutable std::mutex mutex_; // Held by thread_ to write `view_`, and by other threads to read it.
    ensemble::EnsembleView view_;
    std::map<Sid, std::unique_ptr<Probe>> probes_; // An entry is null once its probe has finished.
    net::LoopThread thread_;
    net::Timer timer_;
    ensemble::Subscription wanting_;
};

} // namespace

ServerView viewOf(const Probe::Outcome& outcome) {
    ServerView view;
    view.inferred = true;
    view.state = ServerState::Stopped;
    const auto fields = admin::parseSrvr(outcome.answer);
    const auto mode = fields.find("Mode");
    if (!outcome.connected) {
        view.problem = outcome.fault;
    } else if (outcome.answer.starts_with(admin::kNotServing) ||
               (mode != fields.end() &&
                mode->second == "read-only")) { // A read-only server is still looking for a leader.
        view.state = ServerState::Looking;
    } else if (mode == fields.end()) {
        view.problem =
            outcome.speaksPlainly()
                ? Core::tr("The server is running, but its status is unknown because srvr is not in its "
                           "4lw.commands.whitelist.")
                : Core::tr("The port did not return a valid ZooKeeper response: %1", outcome.fault);
    } else {
        view.serving = true;
        view.observer = mode->second == "observer";
        view.state = mode->second == "leader"       ? ServerState::Leading
                     : mode->second == "standalone" ? ServerState::Standalone
                     : view.observer                ? ServerState::Observing
                                                    : ServerState::Following;
        if (const auto zxid = fields.find("Zxid"); zxid != fields.end() && zxid->second.starts_with("0x")) {
            const std::string_view digits = std::string_view(zxid->second).substr(2);
            std::from_chars(digits.data(), digits.data() + digits.size(), view.zxid.value, 16);
            view.epoch = view.zxid.epoch();
        }
    }
    return view;
}

std::shared_ptr<ensemble::Ensemble> watch(client::Options options, Duration every, Duration timeout) {
    return std::make_shared<Watched>(options, every, timeout);
}

} // namespace zk::examine
