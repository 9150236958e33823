#include "ui/changes/models/value_history.h"

#include "ui/changes/models/journal.h"
#include "ui/changes/models/session_models.h"

namespace viv {

ValueHistory::ValueHistory(Session& session, QObject* parent) : QObject(parent), session_(session) {
    const Journal& journal = Journal::of(session);
    connect(&journal, &Journal::rowsInserted, this, &ValueHistory::changed);
    connect(&journal, &Journal::modelReset, this, &ValueHistory::changed);
}

ValueHistory& ValueHistory::of(Session& session) {
    return SessionModels::of(session).valueHistory();
}

void ValueHistory::record(const std::string& path, const zk::Buffer& value, const zk::jute::Stat& stat) {
    if (versions_.record(path, value, stat)) Q_EMIT changed();
}

std::vector<KnownVersion> ValueHistory::versionsOf(const std::string& path) const {
    return versions_.versionsOf(path, Journal::of(session_).changes());
}

} // namespace viv
