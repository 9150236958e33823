// Starts real servers that the console does not know as a lab, so that it treats them like any other
// ensemble.
#pragma once

#include "ensemble/ensemble.h"
#include "tests/ui/support/patience.h"
#include "ui/bridge/guarded.h"

#include <QTest>

#include <algorithm>
#include <stdexcept>

namespace viv::test {

// Returns the ensemble once all of its servers are serving. They use free ports and keep their data in
// memory.
inline std::shared_ptr<zk::ensemble::Ensemble> startForeignEnsemble(zk::ensemble::Stage& stage, int servers) {
    zk::ensemble::LabOptions options;
    options.data = zk::ensemble::LabOptions::Data::Memory;
    options.servers = servers;
    options.clientPort = 0;
    QObject receiver;
    std::shared_ptr<zk::ensemble::Ensemble> ensemble;
    stage.openLab(options, guarded(&receiver, [&ensemble](const auto& opened) {
                      if (!opened) return;
                      ensemble = opened->ensemble;
                      ensemble->actOnAll(zk::ensemble::Verb::Start, [](const zk::Sentence&) {});
                  }));
    const auto isServing = [&ensemble] {
        return ensemble && std::ranges::all_of(ensemble->view().servers, &zk::ensemble::ServerView::serving);
    };
    if (!QTest::qWaitFor(isServing, kPatienceMs)) throw std::runtime_error("the servers did not start");
    return ensemble;
}

} // namespace viv::test
