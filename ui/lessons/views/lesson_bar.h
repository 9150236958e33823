// LessonBar is the row of buttons below a lesson's slide, in the window and in presentation mode. It moves
// through the steps, and handles the keys that answer a question or count raised hands. Everything that a
// student rarely needs is in its More menu.
#pragma once

#include "ui/lessons/models/lesson_playback.h"

#include <QPointer>
#include <QWidget>

class QAction;
class QActionGroup;
class QHBoxLayout;
class QLabel;
class QMenu;
class QPushButton;

namespace viv {

class LessonBar : public QWidget {
    Q_OBJECT

  public:
    // The shortcuts are active in the window of `page`. `view` is the part of the page that shows the slide.
    LessonBar(QWidget& page, QWidget& view);
    // Shows the controls for a lesson. Null hides the bar.
    void follow(LessonPlayback* lesson);
    // Moves to the lesson's next stop. At its end, requests its exercise or the next lesson. It does nothing
    // while the lesson is suspended.
    void goForward();
    // Moves the keyboard focus to the slide if counts of hands can be typed, or else to the main button.
    void takeFocus();
    // Returns the More menu, to which the page can append entries.
    QMenu& moreMenu() const;
    // Returns the checkable action with which the user asks for the page's toolbar and playback controls.
    QAction& allControls() const { return *allControls_; }
    // Returns the row for the actions on the ensemble, which is shown while the lesson is suspended.
    QHBoxLayout& experimentRow() const;
    // Sets whether that row is needed. It is not if the page shows another bar with the same actions.
    void setExperimentRowNeeded(bool needed);

  Q_SIGNALS:
    void playRequested();
    // The user has suspended the lesson and wants to return to the current step.
    void returnRequested();
    void exerciseRequested();
    void nextLessonRequested();
    void galleryRequested();

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void addShortcuts(QWidget& page);
    void makeMoreMenu();
    void listSteps(QMenu& menu);
    void showStepText();
    void pressMainButton();
    void refresh();
    void refreshPlayButton();
    void refreshAnswerKeys();
    QString statusText() const;
    QString forwardText() const;
    bool typeCount(int key);

    QWidget& view_;
    QPointer<LessonPlayback> lesson_;
    QPointer<Playback> playback_;
    QPushButton *back_ = nullptr, *forward_ = nullptr, *experiment_ = nullptr, *gallery_ = nullptr,
                *more_ = nullptr;
    QPushButton* play_ = nullptr;
    QLabel* status_;
    QWidget* experimentBar_;
    bool needsExperimentRow_ = true;
    QAction *continue_ = nullptr, *countHands_ = nullptr, *allControls_ = nullptr;
    QActionGroup* answers_; // These actions are enabled while a question is open.
    bool wasCounting_ = false;
};

} // namespace viv
