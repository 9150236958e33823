// follow(): brings how far work on the dialer's thread has got to the GUI thread, thirty times a second at
// most.
#pragma once

#include <QPointer>
#include <QTimer>

#include "ui/bridge/session.h"

namespace viv {

// `report` runs on the dialer's thread, and `take`, while the receiver lives, on the GUI thread: true where
// there is more to come. What the session was asked to do before counts in the report.
template <class Report, class Take>
void follow(Session& session, QObject* receiver, Report report, Take take) {
    constexpr int kEveryMs = 33;
    QTimer::singleShot(kEveryMs, receiver, [session = QPointer(&session), receiver, report, take] {
        if (!session) return;
        const auto next = guarded(receiver, [=](const auto& now) {
            if (take(now) && session) follow(*session, receiver, report, take);
        });
        session->use([report, next](zk::client::Client&) { next(report()); });
    });
}

} // namespace viv
