// The part of BrowseWorkspace that acts on the lists of saved connections in the sidebar and on the start
// page.
#include "ui/window/views/browse_workspace.h"

#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/models/settings.h"
#include "ui/common/views/command.h"
#include "ui/common/views/notice_bar.h"
#include "ui/common/views/success_message.h"
#include "ui/connections/views/connection_exchange.h"
#include "ui/connections/views/connection_list_view.h"
#include "ui/connections/views/connections_panel.h"
#include "ui/connections/views/connector.h"
#include "ui/window/views/welcome.h"

#include <QPointer>

#include <algorithm>

namespace viv {

void BrowseWorkspace::connectSavedLists() {
    auto* exchange = new ConnectionExchange(window_, *saved_, settings_->file(), *connector_);
    connectExchange(*exchange);

    for (const ConnectionListView* list : {&savedPanel_->list(), &welcome_->list()}) {
        connect(list, &ConnectionListView::openRequested, this, &BrowseWorkspace::openSaved);
        connect(list, &ConnectionListView::newTabRequested, connector_, &Connector::openSaved);
        connect(list, &ConnectionListView::editRequested, connector_, &Connector::edit);
        connect(list, &ConnectionListView::duplicateRequested, connector_, &Connector::duplicate);
        connect(list, &ConnectionListView::removeRequested, connector_, &Connector::remove);
        connect(list, &ConnectionListView::restoreRequested, connector_, &Connector::restoreLast);
        connect(list, &ConnectionListView::exportRequested, exchange, &ConnectionExchange::askToExport);
        connect(list, &ConnectionListView::diagnosisRequested, this, [this](const QString& id) {
            if (const Connection* saved = saved_->find(id)) connector_->diagnose(Connection(*saved));
        });
    }

    // Recent hosts open the dialog, because their TLS settings and their lock were not saved.
    connect(&welcome_->list(), &ConnectionListView::recentRequested, this,
            [this](const QString& hosts) { connector_->ask(connectionTo(hosts)); });
    connect(&welcome_->list(), &ConnectionListView::hostsRequested, this, [this](const QString& hosts) {
        Connection typed = saved_->recognised(connectionTo(hosts));
        typed.name.clear();
        connector_->open(typed);
    });

    connect(welcome_, &Welcome::connectAsked, this, &BrowseWorkspace::askToConnect);
    connect(savedPanel_, &ConnectionsPanel::addRequested, this, &BrowseWorkspace::askToConnect);
    connect(connections_, &ConnectionTabs::savedRequested, this, &BrowseWorkspace::openSaved);
    connect(connector_, &Connector::relabelled, this, &BrowseWorkspace::openSaved);

    // The signal is also emitted when the saved connections change, which must not move the selection.
    connect(connections_, &ConnectionTabs::currentChanged, this,
            [this, front = QPointer<Session>()]() mutable {
                if (front.data() == session()) return;
                front = session();
                savedPanel_->list().select(connections_->current().connection().id);
            });

    // The tabs follow a change of the saved connections first.
    connect(connections_, &ConnectionTabs::currentChanged, this, &BrowseWorkspace::markOpenConnections);
    connect(saved_, &Connections::changed, this, &BrowseWorkspace::markOpenConnections, Qt::QueuedConnection);
    connect(saved_, &Connections::changed, this, &BrowseWorkspace::nameConnection, Qt::QueuedConnection);
}

void BrowseWorkspace::connectExchange(ConnectionExchange& exchange) {
    const auto askToExport = [&exchange] { exchange.askToExport(); };
    const CommandSet set{*this, MenuSection::FileOpen};
    set.add("connections.import", tr("Import connections…"), nullptr, {},
            [&exchange] { exchange.askToImport(); });
    set.add("connections.export", tr("Export connections…"), nullptr, {}, askToExport,
            [this] { return saved_->rowCount() > 0; });

    connect(welcome_, &Welcome::importRequested, &exchange, &ConnectionExchange::askToImport);
    connect(welcome_, &Welcome::exportRequested, &exchange, askToExport);
    connect(welcome_, &Welcome::importOfferAccepted, &exchange, &ConnectionExchange::acceptOffer);
    connect(welcome_, &Welcome::importOfferDeclined, &exchange, &ConnectionExchange::declineOffer);
    connect(&exchange, &ConnectionExchange::offerChanged, welcome_, &Welcome::offerImport);

    connect(&exchange, &ConnectionExchange::succeeded, this,
            [this](const QString& message) { done().showMessage(message); });
    connect(&exchange, &ConnectionExchange::failed, this, [this, &exchange](const QString& message) {
        window_.say(message)->until(&exchange, &ConnectionExchange::succeeded);
    });
    exchange.findOffer();
}

Connection BrowseWorkspace::connectionTo(const QString& hosts) const {
    Connection connection;
    connection.hosts = hosts;
    connection.timeoutSeconds = settings_->value(Choice::SessionTimeout).toInt();
    return connection;
}

void BrowseWorkspace::openSaved(const QString& id) {
    const Connection* const saved = saved_->find(id);
    if (saved == nullptr) return;

    const std::vector<Session*> open = connections_->sessionsOf(*saved);
    if (open.empty()) return connector_->openSaved(id);

    ConnectionList::recordUse(settings_->file(), id);
    window_.perform(Request::ShowConnection);
    if (std::ranges::find(open, session()) == open.end()) connections_->bringToFront(open.front());
}

// One offer covers all removed connections. Their passwords are deleted when it ends without a successor.
void BrowseWorkspace::offerRestore() {
    disconnect(forgetWhenOfferEnds_);
    const QStringList names = connector_->removedNames();
    if (names.isEmpty()) return;

    const QString sentence = names.size() == 1
                                 ? tr("The saved connection “%1” was removed.").arg(names.front())
                                 : tr("%Ln saved connections were removed.", nullptr, int(names.size()));
    Notice* const offer =
        window_.notices().offer(sentence, tr("Restore"), [this] { connector_->restoreAll(); });
    offer->until(connector_, &Connector::removedChanged);
    forgetWhenOfferEnds_ = connect(offer, &QObject::destroyed, connector_, &Connector::forgetRemoved);
}

void BrowseWorkspace::markOpenConnections() {
    using Activity = ConnectionList::Row::Activity;
    QMap<QString, Activity> open;
    for (const Browser* browser : connections_->browsers()) {
        const Connection* const saved = saved_->find(browser->connection().id);
        if (saved == nullptr || connections_->sessionsOf(*saved).empty()) continue;

        const Activity activity = browser->session()->connected() ? Activity::Running : Activity::Waiting;
        open[saved->id] = std::max(open.value(saved->id, Activity::None), activity);
    }
    savedPanel_->list().rows().setOpen(open);
    savedPanel_->list().markAsFront(connections_->current().connection().id);
}

} // namespace viv
