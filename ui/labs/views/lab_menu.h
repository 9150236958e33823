// LabMenu has the actions that apply to a whole lab or to all of its servers.
#pragma once

#include <QMenu>
#include <QPointer>

#include "ui/labs/models/open_lab.h"

namespace viv {

class LabMenu : public QMenu {
    Q_OBJECT

  public:
    explicit LabMenu(QWidget* parent = nullptr);
    // Sets the lab that the commands apply to. It may be null.
    void setLab(OpenLab* lab);
    // Enables the actions that are currently possible.
    void refresh();

  Q_SIGNALS:
    void addRequested(bool observer);
    void samplesRequested();
    void browseRequested();
    void settingsRequested();
    void clientSettingsRequested();
    void historyRequested(); // Requests that the lab's files be opened as a data directory.
    void newLabRequested();
    void labsRequested(); // Requests the list of saved labs.
    void wipeRequested();
    void hostHereRequested(); // Requests that the lab move from another process into this one.
    void closeRequested();

  private:
    QPointer<OpenLab> lab_;
    QMenu* faults_;
    QAction *hostHere_, *close_;
};

// Opens a local directory in the system's file manager.
void openFolder(const std::string& directory);

} // namespace viv
