// PanelButtons is the row of buttons that chooses the panel of a diagram: the chart, the votes or the logs.
#pragma once

#include <QWidget>

class QButtonGroup;
class QToolButton;

namespace viv {

class DiagramView;

class PanelButtons : public QWidget {
    Q_OBJECT

  public:
    // The view must outlive the buttons.
    PanelButtons(DiagramView& view, QWidget* parent);
    // Follows the view. Call it when the view's lesson has changed.
    void refresh();

  private:
    DiagramView& view_;
    QButtonGroup* views_;
    QToolButton* chart_ = nullptr;
};

} // namespace viv
