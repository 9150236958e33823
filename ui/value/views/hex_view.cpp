#include "ui/value/views/hex_view.h"

#include "ui/common/views/style.h"
#include "ui/value/models/hex_text.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QPainter>
#include <QRegularExpression>
#include <QScrollBar>

#include <algorithm>

namespace viv {
namespace {
constexpr int kPerLine = 16, kMargin = 8, kOffsetDigits = 8;
} // namespace

HexView::HexView(QWidget* parent) : QAbstractScrollArea(parent), letters_(unzoomedFixedFont()) {
    setFocusPolicy(Qt::StrongFocus);
    setObjectName(QStringLiteral("hex"));
    setAccessibleName(tr("Value in hex"));
    viewport()->setCursor(Qt::IBeamCursor);
    measure();
}

void HexView::setBytes(std::string bytes) {
    buffer_.setBytes(std::move(bytes));
    moved();
}

void HexView::setReadOnly(bool readOnly) {
    readOnly_ = readOnly;
    viewport()->update();
}

void HexView::setLetters(const QFont& font) {
    letters_ = font;
    measure();
    viewport()->update();
}

void HexView::goToStart() {
    buffer_.moveTo(0);
    moved();
}

QString HexView::place() const {
    if (buffer_.isAllSelected()) return tr("All bytes are selected");
    const QString where = tr("Byte %1 of %2").arg(buffer_.cursor()).arg(buffer_.size());
    if (readOnly_) return where;
    return buffer_.inserts() ? tr("%1, insert mode").arg(where) : tr("%1, overwrite mode").arg(where);
}

void HexView::measure() {
    const QFontMetrics metrics(zoomed(letters_));
    letter_ = std::max(1, metrics.horizontalAdvance(QLatin1Char('0')));
    line_ = metrics.height() + 2;
    const int lines = int(buffer_.size() / kPerLine) + 1;
    const int shown = std::max(1, viewport()->height() / line_);
    verticalScrollBar()->setRange(0, std::max(0, lines - shown));
    verticalScrollBar()->setPageStep(shown);
    horizontalScrollBar()->setRange(0, std::max(0, letterX(kPerLine) + kMargin - viewport()->width()));
    horizontalScrollBar()->setPageStep(viewport()->width());
}

int HexView::digitX(int byte) const {
    return kMargin + letter_ * (kOffsetDigits + 2 + byte * 3 + (byte >= kPerLine / 2 ? 1 : 0));
}
int HexView::letterX(int byte) const {
    return digitX(kPerLine) + letter_ * (1 + byte);
}

void HexView::changed() {
    moved();
    Q_EMIT edited();
}

void HexView::moved() {
    measure();
    const int line = int(buffer_.cursor() / kPerLine), top = verticalScrollBar()->value();
    if (line < top)
        verticalScrollBar()->setValue(line);
    else if (line >= top + verticalScrollBar()->pageStep())
        verticalScrollBar()->setValue(line - verticalScrollBar()->pageStep() + 1);
    setAccessibleDescription(place());
    viewport()->update();
    Q_EMIT placeChanged();
}

void HexView::paintLine(QPainter& painter, std::size_t line, int y) {
    const Theme& theme = themeOf(*this);
    const std::size_t start = line * kPerLine;
    painter.setPen(theme.quiet);
    painter.drawText(kMargin, y,
                     QStringLiteral("%1").arg(qulonglong(start), kOffsetDigits, 16, QLatin1Char('0')));
    for (int i = 0; i <= kPerLine && start + std::size_t(i) <= buffer_.size(); ++i) {
        const std::size_t at = start + std::size_t(i);
        if (buffer_.isAllSelected() && i < kPerLine && at < buffer_.size()) {
            painter.fillRect(digitX(i) - 1, y - line_ + 5, letter_ * 3, line_, theme.selection);
            painter.fillRect(letterX(i), y - line_ + 5, letter_, line_, theme.selection);
        } else if (at == buffer_.cursor() && i < kPerLine) {
            const bool active = hasFocus();
            const QRect digits(digitX(i) - 1, y - line_ + 5, letter_ * 2 + 2, line_);
            const QRect letter(letterX(i), y - line_ + 5, letter_, line_);
            const QRect& main = column_ == Column::Digits ? digits : letter;
            const QRect& other = column_ == Column::Digits ? letter : digits;
            painter.fillRect(other, theme.hover);
            if (buffer_.inserts() && !readOnly_)
                painter.fillRect(QRect(main.left(), main.top(), 2, main.height()),
                                 active ? theme.accent : theme.quiet);
            else
                painter.fillRect(main, active ? theme.selection : theme.hover);
            if (buffer_.halfTyped())
                painter.fillRect(QRect(main.left(), main.bottom() - 1, main.width(), 2), theme.accent);
        }
        if (i == kPerLine || at == buffer_.size()) break;
        const auto byte = static_cast<unsigned char>(buffer_.bytes()[at]);
        painter.setPen(byte == 0 ? theme.quiet : theme.text);
        painter.drawText(digitX(i), y, QStringLiteral("%1").arg(uint(byte), 2, 16, QLatin1Char('0')));
        const bool shows = byte >= 0x20 && byte < 0x7f;
        painter.setPen(shows ? theme.text : theme.quiet);
        painter.drawText(letterX(i), y, shows ? QString(QLatin1Char(char(byte))) : QStringLiteral("\u00b7"));
    }
}

void HexView::paintEvent(QPaintEvent*) {
    QPainter painter(viewport());
    painter.fillRect(viewport()->rect(), themeOf(*this).ground);
    painter.setFont(zoomed(letters_));
    painter.translate(-horizontalScrollBar()->value(), 0);
    const int lines = int(buffer_.size() / kPerLine) + 1;
    for (int line = verticalScrollBar()->value(), y = line_; line < lines && y < viewport()->height() + line_;
         ++line, y += line_)
        paintLine(painter, std::size_t(line), y);
}

// The keys of this editor are meant for it, not for the window's menu.
bool HexView::event(QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride) {
        auto* key = static_cast<QKeyEvent*>(event);
        if (key->matches(QKeySequence::Undo) || key->matches(QKeySequence::Redo) ||
            key->matches(QKeySequence::Copy) || key->matches(QKeySequence::Paste) ||
            key->matches(QKeySequence::SelectAll) ||
            (key->modifiers() == Qt::NoModifier && key->key() != Qt::Key_Escape &&
             (key->key() < Qt::Key_F1 || key->key() > Qt::Key_F35)))
            event->accept();
    }
    // Tab is a key like others here, as long as there is a column to go to.
    if (event->type() == QEvent::KeyPress) {
        auto* key = static_cast<QKeyEvent*>(event);
        if (key->key() == Qt::Key_Tab && key->modifiers() == Qt::NoModifier && column_ == Column::Digits) {
            column_ = Column::Letters;
            moved();
            return true;
        }
        if (key->key() == Qt::Key_Backtab && column_ == Column::Letters) {
            column_ = Column::Digits;
            moved();
            return true;
        }
    }
    return QAbstractScrollArea::event(event);
}

bool HexView::move(QKeyEvent* event) {
    const std::size_t at = buffer_.cursor(), size = buffer_.size();
    const std::size_t page = std::size_t(verticalScrollBar()->pageStep()) * kPerLine;
    const auto back = [&](std::size_t by) { return at >= by ? at - by : 0; };
    const bool whole = event->modifiers() & Qt::ControlModifier;
    switch (event->key()) {
    case Qt::Key_Left: buffer_.moveTo(back(1)); break;
    case Qt::Key_Right: buffer_.moveTo(at + 1); break;
    case Qt::Key_Up: buffer_.moveTo(at >= kPerLine ? at - kPerLine : at); break;
    case Qt::Key_Down: buffer_.moveTo(at + kPerLine <= size ? at + kPerLine : at); break;
    case Qt::Key_PageUp: buffer_.moveTo(back(page)); break;
    case Qt::Key_PageDown: buffer_.moveTo(at + page); break;
    case Qt::Key_Home: buffer_.moveTo(whole ? 0 : at - at % kPerLine); break;
    case Qt::Key_End: buffer_.moveTo(whole ? size : at - at % kPerLine + kPerLine - 1); break;
    default: return false;
    }
    moved();
    return true;
}

void HexView::undo() {
    if (readOnly_) return;
    const std::string before = buffer_.bytes();
    buffer_.undo();
    if (buffer_.bytes() != before) changed();
}

bool HexView::edit(QKeyEvent* event) {
    if (event->matches(QKeySequence::Undo))
        buffer_.undo();
    else if (event->matches(QKeySequence::Redo))
        buffer_.redo();
    else if (event->matches(QKeySequence::Paste)) {
        const QString text = QGuiApplication::clipboard()->text();
        const auto hex =
            zk::fromHex(QString(text).remove(QRegularExpression(QStringLiteral("\\s"))).toStdString());
        if (column_ == Column::Digits && !hex) return true; // no digits: nothing that could be meant
        buffer_.paste(column_ == Column::Digits ? *hex : text.toStdString());
    } else if (event->key() == Qt::Key_Backspace)
        buffer_.eraseBefore();
    else if (event->key() == Qt::Key_Delete)
        buffer_.eraseAt();
    else if (event->modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier))
        return false;
    else if (column_ == Column::Letters) {
        const QString text = event->text();
        if (text.isEmpty() || text[0].unicode() < 0x20 || text[0].unicode() > 0x7e) return false;
        buffer_.typeByte(text[0].toLatin1());
    } else {
        bool digit = false;
        const int value = event->text().toInt(&digit, 16);
        if (!digit || event->text().size() != 1) return false;
        buffer_.typeDigit(value);
    }
    changed();
    return true;
}

void HexView::keyPressEvent(QKeyEvent* event) {
    if (event->matches(QKeySequence::Copy)) {
        QGuiApplication::clipboard()->setText(QString::fromStdString(zk::toHex(buffer_.bytes())));
        Q_EMIT copiedWhole();
    } else if (event->matches(QKeySequence::SelectAll)) {
        buffer_.selectAll();
        moved();
    } else if (event->key() == Qt::Key_Insert && !readOnly_) {
        buffer_.setInserts(!buffer_.inserts());
        moved();
    } else if (!move(event) && (readOnly_ || !edit(event)))
        QAbstractScrollArea::keyPressEvent(event);
}

void HexView::mousePressEvent(QMouseEvent* event) {
    const int x = event->pos().x() + horizontalScrollBar()->value();
    const std::size_t line =
        std::size_t(verticalScrollBar()->value() + std::max(0, event->pos().y() - 3) / line_);
    column_ = x >= letterX(0) ? Column::Letters : Column::Digits;
    int byte = 0;
    while (byte + 1 < kPerLine && x >= (column_ == Column::Letters ? letterX(byte + 1) : digitX(byte + 1)))
        ++byte;
    buffer_.moveTo(line * kPerLine + std::size_t(byte));
    moved();
}

void HexView::resizeEvent(QResizeEvent* event) {
    QAbstractScrollArea::resizeEvent(event);
    measure();
}
void HexView::changeEvent(QEvent* event) {
    QAbstractScrollArea::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange) measure();
}

} // namespace viv
