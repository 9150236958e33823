// RecordMenu: the files of the classroom: recordings, kept and opened again, and what is made of them for
// people without Vivarium.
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
    // Each reads or writes beside the GUI thread, where that may take long.
    void open(const QString& file);
    void openToCompare(const QString& file);
    void save(const QString& file);
    // Its name says as what: .png, .svg, .gif or .html.
    void exportTo(const QString& file);
    // Goes on with what takes everything off the stage for good. Where notes would be lost by it that no file
    // has, somebody is asked first.
    void letGo(std::function<void()> next);

  Q_SIGNALS:
    void opened(std::shared_ptr<const viv::RecordMenu::Recorded> recorded, const QString& name);
    void compared(std::shared_ptr<const viv::RecordMenu::Recorded> other, const QString& name);
    void written(const QString& file); // saved, or exported
    void failed(const QString& sentence);

  private:
    void askForRecording(const QString& title, void (RecordMenu::*use)(const QString&));
    void askWhereToSave();
    void askWhereToExport();
    template <class Use>
    void read(const QString& file, Use use);
    void makeFilm(const QString& file);
    QString makePage(const QString& file) const;
    void tell(const QString& file, const QString& problem);
    // That of the file which what is on the stage was read from or written to last, without its ending.
    QString nameOr(const QString& usual) const;

    QPointer<StagedEnsemble> staged_;
    std::vector<QPointer<StagedEnsemble>> known_; // that have been on the stage, and may come back
    QString coming_;                              // the name of what comes on the stage next
    QList<QAction*> ofStage_;
};

} // namespace viv
