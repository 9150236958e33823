// CommandRegistry collects the commands that a window's widgets have registered (see command.h), and applies
// the user's shortcuts to them. The settings store each as "shortcuts/ID". GUI thread only.
//
// It assigns the shortcuts again only if the widgets, the commands or the settings have changed. It refreshes
// all commands before a menu opens, and those that have a shortcut before a key press.
#pragma once

#include "base/result.h"
#include "ui/common/views/command.h"

#include <QHash>
#include <QPointer>

#include <optional>

namespace viv {

class Settings;

class CommandRegistry : public QObject {
    Q_OBJECT

  public:
    // The settings must outlive the window.
    CommandRegistry(QWidget& window, Settings& settings);

    // Returns one refreshed command for each identifier, in menu order. Of several instances, it returns the
    // one that is in context.
    QList<CommandAction*> commands();
    // Replaces the contents of `menu` with the commands of the sections from `first` to `last`. It omits
    // those that belong to a view that is not on screen.
    void fill(QMenu& menu, MenuSection first, MenuSection last);

    // Returns the title of another command or button that can respond to `keys` at the same time as
    // `command`, or an empty string.
    QString conflict(const CommandAction& command, const QKeySequence& keys) const;
    // Stores a command's shortcuts. Fails if one is in use or needed for typing, or if they cannot be saved.
    zk::Result<void> setShortcuts(const CommandAction& command, const QList<QKeySequence>& keys);
    // Restores the default shortcuts of all commands.
    void resetShortcuts();

  Q_SIGNALS:
    // Emitted before the commands are collected, for features whose set of commands varies.
    void aboutToCollect();
    // Emitted once for each stored shortcut that another command or a button also has.
    void conflictFound(const QString& message);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    using StoredShortcuts = QHash<QString, QList<QKeySequence>>; // The keys are identifiers in lower case.

    QList<CommandAction*> commandsInWindow() const;
    QList<CommandAction*> menuCommands(MenuSection first, MenuSection last);
    StoredShortcuts readStoredShortcuts() const;
    void update();
    void applyShortcuts();
    void refreshForShortcut();
    void reportConflict(const QString& message);
    QString withCurrentShortcut(QString toolTip);

    QWidget& window_;
    Settings& settings_;
    QList<CommandAction*> commands_; // The window's commands in menu order. Call update() before using them.
    StoredShortcuts stored_;
    std::optional<quint64> revision_; // The revision of commands_. It is empty after a widget was reparented.
    QStringList reported_;
    QPointer<QWidget> focusBeforeMenuBar_;
};

} // namespace viv
