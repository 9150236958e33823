#include "ui/bridge/space_scanner.h"

#include "ui/bridge/error_text.h"
#include "ui/bridge/text.h"

#include <QDateTime>
#include <QTimer>

#include <algorithm>
#include <atomic>

namespace viv {

static constexpr int kScanStepMs = 50;

// The state that is shared with the I/O thread.
struct SpaceScanner::Work {
    std::atomic<bool> cancelled = false;
    zk::queries::SpaceCollector collector; // Used on the I/O thread only.
};

SpaceScanner::SpaceScanner(Session& session, std::string root, int rate, QObject* parent)
    : QObject(parent), session_(session), root_(std::move(root)), work_(std::make_shared<Work>()),
      rate_(rate) {
    scan_ = std::make_shared<zk::queries::SpaceScan>(
        root_,
        [work = work_](const zk::queries::ZnodeUsage& znode, std::size_t depth) {
            work->collector.add(znode, depth);
        },
        nullptr, [work = work_] { return work->cancelled.load(); });
    connect(&session_, &Session::renewed, this, [this] {
        result_ = translatedError(tr("The scan ended early because the session was lost. Scan again."));
        cancel();
    });
    sinceGrant_.start();
    step();
}

SpaceScanner::~SpaceScanner() {
    work_->cancelled = true;
}

void SpaceScanner::cancel() {
    work_->cancelled = true;
    // A session without a server address does not run step(), so there may never be a status.
    if (measured_ == 0) end(nullptr);
}

std::size_t SpaceScanner::nextGrant() {
    // Limiting the time prevents a burst after the GUI thread was delayed or the computer was asleep.
    const qint64 elapsedMs = std::min<qint64>(sinceGrant_.restart(), 4 * kScanStepMs);
    if (rate_ <= 0) return zk::queries::SpaceScan::kUnlimited;
    credit_ += rate_ * static_cast<double>(elapsedMs) / 1000;
    const auto requests = static_cast<std::size_t>(credit_);
    credit_ -= static_cast<double>(requests);
    return requests;
}

void SpaceScanner::step() {
    if (!scan_) return;
    const auto back =
        guarded(this, [this](const auto& status, const auto& summary) { receiveStatus(status, summary); });
    session_.use([scan = scan_, work = work_, requests = nextGrant(), back](zk::client::Client& client) {
        scan->grant(client, requests);
        std::shared_ptr<zk::queries::SpaceSummary> summary;
        if (scan->status().stage != zk::queries::SpaceScan::Stage::Running)
            summary = std::make_shared<zk::queries::SpaceSummary>(work->collector.summary());
        back(scan->status(), std::move(summary));
    });
}

void SpaceScanner::receiveStatus(const zk::queries::SpaceScan::Status& status,
                                 const std::shared_ptr<zk::queries::SpaceSummary>& summary) {
    if (!scan_) return;

    measured_ = status.znodes;
    if (!summary) {
        QTimer::singleShot(kScanStepMs, this, &SpaceScanner::step);
        Q_EMIT progressed();
        return;
    }

    summary->root = root_;
    summary->time = {QDateTime::currentMSecsSinceEpoch()};
    summary->complete = status.stage == zk::queries::SpaceScan::Stage::Complete;
    summary->unreadable = status.unreadable;

    if (summary->complete) result_ = {};
    if (status.failure)
        result_ = translatedError(zk::client::is(status.failure->error, zk::jute::ErrorCode::NoNode)
                                      ? tr("%1 does not exist. Check the path.").arg(fromUtf8(root_))
                                      : failureSentence(*status.failure));
    end(summary->znodes.empty() ? nullptr : summary);
}

void SpaceScanner::end(const std::shared_ptr<zk::queries::SpaceSummary>& summary) {
    if (std::exchange(scan_, nullptr)) Q_EMIT ended(summary, result_);
}

} // namespace viv
