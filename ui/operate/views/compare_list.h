// CompareList shows the differences of a comparison as a table with check boxes, below a filter.
#pragma once

#include <QWidget>

#include "ui/operate/models/compare_model.h"

class QCheckBox;
class QComboBox;
class QLineEdit;

namespace viv {

class Table;

class CompareList : public QWidget {
    Q_OBJECT

  public:
    explicit CompareList(DifferenceModel& model, QWidget* parent = nullptr);

    // Sets the text that appears while the model has no differences.
    void setEmptyText(const QString& text);
    // Returns the difference in the current row, or null if there are no rows.
    const Difference* current() const;

  Q_SIGNALS:
    void currentChanged();

  protected:
    // Passes the focus to the table.
    void focusInEvent(QFocusEvent* event) override;

  private:
    void makeTable();
    void applyFilter();
    void showRows();
    void showSelection();

    DifferenceModel& model_;
    QCheckBox* all_;
    QLineEdit* text_;
    QComboBox* kind_;
    Table* table_;
    QString emptyText_;
    std::string currentPath_; // After the rows are replaced, the row nearest to this path becomes current.
};

} // namespace viv
