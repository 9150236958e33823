// EnsemblePanel shows a lab's status, its servers as cards, and the commands for all of them. It also lists
// all other labs. If the tab in front belongs to no lab, it offers to start one.
#pragma once

#include <QFrame>
#include <QPointer>

#include "ui/labs/models/open_lab.h"

#include <map>

class QLabel;
class QPushButton;
class QScrollArea;
class QToolButton;
class QVBoxLayout;

namespace viv {

class LabList;
class LabMenu;
class Question;
class ServerCard;

class EnsemblePanel : public QFrame {
    Q_OBJECT

  public:
    explicit EnsemblePanel(QWidget* parent = nullptr);

    // `lab`: of the tab in front; null: it is none's. `all`: those that are open.
    void show(OpenLab* lab, const std::vector<OpenLab*>& all);
    // Returns the lab whose servers are shown, or null.
    OpenLab* lab() const { return lab_ && lab_->ensemble() != nullptr ? lab_.data() : nullptr; }
    // Sets whether the panel offers to start or open a lab while it shows none. The default is true.
    void setOffersLabs(bool offers);
    LabMenu& menu() { return *menu_; }
    LabList& list() { return *list_; }
    // After portsWanted(): so many ports in a row are free from here on.
    void offerPorts(OpenLab* lab, std::uint16_t first);
    // Sets where adding or removing a server is confirmed. Null selects the panel's own prompt.
    void confirmMembersIn(Question* question) {
        memberQuestion_ = question != nullptr ? question : question_;
    }

  Q_SIGNALS:
    void startLabAsked();
    void labsAsked(); // those that are saved by name
    void browseAsked(viv::OpenLab* lab);
    void serverAsked(viv::OpenLab* lab, zk::Sid sid); // its page
    // A server of it cannot start, because somebody else has its client port.
    void portsWanted(viv::OpenLab* lab);

  protected:
    void changeEvent(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    QWidget* makeHead();
    QWidget* makeNameRow();
    QWidget* makeAddressRow();
    QLayout* makeButtons();
    QWidget* makeEmpty();
    void refresh();
    void refreshHead();
    void refreshCards();
    void dropCards();
    void focusCard(zk::Sid sid);
    ServerCard* makeCard(zk::Sid sid);
    void askToAdd(bool observer);
    void askToRemove(zk::Sid sid);
    void judgePorts();

    QPointer<OpenLab> lab_;
    LabMenu* menu_;
    LabList* list_;
    QLabel *dot_, *name_, *standing_, *address_, *exposure_, *warnings_, *leader_, *project_;
    QWidget *nameRow_, *addressRow_;
    QPushButton *security_, *startAll_, *startLab_, *savedLabs_, *crashLeader_, *load_;
    QToolButton* menuButton_;
    Question* question_;
    Question* memberQuestion_ = question_;
    QScrollArea* scroll_;
    QWidget *cards_, *empty_;
    QVBoxLayout* column_;
    std::map<zk::Sid, ServerCard*> bySid_;
    zk::Sid leaderInSight_ = 0;
    std::optional<zk::Sid> focusedServer_; // It is set while the card that had the focus is being replaced.
    bool portsAsked_ = false;
};

} // namespace viv
