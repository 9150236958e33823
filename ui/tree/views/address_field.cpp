#include "ui/tree/views/address_field.h"

#include "ui/bridge/text.h"
#include "ui/common/views/style.h"
#include "ui/tree/models/znode_finder.h"
#include "ui/tree/views/match_popup.h"
#include "ui/tree/views/node_tree.h"

#include <QElapsedTimer>
#include <QKeyEvent>
#include <QTreeView>

namespace viv {

static bool isTypedPath(const QString& text) {
    return text.trimmed().startsWith(u'/');
}

AddressField::AddressField(QWidget* parent) : QLineEdit(parent) {
    setObjectName(QStringLiteral("address"));
    setFont(fixedFont());
    setPlaceholderText(tr("Enter a path, or words to find a znode"));
    setAccessibleName(tr("Path of the current znode"));
    connect(this, &QLineEdit::textEdited, this, &AddressField::startQuery);
    connect(this, &QLineEdit::returnPressed, this, &AddressField::enter);

    update_.setSingleShot(true);
    connect(&update_, &QTimer::timeout, this, &AddressField::showMatches);
}

AddressField::~AddressField() {
    delete popup_;
}

void AddressField::setTree(NodeTree* tree) {
    closePopup();
    tree_ = tree;
}

void AddressField::showPath(const std::string& path) {
    closePopup();
    path_ = path;
    setText(fromUtf8(path));
}

ZnodeFinder* AddressField::finder() const {
    return tree_ && tree_->session() != nullptr ? tree_->finder() : nullptr;
}

bool AddressField::isPopupOpen() const {
    return popup_ && !popup_->isHidden();
}

void AddressField::startQuery() {
    opensMatch_ = false;
    query_ = text();
    if (finder() == nullptr || query_.trimmed().isEmpty()) return closePopup();

    if (!popup_) {
        popup_ = new MatchPopup(*this);
        connect(popup_, &MatchPopup::clicked, this, &AddressField::open);
        connect(popup_, &MatchPopup::valuesRequested, this, &AddressField::requestSearch);
        connect(popup_, &MatchPopup::listingToggled, this, [this] {
            if (finder() != nullptr) finder()->toggleListing();
        });
    }
    if (!isPopupOpen()) {
        closePopup();
        finder()->begin();
        connect(finder(), &ZnodeFinder::changed, &update_, [this] {
            if (isPopupOpen() && !update_.isActive()) update_.start();
        });
    }
    showMatches();
}

void AddressField::showMatches() {
    update_.stop();
    if (finder() == nullptr) return closePopup();

    // While names arrive, repeating the query must leave most of the time to the listing and the keyboard.
    constexpr int kPauseFactor = 4;
    QElapsedTimer clock;
    clock.start();
    const ZnodeFinder::Matches matches = finder()->find(query_);
    update_.setInterval(matches.best.empty() ? 0 : kPauseFactor * int(clock.elapsed()));
    popup_->showMatches(query_, matches, *finder(), !isTypedPath(query_));

    if (!opensMatch_ || finder()->isUpdating()) return;
    if (const std::string best = popup_->currentPath(); !best.empty()) return open(best);
    opensMatch_ = finder()->state() == ZnodeFinder::State::Listing;
}

void AddressField::closePopup() {
    opensMatch_ = false;
    update_.stop();
    if (finder() != nullptr) finder()->disconnect(&update_);
    if (popup_) popup_->hide();
}

void AddressField::focusOutEvent(QFocusEvent* event) {
    QLineEdit::focusOutEvent(event);
    closePopup();
}

// The keys of the list override the window's shortcuts, and Tab does not move the focus while there is a
// match.
bool AddressField::event(QEvent* event) {
    const bool isKey = event->type() == QEvent::KeyPress || event->type() == QEvent::ShortcutOverride;
    if (!isKey || !isPopupKey(*static_cast<QKeyEvent*>(event))) return QLineEdit::event(event);

    event->accept();
    if (event->type() == QEvent::KeyPress) handlePopupKey(*static_cast<QKeyEvent*>(event));
    return true;
}

bool AddressField::isPopupKey(const QKeyEvent& event) const {
    const Qt::KeyboardModifiers modifiers = event.modifiers() & ~Qt::KeypadModifier;
    if (event.key() == Qt::Key_Return || event.key() == Qt::Key_Enter)
        return modifiers == Qt::ControlModifier;
    if (!isPopupOpen() || modifiers != Qt::NoModifier) return false;

    switch (event.key()) {
    case Qt::Key_Tab: return popup_->hasMatches();
    case Qt::Key_Up:
    case Qt::Key_Down:
    case Qt::Key_PageUp:
    case Qt::Key_PageDown:
    case Qt::Key_Escape:
    case Qt::Key_F5: return true;
    default: return false;
    }
}

void AddressField::handlePopupKey(const QKeyEvent& event) {
    constexpr int kPageRows = 7;
    switch (event.key()) {
    case Qt::Key_Up: return step(-1);
    case Qt::Key_Down: return step(1);
    case Qt::Key_PageUp: return step(-kPageRows);
    case Qt::Key_PageDown: return step(kPageRows);
    case Qt::Key_Escape: return showPath(path_);
    case Qt::Key_F5: return Q_EMIT popup_->listingToggled();
    case Qt::Key_Tab:
        popup_->step(0);
        setText(fromUtf8(popup_->currentPath()));
        return startQuery();
    default: return requestSearch();
    }
}

// While a path is being completed, the field shows the current row, so that the user can continue from there.
void AddressField::step(int rows) {
    opensMatch_ = false;
    popup_->step(rows);
    if (isTypedPath(query_) && popup_->isChosen()) setText(fromUtf8(popup_->currentPath()));
}

void AddressField::enter() {
    if (finder() == nullptr) return;

    const QString typed = text();
    if (isPopupOpen() && popup_->isChosen()) return open(popup_->currentPath());
    if (isTypedPath(typed) || typed == fromUtf8(path_)) return enterPath(typed);

    startQuery();
    if (!isPopupOpen()) return;

    // If no known name matches, the znode may be new, or not loaded on a production connection.
    if (popup_->currentPath().empty() && finder()->state() != ZnodeFinder::State::Listing)
        finder()->toggleListing();
    opensMatch_ = true;
    showMatches();
}

// The tree asks the server, because the listed names may be outdated.
void AddressField::enterPath(const QString& typed) {
    closePopup();
    tree_->view().setFocus();

    // The request ends when the tree has found the path, or goes to another one.
    const QPointer<QObject> request = new QObject(this);
    const auto finish = [request] { delete request; };
    connect(&tree_->model(), &TreeModel::revealed, request, finish);
    connect(tree_, &NodeTree::missing, request, [this, finish, typed, tree = tree_](const QString& problem) {
        if (tree == tree_ && window()->focusWidget() == &tree->view()) offerSimilarPaths(typed, problem);
        finish();
    });

    // The open znode's name may contain characters that the field cannot reproduce.
    if (typed == fromUtf8(path_))
        tree_->goExactly(std::string(path_)); // Opening it changes path_.
    else
        tree_->go(typed);
    if (request) connect(tree_, &NodeTree::sought, request, finish);
}

void AddressField::offerSimilarPaths(const QString& typed, const QString& problem) {
    setFocus();
    setText(typed);
    startQuery();
    if (isPopupOpen()) popup_->showProblem(problem);
}

void AddressField::open(const std::string& path) {
    const std::string target = path; // Opening it changes path_.
    closePopup();
    if (finder() == nullptr) return;
    tree_->view().setFocus();
    tree_->goExactly(target);
}

void AddressField::requestSearch() {
    const QString typed = text().trimmed();
    showPath(path_);
    if (!typed.isEmpty()) Q_EMIT searchRequested(typed);
}

} // namespace viv
