// ChildrenBar is the row below the Children table. It has the filter, the number of children and the progress
// of sorting. GUI thread only.
#pragma once

#include <QWidget>

class QLabel;
class QLineEdit;
class QPushButton;

namespace viv {

class ChildrenModel;
class Table;

class ChildrenBar : public QWidget {
    Q_OBJECT

  public:
    ChildrenBar(ChildrenModel& model, Table& table, QWidget* parent);

    // Moves the focus to the filter, and selects its text.
    void focusFilter();

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void showStatus();

    ChildrenModel& model_;
    Table& table_;
    QLineEdit* filter_;
    QLabel* status_;
    QPushButton *stop_, *list_;
};

} // namespace viv
