// ObstacleBar shows why a dialog cannot write to a session, and offers the remedy. A modal dialog needs it,
// because it blocks the same buttons in the window. The bar is hidden while there is no obstacle.
#pragma once

#include "ui/bridge/session.h"

#include <QFrame>
#include <QPointer>

class QLabel;
class QPushButton;

namespace viv {

class LockButton;

class ObstacleBar : public QFrame {
  public:
    explicit ObstacleBar(QWidget* parent);

    // Follows this session's whyNot(Need::Write). The session may be null.
    void setSession(Session* session);

  private:
    void refresh();

    QPointer<Session> session_;
    QLabel* const text_;
    LockButton* const unlock_;
    QPushButton* remedy_;
};

} // namespace viv
