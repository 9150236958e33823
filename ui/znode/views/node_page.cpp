#include "ui/znode/views/node_page.h"

#include "acts/znode_kind.h"
#include "ui/bridge/login_name.h"
#include "ui/bridge/text.h"
#include "ui/common/models/settings.h"
#include "ui/common/views/banner.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/plain_text.h"
#include "ui/common/views/style.h"
#include "ui/connections/models/login_text.h"
#include "ui/connections/views/lock_button.h"
#include "ui/value/views/code_editor.h"
#include "ui/znode/views/change_link.h"
#include "ui/znode/views/children_page.h"
#include "ui/znode/views/history_tab.h"
#include "ui/znode/views/loading_cover.h"
#include "ui/znode/views/summary_tab.h"
#include "ui/znode/views/value_bar.h"
#include "ui/znode/views/value_tabs.h"

#include <QDateTime>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QStackedLayout>
#include <QStackedWidget>
#include <QTabBar>
#include <QTabWidget>
#include <QToolButton>

#include <algorithm>

namespace viv {

using zk::jute::ErrorCode;

static constexpr qint64 kMinuteMs = 60'000, kHourMs = 60 * kMinuteMs;

// The server's clock may be ahead of ours, so a time in the future is shown as it is.
static QString lastChangeText(zk::WallTime time, qint64 ageMs) {
    if (ageMs <= -kMinuteMs || ageMs >= kHourMs) return NodePage::tr("changed %1").arg(momentText(time));
    if (ageMs < kMinuteMs) return NodePage::tr("changed just now");
    return NodePage::tr("changed %Ln minutes ago", nullptr, int(ageMs / kMinuteMs));
}

namespace {

// The corner widget of a tab widget. It takes all the width that the tabs leave.
class RowAfterTabs : public QWidget {
  public:
    explicit RowAfterTabs(QTabWidget& tabs) : QWidget(&tabs), tabs_(tabs) {}

    QSize sizeHint() const override {
        const QSize bar = tabs_.tabBar()->sizeHint();
        return {std::max(minimumSizeHint().width(), tabs_.width() - bar.width()), bar.height()};
    }

  private:
    const QTabWidget& tabs_;
};

} // namespace

NodePage::NodePage(QWidget* parent)
    : QWidget(parent), empty_(new QLabel(this)), valueTabs_(new ValueTabs(this)) {
    setObjectName(QStringLiteral("page"));
    setAttribute(Qt::WA_StyledBackground);
    empty_->setWordWrap(true);
    empty_->setMinimumWidth(200); // A long name must not widen the window.
    empty_->setAlignment(Qt::AlignCenter);
    empty_->setContentsMargins(24, 24, 24, 24);
    makeQuiet(*empty_);
    auto* page = new QWidget(this);
    tabs_ = new QTabWidget(page);
    makeTabs();
    addChildrenTab();
    tabs_->setCornerWidget(makeHead());
    loading_ = new LoadingCover(*panes_->parentWidget());
    connect(loading_, &LoadingCover::typingIgnored, this, [this] {
        Q_EMIT said(tr("Your typing was ignored, because %1 was still loading.").arg(fromUtf8(path())));
    });

    auto* column = makeInnerColumn(page, 0);
    column->addWidget(makeDeletedBar());
    column->addWidget(tabs_, 1);

    auto* whole = makeInnerColumn(this, 0);
    stack_ = new QStackedLayout;
    whole->addWidget(valueTabs_);
    whole->addLayout(stack_, 1);
    connect(valueTabs_, &ValueTabs::openRequested, this, &NodePage::activate);
    connect(valueTabs_, &ValueTabs::saveAllRequested, this, &NodePage::saveAll);
    connect(panes_, &ValuePanes::openRequested, this, &NodePage::activate);

    authenticate_ = new QPushButton(icon(QStringLiteral("padlock")), tr("&Authenticate\u2026"), this);
    authenticate_->setObjectName(QStringLiteral("authenticateHere"));
    connect(authenticate_, &QPushButton::clicked, this, &NodePage::authenticateAsked);
    auto* nothing = new QWidget(this);
    auto* nothingColumn = new QVBoxLayout(nothing);
    nothingColumn->addStretch(1);
    nothingColumn->addWidget(empty_);
    nothingColumn->addWidget(authenticate_, 0, Qt::AlignHCenter);
    nothingColumn->addStretch(1);
    stack_->addWidget(nothing);
    stack_->addWidget(page);
    setSession(nullptr);
}

// These controls appear only with the Value page.
QWidget* NodePage::makeValueControls(QWidget* parent) {
    auto* controls = new QWidget(parent);
    valueBar_ = new ValueBar(editor(), controls);
    valueBar_->addViewCommands(*panes_);
    lock_ = new LockButton(controls);
    lock_->setToolButtonStyle(Qt::ToolButtonIconOnly);

    save_ = new QPushButton(tr("&Save"), controls);
    makePrimary(*save_);
    connect(save_, &QPushButton::clicked, this, &NodePage::save);
    save_->setObjectName(QStringLiteral("save"));
    save_->setToolTip(tr("Save the value, unless another client has changed it (Ctrl+S)"));

    stopMerging_ = new QPushButton(tr("S&top"), controls);
    stopMerging_->setObjectName(QStringLiteral("stopMerging"));
    stopMerging_->setToolTip(tr("Stop merging and keep the edits"));
    stopMerging_->hide();
    connect(stopMerging_, &QPushButton::clicked, this, [this] {
        if (edit_) edit_->stopMerging();
    });

    saveOtherwise_ = new QToolButton(controls);
    saveOtherwise_->setText(QStringLiteral("\u25be"));
    saveOtherwise_->setObjectName(QStringLiteral("saveOtherwise"));
    saveOtherwise_->setToolTip(tr("Other ways to save"));
    saveOtherwise_->setAccessibleName(tr("Other ways to save"));
    saveOtherwise_->setPopupMode(QToolButton::InstantPopup);
    saveOtherwise_->setMenu(makeSaveMenu());

    auto* row = makeInnerRow(controls, 4);
    for (QWidget* control :
         std::initializer_list<QWidget*>{valueBar_, lock_, stopMerging_, save_, saveOtherwise_})
        row->addWidget(control);
    connect(tabs_, &QTabWidget::currentChanged, controls,
            [this, controls] { controls->setVisible(tabs_->currentWidget() == panes_); });
    return controls;
}

QMenu* NodePage::makeSaveMenu() {
    auto* menu = new QMenu(saveOtherwise_);
    CommandSet set{*this, MenuSection::EditPending, CommandContext::Visible};
    const auto add = [&](const char* name, const QString& text, void (NodePage::*run)()) {
        QAction* action = set.add(std::string("value.") + name, text, nullptr, {}, std::bind_front(run, this),
                                  [this, name] { return mayDo(name); });
        action->setObjectName(QLatin1String(name));
        menu->addAction(action);
    };
    add("collectDeletion", tr("Add this znode's deletion to pending changes"), &NodePage::collectDeletion);
    menu->addSeparator();
    set.section = MenuSection::None;
    set.group = ValueBar::tr("Value");
    add("discard", tr("Discard the edit"), &NodePage::discard);
    set.section = MenuSection::EditValue;
    add("toFile", tr("Save to a file…"), &NodePage::saveToFile);
    add("fromFile", tr("Load from a file…"), &NodePage::takeFromFile);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] {
        for (const char* id : {"value.collect", "value.saveAll", "value.review"}) // Others register these.
            if (QAction* command = findCommand(*valueTabs_, id))
                menu->insertAction(menu->actions()[0], command);
    });
    refreshOnShow(*menu);
    return menu;
}

void NodePage::discard() {
    if (!edit_) return;

    edit_->discardUndoably();
    if (edit_->isWriting()) return; // The edit has reported that it could not be withdrawn.
    Q_EMIT done(tr("The edit was discarded. Undo restores it while this znode is open."));
}

void NodePage::setViewChoices(ViewChoices* choices) {
    choices_ = choices;
    panes_->setChoices(choices);
}

void NodePage::follow(Settings& settings) {
    settings_ = &settings;
    panes_->follow(settings);
}

QString NodePage::lock() const {
    if (session_) return {}; // On a locked connection, Save offers "Unlock and apply".
    return Obstacle::locked().text();
}

QWidget* NodePage::makeHead() {
    auto* head = new RowAfterTabs(*tabs_);
    head->setObjectName(QStringLiteral("page")); // Its background covers a line that QTabWidget draws.
    head->setAttribute(Qt::WA_StyledBackground);
    auto* const summary = new ElidedLabel(head);
    summary->setElideMode(Qt::ElideRight);
    summary_ = summary;
    summary_->setObjectName(QStringLiteral("valueSummary"));
    summary_->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    summary_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    makeQuiet(*summary_);
    changeLink_ = new ChangeLink(editor(), head);
    valueControls_ = makeValueControls(head);

    auto* row = makeInnerRow(head, 8);
    row->setContentsMargins(4, 0, 12, 0);
    row->addWidget(summary_, 1);
    row->addWidget(changeLink_);
    row->addWidget(valueControls_);

    nextAge_.setSingleShot(true);
    connect(&nextAge_, &QTimer::timeout, this, &NodePage::showSummary);
    return head;
}

QWidget* NodePage::makeDeletedBar() {
    deletedBar_ = new QFrame(this);
    markAsBanner(*deletedBar_);
    deletedBar_->hide();
    deleted_ = new QLabel(deletedBar_);
    deleted_->setObjectName(QStringLiteral("deleted"));
    deleted_->setWordWrap(true);
    auto* row = new QHBoxLayout(deletedBar_);
    row->setContentsMargins(12, 6, 12, 6);
    row->addWidget(deleted_, 1);
    recreate_ = appendButton(*row, tr("Recreate znode"), "recreate");
    recreate_->setToolTip(tr("Create the znode with the value in the editor and with its previous ACL"));
    connect(recreate_, &QPushButton::clicked, this, &NodePage::recreate);
    CommandSet{*this, MenuSection::None, CommandContext::Visible}
        .addButton(*recreate_, "value.recreate", tr("Recreate the deleted znode"))
        ->require(Need::Write, [this] { return session_.data(); });
    return deletedBar_;
}

void NodePage::makeTabs() {
    tabs_->setObjectName(QStringLiteral("znodePages"));
    tabs_->setDocumentMode(true);
    tabs_->tabBar()->setDrawBase(false);
    tabs_->setAccessibleName(tr("Znode details"));

    // A page that moved to another parent would be styled a second time.
    auto* const pages = tabs_->findChild<QStackedWidget*>();
    panes_ = new ValuePanes(pages);
    stats_ = new StatPage(pages);
    acl_ = new AclPage(pages);
    quota_ = new QuotaPage(pages);
    history_ = new HistoryTab(pages);

    tabs_->addTab(panes_, tr("Value"));
    tabs_->addTab(stats_, tr("Stat"));
    tabs_->addTab(acl_, tr("ACL"));
    tabs_->addTab(quota_, tr("Quota"));
    tabs_->addTab(history_, tr("History"));
    connect(history_, &HistoryTab::editRequested, this, &NodePage::editVersion);
    tabs_->tabBar()->setAccessibleName(tr("Znode pages"));
    // A quota is read only where somebody looks at it.
    connect(tabs_, &QTabWidget::currentChanged, this, [this] {
        if (tabs_->currentWidget() == quota_) quota_->open(path());
    });
    connect(stats_, &StatPage::openAsked, this, &NodePage::openAsked);
    connect(stats_, &StatPage::sessionRequested, this, &NodePage::sessionRequested);
    connect(quota_, &QuotaPage::said, this, &NodePage::said);
    connect(acl_, &AclPage::said, this, &NodePage::said);
    connect(acl_, &AclPage::changed, this, [this](const std::string& path) {
        if (edit_ && path == edit_->path()) edit_->readAcl(); // the server words some of it otherwise
    });
}

void NodePage::addChildrenTab() {
    children_ = new ChildrenPage(panes_->parentWidget());
    tabs_->insertTab(1, children_, tr("Children"));
    connect(children_, &ChildrenPage::openRequested, this, &NodePage::openAsked);
    connect(children_, &ChildrenPage::failed, this, &NodePage::said);
    const ChildEditor* const field = &children_->editor();
    connect(field, &ChildEditor::saveRequested, this, &NodePage::saveEdit);
    connect(field, &ChildEditor::failed, this, &NodePage::said);
    connect(field, &ChildEditor::editorRequested, this, &NodePage::openInEditor);
    connect(field, &ChildEditor::conflicted, this,
            [this](ZnodeEdit* child, const ZnodeEdit::Conflict& conflict) { compare(*child, conflict); });
}

ZnodeEdit* NodePage::activeEdit() const {
    return tabs_->currentWidget() == children_ && children_->edit() != nullptr ? children_->edit()
                                                                               : edit_.data();
}

bool NodePage::showsActiveEdit() const {
    if (activeEdit() != edit_) return children_->isVisible();
    return !shownPath_.empty() && editor().isVisible();
}

bool NodePage::undoVisibleEdit() {
    if (acl_->isVisible() && acl_->modified()) {
        acl_->undo();
        return true;
    }

    const QPointer<ZnodeEdit> edit = activeEdit();
    if (edit && showsActiveEdit() && edit->undoDiscard()) return true;
    if (!edit || !showsActiveEdit() || !edit->modified() || edit->isWriting()) return false;

    const ZnodeEdit::Text before = edit->shown();
    if (edit == edit_)
        editor().undo();
    else
        children_->editor().undo();
    if (edit && edit->shown() == before)
        Q_EMIT said(tr("The unsaved edit of %1 has no step to undo. Save or discard it.")
                        .arg(fromUtf8(edit->path())));
    return true;
}

bool NodePage::showsResultOf(const zk::undo::Change& change) const {
    using Kind = zk::undo::Origin::Kind;
    if (!isVisible() || change.roots.size() != 1) return false;

    const std::string& changed = change.roots.front();
    if (change.origin.kind == Kind::SetValue && children_->showsAsCurrent(changed)) return true;

    // In an editor, one Ctrl+Z too many must not reach the server.
    const QWidget* const focus = window()->focusWidget();
    const bool isEditing = tabs_->currentWidget()->isAncestorOf(focus) || valueControls_->isAncestorOf(focus);
    if (changed != shownPath_ || isEditing) return false;

    switch (change.origin.kind) {
    case Kind::Create: return true;
    case Kind::SetValue: return editor().isVisible();
    case Kind::SetAcl: return acl_->isVisible();
    case Kind::SetQuota: return quota_->isVisible();
    default: return false;
    }
}

void NodePage::setSession(Session* session) {
    if (session_) {
        session_->disconnect(this);
        ZnodeEdits::of(*session_).disconnect(this);
    }
    leave();
    session_ = session;
    stats_->setSession(session);
    acl_->setSession(session);
    quota_->setSession(session);
    lock_->setSession(session);
    valueTabs_->setSession(session);
    followTabs();
    if (session == nullptr) return;

    ZnodeEdits& edits = ZnodeEdits::of(*session);
    edits.setChoices(choices_);
    connect(&edits, &ZnodeEdits::tabsChanged, this, &NodePage::followTabs);
    connect(&edits, &ZnodeEdits::refused, this, &NodePage::said);
    connect(session, &Session::lockChanged, this, [this] {
        // What is typed already stays in the hands of who types it; saving it waits for the lock.
        editor().setLock(lock());
        followTabs();
        refreshHead();
    });
    connect(session, &Session::availabilityChanged, this, &NodePage::refreshHead);
    connect(session, &Session::availabilityChanged, this, [this] { loading_->setText(loadingText()); });
}

void NodePage::followTabs() {
    ZnodeEdits* const edits = session_ ? &ZnodeEdits::of(*session_) : nullptr;
    const std::string open = edits != nullptr ? edits->openPath() : std::string();
    if (edit_ && edit_->path() != open) leave();
    if (!edit_ && open.empty()) showNothing(tr("Select a znode in the tree to see its value, stat and ACL."));

    panes_->arrange(edits, lock());
    valueBar_->setEditor(editor());
    changeLink_->setEditor(editor());
}

void NodePage::activate(const std::string& path) {
    if (path != this->path()) Q_EMIT openAsked(path);
    open(path);
}

void NodePage::keepTab() {
    if (edit_) ZnodeEdits::of(*session_).keepTab(path());
}

bool NodePage::showNextUnsaved() {
    const std::string next = valueTabs_->openNextUnsaved();
    if (next.empty()) return false;

    if (edit_ && edit_->modified())
        focusEditor();
    else
        tabs_->setCurrentWidget(acl_);
    return true;
}

void NodePage::showNothing(const QString& sentence, bool isProtected) {
    loading_->end();
    // Hiding the editor would pass the focus, and anything that the user types next, to another control.
    if (tabs_->isAncestorOf(window()->focusWidget())) setFocus();
    shownPath_.clear();
    empty_->setText(breakableText(sentence));
    authenticate_->setVisible(isProtected);
    stack_->setCurrentIndex(0);
}

int NodePage::unsaved() const {
    return (session_ ? ZnodeEdits::of(*session_).unsaved() : 0) + acl_->unsaved();
}

// What stands there belongs to no znode from now on; nobody changes anything there before the next one has
// come.
void NodePage::leave() {
    if (edit_) edit_->disconnect(this);
    edit_ = nullptr;
    shownPath_.clear();
    deletedBar_->hide();
    acl_->freeze();
    children_->open(nullptr, {});
    history_->open(nullptr, {});
    changeLink_->follow(nullptr, {});
}

void NodePage::open(const std::string& path) {
    if (!session_ || path == this->path()) return;

    // This takes over an edit from the Children tab. followTabs() leaves the previous znode.
    edit_ = &ZnodeEdits::of(*session_).open(path);
    connectEdit();
    summary_->clear();
    stack_->setCurrentIndex(1);
    if (tabs_->currentWidget() == quota_) quota_->open(path);

    // A tab that has been read appears at once, and a draft must be reachable even without a response.
    if (tabs_->currentWidget() == panes_ && (edit_->isRead() || edit_->modified()))
        display(edit_->base().stat);
    else
        loading_->begin(loadingText());
}

QString NodePage::loadingText() const {
    const std::optional<Obstacle> obstacle = session_ ? session_->whyNot(Need::Read) : std::nullopt;
    if (!obstacle) return tr("Loading %1…").arg(fromUtf8(path()));
    return oneAfterTheOther({tr("%1 cannot be loaded now.").arg(fromUtf8(path())), obstacle->text()});
}

void NodePage::openInEditor(const std::string& path) {
    tabs_->setCurrentWidget(panes_);
    editor().focusValue();
    Q_EMIT openAsked(path);
    if (shownPath_ != path) return;
    editor().focusValue();
    editor().edit().goToEnd();
}

void NodePage::connectEdit() {
    connect(edit_, &ZnodeEdit::aclRead, this, [this](const ZnodeEdit::AclRead& read) {
        acl_->show(path(), read.acl);
        if (read.acl && !shownPath_.empty()) showStat(read.acl->stat);
    });
    connect(edit_, &ZnodeEdit::loaded, this, &NodePage::display);
    connect(edit_, &ZnodeEdit::readFailed, this, &NodePage::showWhyNot);
    connect(edit_, &ZnodeEdit::changed, this, &NodePage::refreshHead);
    connect(edit_, &ZnodeEdit::changed, this, [this] {
        // A pending value can return to the editor before the znode has been read.
        if (!loading_->isHidden() && tabs_->currentWidget() == panes_ && edit_->modified())
            display(edit_->base().stat);
    });
    connect(edit_, &ZnodeEdit::saved, this, [this] {
        editor().setLock(lock());
        showStat(edit_->base().stat);
    });
    connect(edit_, &ZnodeEdit::versionMismatch, this, [this] { edit_->compare(); });
    connect(edit_, &ZnodeEdit::conflicted, this,
            [this](const ZnodeEdit::Conflict& conflict) { compare(*edit_, conflict); });
}

void NodePage::reload() {
    if (!edit_) return;
    edit_->reload();
    if (children_->isVisible()) children_->model().reload();
    if (auto* summary = findChild<SummaryTab*>()) summary->loader().reload();
    if (tabs_->currentWidget() == quota_) quota_->open(path());
}

void NodePage::display(const zk::jute::Stat& now) {
    showStat(now);
    if (std::exchange(shownPath_, path()) != path()) {
        editor().display(*edit_, lock());
        history_->open(session_, path());
        changeLink_->follow(session_, path());
        stack_->setCurrentIndex(1);
        loading_->end();

        // Changing the page can return the focus to the other pane, where typing would edit another znode.
        const QWidget* const focus = window()->focusWidget();
        if (panes_->isAncestorOf(focus) && !editor().isAncestorOf(focus)) editor().focusValue();
    }
    refreshHead();
}

void NodePage::showStat(const zk::jute::Stat& stat) {
    stats_->show(stat);
    Q_EMIT statRead(path(), stat);
    children_->open(session_, path());
}

void NodePage::showWhyNot(const zk::Error& error) {
    const std::string path = this->path();
    const ErrorCode code = zk::client::toErrorCode(error);
    const QString why = isAuthFailure(error)
                            ? tr("%1 cannot be read because authentication failed.").arg(fromUtf8(path))
                            : failureSentence(OperationType::Read, path, error);
    // The znode is read again after reconnecting, and the status line reports the outage.
    if (code == ErrorCode::ConnectionLoss || code == ErrorCode::SessionExpired) return;
    if (edit_->modified() || (edit_->isDeleted() && edit_->isRead())) {
        display(edit_->base().stat);
        if (!edit_->isDeleted()) Q_EMIT said(why);
    } else if (code == ErrorCode::NoAuth) {
        showNothing(protectedSentence(path), true);
    } else if (edit_->isDeleted() && path == "/") {
        showNothing(tr("The chroot %1 does not exist on this ensemble.")
                        .arg(fromUtf8(session_->options().connect.chroot)));
    } else {
        showNothing(edit_->isDeleted() ? tr("%1 does not exist.").arg(fromUtf8(path)) : why);
    }
}

// Who has tried an identity learns that it was the wrong one.
QString NodePage::protectedSentence(const std::string& path) const {
    QStringList users;
    for (const auto& identity : session_->options().identities)
        users += fromUtf8(identity.scheme + ':' + identity.auth).section(QLatin1Char(':'), 0, 1);
    users.removeDuplicates();
    const QString saslName = saslNameOf(session_->options());
    // A SASL login with a wrong password has no session, so only a digest password can be wrong here.
    if (users.isEmpty() && !saslName.isEmpty())
        return tr("%1 is protected: its ACL does not grant read access to %2.").arg(fromUtf8(path), saslName);
    if (!saslName.isEmpty()) users.prepend(saslName);
    return users.isEmpty()
               ? tr("%1 is protected: its ACL allows only certain users to read it.").arg(fromUtf8(path))
               : tr("%1 is protected: either its ACL does not grant read access to %2, or the password is "
                    "wrong.")
                     .arg(fromUtf8(path), listed(users));
}

void NodePage::refreshHead() {
    if (shownPath_.empty()) return;
    const bool modified = edit_->modified();
    const std::optional<Obstacle> obstacle = session_ ? session_->whyNot(Need::Write) : std::nullopt;
    const bool merging = edit_->isMerging();
    const bool mayWrite = !edit_->isWriting() && !merging && !obstacle;
    const bool unlocks = !edit_->isWriting() && !merging && session_ && needsPermit(*session_);
    const bool maySave = (mayWrite || unlocks) && modified && !edit_->isDeleted();
    // A button that is disabled or hidden would pass the focus to the next button.
    const QWidget* focus = window()->focusWidget();
    if ((focus == save_ && !maySave) || (focus == stopMerging_ && !merging) ||
        (focus == recreate_ && !(mayWrite && edit_->isDeleted())))
        editor().focusValue();
    save_->setEnabled(maySave);
    save_->setVisible(!merging);
    stopMerging_->setVisible(merging);
    save_->setToolTip(obstacle && !unlocks ? obstacle->text()
                               : tr("Save the value, unless another client has changed it (Ctrl+S)"));
    const zk::jute::Stat& stat = edit_->base().stat;
    recreate_->setEnabled(mayWrite);
    deletedBar_->setVisible(edit_->isDeleted());
    const QString deletion = zk::acts::isEphemeral(stat)
                                 ? tr("The ephemeral znode %1 has been deleted. If you recreate it, it will "
                                      "belong to the console's session.")
                                 : tr("%1 has been deleted. Its value is still in the editor.");
    deleted_->setText(deletion.arg(breakableText(fromUtf8(edit_->path()))));
    showSummary();
    Q_EMIT unsavedChanged();
}

void NodePage::showSummary() {
    if (shownPath_.empty() || !edit_) return;

    const zk::jute::Stat& stat = edit_->base().stat;
    QStringList words{tr("Version %1").arg(stat.version)};
    if (edit_->isMerging()) {
        words += tr("merging\u2026");
    } else if (edit_->isWriting()) {
        words += tr("saving…");
    } else if (edit_->isDeleted()) {
        words += tr("deleted");
    } else if (edit_->outdated()) { // there is room for what matters now
        words += tr("changed on the server");
    } else {
        const qint64 ageMs = QDateTime::currentMSecsSinceEpoch() - stat.mtime;
        if (stat.mtime != 0) words += lastChangeText({stat.mtime}, ageMs);
        if (ageMs < kHourMs) nextAge_.start(int(kMinuteMs - ageMs % kMinuteMs));
    }
    summary_->setText(words.join(QStringLiteral(" \u00b7 ")));
}

// Reading a value into a file needs no lock to be lifted.
bool NodePage::mayDo(std::string_view way) const {
    if (!edit_ || shownPath_.empty()) return false;
    if (way == "discard") return edit_->modified();
    if (way != "toFile" && !lock().isEmpty()) return false;
    if (way == "collectDeletion") return path() != "/";
    // If the editor is hidden, another tab may have edits of its own.
    return way == "toFile" || way == "fromFile" || edit_->modified() || panes_->isHidden();
}

void NodePage::find() {
    tabs_->setCurrentWidget(panes_);
    editor().find();
}

void NodePage::replace() {
    tabs_->setCurrentWidget(panes_);
    editor().replace();
}

void NodePage::focusEditor() {
    if (!tabs_->isVisible()) return;

    tabs_->setCurrentWidget(panes_);
    if (loading_->isHidden())
        editor().focusValue();
    else
        loading_->holdFocusFor(editor().edit());
}

void NodePage::showMatch(const TextPattern& pattern) {
    tabs_->setCurrentWidget(panes_);
    editor().selectMatch(path(), pattern);
}

} // namespace viv
