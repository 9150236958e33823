// Waits for the background work on the health histories.
#pragma once

#include "ui/bridge/health_archive.h"

#include <QCoreApplication>
#include <QEvent>

namespace viv::test {

// Returns once all work that was requested before has ended, and its results have reached the GUI thread.
inline void awaitArchiveWrites() {
    HealthArchive::waitForWrites();
    QCoreApplication::sendPostedEvents(QCoreApplication::instance(), QEvent::MetaCall);
}

} // namespace viv::test
