// Waits for the background work on the health histories.
#pragma once

#include "tests/ui/support/patience.h"
#include "ui/bridge/guarded.h"
#include "ui/bridge/health_archive.h"

#include <gtest/gtest.h>

#include <QTest>

namespace viv::test {

// Returns once all work that was requested before has ended, and its results have reached the GUI thread.
inline void awaitArchiveWrites() {
    QObject receiver;
    bool done = false;
    HealthArchive::afterWrites(guarded(&receiver, [&done] { done = true; }));
    EXPECT_TRUE(QTest::qWaitFor([&done] { return done; }, kPatienceMs));
}

} // namespace viv::test
