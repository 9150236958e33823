// EventsTable lists the events of an ensemble's history, newest first.
#pragma once

#include <QTreeView>

#include "health/report.h"
#include "ui/common/views/table.h"

class QStandardItemModel;

namespace viv {

class EventsTable : public Table {
    Q_OBJECT

  public:
    explicit EventsTable(QWidget* parent = nullptr);

    // Shows these events. Rows that remain keep their selection.
    void setEvents(std::vector<zk::health::Event> events);

  private:
    QStandardItemModel* model_;
    std::vector<zk::health::Event> events_;
};

} // namespace viv
