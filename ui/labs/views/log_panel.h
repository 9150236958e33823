// LogPanel: what the servers of a lab say, newest at the end, with filters by words, kind and server. Follows
// the end until somebody scrolls up. The filters stay when it is given another lab's.
#pragma once

#include <QPointer>
#include <QWidget>

#include "ui/labs/models/log_model.h"
#include "ui/labs/models/servers_model.h"

class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace viv {

class Table;

class LogPanel : public QWidget {
    Q_OBJECT

  public:
    explicit LogPanel(QWidget* parent = nullptr);
    // Both outlive what is shown of them. Without `servers` there is no choice among them: `only` one of them
    // is shown, or all.
    void show(LogModel& model, const ServersModel* servers, std::optional<zk::Sid> only = {});
    void focusFilter();

  private:
    QWidget* makeEmpty();
    void listServers();
    void filter();
    void clearFilter();
    void follow();

    LogModel none_; // until the first one comes
    LogModel* model_ = &none_;
    QPointer<const ServersModel> servers_;
    std::optional<zk::Sid> only_;
    Table* table_;
    QLineEdit* words_;
    QComboBox *kind_, *server_;
    QWidget* empty_;
    QLabel* emptyText_;
    QPushButton* clearFilter_;
    bool following_ = true;
};

} // namespace viv
