// Dock: a panel that can be moved, detached and put away, under a title that looks like the rest of the
// window. A detached one stands in a window of its own until its button, or its cross, is pressed. DockArea:
// what the docks stand around. It can collapse the panels at the bottom into a row of buttons.
#pragma once

#include <QDockWidget>
#include <QMainWindow>
#include <QPointer>

#include <optional>

class QHBoxLayout;
class QTabBar;
class QToolButton;

namespace viv {

class Dock : public QDockWidget {
    Q_OBJECT

  public:
    // The name is what a layout is remembered by. A child of `panel` named "panelTools" moves into the title
    // bar.
    Dock(QWidget* panel, const QString& name, const QString& title, QWidget* parent);
    void setVisible(bool visible) override;
    // Selects the tab of this dock, or raises its window if it is detached.
    void toFront();
    // Returns true if another dock of the same tab group is in front of this one.
    bool isCovered() const;
    // Returns the widget that was passed to the constructor.
    QWidget* panel() const { return panel_; }
    // Shows a tab in the title bar for each of these docks, which include this one.
    void setGroup(const QList<Dock*>& group);

  Q_SIGNALS:
    void wentWithFocus();
    // Emitted before a hidden dock is shown.
    void opening();
    void closeRequested();

  protected:
    void showEvent(QShowEvent* event) override;
    void moveEvent(QMoveEvent* event) override;

  private:
    void hideContentIfCovered();
    void addWindowFrame();
    void showFloating(bool floating);
    void switchTo(int tab);

    QWidget* panel_;
    QTabBar* tabs_;
    QList<Dock*> group_; // The dock of each tab.
    QToolButton* detach_;
};

// A page of the window, and a QMainWindow only because that is where Qt lets docks stand.
class DockArea : public QMainWindow {
    Q_OBJECT

  public:
    explicit DockArea(QWidget* centre, QWidget* parent = nullptr);

    // Adds a panel at the bottom. Its tab is the last one, unless its property "panelIsFirst" is true. If the
    // panel's window title changes later, the tab shows that. At first, the panel in front is the first one
    // whose property "panelIsOnRequest" is not true.
    void add(QWidget* panel, const QString& name, const QString& title);
    // Shown and in front, wherever it stands.
    void bringToFront(QWidget* panel);
    void putAway(QWidget* panel);
    // Collapses the panels at the bottom and hides the others. If no panel is visible, brings them back.
    void toggleAll();
    // All of them where they were added.
    void putBack();
    // Panels that have nothing to show for now go, and come back as they were. save() tells of them as if
    // they were there. While any panel is suspended, the others are collapsed until the user opens one.
    void suspend(const QList<QWidget*>& panels);
    // For restore(). Empty while nothing has been shown yet: only then is it known which one is in front.
    QByteArray save();
    // What save() gave, for when the panels are first shown. Where it is nothing of that kind, all stand
    // where they were added.
    void restore(const QByteArray& state);

  Q_SIGNALS:
    // A panel that had the keyboard's focus was closed or covered. The receiver must move the focus.
    void focusLost();

  protected:
    void childEvent(QChildEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

  private:
    bool isAtBottom(Dock* dock) const;
    Dock* defaultDock() const;
    Dock* frontDock() const;
    bool shouldCollapse() const;
    std::optional<bool>& collapseChoice();
    void setCollapsed(bool collapsed);
    void onOpening(Dock* dock);
    void arrange();
    void updateTabs();
    void updateBar();
    void reveal(const QList<Dock*>& docks);

    QList<QWidget*> suspended_;
    QList<Dock*> hidden_;            // Open, but hidden because they are suspended or collapsed.
    Dock* front_ = nullptr;          // The hidden dock that was in front.
    QList<QPointer<Dock>> together_; // went at once
    QWidget* bar_;                   // Replaces the collapsed and closed panels.
    QHBoxLayout* barRow_;
    QList<std::pair<Dock*, QToolButton*>> buttons_;
    // What the user chose while all panels were available, and while some were suspended.
    std::optional<bool> choiceWithAll_, choiceWithSuspended_;
    QByteArray state_; // to be restored
    bool shown_ = false, collapsed_ = false, arranging_ = false;
};

} // namespace viv
