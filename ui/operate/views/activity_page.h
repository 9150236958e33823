// The Activity page of Operate: a live feed of the changes under a path, and the busiest paths.
#pragma once

#include <QWidget>

#include "queries/activity.h"
#include "ui/monitoring/models/ensemble_health.h"

#include <functional>

class QLabel;
class QLineEdit;
class QPushButton;

namespace viv {

class ActivityDetails;
class SessionNotice;
class Table;

class ActivityPage : public QWidget {
    Q_OBJECT

  public:
    explicit ActivityPage(EnsembleHealth& health, QWidget* parent = nullptr);

    // Sets a function that returns the znode which is open in Browse, or an empty string. Whenever the page
    // appears, it proposes that path, unless the user has chosen another one.
    void proposePathsFrom(std::function<std::string()> openPath) { openPath_ = std::move(openPath); }
    // Starts following the changes under this path. The feed continues while the page is hidden.
    void follow(const std::string& path);

  Q_SIGNALS:
    // Emitted when the user wants to open a znode in Browse.
    void znodeRequested(const std::string& path);
    void sessionRequested(zk::SessionId id);

  protected:
    void showEvent(QShowEvent* event) override;

  private:
    struct State;

    void setUpControls();
    void setUpTables();
    void arrange();
    void start();
    void stop();
    void setPaused(bool paused);
    void clear();
    void refreshControls();
    void receiveUpdate(const zk::queries::Activity::Update& update);
    QString statusText(const zk::queries::Activity::Status& status) const;

    EnsembleHealth& health_;
    State& state_;
    std::function<std::string()> openPath_;
    QString proposedPath_ = QStringLiteral("/");
    QLineEdit *path_, *filter_;
    QPushButton *start_, *pause_, *clear_;
    QLabel* status_;
    SessionNotice* notice_;
    Table *changesView_, *busiestView_;
    ActivityDetails* details_;
};

} // namespace viv
