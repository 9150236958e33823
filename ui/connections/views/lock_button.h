// LockButton: says that a connection is read-only, and lifts the lock for some minutes; then it says until
// when, and locks again at once. Out of sight where a connection has no lock.
#pragma once

#include "ui/bridge/session.h"

#include <QPointer>
#include <QToolButton>

namespace viv {

class LockButton : public QToolButton {
    Q_OBJECT

  public:
    explicit LockButton(QWidget* parent = nullptr);
    void setSession(Session* session);

  private:
    void refresh();
    void fillMenu();

    QPointer<Session> session_;
};

// "until 14:35", for a lock that is lifted.
QString untilText(const QDateTime& until);

} // namespace viv
