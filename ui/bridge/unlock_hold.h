// While an UnlockHold exists, a connection that was unlocked for a limited time does not lock itself, so an
// operation that the user has confirmed cannot fail halfway. The user can still lock it. GUI thread only.
#pragma once

#include "ui/bridge/session.h"

#include <QPointer>

namespace viv {

class UnlockHold {
  public:
    // The hold may outlive the session.
    explicit UnlockHold(Session& session);
    ~UnlockHold();
    UnlockHold(const UnlockHold&) = delete;
    UnlockHold& operator=(const UnlockHold&) = delete;

    // Returns true if the session has a hold.
    static bool existsFor(const Session& session);

  private:
    const QPointer<QObject> marker_; // A child of the session.
};

} // namespace viv
