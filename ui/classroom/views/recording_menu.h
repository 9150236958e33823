// RecordingMenu is the classroom's Recording menu. It saves, opens and compares recordings. It also exports a
// recording or a lesson as an image, an animated GIF or an HTML page.
#pragma once

#include "ui/classroom/models/classroom_model.h"
#include "ui/slides/models/slide_walk.h"

#include <QPointer>
#include <QWidget>

#include <functional>
#include <memory>
#include <vector>

class QMenu;

namespace viv {

class ExportedChart;
class ZxidChart;

class RecordingMenu : public QWidget {
    Q_OBJECT

  public:
    using Recorded = zk::recording::Recorded;

    // The commands are available while `parent` is visible. This widget is only the parent of the dialogs.
    explicit RecordingMenu(QWidget* parent = nullptr);
    // Returns the menu, which the owner adds to another one.
    QMenu* menu() const { return menu_; }
    void show(ClassroomEnsemble* ensemble);
    // Sets the model whose lesson is exported, while it has one. The model must outlive the menu.
    void setModel(const ClassroomModel* model) { model_ = model; }
    // Sets the view that images and exported recordings show. If `chart` is not null, they show that chart
    // instead.
    void setView(View view, const ZxidChart* chart);

    void askToOpen();
    // These three read or write the file in the background.
    void open(const QString& file);
    void openToCompare(const QString& file);
    void save(const QString& file);
    // The extension selects the format: .png, .svg, .gif or .html. During a lesson, the last two contain the
    // whole lesson. Otherwise they contain the steps of the replay on screen, or else the whole recording.
    // The export continues in the background, and ends with written() or failed().
    void exportTo(const QString& file);
    // Exports those steps as numbered PNG images. See StepImages.
    void exportSteps(const QString& file);
    // Calls `next`, which is about to discard the recordings. If there are unsaved notes, asks the user for
    // confirmation first.
    void confirmDiscard(std::function<void()> next);

  Q_SIGNALS:
    void opened(std::shared_ptr<const viv::RecordingMenu::Recorded> recorded, const QString& name);
    void compared(std::shared_ptr<const viv::RecordingMenu::Recorded> other, const QString& name);
    void written(const QString& file); // A file was saved or exported.
    void failed(const QString& sentence);

  private:
    void askForRecording(const QString& title, void (RecordingMenu::*use)(const QString&));
    void askWhereToSave();
    void askWhereToExport(bool allReplays);
    template <class Use>
    void read(const QString& file, Use use);
    void exportImage(const QString& file, bool asSvg);
    // Returns the lesson that is being followed, or null if there is none or the user has left it.
    const LessonPlayback* lesson() const;
    std::vector<const Replay*> replaysToExport() const;
    QString exportLabel() const;
    std::unique_ptr<SlideWalk> makeWalk() const;
    std::unique_ptr<ExportedChart> makeChart() const;
    void reportResult(const QString& file, const zk::Result<void>& result);
    // Returns the base name of the file that the recording was last loaded from or saved to, or else `usual`.
    QString nameOr(const QString& usual) const;

    QMenu* menu_;
    const ClassroomModel* model_ = nullptr;
    View view_ = View::Votes;
    QPointer<const ZxidChart> chart_;
    bool exportsAll_ = false; // True if the latest export dialog was opened for all replays.
    QPointer<ClassroomEnsemble> ensemble_;
    std::vector<QPointer<ClassroomEnsemble>> known_; // The ensembles shown so far, which may be shown again.
    QString nextName_;                               // The name for the next ensemble that is shown.
    QList<QAction*> ensembleActions_;
};

} // namespace viv
