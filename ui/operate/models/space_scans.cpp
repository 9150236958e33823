#include "ui/operate/models/space_scans.h"

#include "tree/path.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/space_scanner.h"
#include "ui/bridge/text.h"
#include "ui/monitoring/models/ensemble_health.h"

#include <algorithm>

namespace viv {

using zk::queries::SpaceSummary;

SpaceScans& SpaceScans::of(EnsembleHealth& health) {
    if (health.spaceScans_ == nullptr) health.spaceScans_ = new SpaceScans(health);
    return *health.spaceScans_;
}

SpaceScans::SpaceScans(Session& session, QObject* parent)
    : QObject(parent), session_(session), store_(QString()) {}

SpaceScans::SpaceScans(EnsembleHealth& health)
    : QObject(&health), session_(health.session()), health_(&health), store_(health.directory()) {
    connect(&store_, &SpaceStore::failed, this, &SpaceScans::setProblem);
    connect(&store_, &SpaceStore::loaded, this, [this] {
        if (!current_) current_ = latest([](const SpaceSummary&) { return true; });
        Q_EMIT changed();
    });
}

SpaceScanResult SpaceScans::latest(const std::function<bool(const SpaceSummary&)>& matches) const {
    for (const SpaceScanResult& scan : store_.scans())
        if (matches(*scan)) return scan;
    return nullptr;
}

std::vector<SpaceScanResult> SpaceScans::earlier() const {
    if (!current_ || !current_->complete) return {};
    std::vector<SpaceScanResult> scans = store_.scans();
    std::erase_if(scans, [this](const SpaceScanResult& scan) {
        return scan->root != current_->root || scan->time.ms >= current_->time.ms;
    });
    return scans;
}

std::vector<std::string> SpaceScans::roots() const {
    std::vector<std::string> all;
    for (const SpaceScanResult& scan : store_.scans())
        if (std::ranges::find(all, scan->root) == all.end()) all.push_back(scan->root);
    return all;
}

void SpaceScans::selectRoot(const std::string& root) {
    const SpaceScanResult found = latest([&](const SpaceSummary& scan) { return scan.root == root; });
    if (!found || found == current_) return;
    current_ = found;
    Q_EMIT changed();
}

bool SpaceScans::selectContaining(const std::string& path) {
    const SpaceScanResult found =
        latest([&](const SpaceSummary& scan) { return scan.find(path) != nullptr; });
    if (found && std::exchange(current_, found) != found) Q_EMIT changed();
    return found != nullptr;
}

void SpaceScans::start(const std::string& root) {
    if (running_ != nullptr) return;
    if (const zk::Sentence fault = zk::tree::pathFault(root))
        return setProblem(tr("“%1” is not a valid path: %2").arg(fromUtf8(root), fromCore(fault)));

    if (health_ != nullptr) health_->monitor().addOwnSession(session_.status().session);
    running_ = new SpaceScanner(session_, root, rate(), this);
    connect(running_, &SpaceScanner::progressed, this, &SpaceScans::progressed);
    connect(running_, &SpaceScanner::ended, this, &SpaceScans::receiveSummary);
    setProblem({});
}

void SpaceScans::cancel() {
    if (running_ != nullptr) running_->cancel();
}

void SpaceScans::receiveSummary(const std::shared_ptr<SpaceSummary>& summary,
                                const zk::Result<void>& result) {
    std::exchange(running_, nullptr)->deleteLater();
    if (summary) {
        current_ = summary;
        if (summary->complete) store_.add(summary);
        // The monitor searches only part of a large tree by itself.
        constexpr std::size_t kSurveyedPerKind = 20;
        std::vector<std::string> paths;
        for (const auto& largest : {summary->largestLists(), summary->largestValues()})
            for (std::size_t index = 0; index < std::min(largest.size(), kSurveyedPerKind); ++index)
                paths.push_back(largest[index]->subtree.path);
        if (health_ != nullptr) health_->monitor().includeInSurvey(std::move(paths));
    }
    setProblem(errorText(result));
}

std::int64_t SpaceScans::expectedZnodes() const {
    if (running_ == nullptr) return 0;
    const std::string& root = running_->root();
    // The servers count the whole tree anyway. Asking them to count a subtree would be expensive.
    if (health_ != nullptr && root == "/" && session_.options().connect.chroot.empty())
        for (const zk::health::Member& member : health_->report()->members)
            if (const auto znodes = member.value(zk::health::Metric::Znodes))
                return static_cast<std::int64_t>(std::clamp(*znodes, 0.0, 1e12));
    const SpaceScanResult before =
        latest([&](const SpaceSummary& scan) { return scan.find(root) != nullptr; });
    return before ? before->find(root)->subtree.znodes : 0;
}

int SpaceScans::rate() const {
    return rate_.value_or(session_.isProduction() ? kProductionRate : 0);
}

void SpaceScans::setRate(int rate) {
    rate_ = rate;
    if (running_ != nullptr) running_->setRate(rate);
}

void SpaceScans::setProblem(const QString& problem) {
    problem_ = problem;
    Q_EMIT changed();
}

} // namespace viv
