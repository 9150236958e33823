// Tamer: deals with whatever dialog or menu comes up, as a person bent on a change would: fills every field,
// presses every button, takes every entry; then closes it. For walks that try everything.
#pragma once

#include <QAbstractButton>
#include <QAction>
#include <QApplication>
#include <QDialog>
#include <QFileDialog>
#include <QLineEdit>
#include <QMenu>
#include <QPointer>
#include <QTimer>

#include <functional>

namespace viv::test {

// What would end the walk, or has nothing to do with a connection.
inline bool isOutside(QString text) {
    text.remove(QLatin1Char('&'));
    for (const char* begin : {"Quit",
                              "Close this",
                              "Close the connection",
                              "Close the lab",
                              "Close anyway",
                              "Close without",
                              "Start all",
                              "Start a lab",
                              "New lab",
                              "Classroom",
                              "Saved labs",
                              "Open the lab",
                              "Settings",
                              "Connect",
                              "Next theme",
                              "Theme: Next",
                              "Edit connection",
                              "Open a recording",
                              "Open a copy of the data", // Its dialog would reopen this one.
                              "Unlock",
                              "Take a lesson",
                              "Save to a file",
                              "Load from a file"})
        if (text.startsWith(QLatin1String(begin))) return true;
    return text == QLatin1String("Close"); // of a tab's menu
}

class Tamer : public QObject {
  public:
    Tamer() {
        connect(&timer_, &QTimer::timeout, this, &Tamer::look);
        timer_.start(5);
    }
    int pressed = 0;

    bool idle() const {
        for (const QWidget* top : QApplication::topLevelWidgets())
            if (top->isVisible() &&
                (qobject_cast<const QDialog*>(top) != nullptr || qobject_cast<const QMenu*>(top) != nullptr))
                return false;
        return true;
    }

  private:
    void look() {
        if (busy_) return; // a dialog that waits in its own loop
        busy_ = true;
        // An open menu takes all input, as it does for a user. Clicking its button again would nest a second
        // QMenu::exec(), and the first one would never return.
        if (!tameAll<QMenu>()) tameAll<QDialog>();
        busy_ = false;
    }
    // Handles every visible window of this type, and returns true if there was one.
    template <class Window>
    bool tameAll() {
        QList<QPointer<Window>> windows;
        for (QWidget* top : QApplication::topLevelWidgets())
            if (auto* window = qobject_cast<Window*>(top); window && window->isVisible()) windows += window;
        for (const auto& window : windows)
            if (window && window->isVisible()) tame(window.data());
        return !windows.isEmpty();
    }
    void tame(QMenu* menu) {
        QList<QPointer<QAction>> actions;
        for (QAction* action : menu->actions())
            actions += action;
        const QPointer<QMenu> alive = menu;
        menu->close();
        for (const auto& action : actions)
            if (action && action->isEnabled() && !action->isSeparator() && !isOutside(action->text()))
                open([&] { action->trigger(); });
        if (alive) alive->close();
    }
    // What it opens is to be tamed, too, also where that waits in a loop of its own: there this timer, which
    // is at work, does not come again.
    void open(const std::function<void()>& act) {
        ++pressed;
        busy_ = false;
        QTimer nested;
        connect(&nested, &QTimer::timeout, this, &Tamer::look);
        nested.start(5);
        act();
        busy_ = true;
    }
    void tame(QDialog* dialog) {
        if (qobject_cast<QFileDialog*>(dialog) != nullptr) return dialog->reject();
        const int times = dialog->property("tamed").toInt();
        dialog->setProperty("tamed", times + 1);
        const QPointer<QDialog> alive = dialog;
        // A few rounds: its buttons may become enabled once it has asked the server.
        if (times > 12) return dialog->close(), void();
        QList<QPointer<QLineEdit>> lines; // Filling one field of a comparison replaces those of its review.
        // A child dialog is handled by itself, and the widgets of a file dialog must not be used.
        for (QLineEdit* line : dialog->findChildren<QLineEdit*>())
            if (line->window() == dialog) lines += line;
        for (const auto& line : lines)
            if (line && line->isEnabled() && !line->isReadOnly() && line->text().isEmpty())
                line->setText(QStringLiteral("config"));
        QList<QPointer<QAbstractButton>> buttons;
        for (QAbstractButton* button : dialog->findChildren<QAbstractButton*>())
            if (button->window() == dialog) buttons += button;
        for (const auto& button : buttons) {
            if (!alive || !alive->isVisible()) return;
            if (!button || !button->isVisible() || !button->isEnabled() || leaves(*button) ||
                isOutside(button->text()) || button->inherits("viv::LockButton"))
                continue;
            open([&] { button->click(); });
        }
    }
    static bool leaves(const QAbstractButton& button) {
        for (const char* word : {"Cancel", "Close", "Stop"})
            if (button.text().remove(QLatin1Char('&')) == QLatin1String(word)) return true;
        return false;
    }

    QTimer timer_;
    bool busy_ = false;
};

} // namespace viv::test
