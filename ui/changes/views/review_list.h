// The table of a review with its filters, next to the differences of the current row. GUI thread only.
#pragma once

#include "ui/changes/models/review_values.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QSplitter;

namespace viv {

class FindBar;
class ReviewDifferences;
class Table;

class ReviewList : public QWidget {
    Q_OBJECT

  public:
    ReviewList(Review& review, QWidget* parent);

    Table& table() const { return *table_; }
    // Returns the widget that has the focus while the user reads the differences.
    QWidget& differences() const;
    // Places a widget below the table, and takes ownership of it.
    void addBelowTable(QWidget& widget);
    // The compact form has no filters, and shows its one row above the differences.
    void setCompact(bool compact);
    bool isCompact() const { return filters_->isHidden(); }
    // Lists all rows of a category.
    void showCategory(ReviewModel::Category category);
    // Returns or sets the text that the listed paths must contain.
    QString filterText() const;
    void setFilterText(const QString& text);

  Q_SIGNALS:
    // Emitted when the user wants to browse a znode of the destination. Only a comparison offers this.
    void znodeRequested(const std::string& path);

  protected:
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void makeFilters();
    void makeTable();
    void fitActionColumn();
    int sharedWidth() const;
    int neededPathWidth() const;
    void widenTable();
    void fitValueColumn();
    void makeDetails(Review& review);
    void findInDifferences();
    void colourSides();
    void listCategories();
    void applyFilter();
    void showTotals();
    void watchVisibleRows();
    void showCurrentRow();
    void showValues();

    const ReviewRequest& request_;
    ReviewModel& model_;
    ReviewValues* values_;
    QSplitter* splitter_;
    QWidget *rows_, *filters_; // rows_ is the pane with the filters and the table.
    QComboBox* categories_ = nullptr;
    ReviewModel::Category category_ = ReviewModel::All;
    QLineEdit* filter_ = nullptr;
    Table* table_ = nullptr;
    QCheckBox* all_ = nullptr;
    QLabel *path_ = nullptr, *destination_ = nullptr, *source_ = nullptr, *note_ = nullptr;
    QPushButton* open_ = nullptr;
    ReviewDifferences* lines_ = nullptr;
    FindBar* find_ = nullptr; // Created when it is first needed.
    bool wasSplitterMoved_ = false;
    int actionWidth_ = 0; // The width that fitActionColumn() has set last.
};

} // namespace viv
