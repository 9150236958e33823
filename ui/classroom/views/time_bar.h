// TimeBar contains the playback controls: play, pause, step, the time slider, the endings of a simulation,
// and the More menu. Scrubber is that slider. It has a mark wherever a server started or stopped, and a flag
// for each note. While an election is replayed step by step, a list of its stages replaces the slider.
#pragma once

#include "ui/replay/models/classroom_ensemble.h"

#include <QAbstractSlider>
#include <QPointer>

class QHBoxLayout;
class QLabel;
class QMenu;
class QPushButton;
class QToolButton;

namespace viv {

class NoteLine;
class ReplayMenu;
class StageList;

class Scrubber : public QAbstractSlider {
    Q_OBJECT

  public:
    explicit Scrubber(QWidget* parent = nullptr);
    void show(ClassroomEnsemble* ensemble);
    QSize sizeHint() const override { return {400, 36}; }
    QSize minimumSizeHint() const override { return {48, 36}; }

  protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool event(QEvent* event) override; // Shows a flag's note as a tooltip.

  private:
    QRectF groove() const;
    double shareOf(Instant moment) const; // Returns a fraction of the part played so far.
    double xOf(Instant moment) const;
    void seekToPosition(double x);
    void drawMarks(QPainter& painter) const;
    void drawNotes(QPainter& painter) const;
    const Recording::Note* noteAt(double x) const;

    QPointer<ClassroomEnsemble> ensemble_;
};

class TimeBar : public QWidget {
    Q_OBJECT

  public:
    // The shortcuts for notes are active anywhere in the parent.
    explicit TimeBar(QWidget* parent = nullptr);
    void show(ClassroomEnsemble* ensemble);
    // Returns the More menu, which starts with the stepping mode and the speed.
    QMenu& moreMenu() { return *more_; }
    NoteLine& notes() { return *notes_; }
    // A narrow bar hides the button that goes to the start.
    QSize minimumSizeHint() const override;

  public Q_SLOTS:
    void playOrPause();
    void step(bool forwards);

  Q_SIGNALS:
    // The user wants to compare the current ending with this one; see TimelineComparison::beginWithEnding().
    void comparisonRequested(int ending);
    // The user is about to write a note, for which the bar must be visible.
    void noteRequested();
    // A fork has started a new ending. The sentence confirms it.
    void forked(const QString& sentence);

  protected:
    bool event(QEvent* event) override;

  private:
    class Clock;

    QToolButton* button(const QString& icon, const QString& text, std::function<void()> act);
    void addKeys(QWidget& place);
    void addSkipLabel();
    void addEndings(QHBoxLayout& row);
    void listEndings();
    void announceFork(int previous, int removed);
    int optionalWidth() const;
    void addMore(QHBoxLayout& row);
    void listSteps(QMenu& menu);
    void listSpeeds(QMenu& menu);
    void rewind();
    void refresh();
    void refreshTime();

    QPointer<ClassroomEnsemble> ensemble_;
    NoteLine* notes_;
    Scrubber* scrubber_;
    StageList* stages_;
    QToolButton *toStart_ = nullptr, *back_, *play_, *forward_;
    ReplayMenu* replays_;
    Playback::Pace shownPace_ = Playback::Pace::Continuous;
    QPushButton *fork_ = nullptr, *endings_ = nullptr;
    QLabel* skipping_ = nullptr;
    QMenu* more_ = nullptr;
    Playback::Step step_ = Playback::Step::Message;
    Clock* time_ = nullptr;
};

} // namespace viv
