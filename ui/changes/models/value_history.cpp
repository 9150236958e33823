#include "ui/changes/models/value_history.h"

#include "ui/changes/models/journal.h"
#include "ui/changes/models/session_models.h"

namespace viv {

ValueHistory::ValueHistory(Session& session, QObject* parent) : QObject(parent), session_(session) {
    const Journal& journal = Journal::of(session);
    connect(&journal, &Journal::rowsInserted, this, &ValueHistory::changed);
    connect(&journal, &Journal::modelReset, this, &ValueHistory::changed);

    constexpr int kDelayMs = 100;
    notification_.setSingleShot(true);
    notification_.setInterval(kDelayMs);
    connect(&notification_, &QTimer::timeout, this, &ValueHistory::changed);
}

ValueHistory& ValueHistory::of(Session& session) {
    return SessionModels::of(session).valueHistory();
}

void ValueHistory::record(const std::string& path, const zk::Buffer& value, const zk::jute::Stat& stat) {
    Q_EMIT read(path, stat);
    if (versions_.record(path, value, stat)) Q_EMIT changed();
}

void ValueHistory::recordListed(const std::string& path, const zk::Buffer& value,
                                const zk::jute::Stat& stat) {
    if (versions_.record(path, value, stat, zk::undo::KnownVersions::Shown::Listed)) notifyLater();
}

void ValueHistory::notifyLater() {
    if (!notification_.isActive()) notification_.start();
}

std::vector<KnownVersion> ValueHistory::versionsOf(const std::string& path) const {
    return versions_.versionsOf(path, Journal::of(session_).changes(),
                                tracked_ ? tracked_(path) : zk::undo::KnownVersions::States());
}

void ValueHistory::setLastSeen(const std::string& path, KnownVersion version) {
    if (lastSeen_.size() == zk::undo::KnownVersions::kMaxVersions) lastSeen_.erase(lastSeen_.begin());
    version.value.reset();
    lastSeen_[path] = std::move(version);
}

KnownVersion ValueHistory::lastSeen(const std::string& path) const {
    const auto seen = lastSeen_.find(path);
    if (seen == lastSeen_.end()) return {};

    for (const KnownVersion& version : versionsOf(path))
        if (version.isSameAs(seen->second)) return version;
    return {};
}

} // namespace viv
