#include "ui/tree/views/match_popup.h"

#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/common/models/name_display.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"

#include <QApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QListWidget>
#include <QMouseEvent>
#include <QPainter>
#include <QPushButton>
#include <QStyledItemDelegate>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace viv {
namespace {

constexpr int kMatchHeight = 46, kVisibleMatches = 8, kNarrowestPopup = 560;

// The display role has the name.
enum MatchRole { MatchPathRole = Qt::UserRole, MatchParentRole, MatchChildrenRole, MatchWordsRole };

// Paints the name above the path of its parent, and highlights the words in both.
class MatchDelegate : public QStyledItemDelegate {
  public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override {
        return {120, zoomed(kMatchHeight)};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& row) const override {
        const Theme& theme = themeOf(option.palette);
        paintRowBackground(*painter, option);
        painter->save();

        QRect room = option.rect.adjusted(12, 4, -12, -4);
        const QString children = row.data(MatchChildrenRole).toString();
        painter->setPen(theme.quiet);
        painter->drawText(room, Qt::AlignVCenter | Qt::AlignRight, children);
        room.setRight(room.right() - option.fontMetrics.horizontalAdvance(children) - 12);
        room.setHeight(room.height() / 2);

        const QStringList words = row.data(MatchWordsRole).toStringList();
        painter->setFont(scaled(fixedFont(), 0.9));
        paintLine(*painter, room.translated(0, room.height()), row.data(MatchParentRole).toString(), words,
                  theme);
        painter->setFont(fixedFont());
        painter->setPen(theme.text);
        paintLine(*painter, room, row.data().toString(), words, theme);
        painter->restore();
    }

  private:
    static void paintLine(QPainter& painter, const QRect& room, const QString& whole,
                          const QStringList& words, const Theme& theme) {
        const QFontMetrics metrics = painter.fontMetrics();
        QString text = metrics.elidedText(whole, Qt::ElideMiddle, room.width());
        for (const QString& word : words)
            if (const qsizetype at = whole.lastIndexOf(word, -1, Qt::CaseInsensitive); at >= 0)
                text = keepingMatch(text, whole, whole.mid(at, word.size()), metrics, room.width());

        for (const QString& word : words)
            if (const qsizetype at = text.lastIndexOf(word, -1, Qt::CaseInsensitive); at >= 0)
                paintHighlight(painter, room, text.left(at), text.mid(at, word.size()), theme);
        painter.drawText(room, Qt::AlignVCenter | Qt::AlignLeft, text);
    }
};

QListWidgetItem* makeMatchItem(const zk::queries::NameIndex::Match& match, const QStringList& words) {
    const bool isRoot = match.path == "/";
    auto* item = new QListWidgetItem(
        displayedName(isRoot ? std::string_view(match.path) : zk::tree::nameOf(match.path)));
    item->setData(Qt::AccessibleTextRole, displayedName(match.path));
    item->setData(MatchPathRole, fromUtf8(match.path));
    item->setData(MatchWordsRole, words);
    if (!isRoot) item->setData(MatchParentRole, displayedName(zk::tree::parentOf(match.path)));
    if (const int children = int(match.children.value_or(0)); children > 0)
        item->setData(MatchChildrenRole, MatchPopup::tr("%Ln children", nullptr, children));
    return item;
}

QString listingButtonText(ZnodeFinder::State state) {
    if (state == ZnodeFinder::State::Unlisted) return MatchPopup::tr("List all names (F5)");
    return state == ZnodeFinder::State::Listing ? MatchPopup::tr("Stop listing (F5)")
                                                : MatchPopup::tr("List again (F5)");
}

} // namespace

MatchPopup::MatchPopup(QWidget& field)
    : QFrame(field.window()), field_(field), problem_(new QLabel(this)), list_(new QListWidget(this)),
      separator_(new QFrame(this)), status_(new QLabel(this)) {
    setObjectName(QStringLiteral("matchPopup"));
    hide();

    problem_->setObjectName(QStringLiteral("matchProblem"));
    problem_->setTextFormat(Qt::PlainText);
    problem_->setWordWrap(true);
    problem_->setContentsMargins(12, 6, 12, 6);

    list_->setAccessibleName(tr("Matching znodes"));
    list_->setFrameShape(QFrame::NoFrame);
    list_->setFocusPolicy(Qt::NoFocus);
    list_->setFocusProxy(&field);
    list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list_->setUniformItemSizes(true);
    list_->setMouseTracking(true);
    list_->setItemDelegate(new MatchDelegate(list_));
    connect(list_, &QListWidget::itemClicked, this, [this] { Q_EMIT clicked(currentPath()); });

    separator_->setObjectName(QStringLiteral("hairline")); // For the style sheet.
    separator_->setFixedHeight(1);

    status_->setObjectName(QStringLiteral("matchStatus"));
    status_->setWordWrap(true);
    status_->setContentsMargins(12, 0, 12, 4);
    makeQuiet(*status_);

    auto* buttons = new QHBoxLayout;
    auto* column = makeInnerColumn(this, 2);
    column->setContentsMargins(6, 6, 6, 6);
    column->addWidget(problem_);
    column->addWidget(list_);
    column->addWidget(separator_);
    column->addLayout(buttons);
    column->addWidget(status_);

    buttons->setContentsMargins(5, 0, 5, 0);
    QPushButton* const values =
        appendButton(*buttons, tr("Search the values too (Ctrl+Enter)"), "searchValues");
    buttons->addStretch();
    listing_ = appendButton(*buttons, {}, "listNames");
    for (QPushButton* button : {values, listing_}) {
        makeLink(*button);
        button->setFocusPolicy(Qt::NoFocus);
    }
    values->setShortcut(Qt::CTRL |
                        Qt::Key_Return); // The field handles the keys. Screen readers announce them.
    connect(values, &QPushButton::clicked, this, &MatchPopup::valuesRequested);
    connect(listing_, &QPushButton::clicked, this, &MatchPopup::listingToggled);
}

void MatchPopup::showMatches(const QString& text, const ZnodeFinder::Matches& matches,
                             const ZnodeFinder& finder, bool proposesBest) {
    const bool isNewQuery = std::exchange(text_, text) != text || isHidden();
    if (isNewQuery) {
        isChosen_ = false;
        problem_->hide();
    }
    if (std::exchange(matches_, matches.best) != matches.best || isNewQuery) fillList(proposesBest);

    status_->setText(finder.describe(matches));
    listing_->setText(listingButtonText(finder.state()));
    listing_->setShortcut(Qt::Key_F5); // setText() has removed it.
    field_.setAccessibleDescription(status_->text());
    place();
    show();
    raise();
}

void MatchPopup::showProblem(const QString& problem) {
    problem_->setText(problem);
    problem_->show();
    place();
}

void MatchPopup::fillList(bool proposesBest) {
    const std::string chosen = isChosen_ ? currentPath() : std::string();
    QStringList words;
    for (const std::string& word : zk::queries::NameIndex::wordsOf(text_.toStdString()))
        words += fromUtf8(word);

    list_->clear();
    for (const zk::queries::NameIndex::Match& match : matches_)
        list_->addItem(makeMatchItem(match, words));

    const auto kept = std::ranges::find(matches_, chosen, &zk::queries::NameIndex::Match::path);
    isChosen_ = kept != matches_.end();
    if (isChosen_ || proposesBest) list_->setCurrentRow(isChosen_ ? int(kept - matches_.begin()) : 0);
}

void MatchPopup::place() {
    const QWidget& window = *parentWidget();
    const QPoint corner = field_.mapTo(&window, QPoint(0, field_.height() + 4));
    const int width = std::min(std::max(field_.width(), zoomed(kNarrowestPopup)), window.width());

    // Two rows' height is left for the buttons and the status, and one more for a problem.
    const int reserved = problem_->isHidden() ? 2 : 3;
    const int fitting = std::max(1, (window.height() - corner.y()) / zoomed(kMatchHeight) - reserved);
    list_->setFixedHeight(std::min({list_->count(), kVisibleMatches, fitting}) * zoomed(kMatchHeight));
    list_->setVisible(list_->count() > 0);
    separator_->setVisible(list_->count() > 0);

    ensurePolished();
    layout()->invalidate();
    setGeometry(std::min(corner.x(), window.width() - width), corner.y(), width,
                layout()->totalHeightForWidth(width));
}

void MatchPopup::step(int rows) {
    if (list_->count() == 0) return;
    const int current = list_->currentRow();
    list_->setCurrentRow(current < 0 ? 0 : std::clamp(current + rows, 0, list_->count() - 1));
    isChosen_ = true;
    field_.setAccessibleDescription(list_->currentItem()->data(Qt::AccessibleTextRole).toString());
}

std::string MatchPopup::currentPath() const {
    return list_->currentIndex().data(MatchPathRole).toString().toStdString();
}

// A click on a widget that takes no focus must close the popup too.
bool MatchPopup::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize && watched == &field_) place();
    if (event->type() != QEvent::MouseButtonPress || !watched->isWidgetType()) return false;

    const QPoint point = static_cast<QMouseEvent*>(event)->globalPosition().toPoint();
    if (watched != &field_ && !rect().contains(mapFromGlobal(point))) hide();
    return false;
}

void MatchPopup::showEvent(QShowEvent* event) {
    QFrame::showEvent(event);
    qApp->installEventFilter(this);
}

void MatchPopup::hideEvent(QHideEvent* event) {
    QFrame::hideEvent(event);
    qApp->removeEventFilter(this);
    field_.setAccessibleDescription({});
}

} // namespace viv
