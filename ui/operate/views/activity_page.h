// The Activity page of Operate: a live feed of the changes under a path, and the busiest paths.
#pragma once

#include <QWidget>

#include "ui/operate/models/ensemble_health.h"

namespace viv {

class ActivityPage : public QWidget {
    Q_OBJECT

  public:
    explicit ActivityPage(EnsembleHealth& health, QWidget* parent = nullptr);

    // Starts following the changes under this path.
    void follow(const std::string& path);

  Q_SIGNALS:
    // Emitted when the user wants to open a znode in Browse.
    void znodeRequested(const std::string& path);
    void sessionRequested(zk::SessionId id);
};

} // namespace viv
