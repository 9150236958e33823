// Dock: a panel that can be moved, detached and put away, under a title that looks like the rest of the
// window. A detached one stands in a window of its own until its button, or its cross, is pressed. DockArea:
// what the docks stand around.
#pragma once

#include <QDockWidget>
#include <QMainWindow>
#include <QPointer>

class QToolButton;

namespace viv {

class Dock : public QDockWidget {
    Q_OBJECT

  public:
    // The name is what a layout is remembered by.
    Dock(QWidget* panel, const QString& name, const QString& title, QWidget* parent);
    void setVisible(bool visible) override;

  Q_SIGNALS:
    void wentWithFocus();

  private:
    void showFloating(bool floating);

    QToolButton* detach_;
};

// A page of the window, and a QMainWindow only because that is where Qt lets docks stand.
class DockArea : public QMainWindow {
    Q_OBJECT

  public:
    explicit DockArea(QWidget* centre, QWidget* parent = nullptr);

    // At the bottom, beside those that are there. The result shows it and puts it away.
    QAction* add(QWidget* panel, const QString& name, const QString& title);
    // Shown and in front, wherever it stands.
    void bringToFront(QWidget* panel);
    void putAway(QWidget* panel);
    // Puts all away that are in sight; where none is, those come back that went together.
    void toggleAll();
    // All of them where they were added.
    void putBack();
    // Panels that have nothing to show for now go, and come back as they were. save() tells of them as if
    // they were there.
    void suspend(const QList<QWidget*>& panels);
    // For restore(). Empty while nothing has been shown yet: only then is it known which one is in front.
    QByteArray save();
    // What save() gave, for when the panels are first shown. Where it is nothing of that kind, all stand
    // where they were added.
    void restore(const QByteArray& state);

  Q_SIGNALS:
    // A panel that had the keyboard's focus was put away: whoever is told gives the focus a place.
    void focusLost();

  protected:
    void childEvent(QChildEvent* event) override;
    void showEvent(QShowEvent* event) override;

  private:
    void hideSuspended();
    void showSuspended();

    QList<QWidget*> suspended_;
    QList<Dock*> hidden_;            // for that, and would be there otherwise
    Dock* front_ = nullptr;          // among them
    QList<QPointer<Dock>> together_; // went at once
    QByteArray state_;               // to be restored
    bool shown_ = false;
};

} // namespace viv
