#include "ui/replay/models/write_client.h"

#include "ui/bridge/text.h"

#include <QPointer>
#include <QTimer>

#include <algorithm>
#include <utility>

namespace viv {

namespace {
constexpr std::chrono::seconds kWriteConnectTimeout(4);
// The slower servers get this much time to commit the new session, so that the replay starts with equal logs.
constexpr std::chrono::milliseconds kSessionSpread(100);
// They get this much time to report their commits of the write.
constexpr std::chrono::milliseconds kWriteTraceTail(500);
} // namespace

WriteClient::WriteClient(LiveEnsemble& ensemble, zk::ensemble::Dialer& dialer,
                         const zk::client::Options& options, Sid server, Recording& recording)
    : ensemble_(ensemble), recording_(recording),
      trace_(ensemble.isSimulated() ? LiveEnsemble::WriteTrace() : ensemble.traceWrite(server)),
      session_(dialer, options), write_{.server = server}, path_(kPath + std::to_string(server) + "-") {
    if (ensemble.isSimulated()) {
        whenIdle([this] {
            ensemble_.runTo(ensemble_.time() + kSessionSpread, [] {});
            whenIdle([this] { endPreparation(); });
        });
        return;
    }

    connect(&session_, &Session::statusChanged, this, [this] {
        if (session_.connected() || !session_.status().lastError.empty())
            QTimer::singleShot(kSessionSpread, this, &WriteClient::endPreparation);
    });
    QTimer::singleShot(kWriteConnectTimeout, this, &WriteClient::endPreparation);
}

void WriteClient::endPreparation() {
    if (state_ != State::Connecting) return;
    state_ = State::Prepared;
    Q_EMIT prepared();
}

// Calls `next` when a simulation has processed the earlier calls, or at once for a lab.
void WriteClient::whenIdle(std::function<void()> next) {
    if (!ensemble_.isSimulated()) return next();
    ensemble_.runTo({}, [alive = QPointer(this), next = std::move(next)] {
        if (alive) next();
    });
}

void WriteClient::send() {
    const bool hasSession = session_.connected();
    write_.at = ensemble_.time();
    if (!recording_.writes().empty())
        write_.at = std::max(write_.at, recording_.writes().back().at + Duration(1));
    write_.session = session_.status().session;

    if (hasSession) {
        if (trace_.start) trace_.start(write_.session);
        const auto done = guarded(this, [this](const zk::Result<zk::client::Created>& result, Instant at) {
            takeResult(result, ensemble_.isSimulated() ? ensemble_.time() : at);
        });
        session_.use([done, name = path_](zk::client::Client& client) {
            client.create(
                name, "", zk::jute::openAcl(), zk::jute::CreateMode::PersistentSequential,
                [done](const zk::Result<zk::client::Created>& result) { done(result, LiveEnsemble::now()); });
        });
    } else {
        write_.outcome = Recording::Write::Outcome::NoSession;
    }
    recording_.setWrite(write_);

    whenIdle([this, hasSession] {
        state_ = State::Sent;
        Q_EMIT sent();
        if (!hasSession) Q_EMIT finished();
    });
}

void WriteClient::takeResult(const zk::Result<zk::client::Created>& result, Instant at) {
    using enum Recording::Write::Outcome;
    using zk::jute::ErrorCode;
    write_.took = std::max(Duration(0), at - write_.at);
    write_.outcome = Succeeded;
    if (!result) {
        const ErrorCode code = zk::client::toErrorCode(result.error());
        write_.outcome = code == ErrorCode::ConnectionLoss || code == ErrorCode::SessionExpired
                             ? ConnectionLost
                             : Rejected;
    }
    recording_.setWrite(write_);

    if (write_.outcome == Rejected)
        Q_EMIT rejected(failureSentence(OperationType::Create, path_, result.error()));
    if (ensemble_.isSimulated())
        Q_EMIT finished();
    else
        QTimer::singleShot(kWriteTraceTail, this, &WriteClient::finished);
}

} // namespace viv
