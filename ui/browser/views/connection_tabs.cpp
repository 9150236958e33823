#include "ui/browser/views/connection_tabs.h"

#include "ui/bridge/session.h"
#include "ui/bridge/text.h"
#include "ui/browser/views/browser.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/notice_bar.h"
#include "ui/common/views/style.h"
#include "ui/connections/models/connections.h"
#include "ui/connections/views/link_strip.h"
#include "ui/connections/views/login.h"
#include "ui/tree/views/node_tree.h"
#include "ui/znode/views/node_page.h"

#include <QMenu>
#include <QPainter>
#include <QStackedWidget>
#include <QTabBar>
#include <QToolButton>
#include <QVBoxLayout>

namespace viv {

using zk::client::SessionState;

namespace {

constexpr int kBandHeight = 3;             // as high as the status line's
constexpr int kReadableTabCharacters = 44; // The icon and the close button take some of this width.

// A band in production's colour lies over the tabs of such connections.
class Bar : public QTabBar {
  public:
    using QTabBar::QTabBar;

  protected:
    // Only a long title is shortened. If the tabs still do not fit, the bar scrolls.
    QSize minimumTabSizeHint(int tab) const override {
        const QSize whole = tabSizeHint(tab);
        return whole.boundedTo({kReadableTabCharacters * fontMetrics().averageCharWidth(), whole.height()});
    }

    void paintEvent(QPaintEvent* event) override {
        QTabBar::paintEvent(event);
        QPainter painter(this);
        for (int tab = 0; tab < count(); ++tab) {
            const QRect place = tabRect(tab);
            if (static_cast<Browser*>(tabData(tab).value<QWidget*>())->isProduction())
                painter.fillRect(place.x(), place.y(), place.width(), kBandHeight, themeOf(*this).crashed);
        }
    }
};

std::map<QString, Care> caresById(const Connections& saved) {
    std::map<QString, Care> cares;
    for (int row = 0; row < saved.rowCount(); ++row)
        cares[saved.at(row).id] = {saved.at(row).kind, saved.at(row).readOnly};
    return cares;
}

// A tab has the plain name of a saved connection only while its session uses the saved settings.
Connection labelledFor(const Session& session, const Connection& connection, const Connections& saved) {
    Connection labelled = saved.relabelled(connection);
    if (saved.find(labelled.id) != nullptr && Login::isOutdated(session))
        labelled.name = ConnectionTabs::tr("%1 (previous settings)").arg(labelled.name);
    return labelled;
}

} // namespace

ConnectionTabs::ConnectionTabs(NoticeBar& notices, QWidget* parent)
    : QWidget(parent), notices_(notices), bar_(new Bar(this)), place_(new QStackedWidget(this)),
      blank_(makeBrowser(place_)) {
    bar_->setObjectName(QStringLiteral("connections"));
    bar_->setAccessibleName(tr("Connections"));
    bar_->setMovable(true);
    bar_->setChangeCurrentOnDrag(true); // znodes are dragged from one connection to another
    bar_->setDrawBase(false);
    bar_->setExpanding(false);
    bar_->setElideMode(Qt::ElideMiddle);
    bar_->setUsesScrollButtons(true);
    place_->addWidget(blank_);
    auto* column = makeInnerColumn(this, 0);
    column->addWidget(bar_);
    column->addWidget(place_, 1);
    bar_->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(bar_, &QWidget::customContextMenuRequested, this, &ConnectionTabs::showMenu);
    connect(bar_, &QTabBar::currentChanged, this, &ConnectionTabs::showCurrent);
    showCurrent();
}

Browser* ConnectionTabs::makeBrowser(QWidget* place) {
    auto* browser = new Browser(notices_, place);
    connect(browser, &Browser::unsavedChanged, this, &ConnectionTabs::unsavedChanged);
    connect(browser, &Browser::done, this, [this, browser](const QString& sentence, bool undoable) {
        if (browser == &current()) Q_EMIT done(sentence, undoable);
    });
    connect(browser, &Browser::opened, this, [this, browser](const std::string& path) {
        if (browser == &current()) Q_EMIT opened(path);
    });
    return browser;
}

Browser* ConnectionTabs::browserOf(int tab) const {
    return tab < 0 ? blank_ : static_cast<Browser*>(bar_->tabData(tab).value<QWidget*>());
}

int ConnectionTabs::tabOf(const Session* session) const {
    for (int tab = 0; tab < bar_->count(); ++tab)
        if (browserOf(tab)->session() == session) return tab;
    return -1;
}

Browser& ConnectionTabs::current() const {
    return *browserOf(bar_->currentIndex());
}

int ConnectionTabs::count() const {
    return bar_->count();
}

std::vector<Browser*> ConnectionTabs::browsers() const {
    std::vector<Browser*> all;
    for (int tab = 0; tab < bar_->count(); ++tab)
        all.push_back(browserOf(tab));
    return all;
}

QString ConnectionTabs::titleOf(const Session* session) const {
    const int tab = tabOf(session);
    return tab < 0 ? QString() : title(tab);
}

void ConnectionTabs::recordUse(const Session* session) {
    const int tab = tabOf(session);
    if (tab < 0) return;

    std::erase(byUse_, browserOf(tab));
    byUse_.insert(byUse_.begin(), browserOf(tab));
}

Session* ConnectionTabs::lastUsedExcept(const Session* session) const {
    for (const Browser* browser : byUse_)
        if (browser->session() != session) return browser->session();
    return nullptr;
}

QStringList ConnectionTabs::titles() const {
    QStringList all;
    for (int tab = 0; tab < bar_->count(); ++tab)
        all += title(tab);
    return all;
}

std::vector<Session*> ConnectionTabs::sessionsOf(const Connection& saved) const {
    std::vector<Session*> all;
    for (int tab = 0; tab < bar_->count(); ++tab)
        if (const Connection& one = browserOf(tab)->connection();
            one.id == saved.id && one.hosts == saved.hosts && !Login::isOutdated(*browserOf(tab)->session()))
            all.push_back(browserOf(tab)->session());
    return all;
}

void ConnectionTabs::bringToFront(int tab) {
    bar_->setCurrentIndex(tab);
}

int ConnectionTabs::unsaved() const {
    int all = 0;
    for (int tab = 0; tab < bar_->count(); ++tab)
        all += browserOf(tab)->unsaved();
    return all;
}

int ConnectionTabs::unsaved(const Session* session) const {
    const int tab = session == nullptr ? -1 : tabOf(session);
    return tab < 0 ? 0 : browserOf(tab)->unsaved();
}

QWidget* ConnectionTabs::makeBanner(Session* session, QWidget* parent) {
    auto* strip = new LinkStrip(session, parent);
    connect(session, &QObject::destroyed, strip, &QObject::deleteLater);
    connect(strip, &LinkStrip::diagnosisAsked, this, [this, session] { Q_EMIT diagnosisAsked(session); });
    connect(strip, &LinkStrip::changeAsked, this, [this, session] { Q_EMIT changeAsked(session); });
    return strip;
}

void ConnectionTabs::add(Session* session, const Connection& connection) {
    auto* page = new QWidget(place_);
    Browser* browser = makeBrowser(page);
    browser->page().setViewChoices(viewChoices_);
    if (settings_ != nullptr) browser->follow(*settings_);
    browser->setSession(session);
    browser->setConnection(saved_ != nullptr ? labelledFor(*session, connection, *saved_) : connection);
    if (saved_ != nullptr) cares_[browser] = saved_->careOf(connection);
    auto* column = makeInnerColumn(page, 0);
    column->addWidget(makeBanner(session, page));
    column->addWidget(browser, 1);
    place_->addWidget(page);
    int tab = 0;
    {
        const QSignalBlocker quiet(bar_); // the first tab becomes the current one before it is whole
        tab = bar_->addTab(QString());
        bar_->setTabData(tab, QVariant::fromValue<QWidget*>(browser));
        bar_->setCurrentIndex(tab);
    }
    auto* close = new QToolButton(bar_);
    close->setIcon(icon(QStringLiteral("close")));
    close->setIconSize({12, 12});
    close->setFocusPolicy(Qt::NoFocus); // Ctrl+W closes the current one
    close->setToolTip(tr("Close this connection (Ctrl+W)"));
    connect(close, &QToolButton::clicked, this, [this, session] { Q_EMIT closeAsked(session); });
    bar_->setTabButton(tab, QTabBar::RightSide, close);
    showTitle(tab);
    connect(session, &Session::statusChanged, browser, [this, session] { showState(tabOf(session)); });
    if (const Login* const login = Login::of(*session))
        connect(login, &Login::editRequested, browser, [this, session] { Q_EMIT changeAsked(session); });
    if (const Login* const login = Login::of(*session); login != nullptr && saved_ != nullptr)
        connect(login, &Login::outdatedChanged, browser, [this, session, login] {
            treatAsSaved();
            const QString id = connectionOf(session).id;
            if (id.isEmpty() || !Login::isOutdated(*session)) return;
            notices_
                .offer(
                    tr("The saved connection has changed. This tab still uses the previous settings."),
                    tr("Open with saved settings"), [this, id] { Q_EMIT savedRequested(id); }, session)
                ->until(login, &Login::outdatedChanged);
        });
    showState(tab);
    showCurrent();
}

void ConnectionTabs::setSaved(Connections* saved) {
    saved_ = saved;
    savedCares_ = caresById(*saved);
    connect(saved, &Connections::changed, this, &ConnectionTabs::treatAsSaved);
}

// Applies a change of the saved connections to the tabs. Only an edit of the environment or the lock of a
// tab's own connection can lower its protection.
void ConnectionTabs::treatAsSaved() {
    const std::map<QString, Care> former = std::exchange(savedCares_, caresById(*saved_));
    for (int tab = 0; tab < bar_->count(); ++tab) {
        Browser* browser = browserOf(tab);
        if (const Connection now = labelledFor(*browser->session(), browser->connection(), *saved_);
            now != browser->connection()) {
            browser->setConnection(now);
            showTitle(tab);
            showState(tab);
        }

        const Care care = saved_->careOf(browser->connection());
        const bool isNew = std::exchange(cares_[browser], care) != care;
        const Connection* const own = saved_->find(browser->connection().labelId());
        const bool isOwnEdit = own != nullptr && former.contains(own->id) &&
                               former.at(own->id) != Care(own->kind, own->readOnly);
        if (isOwnEdit)
            treat(tab, {std::max(care.first, own->kind), care.second || own->readOnly});
        else if (isNew)
            raiseProtection(tab, care);
    }
    showCurrent();
}

void ConnectionTabs::raiseProtection(int tab, Care care) {
    Browser* browser = browserOf(tab);
    Connection now = browser->connection();
    now.kind = std::max(now.kind, care.first);
    now.readOnly = now.readOnly || care.second;
    if (care.second) browser->session()->setReadOnly(true);
    browser->setConnection(now);
    showTitle(tab);
}

void ConnectionTabs::treat(int tab, Care care) {
    Browser* browser = browserOf(tab);
    Connection now = browser->connection();
    std::tie(now.kind, now.readOnly) = care;
    browser->session()->setReadOnly(now.readOnly);
    browser->setConnection(now);
    showTitle(tab);
}

const Connection& ConnectionTabs::connectionOf(const Session* session) const {
    return browserOf(tabOf(session))->connection();
}

// Returns the protection that the tab has, or that the user has knowingly turned off.
Care ConnectionTabs::settledCare(const Browser& browser) const {
    return std::max(cares_.at(&browser), Care(browser.connection().kind, browser.connection().readOnly));
}

bool ConnectionTabs::mayNeedProtection(const Session* session) const {
    const int tab = tabOf(session);
    return tab >= 0 && saved_->strictestCare() > settledCare(*browserOf(tab));
}

void ConnectionTabs::recognise(const Session* session, const Connection::Learned& learned) {
    if (tabOf(session) < 0) return;
    Connection identified = connectionOf(session);
    identified.learned = learned;
    browserOf(tabOf(session))->setConnection(identified);
    for (Browser* browser : browsers()) {
        const Care care = saved_->careOf(browser->connection()), settled = settledCare(*browser);
        cares_[browser] = care;
        if (care <= settled) continue;
        treat(tabOf(browser->session()), {care.first, care.second || browser->connection().readOnly});
        showCurrent();
        const Connection* known = saved_->sharingServers(browser->connection());
        browser->say(tr("This is the same ensemble as “%1” (%2), so the same write protection applies to "
                        "this connection.")
                         .arg(known->name, kindWord(known->kind).toLower()));
    }
}

QString ConnectionTabs::title(int tab) const {
    const Browser* browser = browserOf(tab);
    return browser->isProduction() ? tr("%1 (production)").arg(browser->name()) : browser->name();
}

void ConnectionTabs::showTitle(int tab) {
    const QString whole = title(tab), hosts = browserOf(tab)->connection().hosts;
    bar_->setTabText(tab, withoutKeys(whole));
    bar_->setTabToolTip(tab, whole == hosts ? hosts : QStringLiteral("%1\n%2").arg(whole, hosts));
    bar_->tabButton(tab, QTabBar::RightSide)->setAccessibleName(tr("Close the connection %1").arg(whole));
}

void ConnectionTabs::rename(Session* session, const QString& name) {
    const int tab = tabOf(session);
    if (tab < 0) return;
    Connection now = browserOf(tab)->connection();
    now.name = name;
    browserOf(tab)->setConnection(now);
    showTitle(tab);
    showState(tab);
    showCurrent();
}

void ConnectionTabs::remove(Session* session) {
    const int tab = tabOf(session);
    if (tab < 0) return;
    Browser* browser = browserOf(tab);
    browser->setSession(nullptr);
    cares_.erase(browser);
    std::erase(byUse_, browser);
    QWidget* page = placeOf(browser);
    place_->removeWidget(page);
    {
        const QSignalBlocker quiet(bar_);
        bar_->removeTab(tab);
    }
    page->deleteLater();
    showCurrent();
}

void ConnectionTabs::bringToFront(Session* session) {
    if (const int tab = tabOf(session); tab >= 0) bar_->setCurrentIndex(tab);
}

void ConnectionTabs::moveToEnd(const Session* session) {
    if (const int tab = tabOf(session); tab >= 0) bar_->moveTab(tab, bar_->count() - 1);
}

void ConnectionTabs::step(int by) {
    if (const int all = bar_->count(); all > 1)
        bar_->setCurrentIndex((bar_->currentIndex() + by + all) % all);
}

// A dot in the colour of the connection's state, and the state in words for who does not see it.
void ConnectionTabs::showState(int tab) {
    if (tab < 0) return;
    const Theme& theme = themeOf(*this);
    const Session* session = browserOf(tab)->session();
    const SessionState state = session->status().state;
    const QColor colour = state == SessionState::Connected    ? theme.leading
                          : state == SessionState::Connecting ? theme.looking
                                                              : theme.crashed;
    bar_->setTabIcon(tab, icon(QStringLiteral("connect"), colour));
    bar_->setAccessibleTabName(tab, tr("%1, %2").arg(title(tab), fromCore(zk::client::name(state))));
}

// The page that a browser stands on, below what is said of its link.
QWidget* ConnectionTabs::placeOf(Browser* browser) const {
    return browser == blank_ ? browser : browser->parentWidget();
}

void ConnectionTabs::showMenu(const QPoint& where) {
    const int tab = std::max(bar_->tabAt(where), 0);
    const QPointer<Session> session = browserOf(tab)->session();
    if (session.isNull()) return;
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const bool isSaved = saved_ != nullptr && saved_->find(browserOf(tab)->connection().labelId()) != nullptr;
    menu->addAction(isSaved ? tr("&Edit\u2026") : tr("&Edit or save\u2026"), this, [this, session] {
        if (session) Q_EMIT changeAsked(session);
    });
    menu->addAction(tr("&Diagnose\u2026"), this, [this, session] {
        if (session) Q_EMIT diagnosisAsked(session);
    });
    QAction* certificate = menu->addAction(tr("&Server certificate\u2026"), this, [this, session] {
        if (session) Q_EMIT certificateAsked(session);
    });
    certificate->setEnabled(session->options().tls.has_value());
    menu->addSeparator();
    menu->addAction(icon(QStringLiteral("close")), tr("&Close"), this, [this, session] {
        if (session) Q_EMIT closeAsked(session);
    });
    menu->popup(bar_->mapToGlobal(where));
}

void ConnectionTabs::showCurrent() {
    bar_->setVisible(bar_->count() > 1 || current().isProduction());
    place_->setCurrentWidget(placeOf(&current()));
    recordUse(current().session());
    Q_EMIT currentChanged();
}

} // namespace viv
