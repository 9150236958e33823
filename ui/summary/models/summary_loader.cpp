#include "ui/summary/models/summary_loader.h"

#include "summary/summarise.h"
#include "tree/path.h"
#include "ui/bridge/text.h"

#include <algorithm>

namespace viv {

int SummaryLoader::pauseMs(std::size_t requests, bool production, bool changed) {
    constexpr int kAfterChangeMs = 250, kIntervalMs = 3000;
    return std::max(changed ? kAfterChangeMs : kIntervalMs, int(requests) * (production ? 100 : 10));
}

SummaryLoader::SummaryLoader(QObject* parent) : QObject(parent) {
    timer_.setSingleShot(true);
    connect(&timer_, &QTimer::timeout, this, [this] {
        if (outdated_ || isLive_()) return reload();
        sinceRead_.start();
        schedule();
    });
}

void SummaryLoader::setSession(Session* session) {
    if (session_) session_->disconnect(this);
    open({});
    session_ = session;
    if (session == nullptr) return;

    connect(session, &Session::told, this, &SummaryLoader::noticeChanges);
    // The requests of a replaced session get no response.
    connect(session, &Session::renewed, this, &SummaryLoader::reload);
    connect(session, &Session::statusChanged, this, [this, wasConnected = session->connected()]() mutable {
        if (std::exchange(wasConnected, session_->connected()) == session_->connected()) return;
        if (session_->connected()) return reload();
        cancel();
        // A lock may have another holder by now.
        show({}, tr("The summary is not available while the connection is lost."));
    });
}

void SummaryLoader::open(const std::string& path) {
    path_ = path;
    show({}, {});
    reload();
}

void SummaryLoader::setActive(bool active) {
    if (std::exchange(active_, active) != active) reload();
}

void SummaryLoader::refresh() {
    outdated_ = true;
    if (!request_) schedule();
}

void SummaryLoader::cancel() {
    ++generation_;
    timer_.stop();
    Session::giveUp(std::exchange(request_, nullptr));
}

void SummaryLoader::reload() {
    cancel();
    if (!active_ || !session_ || path_.empty()) return;
    outdated_ = false;

    const auto finished = guarded(this, [this,
                                         mine = generation_](zk::Result<zk::summary::Summarised> result) {
        if (mine != generation_ || !session_) return;
        request_ = nullptr;
        sinceRead_.start();
        if (result) requests_ = result->requests;
        schedule();

        if (!result) return show({}, failureSentence(OperationType::Read, path_, result.error()));
        if (result->summary.kind.id.empty() && !result->summary.gaps.empty())
            return show({}, fromCore(result->summary.gaps.front()));
        if (result->summary.kind.id.empty())
            return show(
                {}, tr("This znode is not a known structure, such as a lock, a queue or a Kafka cluster."));

        // A summary that is not refreshed at the usual interval shows its age.
        if (!isLive_() || pauseMs(requests_, session_->isProduction(), false) > pauseMs(0, false, false))
            result->summary.facts.push_back(
                {{"read", zk::Sentence::data(tr("Summary updated").toStdString())},
                 {zk::summary::Cell::Type::Age, QDateTime::currentMSecsSinceEpoch()}});
        show(std::move(result->summary), {});
    });

    request_ = session_->ask(
        [path = path_, finished](zk::client::Client& client, const Session::GivenUp& givenUp) {
            zk::summary::summarise(client, path, givenUp, finished, zk::summary::Fallback::Empty);
        },
        [] {});
}

void SummaryLoader::schedule() {
    if (!active_ || !session_ || path_.empty()) return;
    const qint64 elapsed = sinceRead_.isValid() ? sinceRead_.elapsed() : 0;
    timer_.start(int(std::max<qint64>(pauseMs(requests_, session_->isProduction(), outdated_) - elapsed, 0)));
}

void SummaryLoader::show(std::optional<zk::summary::Summary> summary, const QString& problem) {
    if (summary == summary_ && problem == problem_) return;
    summary_ = std::move(summary);
    problem_ = problem;
    Q_EMIT changed();
}

void SummaryLoader::noticeChanges(const std::vector<std::string>& paths) {
    const auto isInSubtree = [this](const std::string& path) { return zk::tree::isAtOrBelow(path, path_); };
    if (!path_.empty() && std::ranges::any_of(paths, isInSubtree)) refresh();
}

} // namespace viv
