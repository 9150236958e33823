// The Space page of Operate: the largest subtrees, values and child lists, as a table and a treemap.
#pragma once

#include <QWidget>

#include "ui/monitoring/models/ensemble_health.h"

class QComboBox;
class QLabel;
class QProgressBar;
class QPushButton;

namespace viv {

class SpaceResults;
class SpaceScans;

class SpacePage : public QWidget {
    Q_OBJECT

  public:
    explicit SpacePage(EnsembleHealth& health, QWidget* parent = nullptr);
    // Creates a page for the session of a past tree, which must outlive it. Its scans are not saved.
    explicit SpacePage(Session& session, QWidget* parent = nullptr);

    // Shows this znode in the latest scan. If no scan covers the znode, this starts a scan.
    void showPath(const std::string& path);

  Q_SIGNALS:
    // Emitted when the user wants to open a znode in Browse.
    void znodeRequested(const std::string& path);

  protected:
    void showEvent(QShowEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

  private:
    QLayout* makeScanBar();
    SpaceScans& scans();
    void start(const std::string& root);
    void refresh();
    void listRoots();
    void updateStatus();
    QString summaryText() const;
    void showRequestedPath();

    Session& session_;
    EnsembleHealth* health_ = nullptr; // Null for a past tree.
    SpaceScans* scans_ = nullptr;      // Null until the page is first shown, because it reads files.
    QComboBox *root_ = nullptr, *rate_ = nullptr;
    QPushButton* scan_ = nullptr;
    QLabel *status_ = nullptr, *problem_ = nullptr, *introduction_ = nullptr;
    QProgressBar* progress_ = nullptr;
    SpaceResults* results_ = nullptr;
    std::string shownRoot_;         // The root of the scan that was shown last.
    std::string requestedPath_;     // Holds the argument of showPath() until that znode is shown.
    bool scannedRequested_ = false; // True if a scan was started for requestedPath_.
};

} // namespace viv
