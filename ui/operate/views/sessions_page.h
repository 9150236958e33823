// The Sessions page of Operate: the sessions of all members, and the ephemeral znodes and watches of each.
#pragma once

#include <QWidget>

#include "ui/operate/models/ensemble_health.h"

namespace viv {

class SessionsPage : public QWidget {
    Q_OBJECT

  public:
    explicit SessionsPage(EnsembleHealth& health, QWidget* parent = nullptr);

    // Selects a session. If its address is unknown, the page explains why.
    void showSession(zk::SessionId id);
    // Lists the sessions, busiest first. A non-empty `filter` is a client's or a member's address.
    void showBusiest(const QString& filter = {});

  Q_SIGNALS:
    // Emitted when the user wants to open a znode in Browse.
    void znodeRequested(const std::string& path);
};

} // namespace viv
