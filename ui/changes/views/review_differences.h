// ReviewDifferences shows what one row of a review would change. In a comparison or an undo, the user can
// also choose single keys of a text value there, and the row then writes only those. GUI thread only.
#pragma once

#include "ui/changes/models/review_values.h"
#include "ui/value/views/code_editor.h"

#include <map>

namespace viv {

class ReplaceReview;

class LineChanges;

class ReviewDifferences : public CodeEditor {
    Q_OBJECT

  public:
    // The review and the values must outlive this object.
    ReviewDifferences(Review& review, const ReviewValues& values, QWidget* parent);

    // Shows the row with this index in the plan, or nothing.
    void showRow(std::optional<std::size_t> index);
    // Returns a warning if the chosen changes replace masked text or include a block of lines, and otherwise
    // an empty string.
    QString chosenLinesWarning() const;

  private:
    // What the chosen changes of one row do.
    struct ChosenLines {
        std::size_t written = 0, removed = 0, masked = 0; // Each is a number of lines.
        bool hasBlock = false, mayBeMisplaced = false;
    };

    // A row whose changes can be chosen one by one.
    struct Divisible {
        std::size_t index;
        zk::acts::Image current; // The destination's znode, from which the changes were derived.
        std::shared_ptr<const LineChanges> changes;
        std::vector<std::pair<int, int>> lines; // See Differences::changeLines.
    };

    void compareValues(std::size_t index, const zk::acts::Image& current);
    std::vector<bool> chosenChanges() const;
    void showChosenChanges();
    static ChosenLines countLines(const LineChanges& changes, const std::vector<bool>& chosen);
    void toggleChange(std::size_t change);

    const QPointer<Session> session_;
    ReviewModel& model_;
    const ReviewValues& values_;
    const ReplaceReview* replacement_; // It is null in any other review.
    const bool restores_;
    std::unique_ptr<QObject> comparison_; // It receives the differences of the current row.
    std::optional<Divisible> divisible_;
    std::map<std::string, ChosenLines> chosenLines_; // By path. An entry applies while its row is partial.
};

} // namespace viv
