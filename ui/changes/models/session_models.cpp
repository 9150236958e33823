#include "ui/changes/models/session_models.h"

#include "ui/changes/models/drafts.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/known_folders.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/changes/models/plan_run.h"
#include "ui/changes/models/seen_versions.h"
#include "ui/changes/models/value_history.h"
#include "ui/changes/models/znode_edits.h"

namespace viv {

SessionModels::SessionModels(Session& session) : QObject(&session), session_(session) {}

SessionModels& SessionModels::of(Session& session) {
    if (session.models_ == nullptr) session.models_ = new SessionModels(session);
    return *session.models_;
}

template <class Model>
Model& SessionModels::createOnce(Model*& model) {
    if (model == nullptr) model = new Model(session_, this);
    return *model;
}

Drafts& SessionModels::drafts() {
    return createOnce(drafts_);
}

Journal& SessionModels::journal() {
    return createOnce(journal_);
}

KnownFolders& SessionModels::knownFolders() {
    return createOnce(knownFolders_);
}

PendingChanges& SessionModels::pendingChanges() {
    return createOnce(pendingChanges_);
}

SeenVersions& SessionModels::seenVersions() {
    if (seenVersions_ == nullptr) seenVersions_ = new SeenVersions(this);
    return *seenVersions_;
}

ValueHistory& SessionModels::valueHistory() {
    return createOnce(valueHistory_);
}

ZnodeEdits& SessionModels::znodeEdits() {
    return createOnce(znodeEdits_);
}

void SessionModels::adopt(PlanRun& run) {
    run.setParent(this);
    runs_.removeIf([](const QPointer<PlanRun>& each) { return each.isNull(); });
    runs_.append(&run);
}

bool SessionModels::hasUnrecordedRun() const {
    return std::ranges::any_of(runs_,
                               [](const QPointer<PlanRun>& run) { return run && !run->result().executor; });
}

QList<PlanRun*> SessionModels::activeRuns() const {
    QList<PlanRun*> active;
    for (const QPointer<PlanRun>& run : runs_)
        if (run && !run->result().progress.hasEnded()) active.append(run.data());
    return active;
}

} // namespace viv
