// TransactionTable shows a TransactionModel. The model has only the rows that fit, so the table has a scroll
// bar of its own, and remembers the selected operation by its number. GUI thread only.
#pragma once

#include "ui/common/views/table.h"
#include "ui/history/models/transaction_model.h"

class QScrollBar;

namespace viv {

class TransactionTable : public Table {
    Q_OBJECT

  public:
    // The caller places `scrollBar` next to the table.
    TransactionTable(TransactionModel& model, QScrollBar& scrollBar, QWidget* parent = nullptr);

    // Draws a line after the operations up to this zxid, and scrolls there unless it is visible already.
    void setMoment(zk::Zxid zxid);

  protected:
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;
    bool viewportEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;

  private:
    int wholeRows() const;
    void scrollToRow(std::int64_t first);
    void updateWindow();
    void showMoment(bool always);
    void select(std::int64_t number);
    void fitColumns();

    TransactionModel& model_;
    QScrollBar& scrollBar_;
    zk::Zxid moment_;
    std::int64_t beforeMoment_ = 0; // The number of operations up to the moment.
    std::int64_t selected_ = -1;    // Negative if no operation is selected.
    bool movingWindow_ = false;
    std::vector<int> widths_; // The widest text that each column has had, in pixels.
};

} // namespace viv
