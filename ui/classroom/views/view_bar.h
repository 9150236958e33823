// ViewBar is the row above the classroom's diagram. It shows a lesson's title and the status of the ensemble
// and of playback, and has the buttons that switch the panel.
#pragma once

#include <QWidget>

class QLabel;

namespace viv {

class DiagramView;
class PanelButtons;
class ReplayBanner;

class ViewBar : public QWidget {
    Q_OBJECT

  public:
    // The view must outlive the bar.
    ViewBar(DiagramView& view, QWidget* parent);
    // Sets the title that the bar shows while the view follows a lesson.
    void setLessonTitle(const QString& title);
    // A step that is one sentence has no buttons for the other views, unless this is set.
    void setShowsAllControls(bool shows);
    void refresh();
    // Includes the height of the banner, so that the diagram does not move when the banner appears.
    QSize sizeHint() const override;

  private:
    DiagramView& view_;
    QLabel *title_, *status_, *playback_;
    ReplayBanner* banner_;
    PanelButtons* panels_;
    bool showsAllControls_ = false;
};

} // namespace viv
