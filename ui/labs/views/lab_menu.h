// LabMenu: what can be done with a lab as a whole, and with its servers together.
#pragma once

#include <QMenu>
#include <QPointer>

#include "ui/labs/models/open_lab.h"

#include <vector>

namespace viv {

class LabMenu : public QMenu {
    Q_OBJECT

  public:
    explicit LabMenu(QWidget* parent = nullptr);
    // Null: there is none to do anything with.
    void setLab(OpenLab* lab);
    // What can be done now.
    void refresh();

  Q_SIGNALS:
    void addAsked(bool observer);
    void removeAsked(zk::Sid sid);
    void samplesAsked();
    void browseAsked();
    void newLabAsked();
    void labsAsked(); // those that are saved by name
    void wipeAsked();
    void takeBackAsked(); // from the process that hosts it
    void closeAsked();

  private:
    struct ForAll {
        zk::ensemble::Verb verb;
        QAction* action;
    };
    void addVerb(const QString& icon, const QString& text, zk::ensemble::Verb verb);
    void listServers();

    QPointer<OpenLab> lab_;
    std::vector<ForAll> forAll_;
    QMenu* remove_;
    QAction *openFolder_, *wipe_, *takeBack_, *close_;
};

// Opens a folder of this machine in the system's way.
void openFolder(const std::string& directory);

} // namespace viv
