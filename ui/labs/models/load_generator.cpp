#include "ui/labs/models/load_generator.h"

#include "ui/bridge/text.h"
#include "ui/labs/models/open_lab.h"

namespace viv {

LoadGenerator::LoadGenerator(OpenLab& lab) : lab_(lab) {
    timer_.setInterval(1000 / kWritesPerSecond);
    connect(&timer_, &QTimer::timeout, this, &LoadGenerator::write);
}

void LoadGenerator::setRunning(bool running) {
    if (running == isRunning()) return;
    running ? timer_.start() : timer_.stop();
    delete session_;
    Q_EMIT changed();
}

// The session connects to the leader, so that pausing a follower does not interrupt the load.
void LoadGenerator::followLeader() {
    const zk::ensemble::ServerView* leader = lab_.leader();
    if (leader == nullptr || !leader->serving) return;
    const zk::client::Address address{leader->host, leader->clientPort};
    if (session_ && session_->options().connect.servers.front() == address) return;
    zk::client::Options options = lab_.session()->options();
    options.connect.servers = {address};
    options.sessionTimeout = std::chrono::seconds(4); // After a crash, the previous znode expires soon.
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
    followLeader();
    if (!session_ || !session_->connected() || std::exchange(waiting_, true)) return;
    const auto isCurrent = [sender = session_] { return !sender.isNull(); };
    if (path_.empty()) {
        session_->create("/load-", "", zk::jute::CreateMode::EphemeralSequential, this,
                         [this, isCurrent](const zk::Result<zk::client::Created>& created) {
                             if (!isCurrent()) return;
                             waiting_ = false;
                             if (!created) return fail(created.error());
                             path_ = created->path;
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
    if (code == ErrorCode::ConnectionLoss || code == ErrorCode::OperationTimeout) return;
    if (code == ErrorCode::NoNode || code == ErrorCode::SessionExpired) return path_.clear();
    setRunning(false);
    Q_EMIT failed(tr("The load was stopped, because a write failed: %1").arg(fromCore(error.sentence())));
}

} // namespace viv
