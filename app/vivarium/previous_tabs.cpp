#include "vivarium/previous_tabs.h"

#include "summary/secrets.h"
#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/common/models/shared_file.h"
#include "ui/common/views/command.h"
#include "ui/tree/views/node_tree.h"
#include "ui/window/views/welcome.h"
#include "vivarium/console.h"

namespace viv {

// "v1" is the version of the format. The settings file allows keys such as "hosts" and "readOnly" only in
// saved connections, so this array uses other names.
static const QString kPreviousTabsKey = QStringLiteral("previousTabs/v1");
static constexpr int kPreviousTabsMax = 100;
// This key of a tab lists its value tabs, in a format that has its own version.
static constexpr const char* kValueTabsKey = "valueTabs/v1";

// A path can contain a secret, as a Dubbo URL can. The settings file must not.
static QStringList keptValueTabsOf(Session& session) {
    QStringList paths;
    for (const auto& [path, isKept] : ZnodeEdits::of(session).tabs().all())
        if (isKept && zk::summary::withoutSecrets(path) == path) paths += fromUtf8(path);
    return paths;
}

PreviousTabs::PreviousTabs(Console& console) : console_(console) {
    QSettings& file = console.settings().file();
    const auto value = [&file](const char* key) { return file.value(QLatin1String(key)); };

    const int count = std::min(file.beginReadArray(kPreviousTabsKey), kPreviousTabsMax);
    for (int index = 0; index < count; ++index) {
        file.setArrayIndex(index);
        Tab tab;
        tab.lab = value("lab").toString();
        tab.id = value("id").toString();
        tab.name = value("name").toString();
        tab.hosts = value("servers").toString();
        tab.path = value("path").toString();
        tab.values = value(kValueTabsKey).toStringList();
        tab.isProduction = value("production").toBool();
        tab.isLocked = value("locked").toBool();
        tab.isFront = value("front").toBool();
        tab.isSecured = value("secured").toBool();
        if (!tab.lab.isEmpty() || !tab.hosts.isEmpty()) tabs_.push_back(tab);
    }
    file.endArray();
    isOffered_ = !tabs_.empty();

    connect(&console.sessions(), &OpenSessions::opened, this,
            [this](Session* session, const Connection& connection) {
                onOpened(session, &Tab::hosts, connection.hosts);
            });
    connect(&console.openLabs(), &OpenLabs::opened, this, [this](OpenLab* lab) {
        if (lab->isSaved()) onOpened(lab->session(), &Tab::lab, lab->place());
    });
}

void PreviousTabs::attachTo(ConsoleWindow& window) {
    CommandSet{window, MenuSection::FileOpen}.add(
        "window.reopenTabs", tr("Reopen previous tabs"), nullptr, {}, [this] { reopen(); },
        [this] { return isOffered_; });
    connect(&window.browse().welcome(), &Welcome::previousTabsRequested, this, &PreviousTabs::reopen);
    // After a crash, the offer leads back to the connections whose unsaved changes can be recovered.
    const ConnectionTabs* const open = &window.connections();
    connect(open, &ConnectionTabs::unsavedChanged, this, [this, open, known = 0]() mutable {
        const int unsaved = open->unsaved();
        if (unsaved > std::exchange(known, unsaved) && !console_.isClosing()) remember();
    });
    showOffer();
}

void PreviousTabs::remember() {
    QSettings& file = console_.settings().file();
    changeShared(file, [&] { writeTabs(file); });
}

void PreviousTabs::writeTabs(QSettings& file) {
    const auto put = [&file](const char* key, const QVariant& value) {
        file.setValue(QLatin1String(key), value);
    };

    file.remove(kPreviousTabsKey);
    if (console_.sessions().all().empty()) return;

    file.beginWriteArray(kPreviousTabsKey);
    int count = 0;
    for (Browser* browser : console_.window().connections().browsers()) {
        const OpenLab* const lab = console_.openLabs().ownerOf(browser->session());
        if (lab != nullptr && !lab->isSaved()) continue;

        file.setArrayIndex(count++);
        put("name", browser->connection().name);
        put("path", fromUtf8(browser->tree().openPath()));
        if (const QStringList values = keptValueTabsOf(*browser->session()); !values.isEmpty())
            put(kValueTabsKey, values);
        put("front", browser->session() == console_.session());
        if (lab != nullptr) {
            put("lab", lab->place());
            continue;
        }

        const zk::client::Options& options = browser->session()->options();
        put("id", browser->connection().id);
        put("servers", browser->connection().hosts);
        put("production", browser->isProduction());
        put("locked", browser->connection().readOnly);
        put("secured", options.tls || options.tunnel || options.sasl || !options.identities.empty());
    }
    file.endArray();
}

void PreviousTabs::showOffer() {
    QStringList names;
    for (const Tab& tab : tabs_)
        if (isOffered_) names += tab.name.isEmpty() ? tab.hosts : tab.name;
    console_.window().browse().welcome().offerTabs(names);
}

void PreviousTabs::reopen() {
    isOffered_ = false;
    showOffer();
    for (Tab& tab : tabs_) {
        tab.isAwaited = true;
        if (tab.lab.isEmpty())
            reopenConnection(tab);
        else if (OpenLab* lab = console_.openLabs().open(OpenLab::existingAt(tab.lab.toStdString())))
            onOpened(lab->session(), &Tab::lab, tab.lab); // It has a session if it was already open.
    }
}

void PreviousTabs::reopenConnection(Tab& tab) {
    const Connections& saved = console_.saved();
    Connector& connector = console_.window().connector();
    for (int row = 0; row < saved.rowCount(); ++row) {
        const Connection& one = saved.at(row);
        const bool isNamedAfterIt = one.hosts == tab.hosts && saved.labelOf(one) == tab.name;
        if (tab.id.isEmpty() ? !isNamedAfterIt : one.id != tab.id) continue;
        tab.hosts = one.hosts;
        return connector.openSaved(one.id);
    }

    Connection unsaved = saved.recognised(console_.sessions().newConnection(tab.hosts));
    unsaved.name.clear(); // A name would save the connection.
    if (tab.isProduction) unsaved.kind = Connection::Kind::Production;
    unsaved.readOnly = tab.isLocked || unsaved.isProtected();
    if (!tab.isSecured) return connector.open(unsaved);
    connector.ask(unsaved,
                  tr("This connection was not saved. Enter its TLS, tunnel and login settings again."));
}

// The tabs open in any order, so they are sorted again after each one.
void PreviousTabs::onOpened(Session* session, QString Tab::* key, const QString& value) {
    const auto tab =
        std::ranges::find_if(tabs_, [&](const Tab& each) { return each.isAwaited && each.*key == value; });
    if (session == nullptr || tab == tabs_.end()) return;
    tab->isAwaited = false;
    tab->session = session;
    ConnectionTabs& open = console_.window().connections();
    open.bringToFront(session);
    for (const QString& path : std::as_const(tab->values))
        if (!zk::tree::pathFault(path.toStdString())) ZnodeEdits::of(*session).keepTab(path.toStdString());
    if (!tab->path.isEmpty()) open.current().tree().goExactly(tab->path.toStdString());
    for (const Tab& each : tabs_) {
        open.moveToEnd(each.session);
        if (each.isFront) open.bringToFront(each.session.data());
    }
}

} // namespace viv
