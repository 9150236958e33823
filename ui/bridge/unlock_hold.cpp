#include "ui/bridge/unlock_hold.h"

namespace viv {

static const QLatin1String kUnlockHoldName("unlockHold");

UnlockHold::UnlockHold(Session& session) : marker_(new QObject(&session)) {
    marker_->setObjectName(kUnlockHoldName);
}

UnlockHold::~UnlockHold() {
    delete marker_.data();
}

bool UnlockHold::existsFor(const Session& session) {
    return session.findChild<QObject*>(kUnlockHoldName, Qt::FindDirectChildrenOnly) != nullptr;
}

} // namespace viv
