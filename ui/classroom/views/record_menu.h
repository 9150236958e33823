// RecordMenu is the classroom's Recording menu. It saves, opens and compares recordings, and exports them as
// an image, an animated GIF or an HTML page.
#pragma once

#include "ui/classroom/models/staged_ensemble.h"

#include <QPointer>
#include <QToolButton>

#include <functional>
#include <memory>
#include <vector>

namespace viv {

class RecordMenu : public QToolButton {
    Q_OBJECT

  public:
    using Recorded = zk::recording::Recorded;

    explicit RecordMenu(QWidget* parent = nullptr);
    void show(StagedEnsemble* staged);

    void askToOpen();
    // These three read or write the file in the background.
    void open(const QString& file);
    void openToCompare(const QString& file);
    void save(const QString& file);
    // The extension selects the format: .png, .svg, .gif or .html.
    void exportTo(const QString& file);
    // Calls `next`, which is about to discard the recordings. If there are unsaved notes, asks the user for
    // confirmation first.
    void letGo(std::function<void()> next);

  Q_SIGNALS:
    void opened(std::shared_ptr<const viv::RecordMenu::Recorded> recorded, const QString& name);
    void compared(std::shared_ptr<const viv::RecordMenu::Recorded> other, const QString& name);
    void written(const QString& file); // A file was saved or exported.
    void failed(const QString& sentence);

  private:
    void askForRecording(const QString& title, void (RecordMenu::*use)(const QString&));
    void askWhereToSave();
    void askWhereToExport();
    template <class Use>
    void read(const QString& file, Use use);
    void exportGif(const QString& file);
    QString makePage(const QString& file) const;
    void tell(const QString& file, const QString& problem);
    // Returns the base name of the file that the recording was last loaded from or saved to, or else `usual`.
    QString nameOr(const QString& usual) const;

    QPointer<StagedEnsemble> staged_;
    std::vector<QPointer<StagedEnsemble>> known_; // The ensembles shown so far, which may be shown again.
    QString coming_;                              // The name for the next ensemble that is shown.
    QList<QAction*> ofStage_;
};

} // namespace viv
