// CheckPage shows whether a server would start on a data directory and what is wrong with its files. It also
// offers a repair into a copy, and a comparison with other members. It needs only the directory's logs, so it
// works even if no tree can be built. The check starts when the page is first shown.
#pragma once

#include <QWidget>

#include "inspect/check.h"
#include "ui/bridge/background_task.h"

class QLabel;
class QLayout;
class QPushButton;
class QSpinBox;
class QStandardItemModel;

namespace viv {

class FindingCard;
class OpenDirectory;
class Table;

class CheckPage : public QWidget {
    Q_OBJECT

  public:
    // The directory must outlive the page.
    explicit CheckPage(OpenDirectory& directory, QWidget* parent = nullptr);

    // Returns the result of the latest check, or null if it has not finished.
    const zk::inspect::CheckReport* report() const { return report_.get(); }

  Q_SIGNALS:
    // Emitted when the user wants to open the repaired copy as another data directory.
    void openRequested(const zk::inspect::Location& location);
    // Emitted when the user wants to see this zxid on the History page. The receiver calls goTo().
    void zxidRequested(zk::Zxid zxid);

  protected:
    void showEvent(QShowEvent* event) override;
    void changeEvent(QEvent* event) override;

  private:
    QLayout* makeActions();
    QWidget* makeVerdicts();
    QLayout* makeFindings();
    QWidget* makeDetails();
    // Reads the files as they are now, and then calls checkFiles().
    void startCheck();
    void checkFiles();
    void showFailure(const zk::Error& error);
    void showReport();
    void showVerdicts();
    void showDetails();
    const zk::inspect::Finding* currentFinding() const;

    OpenDirectory& directory_;
    BackgroundTask task_;
    std::shared_ptr<const zk::inspect::DataDirectory> checked_;
    std::shared_ptr<const zk::inspect::CheckReport> report_;

    FindingCard* status_;
    QSpinBox* maxBuffer_ = nullptr;
    bool isMaxBufferEdited_ = false; // Until it is, the field shows the value in zoo.cfg.
    QPushButton *repair_ = nullptr, *showZxid_ = nullptr;
    QWidget *verdicts_ = nullptr, *details_ = nullptr;
    std::vector<QLabel*> verdictCells_; // The labels below the captions of `verdicts_`.
    Table* table_ = nullptr;
    QStandardItemModel* findings_ = nullptr;
    QLabel *problem_ = nullptr, *consequence_ = nullptr, *remedy_ = nullptr;
};

} // namespace viv
