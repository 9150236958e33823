#include "ui/tree/views/node_tree.h"

#include "client/typed_input.h"
#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/keeps_focus.h"
#include "ui/common/views/plain_text.h"
#include "ui/common/views/scroll_anchor.h"
#include "ui/common/views/style.h"
#include "ui/tree/models/znode_finder.h"
#include "ui/tree/views/tree_bar.h"
#include "ui/tree/views/tree_view.h"
#include "ui/tree/views/tree_width.h"
#include "ui/tree/views/sticky_parent_row.h"

#include <QAction>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QLocale>
#include <QScopedValueRollback>
#include <QStackedLayout>
#include <QTimer>
#include <QToolButton>
#include <QUuid>

namespace viv {

namespace {
constexpr std::size_t kVisitedAtMost = 200;
} // namespace

NodeTree::NodeTree(QWidget* parent)
    : QWidget(parent), model_(new TreeModel(this)), view_(new TreeView(this)), bar_(new TreeBar(this)) {
    setObjectName(QStringLiteral("panel"));
    setAttribute(Qt::WA_StyledBackground);
    view_->setAccessibleName(tr("Znodes"));
    // If the current row is removed, the view moves to a neighbour. This connection must precede the view's.
    connect(model_, &TreeModel::rowsAboutToBeRemoved, this, [this] { movingCursor_ = true; });
    view_->setModel(model_);
    anchorCurrentRow(*view_);
    connect(model_, &TreeModel::rowsRemoved, this, [this](const QModelIndex& branch) {
        movingCursor_ = false;
        if (!view_->currentIndex().isValid() && !openPath_.empty()) moveCursor(branch);
    });
    empty_ = new QLabel(this);
    empty_->setWordWrap(true);
    empty_->setAlignment(Qt::AlignCenter);
    empty_->setMargin(24);
    makeQuiet(*empty_);
    auto* body = new QWidget(this);
    stack_ = new QStackedLayout(body);
    stack_->addWidget(empty_);
    stack_->addWidget(view_);
    auto* column = makeInnerColumn(this, 0);
    column->addWidget(makeHead());
    column->addWidget(makeFilter());
    column->addWidget(bar_);
    column->addWidget(body, 1);
    new StickyParentRow(*view_, *model_);
    addCommands();
    connectModel();
    connectChoosing();
    connectMoves();
    widenForLongNames(*this, *view_);
    setEmptyText(tr("Znodes appear here. Connect to a ZooKeeper server, or start a lab."));
    setSession(nullptr);
}

void NodeTree::connectModel() {
    connect(view_, &QTreeView::expanded, this,
            [this](const QModelIndex& index) { model_->setExpanded(index, true); });
    connect(view_, &QTreeView::collapsed, this,
            [this](const QModelIndex& index) { model_->setExpanded(index, false); });
    connect(view_, &TreeView::identityAsked, this, &NodeTree::authenticate);
    connect(view_, &TreeView::sightChanged, model_, &TreeModel::setSight);
    connect(view_->selectionModel(), &QItemSelectionModel::currentChanged, this, &NodeTree::onCurrent);
    connect(model_, &TreeModel::branchesChanged, view_->viewport(), qOverload<>(&QWidget::update));
    connect(model_, &TreeModel::announced, this, &NodeTree::onAnnounced);
    connect(model_, &TreeModel::loading, this, &NodeTree::onLoading);
    connect(model_, &TreeModel::denied, this, &NodeTree::onDenied);
    connect(model_, &TreeModel::rearranged, this, &NodeTree::onRearranged);
    connect(model_, &TreeModel::marksChanged, this, [this] {
        marks_->setText(tr("%1 marked").arg(countText(model_->marked())));
        marks_->setVisible(model_->marked() > 0);
        title_->setVisible(model_->marked() == 0);
        enable();
        view_->viewport()->update();
    });
    connect(model_, &TreeModel::unreachable, this, &NodeTree::onUnreachable);
    connect(model_, &TreeModel::revealStarted, this, [this](const std::string& path) {
        // Without a current row, the view would open the root when it gets the focus.
        if (!view_->currentIndex().isValid()) moveCursor(model_->index(0, 0));
        if (model_->marked() > 0) model_->clearMarks(); // Commands must apply to the znode that is opened.
        open(path);
    });
    connect(model_, &TreeModel::revealed, this, [this](const QModelIndex& index) {
        for (QModelIndex above = index.parent(); above.isValid(); above = above.parent())
            view_->expand(above);
        moveCursor(index);
        view_->scrollTo(index);

        // The model removes a filter that hides the znode.
        if (!filter_->text().isEmpty() && model_->filterOf(filtered_).empty()) {
            filter_->clear();
            filterRow_->hide();
        }
    });
    connect(model_, &QAbstractItemModel::rowsInserted, this, [this] {
        if (currentPath().empty()) moveCursor(model_->indexOf(openPath_));
    });
    // Enter does not open the current row here. That row is not highlighted, and after a deletion it may be
    // the parent, which the next Del would delete.
    connect(view_, &QTreeView::pressed, this, [this] {
        createdLeaf_.clear();
        if (currentPath().empty()) onCurrent();
    });
    connect(view_, &TreeView::enterPressed, this, [this] {
        if (!currentPath().empty()) Q_EMIT editorRequested();
    });
}

QWidget* NodeTree::makeHead() {
    auto* head = new QWidget(this);
    title_ = new ElidedLabel(tr("ZNODES"), head);
    title_->setObjectName(QStringLiteral("treeTitle"));
    title_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    makeCaption(*title_);
    marks_ = new ElidedLabel(head);
    marks_->setObjectName(QStringLiteral("marks"));
    makeQuiet(*marks_);
    marks_->hide();
    auto* row = new QHBoxLayout(head);
    row->setContentsMargins(12, 8, 8, 4);
    row->setSpacing(0);
    row->addWidget(title_, 1);
    row->addWidget(marks_);
    const auto button = [&](const QString& name, const QString& text, auto slot) {
        auto* made = makeIconButton(name, text, head);
        connect(made, &QToolButton::clicked, this, slot);
        row->addWidget(made);
        return made;
    };
    button(QStringLiteral("filter"), tr("Filter children by name (Ctrl+J)"), &NodeTree::filter);
    create_ = button(QStringLiteral("add"), tr("Create a znode here (Ctrl+N)"), &NodeTree::create);
    remove_ =
        button(QStringLiteral("trash"), tr("Delete the selected znodes (Del)"), &NodeTree::removeAtFocus);
    refresh_ = button(QStringLiteral("refresh"), tr("Refresh this subtree (F5)"), &NodeTree::refresh);
    button(QStringLiteral("collapse-all"), tr("Collapse all"), &NodeTree::collapseAll);
    return head;
}

QWidget* NodeTree::makeFilter() {
    filterRow_ = new QWidget(this);
    filter_ = new QLineEdit(filterRow_);
    filter_->setObjectName(QStringLiteral("filter"));
    filter_->setClearButtonEnabled(true);
    filter_->installEventFilter(this);
    matches_ = new QLabel(filterRow_);
    matches_->setObjectName(QStringLiteral("matches"));
    makeQuiet(*matches_);
    connect(filter_, &QLineEdit::textChanged, this, [this](const QString& text) {
        filters_ = filtered_.isValid();
        model_->setFilter(filtered_, text.toStdString());
    });
    auto* row = new QHBoxLayout(filterRow_);
    row->setContentsMargins(8, 0, 8, 4);
    row->addWidget(filter_, 1);
    row->addWidget(matches_);
    filterRow_->hide();
    return filterRow_;
}

void NodeTree::setSession(Session* session) {
    if (session_) session_->disconnect(this);
    session_ = session;
    openPath_.clear();
    visited_.clear();
    bar_->end();
    filterRow_->hide();
    key_ = QUuid::createUuid().toString();
    stopExpansion();
    model_->setSession(session);
    delete std::exchange(finder_, session != nullptr ? new ZnodeFinder(*session, *model_, this) : nullptr);
    stack_->setCurrentWidget(empty_);
    if (session != nullptr) {
        setEmptyText(tr("Connecting\u2026"));
        connect(session, &Session::statusChanged, this, &NodeTree::onStatus);
        connect(session, &Session::lockChanged, this, &NodeTree::enable);
        connect(session, &Session::renewed, this, &NodeTree::stopExpansion);
        connect(session, &QObject::destroyed, this, &NodeTree::stopExpansion);
        view_->expand(model_->index(0, 0));
        onStatus(); // it may be connected already
    }
    enable();
}

// Until the first connection there is no tree to show; after it, what was read stays in sight while it is
// made again.
void NodeTree::onStatus() {
    using zk::client::SessionState;
    if (stack_->currentWidget() == view_) return;
    const auto& status = session_->status();
    if (status.state == SessionState::Connected) {
        stack_->setCurrentWidget(view_);
        offerFocus(*view_);
    } else if (status.state == SessionState::AuthFailed)
        setEmptyText(tr("The znodes cannot be shown because authentication failed."));
    else if (status.loginStalled)
        setEmptyText(tr("Logging in\u2026"));
    else if (!session_->absence().sentence.isEmpty())
        setEmptyText(session_->absence().sentence);
    else if (!status.lastError.empty())
        setEmptyText(tr("There is no connection yet. The message above shows the cause. The console keeps "
                        "trying to connect."));
    else
        setEmptyText(tr("Connecting\u2026"));
}

QTreeView& NodeTree::view() {
    return *view_;
}

void NodeTree::setEmptyText(const QString& sentence) {
    constexpr int kLongWord = 16; // The tree can be narrow.
    empty_->setText(breakableText(sentence, kLongWord));
}

std::string NodeTree::currentPath() const {
    return model_->pathOf(view_->currentIndex()) == openPath_ ? openPath_ : std::string();
}

void NodeTree::enable() {
    const bool current = session_ && view_->currentIndex().isValid();
    const bool writable = current && !session_->readOnly();
    view_->setCurrentIsOpen(!currentPath().empty());
    create_->setEnabled(writable && !currentPath().empty());
    remove_->setEnabled(current && (model_->marked() > 0 || mayGo(currentPath())));
    refresh_->setEnabled(current);
}

// Makes a row current without opening its znode. An invalid row is ignored.
void NodeTree::moveCursor(const QModelIndex& row) {
    const QScopedValueRollback moving(movingCursor_, true);
    if (row.isValid()) view_->setCurrentIndex(row);
}

// Opens the znode of a valid row, and keeps the marks.
void NodeTree::openRow(const QModelIndex& row) {
    moveCursor(row);
    view_->scrollTo(row);
    onCurrent();
}

void NodeTree::onCurrent() {
    if (movingCursor_ || !view_->currentIndex().isValid()) return enable();
    model_->cancelReveal();
    open(model_->pathOf(view_->currentIndex()));
}

void NodeTree::open(const std::string& path) {
    openPath_ = path;
    pathWithoutSpaces_.clear();
    createdLeaf_.clear();
    enable();
    if (visited_.empty() || visited_[at_] != path) {
        if (!visited_.empty()) visited_.resize(at_ + 1); // from here one goes another way
        if (visited_.size() >= kVisitedAtMost) visited_.erase(visited_.begin());
        visited_.push_back(path);
        at_ = visited_.size() - 1;
    }
    Q_EMIT opened(path);
}

// An arrangement may have taken the current row away, and may bring it back, as it does branches that were
// open.
void NodeTree::onRearranged(const QModelIndex& branch) {
    for (const QModelIndex& index : model_->expandedBelow(branch))
        view_->expand(index);
    const QModelIndex open = model_->indexOf(openPath_);
    const QModelIndex now = open.isValid() ? open : branch;
    if (view_->currentIndex() != now && (open.isValid() || !view_->currentIndex().isValid())) {
        // What is open beside the tree stays open: nothing else was chosen.
        const QSignalBlocker quiet(view_->selectionModel());
        view_->selectionModel()->setCurrentIndex(now, QItemSelectionModel::ClearAndSelect);
        view_->viewport()->update();
    }
    enable();
    if (branch != filtered_) return;
    showMatches();
    // What is open stays in sight where the filter shows it; otherwise the first match is.
    if (!std::exchange(filters_, false)) return;
    const QModelIndex first = model_->index(0, 0, filtered_);
    view_->scrollTo(open.isValid() || !first.isValid() ? now : first);
}

// Where one is and has been.

void NodeTree::go(const QString& path) {
    const std::string raw = zk::client::withoutTrailingSlash(path.toStdString());
    const std::string trimmed = zk::client::withoutTrailingSlash(path.trimmed().toStdString());
    if (model_->indexOf(raw).isValid()) return goExactly(raw);
    if (raw == trimmed || zk::tree::pathFault(raw)) return goExactly(belowChroot(trimmed));

    // A final space is usually pasted by accident, but it can also be part of the name.
    goExactly(belowChroot(raw));
    if (currentPath().empty()) pathWithoutSpaces_ = belowChroot(trimmed);
}

void NodeTree::onUnreachable(const QString& message) {
    if (pathWithoutSpaces_.empty()) return Q_EMIT missing(message);

    // Back must not lead to the path that does not exist.
    visited_.resize(at_);
    at_ = visited_.empty() ? 0 : visited_.size() - 1;
    goExactly(std::string(pathWithoutSpaces_));
}

// A whole path, as it is copied, leads to its znode, unless there is the chroot's name once more below it.
std::string NodeTree::belowChroot(const std::string& path) const {
    const std::string chroot = session_ ? session_->options().connect.chroot : std::string();
    const bool whole = !chroot.empty() && zk::tree::isAtOrBelow(path, chroot);
    if (!whole || model_->indexOf(path.substr(0, path.find('/', 1))).isValid()) return path;
    return path == chroot ? "/" : path.substr(chroot.size());
}

void NodeTree::goExactly(const std::string& path) {
    if (const zk::Sentence fault = zk::tree::pathFault(path); !fault.empty())
        return Q_EMIT missing(tr("“%1” is not a valid path: %2").arg(fromUtf8(path), fromCore(fault)));
    Q_EMIT sought();
    model_->reveal(path);
}

bool NodeTree::canStep(int by) const {
    return by < 0 ? at_ > 0 : at_ + 1 < visited_.size();
}

void NodeTree::step(int by) {
    if (!canStep(by)) return;
    at_ = by < 0 ? at_ - 1 : at_ + 1;
    goExactly(visited_[at_]);
}

// The filter.

void NodeTree::filter() {
    const QModelIndex current = view_->currentIndex();
    if (!current.isValid()) return;

    // A leaf has no children to filter, so the filter applies to its siblings.
    const bool isParent = model_->hasChildren(current) || model_->childrenOf(current) > 0;
    const QModelIndex branch = isParent || !current.parent().isValid() ? current : current.parent();
    model_->fetchMore(branch);
    view_->expand(branch);
    if (filterRow_->isVisible() && filtered_ == branch) return filter_->setFocus(Qt::ShortcutFocusReason);
    filtered_ = QPersistentModelIndex();
    const QString about = tr("Filter the children of %1").arg(fromUtf8(model_->pathOf(branch)));
    filter_->setPlaceholderText(about);
    filter_->setAccessibleName(about);
    filter_->setText(fromUtf8(model_->filterOf(branch)));
    filtered_ = branch;
    filterRow_->show();
    filter_->setFocus(Qt::ShortcutFocusReason);
    filter_->selectAll();
}

void NodeTree::endFilter() {
    filter_->clear();
    filterRow_->hide();
    view_->setFocus();
    view_->scrollTo(view_->currentIndex());
}

void NodeTree::showMatches() {
    const int shown = filtered_.data(TreeModel::FilteredRole).toInt();
    const bool filters = filtered_.isValid() && !filter_->text().isEmpty() && shown >= 0;
    matches_->setText(filters ? tr("%1 of %2")
                                    .arg(countText(std::size_t(shown)),
                                         countText(std::size_t(model_->childrenOf(filtered_))))
                              : QString());
}

bool NodeTree::eventFilter(QObject* watched, QEvent* event) {
    if (watched != filter_ || event->type() != QEvent::KeyPress) return QWidget::eventFilter(watched, event);
    switch (static_cast<QKeyEvent*>(event)->key()) {
    case Qt::Key_Escape: endFilter(); return true;
    case Qt::Key_Down:
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (const QModelIndex first = model_->index(0, 0, filtered_); first.isValid()) openRow(first);
        view_->setFocus();
        return true;
    default: return false;
    }
}

// Large branches, and those that an ACL protects.

void NodeTree::onAnnounced(const std::string& path, int names, qint64 bytes) {
    const QString sentence = tr("%1 has %Ln children. Listing them downloads about %2.", nullptr, names)
                                 .arg(fromUtf8(path), sizeText(bytes));
    bar_->ask(
        path, sentence, tr("&Load %Ln names", nullptr, names), [this, path] { model_->loadAnnounced(path); },
        tr("Not now"),
        [this, path] {
            model_->cancelLoad(path);
            view_->collapse(model_->indexOf(path));
        });
}

void NodeTree::onLoading(const std::string& path, const QString& state) {
    if (state.isEmpty()) return bar_->end(path);
    bar_->tell(path, tr("Loading the children of %1: %2").arg(fromUtf8(path), state), [this, path] {
        model_->cancelLoad(path);
        view_->collapse(model_->indexOf(path));
    });
}

void NodeTree::onDenied(const std::string& path) {
    view_->collapse(model_->indexOf(path));
    connect(
        session_, &Session::identified, bar_, [this, path] { bar_->end(path); }, Qt::SingleShotConnection);
    bar_->ask(path,
              tr("%1 is protected: its ACL does not allow this connection to list its children.")
                  .arg(fromUtf8(path)),
              tr("&Authenticate\u2026"),
              [this, path] {
                  model_->reveal(path);
                  authenticate();
              },
              tr("Not now"), {});
}

} // namespace viv
