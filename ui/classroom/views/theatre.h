// Theatre: the page on which one watches an ensemble elect, and plays with it: the stage, the votes, what
// happened, and its time. On it stands a simulated ensemble, with or without a lesson, any lab or connection
// that is open, or a recording.
#pragma once

#include "ensemble/examiner.h"
#include "ui/classroom/models/lesson_play.h"
#include "ui/classroom/models/staged_ensemble.h"
#include "ui/labs/models/open_lab.h"

#include <QPointer>
#include <QWidget>

#include <functional>
#include <memory>
#include <vector>

class QComboBox;
class QLabel;
class QSpinBox;
class QStackedWidget;

namespace viv {

class Comparison;
class HappenedView;
class LessonMenu;
class LessonPanel;
class Presenter;
class QuietMessage;
class RecordMenu;
class StageActs;
class StageView;
class TimeBar;
class VotePanel;
class ZnodePanel;

class Theatre : public QWidget {
    Q_OBJECT

  public:
    explicit Theatre(zk::ensemble::Stage& stage, QWidget* parent = nullptr);
    ~Theatre() override;

    // An ensemble of others that can be watched: that of an open connection.
    struct Remote {
        QString name;
        Session* session = nullptr;
    };
    void setExaminer(zk::ensemble::Examiner* examiner) { examiner_ = examiner; }
    // Those that are open, which can come on the stage. Remotes need an examiner.
    void setLabs(const std::vector<OpenLab*>& labs, const std::vector<Remote>& remotes = {});
    // Who is on the stage of another one, which is about to go, is on this one's from now on.
    void takeOver(Theatre& former);
    // Null: nobody is on it.
    StagedEnsemble* staged() const { return staged_.get(); }
    StageView& view() { return *view_; }
    RecordMenu& records() { return *records_; }
    Comparison& comparison() { return *comparison_; }
    // Null: there is none on the stage.
    LessonPlay* lesson() const { return lesson_.get(); }
    // Plays a lesson, from this step on; `place` says which one it is.
    void teach(const zk::lesson::Lesson& lesson, const QString& place, std::size_t from = 0);

  Q_SIGNALS:
    void said(const QString& sentence);

  protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

  private:
    // Who can come on the stage, in the order of the list: the simulated ensemble, labs, remotes, and the
    // recording that was opened last.
    struct Guest {
        enum class Kind { Simulated, Lab, Remote, Recording } kind = Kind::Simulated;
        QString name;
        QPointer<OpenLab> lab{};
        QPointer<Session> session{}; // of a remote
        bool is(const Guest& other) const {
            return kind == other.kind && lab == other.lab && session == other.session;
        }
    };

    QWidget* makeHead();
    RecordMenu* makeRecords(QWidget* head);
    QWidget* makePresenter(QWidget* head);
    QWidget* makeFilters();
    QWidget* makeSide();
    void list(const Guest& guest);
    void choose(int row);
    void select(int row);
    void simulate();
    using Begin = std::function<void(const zk::ensemble::Stage::Opened& on)>;
    void open(const zk::ensemble::SimulationOptions& options, StagedEnsemble::Time time, const Begin& begin);
    void follow(std::unique_ptr<LessonPlay> lesson, const QString& place);
    void offerServers();
    void watch(OpenLab& lab);
    void replay(const zk::recording::Recorded& recorded, const QString& name);
    void compare(const zk::recording::Recorded& other, const QString& name);
    void watch(const zk::client::Options& remote);
    // `own`: the ensemble itself, but for that of a lab.
    void put(std::unique_ptr<StagedEnsemble> staged, std::unique_ptr<LiveEnsemble> own = nullptr);
    void present(StagedEnsemble* staged);
    void clear(const QString& why);
    void refuse(const QString& why);
    void chooseLab();
    void step(bool forwards);
    void rest();

    zk::ensemble::Stage& stage_;
    std::vector<Guest> guests_;
    zk::ensemble::Examiner* examiner_ = nullptr;
    std::unique_ptr<LiveEnsemble> own_; // simulated, or watched; that of a lab is the lab's
    std::unique_ptr<StagedEnsemble> staged_;
    std::unique_ptr<StagedEnsemble> setAside_; // the recording, with its notes, while another is on the stage
    std::unique_ptr<LessonPlay> lesson_;       // on what is staged
    QString lessonPlace_;                      // among others
    QComboBox* which_;
    QSpinBox *voters_, *observers_;
    QStackedWidget* place_; // the work, or why there is none
    QLabel* empty_;
    LessonMenu* lessons_;
    LessonPanel* panel_;
    StageView* view_;
    StageActs* acts_;
    RecordMenu* records_;
    Presenter* presenter_;
    VotePanel* votes_;
    ZnodePanel* znodes_; // beneath them
    HappenedView* happened_;
    Comparison* comparison_; // beneath it
    TimeBar* time_;
    QuietMessage* done_;
    int asked_ = 0; // of the simulations; the latest counts
    bool simulates_ = true;
};

} // namespace viv
