// ViewBar is the row above the classroom's diagram. It switches the view, shows the status of the ensemble
// and of playback, and has the button that shows the interactive timeline of messages.
#pragma once

#include <QWidget>

class QButtonGroup;
class QLabel;
class QToolButton;

namespace viv {

class DiagramView;
class ReplayBanner;

class ViewBar : public QWidget {
    Q_OBJECT

  public:
    // The view must outlive the bar.
    ViewBar(DiagramView& view, QWidget* parent);
    QToolButton& messagesButton() { return *messages_; }
    void refresh();
    // Includes the height of the banner, so that the diagram does not move when the banner appears.
    QSize sizeHint() const override;

  private:
    DiagramView& view_;
    QButtonGroup* views_;
    QLabel *status_, *playback_;
    QToolButton *messages_, *chart_;
    ReplayBanner* banner_;
};

} // namespace viv
