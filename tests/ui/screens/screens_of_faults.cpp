// The dialogs that inject faults, the request trace, and the window while faults are active.
#include "tests/ui/screens/tour.h"
#include "tests/ui/support/shown_child.h"

#include "ui/faults/views/link_fault_dialog.h"
#include "ui/faults/views/partition_dialog.h"
#include "ui/faults/views/request_trace_dialog.h"
#include "ui/faults/views/server_fault_dialog.h"
#include "ui/faults/views/session_fault_dialog.h"

namespace viv::test {

void faultScreens(Tour& tour) {
    using zk::ensemble::FaultKind;
    using zk::ensemble::findFaultType;
    ASSERT_NE(tour.console->lab(), nullptr);
    LabFaults& faults = tour.console->lab()->faults();
    const zk::SessionId own = tour.session().status().session;
    const auto lookAt = [&tour](const char* name, QDialog* dialog) {
        dialog->open();
        if (const auto* sessions = dialog->findChild<QTreeView*>()) {
            ASSERT_TRUE(tour.wait([&] { return sessions->model()->rowCount() > 0; }));
        }
        tour.look(name, *dialog);
        tour.closeDialogs();
    };
    lookAt("fault-expire",
           new SessionFaultDialog(faults, findFaultType(FaultKind::Expire), own, &tour.window()));
    lookAt("fault-latency",
           new SessionFaultDialog(faults, findFaultType(FaultKind::Delay), 0, &tour.window()));
    lookAt("fault-disk",
           new ServerFaultDialog(faults, *findFaultType(FaultKind::SlowDisk), 0, &tour.window()));
    lookAt("fault-links", new LinkFaultDialog(faults, 0, &tour.window()));
    lookAt("fault-partition", new PartitionDialog(faults.view().servers, {1}, &tour.window()));

    auto* trace = new RequestTraceDialog(faults, own, &tour.window());
    ASSERT_TRUE(tour.wait([&] { return trace->trace().state() == RequestTrace::State::Tracing; }));
    tour.create("/queue/item-", "", zk::jute::CreateMode::PersistentSequential);
    lookAt("fault-trace", trace);

    faults.inject({FaultKind::Delay, own, std::chrono::milliseconds(2), std::chrono::milliseconds(1)});
    faults.inject({FaultKind::SlowDisk, 2, std::chrono::milliseconds(5)});
    ASSERT_TRUE(tour.wait([&] { return listFaults(faults.view()).size() == 2; }));
    tour.look("faults", tour.window());
    tour.look("menu-faults", *shownChild<QPushButton>(tour.window(), "endFault")->menu());
    shownChild<QPushButton>(tour.window(), "clearFaults")->click();
    ASSERT_TRUE(tour.wait([&] { return faults.view().faults.empty(); }));
}

} // namespace viv::test
