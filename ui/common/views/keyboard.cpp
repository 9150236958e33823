#include "ui/common/views/keyboard.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QFileDialog>
#include <QFrame>
#include <QKeyEvent>
#include <QLineEdit>
#include <QListView>
#include <QPointer>
#include <QPushButton>
#include <QTimer>

namespace viv {
namespace {

// An input method passes on the keys that it does not use. A shortcut would then act on text that lacks the
// composition on the screen. Committing the composition is no remedy, because Pinyin adds spaces to it.
class CompositionGuard {
  public:
    // Tracks the composition, and returns true if the event is a shortcut that must not run.
    bool blocks(QObject& receiver, const QEvent& event) {
        switch (event.type()) {
        case QEvent::InputMethod: {
            const bool hasPreedit = !static_cast<const QInputMethodEvent&>(event).preeditString().isEmpty();
            if (hasPreedit)
                composing_ = qobject_cast<QWidget*>(&receiver);
            else if (&receiver == composing_)
                composing_ = nullptr;
            return false;
        }
        case QEvent::FocusOut:
            if (&receiver == composing_) composing_ = nullptr;
            return false;
        case QEvent::Shortcut: return isComposing();
        case QEvent::KeyPress: // Widgets handle some shortcuts themselves, such as Ctrl+Enter.
            return isComposing() &&
                   static_cast<const QKeyEvent&>(event).modifiers().testFlag(Qt::ControlModifier);
        default: return false;
        }
    }

  private:
    bool isComposing() const { return composing_ && composing_->hasFocus(); }

    QPointer<QWidget> composing_;
};

class KeyboardRules : public QObject {
  public:
    using QObject::QObject;

    bool eventFilter(QObject* watched, QEvent* event) override {
        if (composition_.blocks(*watched, *event)) return true;
        if (!watched->isWidgetType()) return false;

        auto& widget = static_cast<QWidget&>(*watched);
        const QEvent::Type type = event->type();
        if (type == QEvent::KeyPress) {
            const auto& key = static_cast<QKeyEvent&>(*event);
            return handleEnter(widget, key) || handleShiftF10(widget, key);
        }

        // In Qt 6.4, Tab can return to a button box, which then passes the focus to its first button for
        // ever.
        if (type == QEvent::Show && widget.inherits("QDialogButtonBox")) {
            widget.setFocusProxy(nullptr);
            widget.setFocusPolicy(Qt::NoFocus);
        }
        if (type == QEvent::Polish && qobject_cast<QFileDialog*>(watched) != nullptr)
            deselectOnTyping(widget);

        if (ring_ && (type == QEvent::FocusIn || type == QEvent::FocusOut)) {
            ring_->hide();
            std::exchange(ring_, nullptr)->deleteLater();
        }
        if (type == QEvent::FocusIn && needsRing(widget, static_cast<QFocusEvent*>(event)->reason())) {
            ring_ = new QFrame(&widget);
            ring_->setObjectName(QStringLiteral("focusRing"));
            ring_->setAttribute(Qt::WA_TransparentForMouseEvents);
            ring_->resize(0, 0);
            ring_->show();
        }

        if ((type == QEvent::FocusIn || type == QEvent::Resize) && ring_ && ring_->parent() == watched)
            placeRing();
        // A list repaints its viewport whenever its current row changes or moves.
        if (type == QEvent::Paint && ring_ && watched != ring_ && ring_->parent() == watched->parent())
            QTimer::singleShot(0, ring_, [this] { placeRing(); });
        return false;
    }

  private:
    // In a list, the ring surrounds the current row instead of the whole pane.
    static QRect focusedAreaOf(const QWidget& widget) {
        const auto* list = qobject_cast<const QAbstractItemView*>(&widget);
        if (list == nullptr || !list->currentIndex().isValid()) return widget.rect();
        if (list->property(kFramesCurrentRow).toBool()) return {};

        const QRect viewport = list->viewport()->geometry(), cell = list->visualRect(list->currentIndex());
        return QRect(viewport.left(), viewport.top() + cell.top(), viewport.width(), cell.height()) &
               viewport;
    }

    void placeRing() {
        if (!ring_) return;
        const QRect area = focusedAreaOf(*ring_->parentWidget());
        if (area == ring_->geometry() || (area.isEmpty() && ring_->size().isEmpty())) return;

        ring_->setGeometry(area);
        ring_->setMask(QRegion(ring_->rect()) - ring_->rect().adjusted(1, 1, -1, -1));
    }

    // While a path is typed, Qt 6.4 can leave one of its parent folders selected. The dialog then closes with
    // two files, and does not emit fileSelected().
    static void deselectOnTyping(QWidget& dialog) {
        const auto* name = dialog.findChild<QLineEdit*>(QStringLiteral("fileNameEdit"));
        const auto* list = dialog.findChild<QListView*>(QStringLiteral("listView"));
        if (name != nullptr && list != nullptr)
            connect(name, &QLineEdit::textEdited, list, &QListView::clearSelection);
    }

    static bool handleEnter(QWidget& widget, const QKeyEvent& key) {
        if (key.key() != Qt::Key_Return && key.key() != Qt::Key_Enter) return false;
        auto* button = qobject_cast<QPushButton*>(&widget);
        if (button == nullptr) return widget.inherits("QDialog") && key.isAutoRepeat();
        if (!key.isAutoRepeat()) button->click();
        return true;
    }

    // Qt treats Shift+F10 as the Menu key only on Windows.
    static bool handleShiftF10(QWidget& widget, const QKeyEvent& key) {
        if (key.keyCombination() != (Qt::SHIFT | Qt::Key_F10) || !widget.hasFocus()) return false;

        const QPoint position = widget.inputMethodQuery(Qt::ImCursorRectangle).toRect().center();
        QContextMenuEvent request(QContextMenuEvent::Keyboard, position, widget.mapToGlobal(position));
        return QCoreApplication::sendEvent(&widget, &request) && request.isAccepted();
    }

    static bool needsRing(const QWidget& widget, Qt::FocusReason reason) {
        // The style sheet shows the focus of these.
        for (const char* type :
             {"QAbstractButton", "QLineEdit", "QComboBox", "QSpinBox", "QTabBar", "QPlainTextEdit"})
            if (widget.inherits(type)) return false;
        const QWidget& window = *widget.window();
        if (widget.isWindow() || window.windowType() == Qt::Popup || reason == Qt::MouseFocusReason)
            return false;
        return reason == Qt::TabFocusReason || reason == Qt::ShortcutFocusReason ||
               window.testAttribute(Qt::WA_KeyboardFocusChange);
    }

    CompositionGuard composition_;
    QPointer<QFrame> ring_;
};

} // namespace

void installKeyboardRules(QApplication& application) {
    static QPointer<KeyboardRules> rules;
    if (!rules) rules = new KeyboardRules(&application);
    application.installEventFilter(rules);
}

void ignoreEnter(QWidget& dialog) {
    for (QPushButton* button : dialog.findChildren<QPushButton*>())
        button->setAutoDefault(false);
    dialog.setFocus();
}

void chainTabOrder(std::initializer_list<QWidget*> widgets) {
    QWidget* previous = nullptr;
    for (QWidget* next : widgets) {
        if (previous != nullptr) QWidget::setTabOrder(previous, next);
        previous = next;
    }
}

} // namespace viv
