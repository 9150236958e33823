// ExerciseBar is the row of buttons below the slide of an exercise. It turns the student's clicks and keys
// into the actions that the exercise allows, and saves the attempt. During an exercise, it is the only way to
// act on the servers, so that the attempt lists everything that the student has done.
#pragma once

#include "ui/classroom/models/classroom_model.h"

#include <QPointer>
#include <QWidget>

#include <cstddef>
#include <string>
#include <vector>

class QAction;
class QActionGroup;
class QLabel;
class QMenu;
class QPushButton;

namespace viv {

class DiagramView;

class ExerciseBar : public QWidget {
    Q_OBJECT

  public:
    // The bar is visible while the model's lesson is an attempt. Its shortcuts are active in `page`.
    ExerciseBar(ClassroomModel& model, DiagramView& view, QWidget& page);
    // Finishes the animation of the latest action, or else emits nextLessonRequested() unless that would
    // discard an unfinished attempt. A solved attempt at a lesson file is offered for saving instead.
    void goForward();
    // Writes the attempt to a file, and emits saved() or failed().
    void save(const QString& file);

  Q_SIGNALS:
    void nextLessonRequested();
    void galleryRequested();
    void presentationRequested();
    void saved(const QString& file);
    void failed(const QString& sentence);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    struct Abandoned {
        zk::lesson::Lesson attempt;
        ClassroomModel::Servers servers;
    };

    void addButtons();
    void addShortcuts(QWidget& page);
    void makeMoreMenu();
    void follow();
    void refresh();
    bool isHomework() const;
    QString statusText() const;
    void placeHintButton();
    std::vector<zk::lesson::Action> choices() const;
    void listChoices(QMenu& menu, bool ofClients);
    void act(const std::string& line);
    void toggleServer(Sid sid);
    void askToPartition();
    void startAgain(ClassroomModel::Servers servers);
    void undo();
    void repeatOnRealServers();
    void finish();
    void askForFile();

    ClassroomModel& model_;
    DiagramView& view_;
    QPointer<LessonPlayback> attempt_;   // This is null unless the model's lesson is an attempt.
    std::optional<Abandoned> abandoned_; // Undo restores it, until the student acts again.
    QLabel* status_;
    QPushButton* hint_; // This is a child of the view, on the card with the goals.
    QPushButton *undo_ = nullptr, *restart_ = nullptr, *write_ = nullptr, *partition_ = nullptr,
                *heal_ = nullptr, *wait_ = nullptr, *save_ = nullptr, *real_ = nullptr, *next_ = nullptr,
                *more_ = nullptr;
    QAction* realEntry_ = nullptr;
    QActionGroup* serverKeys_;
};

} // namespace viv
