// The fake ensemble, whose servers change state when they are told to, and the stage that opens it.
#include "tests/ui/support/fakes.h"

#include <algorithm>
#include <chrono>

namespace viv::test {

using zk::ensemble::Verb;
using zk::trace::ServerState;
using zk::trace::StateChanged;

FakeEnsemble::FakeEnsemble(int servers) {
    view_.name = "lab";
    for (int i = 0; i < servers; ++i)
        addLocked(false);
}

FakeEnsemble::~FakeEnsemble() = default;

void FakeEnsemble::addLocked(bool observer) {
    zk::ensemble::ServerView server;
    server.sid = view_.servers.empty() ? 1 : view_.servers.back().sid + 1;
    server.observer = observer;
    server.clientPort = std::uint16_t(2180 + server.sid);
    server.quorumPort = std::uint16_t(2887 + server.sid);
    server.electionPort = std::uint16_t(3887 + server.sid);
    server.directory = "/tmp";
    view_.servers.push_back(server);
    nameServersLocked();
}

void FakeEnsemble::nameServersLocked() {
    view_.connectString.clear();
    for (const auto& server : view_.servers)
        view_.connectString +=
            (view_.connectString.empty() ? "127.0.0.1:" : ",127.0.0.1:") + std::to_string(server.clientPort);
}

zk::ensemble::EnsembleView FakeEnsemble::view() const {
    const std::lock_guard lock(mutex_);
    return view_;
}

void FakeEnsemble::tell(zk::Sid server, zk::trace::What what) {
    const zk::Instant now(std::chrono::steady_clock::now().time_since_epoch());
    const zk::WallTime wall{1700000000000 + now.time_since_epoch().count() / 1000000 % 1000000};
    observers_.event({now, wall, server, std::move(what)});
}

void FakeEnsemble::setState(zk::Sid sid, ServerState state, std::int64_t epoch) {
    zk::Zxid zxid;
    {
        const std::lock_guard lock(mutex_);
        for (auto& server : view_.servers) {
            if (server.sid != sid) continue;
            server.state = state;
            server.epoch = epoch;
            server.serving = state == ServerState::Leading || state == ServerState::Following;
            zxid = server.zxid;
        }
    }
    tell(sid, StateChanged{state, zxid, epoch, {}});
}

static bool takesPart(ServerState state) {
    return state != ServerState::Stopped && state != ServerState::Crashed && state != ServerState::Paused;
}

// The highest id that runs leads, the others follow.
void FakeEnsemble::electLocked(std::map<zk::Sid, zk::trace::What>& changed) {
    zk::ensemble::ServerView* leader = nullptr;
    std::size_t up = 0;
    for (auto& server : view_.servers) {
        if (!takesPart(server.state)) continue;
        ++up;
        if (!server.observer) leader = &server;
    }
    const bool quorum = up * 2 > view_.servers.size();
    const bool led = std::any_of(view_.servers.begin(), view_.servers.end(),
                                 [](const auto& server) { return server.state == ServerState::Leading; });
    if (quorum && !led) ++epoch_, counter_ = 0;
    for (auto& server : view_.servers) {
        if (!takesPart(server.state)) continue;
        const bool leads = led ? server.state == ServerState::Leading : &server == leader;
        const ServerState next = !quorum           ? ServerState::Looking
                                 : leads           ? ServerState::Leading
                                 : server.observer ? ServerState::Observing
                                                   : ServerState::Following;
        server.serving = quorum;
        server.epoch = epoch_;
        if (server.state == next) continue;
        server.state = next;
        changed[server.sid] = StateChanged{next, server.zxid, epoch_, {}};
    }
}

void FakeEnsemble::hinder(zk::Sid sid, const std::string& problem) {
    const std::lock_guard lock(mutex_);
    hindrances_[sid] = problem;
}

void FakeEnsemble::act(Verb verb, zk::Sid sid, std::function<void(zk::Sentence)> done) {
    if (zk::ensemble::findLabCommand(verb)->changesLab)
        return reshape([this, verb, sid] { changeLocked(verb, sid); }, std::move(done));
    worker_.post([this, verb, sid, done = std::move(done)] {
        zk::Sentence problem;
        if (verb == Verb::Start) {
            const std::lock_guard lock(mutex_);
            problem = zk::Sentence::data(hindrances_[sid]);
            for (auto& server : view_.servers)
                if (server.sid == sid) server.problem = problem;
        }
        if (!problem.empty()) return done(problem);
        const ServerState next = verb == Verb::Stop    ? ServerState::Stopped
                                 : verb == Verb::Crash ? ServerState::Crashed
                                 : verb == Verb::Pause ? ServerState::Paused
                                                       : ServerState::Looking;
        setState(sid, next, epoch_);
        std::map<zk::Sid, zk::trace::What> changed;
        {
            const std::lock_guard lock(mutex_);
            electLocked(changed);
        }
        for (const auto& [server, what] : changed)
            tell(server, what);
        done({});
    });
}

void FakeEnsemble::actOnAll(Verb verb, std::function<void(zk::Sentence)> done) {
    const auto servers = view().servers;
    for (const auto& server : servers)
        act(verb, server.sid, server.sid == servers.back().sid ? done : [](const zk::Sentence&) {});
}

void FakeEnsemble::actOnLink(zk::ensemble::LinkVerb verb, zk::Sid from, zk::Sid to,
                             std::function<void(zk::Sentence)> done) {
    reshape(
        [this, verb, link = zk::ensemble::Link{from, to}] {
            if (verb == zk::ensemble::LinkVerb::Cut)
                view_.cuts.insert(link);
            else
                view_.cuts.erase(link);
        },
        std::move(done));
}

void FakeEnsemble::reshape(std::function<void()> change, std::function<void(zk::Sentence)> done) {
    worker_.post([this, change = std::move(change), done = std::move(done)] {
        {
            const std::lock_guard lock(mutex_);
            change();
            nameServersLocked();
        }
        observers_.changed();
        done({});
    });
}

void FakeEnsemble::changeLocked(Verb verb, std::int64_t operand) {
    if (verb == Verb::AddServer) addLocked(operand != 0);
    if (verb == Verb::RemoveServer)
        std::erase_if(view_.servers, [&](const auto& one) { return one.sid == operand; });
    if (verb == Verb::MovePorts)
        for (auto& server : view_.servers)
            server.clientPort = static_cast<std::uint16_t>(operand++);
}

void FakeEnsemble::status(zk::Sid, std::function<void(std::optional<zk::admin::NodeStatus>)> done) {
    done(std::nullopt);
}

void FakeEnsemble::commit(std::uint32_t count) {
    const std::lock_guard lock(mutex_);
    counter_ += count;
    for (auto& server : view_.servers)
        if (server.serving) server.zxid = zk::Zxid(epoch_, counter_);
}

void FakeEnsemble::serveUntold() {
    const std::lock_guard lock(mutex_);
    for (auto& server : view_.servers)
        server.state = ServerState::Looking;
    std::map<zk::Sid, zk::trace::What> untold;
    electLocked(untold);
}

void FakeStage::openLab(zk::ensemble::LabOptions options, std::function<void(zk::Result<Opened>)> done) {
    if (!refuse.empty())
        return done(zk::Error{zk::make_error_code(zk::Errc::Malformed), zk::Sentence::data(refuse)});
    auto ensemble = std::make_shared<FakeEnsemble>(servers > 0 ? servers : options.servers);
    last = ensemble;
    done(Opened{ensemble, attached, {std::shared_ptr<void>(), &dialer_}});
}

} // namespace viv::test
