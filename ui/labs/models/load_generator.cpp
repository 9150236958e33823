#include "ui/labs/models/load_generator.h"

#include "ui/bridge/text.h"
#include "ui/labs/models/open_lab.h"
#include "writes/lost_write.h"

#include <algorithm>

namespace viv {

LoadGenerator::LoadGenerator(OpenLab& lab) : lab_(lab) {
    timer_.setInterval(1000 / kWritesPerSecond);
    connect(&timer_, &QTimer::timeout, this, &LoadGenerator::write);
}

void LoadGenerator::setRunning(bool running) {
    if (running == isRunning()) return;
    if (running)
        timer_.start();
    else
        timer_.stop();
    delete session_;
    Q_EMIT changed();
}

// Keeps the session, unless the lab has moved to other ports or servers.
void LoadGenerator::openSession() {
    const auto& servers = lab_.servers().servers();
    if (std::ranges::none_of(servers, &zk::ensemble::ServerView::serving)) return;

    const auto isReachable = [this](const zk::ensemble::ServerView& server) {
        const zk::client::Address address{server.host, server.clientPort};
        return zk::ensemble::isRunning(server.state) &&
               std::ranges::count(session_->options().connect.servers, address) > 0;
    };
    if (session_ && std::ranges::any_of(servers, isReachable)) return;

    zk::client::Options options = lab_.session()->options();
    options.connect.servers = lab_.addresses().servers;
    if (options.connect.servers.empty()) return;
    // The client leaves a paused server after two thirds of this time.
    options.sessionTimeout = std::chrono::seconds(6);

    delete session_;
    session_ = new Session(lab_.dialer(), options, Session::Begins::Now, lab_.session());
    path_.clear();
    waiting_ = false;
}

void LoadGenerator::write() {
    if (lab_.session() == nullptr || lab_.session()->readOnly()) {
        setRunning(false);
        Q_EMIT failed(tr("The load was stopped, because the lab's tab is closed or read-only."));
        return;
    }

    openSession();
    if (!session_ || !session_->connected() || std::exchange(waiting_, true)) return;

    const auto isCurrent = [sender = session_] { return !sender.isNull(); };
    if (path_.empty()) {
        const auto done = guarded(this, [this, isCurrent](const zk::Result<zk::client::Created>& created) {
            if (!isCurrent()) return;
            waiting_ = false;
            if (!created) return fail(created.error());
            path_ = created->path;
        });
        // If the response is lost, write() finds the znode, so that no second one is created.
        session_->write([done](zk::client::Client& client) {
            client.create("/load-", "", zk::jute::openAcl(), zk::jute::CreateMode::EphemeralSequential, done);
        });
        return;
    }

    session_->set(path_, std::to_string(++written_), -1, this, [this, isCurrent](const auto& result) {
        if (!isCurrent()) return;
        waiting_ = false;
        if (!result) fail(result.error());
    });
}

void LoadGenerator::fail(const zk::Error& error) {
    using zk::jute::ErrorCode;
    const ErrorCode code = zk::client::toErrorCode(error);
    if (code == ErrorCode::ConnectionLoss || zk::writes::isNotApplied(error)) return;
    if (code == ErrorCode::NoNode || code == ErrorCode::SessionExpired) return path_.clear();
    setRunning(false);
    Q_EMIT failed(tr("The load was stopped, because a write failed: %1").arg(fromCore(error.sentence())));
}

} // namespace viv
