// The start page with saved connections, and the dialogs that import and export them.
#include "tests/ui/screens/tour.h"

#include "ui/common/views/command.h"
#include "ui/connections/views/connection_exchange.h"
#include "ui/connections/views/connection_export_dialog.h"
#include "ui/connections/views/connection_import_dialog.h"
#include "ui/connections/views/connection_list_view.h"
#include "ui/window/views/welcome.h"

#include <QInputDialog>

namespace viv::test {

void connectionListScreens(Tour& tour) {
    ConnectionFile file{tour.text("PrettyZoo"), {}};
    for (const char* group : {"live", "staging"})
        for (const char* name : {"kafka", "orders"}) {
            Connection& connection = file.entries.emplace_back().connection;
            connection.group = tour.text(group);
            connection.name = tour.text(name);
            connection.hosts = QStringLiteral("10.0.%1.1:2181,10.0.%1.2:2181").arg(file.entries.size());
            if (file.entries.size() <= 2) connection.kind = Connection::Kind::Production;
        }
    file.entries[0].connection.tunnel = {true, tour.text("bastion"), tour.text("ops"), {}};
    file.entries[0].sshPassword = tour.text("secret");

    Connections& saved = tour.console->saved();
    auto* import = new ConnectionImportDialog(file, saved, true, &tour.window());
    import->open();
    tour.look("import-connections", *import);
    import->import().apply(nullptr, nullptr, {});
    tour.closeDialogs();

    tour.window().findChild<ConnectionExchange*>()->askToExport();
    tour.look("export-connections", *tour.dialog<ConnectionExportDialog>());
    tour.closeDialogs();

    Welcome& page = tour.window().browse().welcome();
    page.list().selectBestMatch();
    tour.look("start", tour.window());
    for (const auto& [id, name] :
         {std::pair("saved.moveToGroup", "move-to-group"), {"saved.renameGroup", "rename-group"}}) {
        findCommand(page.list(), id)->refresh();
        findCommand(page.list(), id)->trigger();
        tour.look(name, *tour.dialog<QInputDialog>());
        tour.closeDialogs();
    }
    tour.look("menu-start", *tour.child<QPushButton>("startPageMore", &page)->menu());
    while (saved.rowCount() > 0)
        saved.remove(QString(saved.at(0).id));
}

} // namespace viv::test
