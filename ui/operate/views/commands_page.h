// The Commands page of Operate: sends four-letter words and AdminServer commands, and shows the responses.
#pragma once

#include <QWidget>

#include "ui/operate/models/ensemble_health.h"

namespace viv {

class CommandsPage : public QWidget {
    Q_OBJECT

  public:
    explicit CommandsPage(EnsembleHealth& health, QWidget* parent = nullptr);

  Q_SIGNALS:
    // Emitted when the user wants to set the port of the AdminServer.
    void settingsRequested();
};

} // namespace viv
