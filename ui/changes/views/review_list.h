// The table of a review with its filters, next to the differences of the current row. GUI thread only.
#pragma once

#include "ui/changes/models/review_values.h"

#include <QWidget>

class QButtonGroup;
class QCheckBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QSplitter;

namespace viv {

class CodeEditor;
class Table;

class ReviewList : public QWidget {
    Q_OBJECT

  public:
    ReviewList(Review& review, QWidget* parent);

    Table& table() const { return *table_; }
    // The compact form has no filters, and shows its one row above the differences.
    void setCompact(bool compact);
    bool isCompact() const { return filters_->isHidden(); }
    // Lists all rows of a category.
    void showCategory(ReviewModel::Category category);

  Q_SIGNALS:
    // Emitted when the user wants to browse a znode of the destination. Only a comparison offers this.
    void znodeRequested(const std::string& path);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void makeFilters();
    void makeTable();
    void makeDetails();
    void applyFilter();
    void showTotals();
    void watchVisibleRows();
    void showCurrentRow();
    void showValues();

    const QPointer<Session> session_;
    ReviewModel& model_;
    ReviewValues* values_;
    QWidget* filters_;
    QButtonGroup* categories_;
    QLineEdit* filter_ = nullptr;
    QSplitter* splitter_;
    Table* table_ = nullptr;
    QCheckBox* all_ = nullptr;
    QLabel *path_ = nullptr, *note_ = nullptr;
    QPushButton* open_ = nullptr;
    CodeEditor* lines_ = nullptr;
    std::unique_ptr<QObject> comparison_; // It receives the differences of the current row.
};

} // namespace viv
