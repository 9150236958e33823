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
                         const zk::client::Options& options, Sid server, Recording& recording,
                         ValueSource& values)
    : ensemble_(ensemble), recording_(recording), values_(values),
      trace_(ensemble.isSimulated() ? LiveEnsemble::WriteTrace() : ensemble.traceWrite(server)),
      session_(dialer, options), write_{.server = server} {
    if (ensemble.isSimulated()) {
        whenIdle([this] {
            ensemble_.runTo(ensemble_.time() + kSessionSpread, [] {});
            whenIdle([this] { readValue(); });
        });
        return;
    }

    connect(&session_, &Session::statusChanged, this, [this] {
        if (session_.connected() || !session_.status().lastError.empty())
            QTimer::singleShot(kSessionSpread, this, &WriteClient::readValue);
    });
    QTimer::singleShot(kWriteConnectTimeout, this, &WriteClient::endPreparation);
}

void WriteClient::readValue() {
    if (state_ != State::Connecting || !session_.connected()) return endPreparation();

    const auto done = guarded(this, [this](const zk::Result<zk::client::Data>& data) {
        if (data) current_ = *data;
        whenIdle([this] { endPreparation(); });
    });
    session_.use([done](zk::client::Client& client) { client.getData(ValueSource::kPath, nullptr, done); });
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

void WriteClient::sendRequest() {
    using zk::jute::CreateMode;
    const auto record = guarded(this, [this](const zk::Result<void>& result, Instant at) {
        takeResult(result, ensemble_.isSimulated() ? ensemble_.time() : at);
    });
    const auto done = [record](const auto& result) {
        record(result ? zk::Result<void>() : zk::Result<void>(result.error()), LiveEnsemble::now());
    };

    if (path_ != ValueSource::kPath)
        return session_.use([done, path = path_](zk::client::Client& client) {
            client.create(path, "", zk::jute::openAcl(), CreateMode::PersistentSequential, done);
        });

    const std::string value = values_.nextValue(write_.session, currentNumber().value());
    session_.use([done, value, exists = current_.has_value()](zk::client::Client& client) {
        if (exists)
            client.setData(ValueSource::kPath, value, -1, done);
        else
            client.create(ValueSource::kPath, value, zk::jute::openAcl(), CreateMode::Persistent, done);
    });
}

// Returns the number that the write replaces, or nothing if the znode has other data.
std::optional<std::int64_t> WriteClient::currentNumber() const {
    return ValueSource::numberIn(current_ ? current_->bytes.value_or("") : "");
}

void WriteClient::send() {
    if (path_ == ValueSource::kPath && !currentNumber()) {
        state_ = State::Sent;
        Q_EMIT rejected(
            tr("Cannot write to %1 because its value is not a number. Delete or move that znode, or "
               "use “Create a znode”.")
                .arg(fromUtf8(path_)));
        Q_EMIT sent();
        return Q_EMIT finished();
    }

    const bool hasSession = session_.connected();
    write_.at = ensemble_.time();
    if (!recording_.writes().empty())
        write_.at = std::max(write_.at, recording_.writes().back().at + Duration(1));
    write_.session = session_.status().session;

    if (hasSession) {
        if (trace_.start) trace_.start(write_.session);
        sendRequest();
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

void WriteClient::takeResult(const zk::Result<void>& result, Instant at) {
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

    const bool overwrites = current_ && path_ == ValueSource::kPath;
    if (write_.outcome == Rejected)
        Q_EMIT rejected(failureSentence(overwrites ? OperationType::Write : OperationType::Create, path_,
                                        result.error()));
    if (ensemble_.isSimulated())
        Q_EMIT finished();
    else
        QTimer::singleShot(kWriteTraceTail, this, &WriteClient::finished);
}

} // namespace viv
