// EnsembleActions provides the actions on the ensemble and on the selected server, as labelled buttons, a
// server menu, a context menu and keyboard shortcuts. They apply to the present of a lab, even during a
// replay.
#pragma once

#include "ui/replay/models/classroom_ensemble.h"

#include <QPointer>
#include <QWidget>

#include <functional>
#include <optional>
#include <utility>
#include <vector>

class QAction;
class QHBoxLayout;
class QMenu;
class QPushButton;

namespace viv {

class Question;
class DiagramView;
class OpenLab;

class EnsembleActions : public QWidget {
    Q_OBJECT

  public:
    // The shortcuts are active anywhere in `page`.
    EnsembleActions(DiagramView& view, QWidget& page);
    // `lab` is the lab to which the ensemble belongs, or null.
    void show(ClassroomEnsemble* ensemble, OpenLab* lab = nullptr);
    void openMenu(const QPoint& at);
    // Replaces the entries of a menu with the actions. The first entry names the selected server.
    void fill(QMenu& menu);
    // These add buttons for the most common actions to the row of another widget on the same page.
    void addPresenterButtons(QHBoxLayout& row);
    void addExperimentButtons(QHBoxLayout& row);
    // Returns the widget that asks for confirmation before a disk is wiped.
    Question& question() { return *question_; }

    // If the toolbar is narrow, the last buttons are hidden. The server menu has their actions too.
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

  protected:
    bool event(QEvent* event) override;

  private:
    QAction* add(const char* id, const char* icon, const QString& text, const char* key,
                 std::function<void(Sid)> act);
    void addServerActions();
    void addEnsembleActions();
    QPushButton* addButton(QHBoxLayout& row, QAction* action);
    void listWriteTargets();
    void addButtons();
    void fitButtons();
    void refresh();
    void wipe(Sid sid);
    void askToPartition();
    void listLinks(QMenu& menu);
    std::optional<zk::trace::ServerState> chosenState() const;
    Sid leader() const;
    bool isCutOff() const;

    DiagramView& view_;
    QWidget& page_;
    QHBoxLayout* row_;
    std::vector<std::pair<QPushButton*, QAction*>> buttons_;
    QMenu* writeTargets_ = nullptr;
    QPushButton* server_ = nullptr;
    Question* question_;
    QPointer<ClassroomEnsemble> ensemble_;
    QPointer<OpenLab> lab_;
    QAction *start_ = nullptr, *stop_ = nullptr, *crash_ = nullptr, *pause_ = nullptr, *isolate_ = nullptr,
            *wipe_ = nullptr, *advance_ = nullptr;
    QAction *crashLeader_ = nullptr, *partition_ = nullptr, *heal_ = nullptr, *startAll_ = nullptr,
            *load_ = nullptr, *create_ = nullptr, *stopAll_ = nullptr, *write_ = nullptr;
};

} // namespace viv
