// EmptyLabBar offers to add sample znodes while a lab has no znode other than /zookeeper.
#pragma once

#include "ui/labs/models/open_lab.h"
#include "ui/tree/models/tree_model.h"

#include <QFrame>
#include <QPointer>

class QPushButton;

namespace viv {

class EmptyLabBar : public QFrame {
    Q_OBJECT

  public:
    explicit EmptyLabBar(QWidget* parent = nullptr);

    // Shows the bar while `tree`, the tree of `lab`, is empty. If `lab` is null, the bar stays hidden.
    void follow(OpenLab* lab, TreeModel& tree);

  Q_SIGNALS:
    void samplesRequested();
    void clientSettingsRequested();

  private:
    void refresh();

    QPointer<OpenLab> lab_;
    QPointer<TreeModel> tree_;
    QPushButton* settings_;
};

} // namespace viv
