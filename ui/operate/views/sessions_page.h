// The Sessions page of Operate: the sessions of all members, and the ephemeral znodes and watches of each.
#pragma once

#include <QWidget>

#include "ui/monitoring/models/ensemble_health.h"

class QCheckBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace viv {

class LabFaults;
class Question;
class SessionDetails;
class SessionNotice;
class SessionOwnership;
class SessionTable;
class Table;

class SessionsPage : public QWidget {
    Q_OBJECT

  public:
    explicit SessionsPage(EnsembleHealth& health, QWidget* parent = nullptr);

    // Selects a session. If its address is unknown, the page explains why.
    void showSession(zk::SessionId id);
    // Lists the sessions, busiest first. A non-empty `filter` is a client's or a member's address.
    void showBusiest(const QString& filter = {});
    // Returns the selected session, or 0 if there is none or it has ended.
    zk::SessionId selectedSession() const;

  Q_SIGNALS:
    // Emitted when the user wants to open a znode in Browse.
    void znodeRequested(const std::string& path);

  protected:
    void showEvent(QShowEvent* event) override;

  private:
    void arrange();
    void addFaultActions();
    LabFaults* labFaults() const; // Returns null unless the ensemble is a lab with a fault injector.
    void refresh();
    void refreshSummary();
    void refreshNotice();
    void fitColumns();
    void select(zk::SessionId id);
    void loadStored();
    void loadWatches();

    EnsembleHealth& health_;
    SessionOwnership* ownership_;
    SessionTable* model_;
    QLineEdit* filter_;
    QCheckBox* withEnded_;
    QLabel* summary_;
    QPushButton *loadEphemerals_, *loadWatches_, *copy_;
    Question* question_;
    SessionNotice* notice_;
    Table* table_;
    SessionDetails* details_;
    QWidget* faultsButton_ = nullptr;
    zk::health::SessionList stored_; // The sessions that were loaded from the archive.
    zk::SessionId selected_ = 0;     // The selected session may have no row in the table.
    bool refreshing_ = false;
    std::map<int, int> fitted_; // The widest contents that each column has had, in pixels.
};

} // namespace viv
