// LabDesk: the labs that are saved by name, as a person works with them: lists them, makes, opens, clones,
// renames, wipes and deletes them. What is on the disk is the Stage's, what is open is in OpenLabs; a lab
// that this window has open is closed for as long as its files are worked with.
#pragma once

#include "vivarium/open_labs.h"

#include "ui/labs/models/labs_model.h"

#include <QObject>
#include <QPointer>
#include <QTimer>

#include <functional>

namespace viv {

class LabRemovalDialog;
class LabsDialog;

class LabDesk : public QObject {
    Q_OBJECT

  public:
    LabDesk(Console& console, zk::ensemble::Stage& stage);
    // Does what is asked for in the console's window.
    void join(ConsoleWindow& window);

    void showNew();
    // Asks for the name of a new lab that holds this tree, then creates and opens it.
    void showNewFrom(const std::shared_ptr<const zk::inspect::PastTree>& tree);
    void showLabs();
    // Asks anew which there are, and which is open. `then`: once that is known.
    void refresh(std::function<void()> then = {});
    void open(const zk::ensemble::LabOptions& lab);
    // A new lab at ports that are free; one that exists keeps its own.
    void openAtFreePorts(const zk::ensemble::LabOptions& lab);
    // Of the lab in front. Asks first where that would interrupt or lose something.
    void close();
    void wipe();
    // Its tab was closed.
    void offerToClose(OpenLab& lab);

  private:
    using SavedLab = zk::ensemble::SavedLab;
    using Change = std::function<void(zk::ensemble::Stage::Done)>;

    // Wraps `done`: if the operation succeeded, StoredHistories::moveLab() is called first.
    zk::ensemble::Stage::Done movingHistory(const std::string& from, const std::string& to,
                                            zk::ensemble::Stage::Done done);
    void followOtherPrograms();
    void listInSidebar();
    void clone(const SavedLab& lab);
    void rename(const SavedLab& lab);
    void remove(const SavedLab& lab, bool whole);
    void wipeInOtherProcess(OpenLab& open, const SavedLab& lab);
    void readInto(LabRemovalDialog* dialog, const SavedLab& lab);
    template <class Dialog>
    void change(Dialog* dialog, const SavedLab& lab, const std::string& nameAfter, OpenLabs::Tab tab,
                const Change& change);
    // Returns the lab that the commands of the lab menu apply to, or null.
    OpenLab* commandTarget() const;
    void addSamples(const OpenLab& lab);
    void addSamplesWhenConnected(OpenLab& lab);
    void close(OpenLab& lab);
    void confirmClosing(OpenLab& lab, int otherClients);
    void proposePorts(OpenLab* lab);
    OpenLab* openHere(const SavedLab& lab) const;
    QWidget* front() const;

    Console& console_;
    zk::ensemble::Stage& stage_;
    LabsModel labs_;
    QPointer<LabsDialog> list_;
    QTimer poll_;
};

} // namespace viv
