// StatusLine shows the current connection: its name, server, tunnel, login, latency and read-only lock. Its
// tooltip has the details of the session. GUI thread only.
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
    // Sets the name of the session's connection, which may be empty, and marks it if it is production.
    void setConnection(const QString& name, bool production);
    // Sets the health of the session's ensemble, or null. Its problems colour the dot and add a link.
    void setHealth(EnsembleHealth* health);
    // If `only` is true, the line is hidden unless it has a message. It keeps its space.
    void setOnlyForMessages(bool only);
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
    QString accessText() const;
    QString detailsText() const;

    QPointer<Session> session_;
    QPushButton* drafts_;
    QPointer<EnsembleHealth> health_;
    QPushButton* problems_;
    QLabel *production_, *dot_, *name_, *state_, *access_, *roundTrip_;
    SuccessMessage* message_;
    QWidget* metrics_;
    LockButton* lock_;
    bool isOnlyForMessages_ = false;
};

} // namespace viv
