#include "ui/window/views/command_palette.h"

#include "ui/common/views/style.h"
#include "ui/common/views/table.h"

#include <QApplication>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QVBoxLayout>

namespace viv {
namespace {

constexpr int kWidth = 560, kHeight = 380, kFromTop = 56;

// The text, and in quiet letters at the end what belongs to it.
class CommandDelegate : public QStyledItemDelegate {
  public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override {
        return {120, zoomed(kRowHeight)};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        const Theme& theme = themeOf(option.palette);
        paintRowBackground(*painter, option);
        QRect rect = option.rect.adjusted(12, 0, -12, 0);
        painter->save();
        index.data(Qt::DecorationRole)
            .value<QIcon>()
            .paint(painter, QRect(rect.left(), rect.center().y() - 8, 16, 16));
        rect.setLeft(rect.left() + 24);
        const QString detail = option.fontMetrics.elidedText(index.data(Commands::DetailRole).toString(),
                                                             Qt::ElideMiddle, rect.width() / 2);
        painter->setPen(theme.quiet);
        painter->drawText(rect, Qt::AlignVCenter | Qt::AlignRight, detail);
        rect.setRight(rect.right() - option.fontMetrics.horizontalAdvance(detail) - 12);
        painter->setPen(static_cast<const Commands*>(index.model())->at(index.row()).available ? theme.text
                                                                                               : theme.quiet);
        painter->drawText(
            rect, Qt::AlignVCenter | Qt::AlignLeft,
            option.fontMetrics.elidedText(index.data().toString(), Qt::ElideMiddle, rect.width()));
        painter->restore();
    }
};

} // namespace

CommandPalette::CommandPalette(std::vector<Command> commands, std::function<void(const QString& path)> goTo,
                               QWidget* parent)
    : QDialog(parent), goTo_(std::move(goTo)), commands_(new Commands(std::move(commands), this)),
      line_(new QLineEdit(this)), none_(new QLabel(this)), list_(new QListView(this)) {
    setWindowFlags(Qt::Widget);
    setAttribute(Qt::WA_NoMousePropagation);
    setWindowTitle(tr("Commands"));
    setObjectName(QStringLiteral("palette"));
    setAttribute(Qt::WA_DeleteOnClose);
    line_->setPlaceholderText(tr("Search for an action, connection or bookmark"));
    line_->setAccessibleName(tr("Command"));
    list_->setAccessibleName(tr("Matches"));
    list_->setFrameShape(QFrame::NoFrame);
    list_->setFocusPolicy(Qt::NoFocus);
    list_->setFocusProxy(line_);
    list_->setUniformItemSizes(true);
    list_->setMouseTracking(true);
    list_->setItemDelegate(new CommandDelegate(list_));
    list_->setModel(commands_);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(8, 8, 8, 8);
    column->setSpacing(8);
    none_->setObjectName(QStringLiteral("nothingFits"));
    none_->setWordWrap(true);
    makeQuiet(*none_);
    column->addWidget(line_);
    column->addWidget(none_);
    column->addWidget(list_, 1);
    connect(line_, &QLineEdit::textChanged, this, &CommandPalette::type);
    connect(list_, &QListView::clicked, this, &CommandPalette::run);
    type({});
    place();
}

CommandPalette::~CommandPalette() {
    returnFocus();
}

void CommandPalette::place() {
    const QSize room = parentWidget()->size();
    resize(std::min(kWidth, room.width() - 32), std::min(kHeight, room.height() - kFromTop));
    move((room.width() - width()) / 2, kFromTop);
}

void CommandPalette::setVisible(bool visible) {
    if (!visible) returnFocus();
    QDialog::setVisible(visible);
    if (!visible) return;

    previousFocus_ = window()->focusWidget();
    line_->setFocus(Qt::PopupFocusReason);
    qApp->installEventFilter(this);
}

void CommandPalette::returnFocus() {
    qApp->removeEventFilter(this);
    if (!isVisible() || window()->focusWidget() != line_) return;

    if (previousFocus_ && previousFocus_->isVisible())
        previousFocus_->setFocus(Qt::PopupFocusReason);
    else
        line_->clearFocus();
}

void CommandPalette::type(const QString& text) {
    commands_->type(text);
    list_->setCurrentIndex(commands_->index(0));
    none_->setVisible(commands_->rowCount() == 0);
    none_->setText(
        text.trimmed().startsWith(QLatin1Char('/'))
            ? tr("Press Enter to go to %1.").arg(text.trimmed())
            : tr("Nothing matches “%1”. To find a znode, press Ctrl+L and type in the address bar.")
                  .arg(text.trimmed()));
}

// While the palette is open, the window's shortcuts are off. Using another part of the window closes it.
bool CommandPalette::eventFilter(QObject* watched, QEvent* event) {
    const auto* widget = qobject_cast<QWidget*>(watched);
    if (widget == nullptr || widget->window() != window()) return false;

    const QEvent::Type kind = event->type();
    if (widget == line_ && kind == QEvent::KeyPress) return handleKey(static_cast<QKeyEvent*>(event)->key());
    if (widget == line_ && kind == QEvent::ShortcutOverride) {
        event->accept();
        return true;
    }

    if (widget == parentWidget() && kind == QEvent::Resize) place();
    if ((kind == QEvent::MouseButtonPress || kind == QEvent::FocusIn) && !isAncestorOf(widget)) close();
    return false;
}

// The line keeps the focus, so it passes on the keys that move through the list.
bool CommandPalette::handleKey(int key) {
    const int row = list_->currentIndex().row(), page = std::max(1, list_->height() / zoomed(kRowHeight) - 1);
    const auto choose = [&](int to) {
        list_->setCurrentIndex(commands_->index(std::clamp(to, 0, std::max(0, commands_->rowCount() - 1))));
        return true;
    };
    switch (key) {
    case Qt::Key_Up: return choose(row - 1);
    case Qt::Key_Down: return choose(row + 1);
    case Qt::Key_PageUp: return choose(row - page);
    case Qt::Key_PageDown: return choose(row + page);
    case Qt::Key_Return:
    case Qt::Key_Enter: run(); return true;
    default: return false;
    }
}

void CommandPalette::run() {
    const QString typed = line_->text();
    const QModelIndex chosen = list_->currentIndex();
    // Taken out first: what runs may open a dialog of its own.
    const auto work = chosen.isValid() ? commands_->at(chosen.row()).run
                      : typed.trimmed().startsWith(QLatin1Char('/')) && goTo_
                          ? [go = goTo_, typed] { go(typed); }
                          : std::function<void()>();
    if (!work) return;
    close();
    work();
}

} // namespace viv
