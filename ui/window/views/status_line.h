// StatusLine: the connection at a glance: which member, how quick, how far, what is left, and the read-only
// lock.
#pragma once

#include <QPointer>
#include <QWidget>

#include "ui/monitoring/models/ensemble_health.h"

class QLabel;
class QPushButton;

namespace viv {

class LockButton;
class SuccessMessage;

class StatusLine : public QWidget {
    Q_OBJECT

  public:
    explicit StatusLine(QWidget* parent = nullptr);
    void setSession(Session* session);
    void setProduction(bool production);
    // Sets the health of the session's ensemble, or null. Its problems colour the dot and add a link.
    void setHealth(EnsembleHealth* health);
    // Returns the message that reports completed actions. In the status line it covers no controls.
    SuccessMessage& message() { return *message_; }

  Q_SIGNALS:
    void draftsRequested();
    void operateRequested();

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void changeEvent(QEvent* event) override;

  private:
    void refresh();
    void showDrafts();

    QPointer<Session> session_;
    QPushButton* drafts_;
    QPointer<EnsembleHealth> health_;
    QPushButton* problems_;
    QLabel *production_, *dot_, *state_, *timeout_, *roundTrip_, *zxid_, *watches_, *pending_;
    SuccessMessage* message_;
    QWidget* metrics_;
    LockButton* lock_;
};

} // namespace viv
