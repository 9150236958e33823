#include "ui/lessons/views/lesson_gallery.h"

#include "ui/common/views/elided_label.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/style.h"
#include "ui/lessons/views/lesson_text.h"

#include <QAbstractButton>
#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPainter>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QStringList>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

namespace {

constexpr QSize kLargestGallery(1160, 760), kGalleryInset(48, 32);
constexpr int kMaxCardColumns = 3, kCardBadge = 28, kCardPadding = 12;
constexpr int kNarrowestCard = 19; // In line heights, so that a larger font gets fewer columns.

} // namespace

// A button with the number, the title and the description of a lesson.
class LessonGallery::Card : public QAbstractButton {
  public:
    Card(const zk::lesson::Lesson& lesson, std::size_t index, bool isCurrent, QWidget* parent)
        : Card(new QLabel(textOf(lesson.title)), new QLabel(textOf(lesson.about)), QString::number(index + 1),
               isCurrent, parent) {
        searched_ += u'\n' + textOf(lesson.group);
        for (const zk::lesson::Step& step : lesson.steps)
            content_ += textOf(step.title) + u'\n' + textOf(step.text) + u'\n';
        content_.remove(QChar(0x2060));
    }
    // Shows the name and the directory of a lesson file. The file is not read.
    Card(const QFileInfo& file, QWidget* parent)
        : Card(new ElidedLabel(file.fileName()), new ElidedLabel(QDir::toNativeSeparators(file.path())), {},
               false, parent) {}
    // The card takes ownership of the labels. If `number` is empty, it shows an icon instead.
    Card(QLabel* title, QLabel* about, QString number, bool isCurrent, QWidget* parent)
        : QAbstractButton(parent), number_(std::move(number)), isCurrent_(isCurrent) {
        setObjectName(QStringLiteral("lesson")); // Marks the texts as lesson content.
        setAttribute(Qt::WA_Hover);
        setCursor(Qt::PointingHandCursor);
        setFocusPolicy(Qt::ClickFocus);
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);

        title->setFont(inBold(scaled(title->font(), 1)));
        makeQuiet(*about);
        auto* column = new QVBoxLayout(this);
        column->setContentsMargins(kCardBadge + 2 * kCardPadding, kCardPadding, kCardPadding, kCardPadding);
        column->setSpacing(2);
        for (QLabel* each : {title, about}) {
            each->setWordWrap(!number_.isEmpty());
            column->addWidget(each);
        }

        QString name =
            number_.isEmpty() ? title->text() : LessonGallery::tr("%1. %2").arg(number_, title->text());
        if (isCurrent) {
            auto* mark = new QLabel(LessonGallery::tr("Current lesson"), this);
            makeCaption(*mark);
            column->addWidget(mark);
            name = LessonGallery::tr("%1 (current lesson)").arg(name);
        }
        column->addStretch(1);

        setAccessibleName(name);
        setAccessibleDescription(about->text());
        searched_ = title->text() + u'\n' + about->text();
        searched_.remove(QChar(0x2060)); // The word joiner that textOf() puts into paths.
    }

    void markAsDone() {
        isDone_ = true;
        setAccessibleName(LessonGallery::tr("%1 (finished)").arg(accessibleName()));
    }

    // Returns true if each word occurs in the card's texts or in the lesson's steps. A number matches only
    // the lesson's number.
    bool matches(const QStringList& words) const {
        return std::ranges::all_of(words, [this](const QString& word) {
            if (word.toInt() > 0) return word == number_;
            return searched_.contains(word, Qt::CaseInsensitive) ||
                   content_.contains(word, Qt::CaseInsensitive);
        });
    }

  protected:
    void paintEvent(QPaintEvent*) override {
        const Theme& theme = themeOf(*this);
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);

        const bool isMarked = hasFocus() || isCurrent_ || underMouse();
        const double border = hasFocus() ? 2 : 1;
        painter.setPen(QPen(isMarked ? theme.accent : theme.line, border));
        if (isCurrent_)
            painter.setBrush(theme.selection);
        else
            painter.setBrush(underMouse() ? theme.hover : theme.ground);
        const double inset = border / 2;
        painter.drawRoundedRect(QRectF(rect()).adjusted(inset, inset, -inset, -inset), 6, 6);

        const QRectF badge(kCardPadding, kCardPadding, kCardBadge, kCardBadge);
        painter.setPen(Qt::NoPen);
        painter.setBrush(isCurrent_ ? theme.accent : theme.selection);
        painter.drawEllipse(badge);

        painter.setFont(inBold(font()));
        painter.setPen(isCurrent_ ? theme.onAccent : theme.text);
        painter.drawText(badge, Qt::AlignCenter, number_);
        if (number_.isEmpty())
            viv::icon(QStringLiteral("folder")).paint(&painter, badge.toRect().adjusted(6, 6, -6, -6));

        if (!isDone_) return;
        painter.setPen(QPen(theme.leading, 2.5, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
        painter.drawPolyline(
            QPolygonF({{-6, 0}, {-2, 4}, {6, -5}}).translated(badge.center() + QPointF(0, kCardBadge)));
    }

  private:
    const QString number_;
    const bool isCurrent_;
    bool isDone_ = false;
    QString searched_, content_;
};

LessonGallery::LessonGallery(const std::vector<zk::lesson::Lesson>& lessons,
                             std::optional<std::size_t> current, const std::set<std::size_t>& done,
                             const QStringList& files, QWidget& parent)
    : QDialog(&parent), filter_(new QLineEdit(this)), scroll_(new QScrollArea(this)), sheet_(new QWidget),
      grid_(new QGridLayout), empty_(new QLabel(sheet_)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Lessons"));

    empty_->setAlignment(Qt::AlignCenter);
    empty_->setWordWrap(true);
    empty_->setMargin(32);
    makeQuiet(*empty_);

    grid_->setSpacing(8);
    auto* content = new QVBoxLayout(sheet_);
    content->setContentsMargins(0, 0, 8, 0);
    content->addLayout(grid_);
    content->addWidget(empty_);
    content->addStretch(1);

    scroll_->setWidget(sheet_);
    makeSeamless(*scroll_);
    scroll_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll_->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn); // The cards keep their width when filtered.

    QVBoxLayout* column = makeDialogColumn(*this);
    column->addLayout(makeHeader());
    column->addWidget(scroll_, 1);
    addFileCards(files);
    addCards(lessons, current, done);
    column->addLayout(makeButtons());

    resize((parent.window()->size() - kGalleryInset).boundedTo(kLargestGallery));
    filter_->setFocus();
}

void LessonGallery::showEndOfCourse(const QString& nextGroup) {
    title_->setText(tr("You have finished the course. Try an exercise next."));
    filter_->setText(nextGroup);
}

QLayout* LessonGallery::makeHeader() {
    title_ = new QLabel(tr("Choose a lesson"), this);
    title_->setFont(inBold(scaled(title_->font(), 1.4)));

    filter_->setAccessibleName(tr("Filter the lessons"));
    filter_->setPlaceholderText(tr("Filter by topic or number"));
    filter_->setClearButtonEnabled(true);
    filter_->setMaxLength(100);
    filter_->addAction(icon(QStringLiteral("search")), QLineEdit::LeadingPosition);
    filter_->installEventFilter(this);
    connect(filter_, &QLineEdit::textChanged, this, [this] {
        cursor_ = nullptr;
        arrange();
        scroll_->verticalScrollBar()->setValue(0);
    });

    auto* row = new QHBoxLayout;
    row->addWidget(title_, 2);
    row->addWidget(filter_, 1);
    return row;
}

QLayout* LessonGallery::makeButtons() {
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    const auto add = [this, row](const QString& text, const QString& tip, void (LessonGallery::*signal)()) {
        auto* button = new QPushButton(text, this);
        button->setToolTip(tip);
        connect(button, &QPushButton::clicked, this, [this, signal] {
            accept();
            Q_EMIT(this->*signal)();
        });
        row->addWidget(button);
    };

    add(tr("&Free play"), tr("Experiment with simulated servers, without a lesson"),
        &LessonGallery::freePlayChosen);
    add(tr("&Your own ensemble…"), tr("Start three real servers by hand, and have each stage checked"),
        &LessonGallery::ownEnsembleChosen);
    add(tr("&Open a lesson file…"), tr("Play a lesson that you have written"), &LessonGallery::fileRequested);
    add(tr("&New lesson file…"), tr("Write your own lesson, starting from a template"),
        &LessonGallery::newFileRequested);
    add(tr("&Export the course…"), tr("Save all lessons as web pages that work offline"),
        &LessonGallery::exportRequested);

    row->addStretch(1);
    auto* close = new QPushButton(tr("Close"), this);
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    row->addWidget(close);
    return row;
}

void LessonGallery::addGroup(const QString& title) {
    auto* heading = new QLabel(title, sheet_);
    heading->setObjectName(QStringLiteral("lesson"));
    heading->setContentsMargins(0, 8, 0, 0);
    heading->setFont(inBold(scaled(heading->font(), 1.1)));
    groups_.push_back({heading, {}});
}

void LessonGallery::addCard(Card* card, const std::function<void()>& choose) {
    card->installEventFilter(this);
    connect(card, &QAbstractButton::clicked, this, [this, choose] {
        accept();
        choose();
    });
    groups_.back().cards.push_back(card);
}

void LessonGallery::addFileCards(const QStringList& files) {
    if (!files.isEmpty()) addGroup(tr("Your lesson files"));
    for (const QString& path : files)
        addCard(new Card(QFileInfo(path), sheet_), [this, path] { Q_EMIT fileChosen(path); });
}

void LessonGallery::addCards(const std::vector<zk::lesson::Lesson>& lessons,
                             std::optional<std::size_t> current, const std::set<std::size_t>& done) {
    for (std::size_t index = 0; index < lessons.size(); ++index) {
        const zk::lesson::Lesson& lesson = lessons[index];
        if (index == 0 || lesson.group != lessons[index - 1].group) addGroup(textOf(lesson.group));
        auto* card = new Card(lesson, index, index == current, sheet_);
        addCard(card, [this, index] { Q_EMIT lessonChosen(index); });
        if (done.contains(index)) card->markAsDone();
        if (index == current) cursor_ = card;
    }
}

// Puts the cards that match the filter into the grid. Each group starts a new row.
void LessonGallery::arrange() {
    if (columns_ == 0) return; // The size is not known yet.

    while (const QLayoutItem* item = grid_->takeAt(0))
        delete item;
    for (int column = 0; column < kMaxCardColumns; ++column)
        grid_->setColumnStretch(column, column < columns_ ? 1 : 0);

    const QStringList words = filter_->text().simplified().split(QLatin1Char(' '), Qt::SkipEmptyParts);
    rows_.clear();
    int line = 0;
    for (const Group& group : groups_) {
        const bool hasHeading =
            !group.heading->text().isEmpty() &&
            std::ranges::any_of(group.cards, [&words](const Card* card) { return card->matches(words); });
        group.heading->setVisible(hasHeading);
        if (hasHeading) grid_->addWidget(group.heading, line++, 0, 1, columns_);

        int placed = 0;
        for (Card* card : group.cards) {
            card->setVisible(card->matches(words));
            if (card->isHidden()) continue;

            const int column = placed++ % columns_;
            if (column == 0) {
                rows_.emplace_back();
                ++line;
            }
            grid_->addWidget(card, line - 1, column);
            rows_.back().push_back(card);
        }
    }

    empty_->setText(tr("No lesson matches “%1”. Try a shorter or different word.").arg(filter_->text()));
    empty_->setVisible(rows_.empty());
    setCursorCard(cursor_ != nullptr || rows_.empty() ? cursor_ : rows_.front().front());
}

void LessonGallery::setCursorCard(Card* card) {
    cursor_ = card;
    for (const Group& group : groups_)
        for (Card* each : group.cards)
            each->setFocusPolicy(each == card ? Qt::StrongFocus : Qt::ClickFocus);
}

void LessonGallery::focusCard(Card& card) {
    setCursorCard(&card);
    card.setFocus(Qt::TabFocusReason);
    scroll_->ensureWidgetVisible(&card, 0, 3 * fontMetrics().height()); // The margin shows the heading.
}

void LessonGallery::resizeEvent(QResizeEvent* event) {
    QDialog::resizeEvent(event);
    const int columns = std::clamp(width() / (kNarrowestCard * fontMetrics().height()), 1, kMaxCardColumns);
    if (columns == columns_) return;
    columns_ = columns;
    arrange();
}

void LessonGallery::showEvent(QShowEvent* event) {
    QDialog::showEvent(event);
    // The cards get their positions only when the pending layout requests have been processed.
    QMetaObject::invokeMethod(
        this,
        [this] {
            if (cursor_ != nullptr) scroll_->ensureWidgetVisible(cursor_, 0, scroll_->height() / 3);
        },
        Qt::QueuedConnection);
}

bool LessonGallery::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress) return QDialog::eventFilter(watched, event);
    auto& key = *static_cast<QKeyEvent*>(event);
    return watched == filter_ ? handleFilterKey(key) : handleCardKey(*static_cast<Card*>(watched), key);
}

bool LessonGallery::handleFilterKey(const QKeyEvent& event) {
    const bool isEnter = event.key() == Qt::Key_Return || event.key() == Qt::Key_Enter;
    if (!isEnter && event.key() != Qt::Key_Down && event.key() != Qt::Key_PageDown) return false;
    if (cursor_ == nullptr) return true;
    if (isEnter && !filter_->text().isEmpty())
        cursor_->click();
    else
        focusCard(*cursor_);
    return true;
}

bool LessonGallery::handleCardKey(Card& card, QKeyEvent& event) {
    const auto found = std::ranges::find_if(
        rows_, [&card](const std::vector<Card*>& each) { return std::ranges::count(each, &card) > 0; });
    if (found == rows_.end()) return false;

    const int row = int(found - rows_.begin()), last = int(rows_.size()) - 1;
    const int column = int(std::ranges::find(*found, &card) - found->begin());
    const int page = std::max(1, scroll_->height() / card.height() - 1);
    const auto go = [&](int toRow, int toColumn) {
        const std::vector<Card*>& cards = rows_[std::size_t(std::clamp(toRow, 0, last))];
        focusCard(*cards[std::size_t(std::clamp(toColumn, 0, int(cards.size()) - 1))]);
    };

    switch (event.key()) {
    case Qt::Key_Return:
    case Qt::Key_Enter: card.click(); break;
    case Qt::Key_Left:
        if (column == 0 && row > 0)
            go(row - 1, columns_);
        else
            go(row, column - 1);
        break;
    case Qt::Key_Right:
        if (&card == found->back() && row < last)
            go(row + 1, 0);
        else
            go(row, column + 1);
        break;
    case Qt::Key_Up:
        if (row == 0)
            filter_->setFocus();
        else
            go(row - 1, column);
        break;
    case Qt::Key_Down: go(row + 1, column); break;
    case Qt::Key_PageUp: go(row - page, column); break;
    case Qt::Key_PageDown: go(row + page, column); break;
    case Qt::Key_Home: go(0, 0); break;
    case Qt::Key_End: go(last, columns_); break;
    default:
        const bool types = !event.text().isEmpty() && event.text().front().isLetterOrNumber();
        if (!types && event.key() != Qt::Key_Backspace) return false;
        filter_->setFocus();
        QCoreApplication::sendEvent(filter_, &event);
    }
    return true;
}

} // namespace viv
