// ReviewModel is the table of a review: the listed rows of a plan with their selection, followed by
// annotations about other paths. It keeps only an index for each row, and filters large plans in slices. GUI
// thread only.
#pragma once

#include "plan/plan.h"
#include "ui/common/models/table_model.h"

#include <QTimer>

#include <array>

namespace viv {

namespace plan = zk::plan;

// A line that cannot be selected: an omission, a result, or a znode of a plan that is still being made.
struct Annotation {
    std::string path;
    QString status;
    zk::Sentence reason = {};
};

class ReviewModel : public TableModel {
    Q_OBJECT

  public:
    enum Column { CheckColumn, PathColumn, ActionColumn, ValueColumn, WarningColumn, ColumnCount };
    // OtherAcl has the znodes that differ only in an ACL which they keep. All does not include them.
    enum Category { All, Changed, New, Deleted, Skipped, Warnings, OtherAcl, CategoryCount };

    // Counts the rows, in addition to plan::Summary.
    struct Totals {
        std::array<std::size_t, CategoryCount> listed = {};
        std::size_t selectable = 0, selectedExtras = 0;
        std::size_t shownSelectable = 0, shownSelected = 0; // These count only the rows that pass the filter.
        std::size_t shownPartial = 0; // Those of them in which only some lines are selected.
        std::size_t withheld = 0,
                    firstWithheld = 0; // The unselected rows with a warning, and the first index.
        std::size_t irreversible = 0;  // The selected rows that an undo may fail to revert.
        std::int64_t bytes = 0;        // The size of the selected values.
    };

    explicit ReviewModel(QObject* parent);
    ~ReviewModel() override;

    // Shows a plan and its omissions. Paths below `base` are displayed relative to it. `dropped` is the
    // initial value of dropped().
    void setPlan(plan::Plan shown, std::string base, std::set<std::size_t> dropped = {});
    // Shows only these annotations, with an empty plan.
    void setAnnotations(std::vector<Annotation> annotations);
    const plan::Plan& plan() const { return *plan_; }
    const Totals& totals() const { return totals_; }

    // While the model is not editable, nothing modifies the plan, so other threads may read sharedPlan().
    void setEditable(bool editable) { editable_ = editable; }
    bool isEditable() const { return editable_; }
    std::shared_ptr<const plan::Plan> sharedPlan() const { return plan_; }

    // Returns the index in the plan for a row of the table, or nothing for an annotation or an invalid row.
    std::optional<std::size_t> planIndex(int row) const;
    // Returns a path as the table displays it.
    QString nameOf(const std::string& path) const;

    // Lists only the rows of this category whose paths contain the text.
    void setFilter(Category category, const QString& text);
    bool isFiltering() const { return nextSlice_.isActive(); }

    // These change the selection, including that of dependent rows. selectShown() selects extra znodes only
    // if no other rows are shown.
    void selectShown(bool selected);
    void select(const std::vector<std::size_t>& indices, bool selected);
    void selectIf(const std::function<bool(const plan::Row&)>& matches, bool selected);
    // See plan::selectPart().
    void selectPart(std::size_t index, plan::PartialValue part);
    // Returns true if selectPart() has been called for this plan.
    bool hasSelectedParts() const { return hasSelectedParts_; }
    // Choosing `evenIfChanged` selects the dropped() rows again.
    void setChoices(const plan::Choices& choices);

    // Records the current states of some znodes. The key is the index in the plan, and null means missing.
    void updateStates(const std::map<std::size_t, const zk::acts::Image*>& states);
    // Returns the indices of the rows that updateStates() has deselected, and that are still not selected.
    const std::set<std::size_t>& dropped() const { return dropped_; }

    // Sets the rows that are on screen. Only they are announced by dataChanged(), which takes linear time.
    void setVisibleRows(int first, int last) { visible_ = {first, last}; }
    // Sets the texts of the value column. The key is the index in the plan.
    void setPreviews(std::map<std::size_t, QString> previews);

    QVariant data(const QModelIndex& cell, int role) const override;
    bool setData(const QModelIndex& cell, const QVariant& value, int role) override;

  Q_SIGNALS:
    // Emitted when the indices in the plan have become invalid.
    void planReplaced();
    // Emitted when the plan's summary or totals() may have changed.
    void totalsChanged();

  private:
    int countRows() const override { return int(shown_.size()); }
    QStringList titles() const override;

    void replace(plan::Plan shown, std::vector<Annotation> annotations);
    void startFiltering();
    void filterSlice();
    void count();
    void announceVisibleRows();
    const std::string& pathOf(std::size_t entry) const;
    QVariant rowData(std::size_t entry, int column, int role) const;

    std::shared_ptr<plan::Plan> plan_ = std::make_shared<plan::Plan>();
    std::vector<Annotation> annotations_;
    std::string base_;
    Totals totals_;
    std::set<std::size_t> dropped_;
    std::map<std::size_t, QString> previews_;
    std::pair<int, int> visible_;
    bool editable_ = false, hasSelectedParts_ = false;

    // An entry is an index in the plan's rows, or continues these indices for an annotation.
    std::vector<std::uint32_t> shown_, matches_;
    std::size_t nextEntry_ = 0;
    Category category_ = All;
    QString text_;
    QTimer nextSlice_;
};

// Returns the name of an action, such as "Create".
QString actionText(plan::Action action);

} // namespace viv
