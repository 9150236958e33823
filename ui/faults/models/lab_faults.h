// LabFaults injects faults into one open lab, and reports the active ones, whichever program injected them.
//
// GUI thread only. No call blocks. While isAvailable() is false, inject() does nothing.
#pragma once

#include <QObject>
#include <QPointer>

#include "ensemble/fault_injector.h"
#include "ui/bridge/live_ensemble.h"
#include "ui/faults/models/active_fault.h"

#include <deque>
#include <tuple>

namespace viv {

class LabFaults : public QObject {
    Q_OBJECT

  public:
    using QObject::QObject;

    // Sets the lab's ensemble, or null while the lab is not open.
    void setEnsemble(LiveEnsemble* ensemble);
    LiveEnsemble* ensemble() const { return ensemble_; }
    // Returns true if the lab is open and has a fault injector.
    bool isAvailable() const { return ensemble_ && ensemble_->faultInjector() != nullptr; }
    // Returns the lab's servers and faults. The view is empty while the lab is not open.
    const zk::ensemble::EnsembleView& view() const;
    zk::ensemble::Faults ofSession(zk::SessionId session) const { return view().faults.ofSession(session); }

    // Sets the function that lists the console's own sessions.
    using SessionIds = std::set<zk::SessionId>;
    void setConsoleSessions(std::function<SessionIds()> list) { consoleSessions_ = std::move(list); }
    SessionIds consoleSessions() const { return consoleSessions_ ? consoleSessions_() : SessionIds(); }

    // Makes the lab's request history hide a session that the console has opened.
    void markConsoleSession(zk::SessionId session);

    // Injects, changes or ends a fault; see FaultInjector::inject(). Emits succeeded() or failed() later.
    void inject(const zk::ensemble::Fault& fault);

    // cutLinks(), end() and clear() can cut or restore links even without a fault injector. If that fails,
    // the ensemble emits LiveEnsemble::refused().

    void cutLinks(const zk::ensemble::Links& links, bool cut);
    // Ends one of the faults that listFaults() has returned.
    void end(const ActiveFault& fault);
    void clear();

  Q_SIGNALS:
    // Emitted when the active faults change, and when the lab opens or closes.
    void changed();
    // Emitted when a request succeeds. `message` is empty if the list of active faults shows the result.
    void succeeded(const QString& message);
    void failed(const QString& message);

  private:
    zk::ensemble::FaultInjector::Done reporter(const QString& confirmation);
    void onViewChanged();

    QPointer<LiveEnsemble> ensemble_;
    std::function<SessionIds()> consoleSessions_;
    std::deque<zk::SessionId> marked_; // The latest marked sessions, which may outlive the lab's process.
    // Holds the faults, cut links and server count at the last changed(). The count affects isIsolated().
    std::tuple<zk::ensemble::Faults, zk::ensemble::Links, std::size_t> reported_;
};

} // namespace viv
