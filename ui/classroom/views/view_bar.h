// ViewBar is the row above the classroom's diagram. It shows a lesson's title and the status of the ensemble
// and of playback, switches the view, and has the button that shows the interactive timeline of messages.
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
    // Sets the title that the bar shows while the view follows a lesson.
    void setLessonTitle(const QString& title);
    void refresh();
    // Includes the height of the banner, so that the diagram does not move when the banner appears.
    QSize sizeHint() const override;

  private:
    DiagramView& view_;
    QButtonGroup* views_;
    QLabel *title_, *status_, *playback_;
    ReplayBanner* banner_;
    QToolButton *chart_, *messages_;
};

} // namespace viv
