// The actions of ClassroomEnsemble that send writes.
#include "ui/replay/models/classroom_ensemble.h"

#include "ensemble/partition.h"
#include "ui/replay/models/write_client.h"

#include <algorithm>
#include <tuple>

namespace viv {

namespace {

// Returns the server through which a side of a partition is written: its leader, or else a serving voter.
zk::ensemble::ServerView writeTargetOf(const std::set<Sid>& side,
                                       const std::vector<zk::ensemble::ServerView>& servers) {
    return std::ranges::max(servers, {}, [&](const zk::ensemble::ServerView& server) {
        return std::tuple(side.contains(server.sid), zk::ensemble::isAwake(server.state), server.serving,
                          server.state == zk::trace::ServerState::Leading, !server.observer);
    });
}

} // namespace

// Returns true if the user may write. Otherwise reports why not.
bool ClassroomEnsemble::checkWritable() {
    if (!labSession_ || !labSession_->readOnly()) return hasClient();
    Q_EMIT actionFailed(tr("Cannot write because the lab's tab is read-only. Unlock it in Browse."));
    return false;
}

// Returns a client that is connecting to the server, or null if the server is not running.
WriteClient* ClassroomEnsemble::openWriter(Sid sid) {
    const zk::ensemble::EnsembleView& view = ensemble_->view();
    const auto server = std::ranges::find(view.servers, sid, &zk::ensemble::ServerView::sid);
    if (server == view.servers.end()) return nullptr;

    // Another program may own the port of a server that is not running.
    if (!zk::ensemble::isRunning(server->state) && !simulated_) {
        recording_.setWrite(
            {.at = ensemble_->time(), .server = sid, .outcome = Recording::Write::Outcome::NoSession});
        return nullptr;
    }

    zk::client::Options options;
    options.connect.servers = {{server->host, server->clientPort}};
    options.tls = view.clientTls;
    options.sasl = view.clientSasl;
    if (labSession_) options.identities = labSession_->options().identities;
    if (!simulated_) transactions_.reset(); // Otherwise the events of the write would arrive twice.

    WriteClient* const writer = writers_
                                    .emplace_back(std::make_unique<WriteClient>(*ensemble_, *dialer_, options,
                                                                                sid, recording_, *values_))
                                    .get();
    connect(writer, &WriteClient::prepared, this, [this] {
        ensemble_->look();
        sample(); // The replay starts with the current zxids.
    });
    connect(writer, &WriteClient::rejected, this, &ClassroomEnsemble::actionFailed);
    connect(writer, &WriteClient::sent, this, [this] { runTo(playback_.moment() + 2 * Playback::kAhead); });
    connect(
        writer, &WriteClient::finished, this,
        [this, done = QPointer(writer)] {
            std::erase_if(writers_, [&](const auto& each) { return each.get() == done.data(); });
        },
        Qt::QueuedConnection);
    return writer;
}

// Works like openWriter(), but the client writes as soon as it has connected.
WriteClient* ClassroomEnsemble::startWrite(Sid sid) {
    WriteClient* const writer = openWriter(sid);
    if (writer != nullptr) connect(writer, &WriteClient::prepared, writer, &WriteClient::send);
    return writer;
}

void ClassroomEnsemble::cancelWrites() {
    writers_.clear();
    electingSide_.clear();
}

void ClassroomEnsemble::writeAt(Sid sid) {
    if (checkWritable()) runAction([this, sid](Instant) { startWrite(sid); });
}

void ClassroomEnsemble::createZnode(Sid preferred) {
    if (!checkWritable()) return;
    runAction([this, preferred](Instant) {
        const std::vector<zk::ensemble::ServerView> all = servers();
        if (all.empty()) return;

        zk::ensemble::ServerView target = writeTargetOf({preferred}, all);
        if (!zk::ensemble::isAwake(target.state)) target = writeTargetOf({}, all);
        if (WriteClient* const writer = startWrite(target.sid)) writer->setPath("/znode-");
    });
}

void ClassroomEnsemble::partition(const std::set<Sid>& side) {
    runAction([this, side](Instant at) { cutAround(side, at, [] {}); });
}

// Cuts the links between `side` and the other servers, and then calls `done`.
void ClassroomEnsemble::cutAround(const std::set<Sid>& side, Instant at, const std::function<void()>& done) {
    const zk::ensemble::Links links = zk::ensemble::linksAcross(side, zk::ensemble::serverIds(servers()));
    if (links.empty()) return done();

    const auto pending = std::make_shared<std::size_t>(links.size());
    for (const zk::ensemble::Link& link : links)
        setOneWay(link.from, link.to, true, at, [pending, done] {
            if (--*pending == 0) done();
        });
}

void ClassroomEnsemble::partitionAndWrite(const std::set<Sid>& side) {
    if (!checkWritable()) return;
    runAction([this, side](Instant) {
        const std::vector<zk::ensemble::ServerView> all = servers();
        std::set<Sid> others = zk::ensemble::serverIds(all), electing;
        std::erase_if(others, [&](Sid sid) { return side.contains(sid); });

        std::vector<QPointer<WriteClient>> writers;
        for (const std::set<Sid>& each : {side, others}) {
            const zk::ensemble::ServerView target = writeTargetOf(each, all);
            if (target.state != zk::trace::ServerState::Leading && zk::ensemble::canFormQuorum(each, all))
                electing = each;
            else if (WriteClient* const writer = openWriter(target.sid))
                writers.emplace_back(writer);
        }

        const auto send = [this, writers, electing] {
            electingSide_ = electing;
            for (const QPointer<WriteClient>& writer : writers)
                if (writer) writer->send();
        };
        const auto cutWhenPrepared = [this, side, send,
                                      pending = std::make_shared<std::size_t>(writers.size() + 1)] {
            if (--*pending == 0) cutAround(side, ensemble_->time(), send);
        };
        for (const QPointer<WriteClient>& writer : writers)
            connect(writer, &WriteClient::prepared, this, cutWhenPrepared);
        cutWhenPrepared();
    });
}

// Sends the write that partitionAndWrite() has postponed, once its side has a leader.
void ClassroomEnsemble::writeAfterElection() {
    if (electingSide_.empty() || !ensemble_) return;
    const ElectionScene& present = recording_.sceneAt(recording_.end());
    if (present.cuts.empty()) return electingSide_.clear();

    const zk::ensemble::ServerView target = writeTargetOf(electingSide_, present.views());
    if (!target.serving || target.state != zk::trace::ServerState::Leading) return;
    if (!recording_.elections().empty() && recording_.elections().back().inProgress) return;

    electingSide_.clear();
    if (checkWritable()) startWrite(target.sid);
}

} // namespace viv
