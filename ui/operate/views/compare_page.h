// The Compare page of Operate: compares two subtrees, and applies the selected differences.
#pragma once

#include <QWidget>

#include "ui/operate/models/ensemble_health.h"

namespace viv {

class ConnectionTabs;

class ComparePage : public QWidget {
    Q_OBJECT

  public:
    // `tabs` has the connections that can be compared with this one.
    ComparePage(EnsembleHealth& health, ConnectionTabs& tabs, QWidget* parent = nullptr);

  Q_SIGNALS:
    // Emitted when the user wants to open a znode in Browse.
    void znodeRequested(viv::Session* session, const std::string& path);
};

} // namespace viv
