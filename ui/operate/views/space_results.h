// SpaceResults shows one scan as a table and a linked treemap. It lets the user switch between subtrees,
// values and child lists, drill down and up, and choose an earlier scan to compare with.
#pragma once

#include <QWidget>

#include "ui/operate/models/space_model.h"

class QComboBox;
class QLabel;
class QTabBar;
class QToolButton;

namespace viv {

class SpaceTable;
class TreemapView;

class SpaceResults : public QWidget {
    Q_OBJECT

  public:
    explicit SpaceResults(QWidget* parent = nullptr);

    // Shows a scan, which may be null. The position, the selection and the chosen earlier scan are kept if
    // they still exist. `packetLimit` is in bytes.
    void setScan(const SpaceScanResult& scan, std::vector<SpaceScanResult> earlier, std::int64_t packetLimit);
    // Selects a znode of the scan, in the view in which it is closest to the packet limit.
    void reveal(const std::string& path);

  Q_SIGNALS:
    void znodeRequested(const std::string& path);
    void scanRequested(const std::string& root);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    QLayout* makeViewBar();
    QWidget* makeTablePane();
    QWidget* makeTreemapPane();
    void listEarlierScans(const SpaceScanResult& scan, std::vector<SpaceScanResult> earlier);
    void display(SpaceModel::Contents contents);
    void displayView(SpaceModel::View view);
    void displayChildren(const std::string& parent);
    void updateControls();
    std::optional<SpaceRow> currentRow() const;
    void select(int row);
    void drillDown(const SpaceRow& row);
    void goUp();
    void open(const SpaceRow& row);
    void showMenu(const SpaceRow& row, const QPoint& globalPosition);

    SpaceModel* rows_;
    SpaceTable* table_;
    TreemapView* treemap_;
    QTabBar* views_ = nullptr;
    QComboBox *baseline_ = nullptr, *area_ = nullptr;
    QToolButton *up_ = nullptr, *down_ = nullptr;
    QLabel *location_ = nullptr, *areaLabel_ = nullptr;
    std::vector<SpaceScanResult> earlier_; // Entry n belongs to item n + 1 of baseline_, after "None".
};

} // namespace viv
