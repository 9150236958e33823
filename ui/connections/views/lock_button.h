// LockButton: shows that a connection is read-only, and offers to unlock it for a few minutes. While it is
// unlocked, the button shows the end time and offers to lock it again. It is hidden for writable connections.
#pragma once

#include "ui/bridge/session.h"

#include <QPointer>
#include <QToolButton>

namespace viv {

struct CommandDefinition;

class LockButton : public QToolButton {
    Q_OBJECT

  public:
    explicit LockButton(QWidget* parent = nullptr);
    void setSession(Session* session);
    // Registers the menu's commands. Call it only for the button that follows the current connection.
    void registerCommands();

  private:
    void forEachCommand(const std::function<void(const CommandDefinition&)>& use);
    void refresh();
    void fillMenu();

    QPointer<Session> session_;
};

// Returns the end of a temporary unlock as text, such as "until 14:35".
QString untilText(const QDateTime& until);

} // namespace viv
