// StatPage: every field of the znode's Stat, readable and raw, to be copied; and the way from an ephemeral to
// the others of its session.
#pragma once

#include <QPointer>
#include <QWidget>

#include "ui/bridge/session.h"
#include "ui/znode/models/stat_model.h"

class QPushButton;

namespace viv {

class Table;

class StatPage : public QWidget {
    Q_OBJECT

  public:
    explicit StatPage(QWidget* parent = nullptr);

    void setSession(Session* session);
    void show(const zk::jute::Stat& stat);
    StatModel& model() { return *model_; }

  public Q_SLOTS:
    void copyAll();
    void showOwned();

  Q_SIGNALS:
    void openAsked(const std::string& path);
    // Emitted when the user wants to see the session that owns the ephemeral znode.
    void sessionRequested(zk::SessionId id);

  protected:
    void showEvent(QShowEvent*) override { show(stat_); }

  private:
    QPointer<Session> session_;
    zk::jute::Stat stat_;
    QTimer ageTimer_;
    StatModel* model_;
    Table* table_;
    QPushButton *showSession_, *owned_, *copyAll_;
};

} // namespace viv
