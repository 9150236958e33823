// SessionModels owns the models that all views of one session share, and the plans that run on the session.
// Each model is created on first use. Journal::of(session) and its counterparts are shorthands for the
// accessors of this class. GUI thread only.
//
// The session owns its SessionModels. The models and runs are destroyed in the order of their creation, after
// the session's own members, so their destructors must not use the session or each other.
#pragma once

#include <QList>
#include <QObject>
#include <QPointer>

namespace viv {

class Drafts;
class Journal;
class KnownFolders;
class PendingChanges;
class PlanRun;
class SeenVersions;
class Session;
class ValueHistory;
class ZnodeEdits;

class SessionModels : public QObject {
  public:
    // Returns the session's instance, which is created on first use.
    static SessionModels& of(Session& session);

    // Each of these functions returns the same model for as long as the session exists.
    Drafts& drafts();
    Journal& journal();
    KnownFolders& knownFolders();
    PendingChanges& pendingChanges();
    SeenVersions& seenVersions();
    ValueHistory& valueHistory();
    ZnodeEdits& znodeEdits();

    // Takes ownership of a run, which may delete itself earlier.
    void adopt(PlanRun& run);
    // Returns the runs that may still write, oldest first.
    QList<PlanRun*> activeRuns() const;
    // Returns true if a run is active, or has been stopped and waits for the results of its last writes.
    bool hasUnrecordedRun() const;

  private:
    explicit SessionModels(Session& session);

    template <class Model>
    Model& createOnce(Model*& model);

    Session& session_;
    Drafts* drafts_ = nullptr;
    Journal* journal_ = nullptr;
    KnownFolders* knownFolders_ = nullptr;
    PendingChanges* pendingChanges_ = nullptr;
    SeenVersions* seenVersions_ = nullptr;
    ValueHistory* valueHistory_ = nullptr;
    ZnodeEdits* znodeEdits_ = nullptr;
    QList<QPointer<PlanRun>> runs_;
};

} // namespace viv
