// The dialogs that inject faults, the Requests panel, and the window while faults are active.
#include "tests/ui/screens/tour.h"
#include "tests/ui/support/patience.h"
#include "tests/ui/support/shown_child.h"

#include "net/dialer.h"
#include "ui/faults/views/link_fault_dialog.h"
#include "ui/faults/views/partition_dialog.h"
#include "ui/faults/views/server_fault_dialog.h"
#include "ui/faults/views/session_fault_dialog.h"
#include "ui/requests/views/client_entry_list.h"

#include <QToolButton>

namespace viv::test {

// Shows the Requests panel while one client holds a lock and another waits for it.
static void requestsScreen(Tour& tour) {
    using zk::client::Client;
    zk::client::Options options;
    options.connect = tour.console->lab()->addresses();
    zk::net::BlockingSession holder(options), waiter(options);
    std::string first;
    for (zk::net::BlockingSession* const session : {&holder, &waiter}) {
        const auto create = [](Client& client, auto done) {
            client.create("/lock-", "", zk::jute::openAcl(), zk::jute::CreateMode::EphemeralSequential, done);
        };
        const auto list = [](Client& client, auto done) { client.getChildren("/", {}, done); };
        const std::string path = session->ask<zk::client::Created>(create, kPatience).value().path;
        if (first.empty()) first = path;
        ASSERT_TRUE(session->ask<zk::client::Children>(list, kPatience).has_value());
    }
    const auto watch = [&](Client& client, auto done) { client.getData(first, [](const auto&) {}, done); };
    ASSERT_TRUE(waiter.ask<zk::client::Data>(watch, kPatience).has_value());

    tour.raise("requests");
    auto* watches = tour.window().findChild<ClientEntryList*>(QStringLiteral("requestWatches"));
    ASSERT_TRUE(tour.wait([&] { return watches->entries().rowCount() > 0; }));
    tour.look("requests", tour.window());
    tour.look("menu-requests", *shownChild<QToolButton>(tour.window(), "requestOptions")->menu());
    tour.raise("zxids");
}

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

    requestsScreen(tour);

    faults.inject({FaultKind::Delay, own, std::chrono::milliseconds(2), std::chrono::milliseconds(1)});
    faults.inject({FaultKind::SlowDisk, 2, std::chrono::milliseconds(5)});
    ASSERT_TRUE(tour.wait([&] { return listFaults(faults.view()).size() == 2; }));
    tour.look("faults", tour.window());
    tour.look("menu-faults", *shownChild<QPushButton>(tour.window(), "endFault")->menu());
    shownChild<QPushButton>(tour.window(), "clearFaults")->click();
    ASSERT_TRUE(tour.wait([&] { return faults.view().faults.empty(); }));
}

} // namespace viv::test
