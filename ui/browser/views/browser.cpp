#include "ui/browser/views/browser.h"

#include "tree/path.h"
#include "ui/bridge/session.h"
#include "ui/bridge/text.h"
#include "ui/browser/views/pending_bar.h"
#include "ui/changes/models/drafts.h"
#include "ui/changes/models/known_folders.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/changes/models/session_models.h"
#include "ui/changes/views/interruption_bar.h"
#include "ui/changes/views/undo_confirmation.h"
#include "ui/changes/views/unknown_writes_bar.h"
#include "ui/common/models/settings.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/notice_bar.h"
#include "ui/common/views/style.h"
#include "ui/connections/views/lock_button.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/transfer.h"
#include "ui/znode/views/children_page.h"
#include "ui/znode/views/node_page.h"
#include "ui/znode/views/summary_tab.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QSplitter>
#include <QTreeView>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

// Returns true if an undo could restore nothing, because each znode belonged to another session.
static bool deletesOnlyForeignEphemerals(const zk::undo::Change& change, zk::SessionId session) {
    const auto isForeign = [session](const zk::plan::Step& step) {
        if (!step.isDeletion()) return false;
        const zk::jute::Stat& stat = step.before.value().stat;
        return isEphemeral(stat) && stat.ephemeralOwner != session;
    };
    return change.steps && std::ranges::all_of(*change.steps, isForeign);
}

Browser::Browser(NoticeBar& notices, QWidget* parent)
    : QWidget(parent), notices_(notices), band_(new ElidedLabel(this)) {
    // Both are made where they are to stand: what comes to another parent is styled anew, with all that is in
    // it.
    across_ = new QSplitter(Qt::Horizontal, this);
    across_->setHandleWidth(1);
    across_->setChildrenCollapsible(false);
    tree_ = new NodeTree(across_);
    tree_->setMinimumWidth(180);
    auto* whole = makeInnerColumn(this, 0);
    band_->setObjectName(QStringLiteral("production"));
    band_->hide();
    whole->addWidget(band_);
    whole->addWidget(across_, 1);
    connect(tree_, &NodeTree::said, this, &Browser::say);
    const TreeModel* const model = &tree_->model();
    connect(tree_, &NodeTree::missing, this, [this, model](const QString& sentence) {
        say(sentence)
            ->until(tree_, &NodeTree::opened)
            ->until(model, &TreeModel::revealed)
            ->until(model, &TreeModel::marksChanged)
            ->until(QGuiApplication::clipboard(), &QClipboard::dataChanged);
    });
    connect(model, &TreeModel::unordered, this, [this, model](const QString& sentence) {
        say(sentence)->until(tree_, &NodeTree::lookChanged, [model] { return !isByStat(model->order()); });
    });
    connect(model, &TreeModel::failed, this, [this, model](const QString& sentence, const std::string& path) {
        if (model->indexOf(path).data(TreeModel::ProtectedRole).toBool()) return; // the tree asks who one is
        say(sentence)->until(model, &TreeModel::dataChanged, [=] { return model->isListed(path); });
    });
    connect(tree_, &NodeTree::done, this, [this](const QString& sentence) { Q_EMIT done(sentence, false); });
    connect(tree_, &NodeTree::movedWithoutWriting, this, [this](Session* source) {
        adoptLatestChangeOf(*source);
        Q_EMIT done(tr("Moved. The destination already had the same znodes."), false);
    });
}

NodePage& Browser::page() {
    if (page_ == nullptr) createPage();
    return *page_;
}

void Browser::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    if (page_ != nullptr) return page_->show();

    // When the last tab is closed, this browser is shown only until the start page replaces it.
    const auto showPage = [this] {
        if (isVisible()) page().show();
    };
    QMetaObject::invokeMethod(this, showPage, Qt::QueuedConnection);
}

void Browser::createPage() {
    page_ = new NodePage(across_);
    across_->setSizes({280, 780});
    across_->setStretchFactor(0, 1);
    across_->setStretchFactor(1, 1);

    const TreeModel* const model = &tree_->model();
    connect(page_, &NodePage::said, this, &Browser::say);
    connect(page_, &NodePage::done, this, [this](const QString& sentence) { Q_EMIT done(sentence, false); });
    connect(page_, &NodePage::unsavedChanged, this, &Browser::unsavedChanged);
    connect(&page_->aclPage(), &AclPage::unsavedChanged, this, &Browser::unsavedChanged);
    connect(page_, &NodePage::authenticateAsked, tree_, &NodeTree::authenticate);
    connect(page_, &NodePage::statRead, &tree_->model(), &TreeModel::takeStat);

    // The tab of the tree's current znode may have been closed.
    const auto openCurrent = [this] {
        if (const std::string path = tree_->currentPath(); !path.empty()) page_->open(path);
    };
    connect(&tree_->view(), &QTreeView::clicked, page_, openCurrent);
    connect(&tree_->view(), &QTreeView::doubleClicked, page_, &NodePage::keepTab);
    connect(tree_, &NodeTree::editorRequested, page_, openCurrent);

    connect(tree_, &NodeTree::editorRequested, page_, &NodePage::focusEditor);
    connect(tree_, &NodeTree::admitted, page_, [this] { page_->reload(); });
    connect(tree_, &NodeTree::refreshed, page_, &NodePage::reload);
    auto* summary = new SummaryTab(*page_);
    const auto isLive = [model] { return model->live() == TreeModel::Live::Visible; };
    summary->loader().setLiveCondition(isLive);
    page_->childrenPage().model().setLiveCondition(isLive);
    page_->childrenPage().attach(*tree_, *page_);
    connect(tree_, &NodeTree::opened, summary, &SummaryTab::select);
    connect(page_, &NodePage::openAsked, this, [this](const std::string& path) { tree_->goExactly(path); });
    connect(tree_, &NodeTree::opened, this, [this](const std::string& path) {
        page_->open(path);
        Q_EMIT opened(path);
    });
}

void Browser::setSession(Session* session) {
    session_ = session;
    page().setSession(session);
    page_->findChild<SummaryTab*>()->loader().setSession(session);
    tree_->setSession(session);
    if (session == nullptr) return;
    labelSession();
    chrootKnown_ = session->options().connect.chroot.empty();
    connect(session, &Session::statusChanged, this, &Browser::lookForChroot);
    connect(session, &Session::lockChanged, this, &Browser::showBand);
    connect(session, &Session::commandRefused, this, [this, session](const QString& message) {
        // The notice outlasts a lost connection, because the user may expect the command to run afterwards.
        say(message)->until(session, &Session::lockChanged);
    });
    static_cast<QVBoxLayout*>(layout())->insertWidget(1, new UnknownWritesBar(*session, this));
    followDrafts();
    Journal& journal = Journal::of(*session);
    connect(&journal, &Journal::entered, this, [this, &journal](const QString& what) {
        Q_EMIT done(what,
                    !deletesOnlyForeignEphemerals(journal.changeAt(0), journal.session().status().session));
    });
    connect(&journal, &Journal::undone, this,
            [this](const QString& sentence, const std::vector<std::string>& roots) {
                if (std::any_of(roots.begin(), roots.end(), [this](const std::string& root) {
                        return zk::tree::isAtOrBelow(page_->path(), root);
                    }))
                    page_->reload();
                refreshParents(*tree_, roots);
                Q_EMIT done(sentence, false);
            });
    connect(&journal, &Journal::previewAsked, tree_, &NodeTree::confirmUndo);
    connect(&journal, &Journal::confirmationRequested, this, [this](int id) {
        if (session_) askToUndo(*session_, id, this);
    });
    connect(&journal, &Journal::refused, this, &Browser::say);
    connect(&KnownFolders::of(*session), &KnownFolders::storageFailed, this, &Browser::say);
    // Later successes do not resolve this problem, so they must not dismiss the notice.
    connect(&journal, &Journal::storageFailed, this,
            [this](const QString& sentence) { notices_.say(sentence, session_); });
    connect(&journal, &Journal::interruptionChanged, this, &Browser::showInterruption);
    showInterruption();
    PendingChanges& pending = PendingChanges::of(*session);
    connect(&pending, &PendingChanges::refused, this, &Browser::say);
    connect(&pending, &PendingChanges::committed, this, [this](int count) {
        page_->reload();
        Q_EMIT done(tr("Committed %Ln changes.", nullptr, int(count)), false);
    });
}

void Browser::followDrafts() {
    const Drafts* const drafts = &Drafts::of(*session_);
    const PendingChanges* const pending = &PendingChanges::of(*session_);
    const auto mark = [this, pending] {
        const std::vector<std::string> paths = unsavedPaths();
        tree_->model().setDrafts({paths.begin(), paths.end()});
        page_->childrenPage().model().setDrafts({paths.begin(), paths.end()});
        if (pending->rowCount() > 0 && findChild<PendingBar*>() == nullptr)
            layout()->addWidget(new PendingBar(*this));
        Q_EMIT unsavedChanged();
    };
    connect(drafts, &Drafts::changed, this, mark);
    connect(pending, &PendingChanges::rowsInserted, this, mark);
    connect(pending, &PendingChanges::rowsRemoved, this, mark);
    connect(pending, &PendingChanges::dataChanged, this, mark);
    if (drafts->count() + pending->rowCount() > 0) mark();
    connect(drafts, &Drafts::storageFailed, this, &Browser::say);
    connect(drafts, &Drafts::recovered, this, [this](int count) {
        notices_
            .offer(
                tr("%Ln unsaved changes were recovered.", nullptr, count), tr("Show changes"),
                [this] { Q_EMIT draftsRequested(); }, session_)
            ->until(this, &Browser::unsavedChanged, [this] { return unsaved() == 0; });
    });
}

void Browser::setConnection(const Connection& connection) {
    connection_ = connection;
    production_ = connection.kind == Connection::Kind::Production;
    name_ = connection.name.isEmpty() ? connection.hosts : connection.name;
    showBand();
    judgeCare();
}

// The bar is created when it is first needed, and then follows the journal itself.
void Browser::showInterruption() {
    if (!session_ || !Journal::of(*session_).interruption() || findChild<InterruptionBar*>() != nullptr)
        return;
    auto* bar = new InterruptionBar(*session_, this);
    connect(bar, &InterruptionBar::finishRequested, this, [this] { finishInterrupted(*tree_); });
    static_cast<QVBoxLayout*>(layout())->insertWidget(layout()->indexOf(band_) + 1, bar);
}

void Browser::showBand() {
    const auto until = session_ ? session_->unlockedUntil() : std::nullopt;
    band_->setText(until ? tr("PRODUCTION \u00b7 %1 \u00b7 unlocked %2").arg(name_, untilText(*until))
                         : tr("PRODUCTION \u00b7 %1").arg(name_));
    band_->setVisible(production_);
}

// Everything below a chroot that is not there looks like an empty tree: it is said once, at the first
// connection.
void Browser::lookForChroot() {
    if (chrootKnown_ || !session_ || !session_->connected()) return;
    chrootKnown_ = true;
    session_->stat("/", this, [this](const auto& root) {
        if (!root || *root || !session_) return;
        const auto& connect = session_->options().connect;
        const QString chroot = fromUtf8(connect.chroot);
        say(chroot.contains(QLatin1Char(','))
                ? tr("The chroot %1 does not exist on this ensemble. Specify the chroot only once, after the "
                     "last host: a:2181,b:2181/chroot")
                      .arg(chroot)
                : tr("The chroot %1 does not exist on this ensemble. Connect without the chroot to see the "
                     "whole tree or to create that znode.")
                      .arg(chroot));
    });
}

void Browser::judgeCare() {
    tree_->setCareful(production_ || (settings_ != nullptr &&
                                      settings_->value(Choice::TypedName) == QLatin1String("always")));
    labelSession();
}

void Browser::labelSession() {
    if (!session_) return;
    session_->setLabel(name_, production_);
    Journal::of(*session_).setCareful(tree_->isCareful());
}

void Browser::follow(Settings& settings) {
    settings_ = &settings;
    page().follow(settings);
    const auto take = [this, &settings](Choice choice) {
        if (choice == Choice::Live)
            tree_->model().setLive(TreeModel::Live(settings.place(choice)));
        else if (choice == Choice::LargeBranch)
            tree_->model().setAnnounceAbove(settings.value(choice).toInt());
        else if (choice == Choice::TypedName)
            judgeCare();
    };
    for (const Choice each : {Choice::Live, Choice::LargeBranch, Choice::TypedName})
        take(each);
    connect(&settings, &Settings::changed, this, take);
}

// A write that is in flight has no entry yet, so the change before it would be undone instead.
bool Browser::refuseUndoWhileWriting() {
    const bool isWriting = std::ranges::any_of(ZnodeEdits::of(*session_).modified(), &ZnodeEdit::isWriting) ||
                           SessionModels::of(*session_).hasUnrecordedRun() ||
                           !Journal::of(*session_).unconfirmedWrites().empty();
    if (isWriting)
        say(tr("Nothing was undone, because your last change is still being written. Try again when it has "
               "finished."));
    return isWriting;
}

void Browser::adoptLatestChangeOf(Session& other) {
    if (&other != session_) adopted_.emplace_back(&other, Journal::of(other).lastId());
}

// Returns true if an adopted change is newer than the one in this row of the journal, which may be -1.
bool Browser::undoAdoptedChange(int ownRow) {
    const auto changeOf = [](const auto& entry) { return RecordedChange{entry.first, entry.second}.find(); };
    std::erase_if(adopted_, [&](const auto& entry) {
        return changeOf(entry) == nullptr || changeOf(entry)->stage != zk::undo::Change::Stage::Done;
    });
    if (adopted_.empty()) return false;

    // The names of changes start with their times.
    const auto [other, id] = adopted_.back();
    if (ownRow >= 0 && Journal::of(*session_).changeAt(ownRow).name > changeOf(adopted_.back())->name)
        return false;

    Journal& journal = Journal::of(*other);
    if (const QString why = journal.whyNot(journal.rowOf(id)); !why.isEmpty())
        say(other->describe(why));
    else
        journal.undoAfterAsking(journal.rowOf(id));
    return true;
}

void Browser::undo() {
    if (!session_ || page_->undoVisibleEdit() || refuseUndoWhileWriting()) return;

    Journal& journal = Journal::of(*session_);
    const int row = journal.newest();
    if (undoAdoptedChange(row)) return;

    if (row >= 0 && page_->showsResultOf(journal.changeAt(row)))
        journal.undo(row);
    else
        journal.undoAfterAsking(row);
}

void Browser::undoLatestChange() {
    if (!session_ || refuseUndoWhileWriting()) return;

    Journal& journal = Journal::of(*session_);
    journal.undo(journal.newest());
}

Notice* Browser::say(const QString& sentence) {
    Notice* notice = notices_.say(sentence, session_)->until(this, &Browser::done);
    if (!session_) return notice;
    if (session_->readOnly()) notice->until(session_.data(), &Session::lockChanged);

    // A later write may have succeeded although its response was lost, so done() has not been emitted yet.
    notice->until(session_.data(), &Session::unknownWritesChanged,
                  [session = session_.data()] { return !session->unknownWrites().empty(); });
    return notice->until(session_.data(), &Session::identified);
}

std::vector<std::string> Browser::unsavedPaths() const {
    if (!session_) return {};
    std::set<std::string> paths = Drafts::of(*session_).paths();
    const PendingChanges& pending = PendingChanges::of(*session_);
    for (int row = 0; row < pending.rowCount(); ++row)
        paths.insert(pending.pathAt(row));
    return {paths.begin(), paths.end()};
}

int Browser::unsaved() const {
    return session_ ? page_->unsaved() + PendingChanges::of(*session_).rowCount() : 0;
}

} // namespace viv
