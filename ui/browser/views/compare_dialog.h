// CompareDialog is a review whose source and destination the user can change. Unlike other reviews, it does
// not block its window, and it compares the two ends again after applying the selected rows. GUI thread only.
#pragma once

#include "ui/changes/models/compare_review.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/views/review_dialog.h"

namespace viv {

class CompareEnds;
class ConnectionTabs;

class CompareDialog : public ReviewDialog {
    Q_OBJECT

  public:
    // Shows the only comparison of the tabs' window, and starts it from this source, which must have a
    // session. If the comparison is applying changes, it is only raised. At least one tab must be open.
    static void showFor(ConnectionTabs& tabs, const ComparisonSource& source);
    // Like the overload above, for the open znode of the current tab. It does nothing if there is no tab.
    static void showFor(ConnectionTabs& tabs);

  private:
    // The source, the destination and the destination's path.
    using Ends = std::tuple<std::optional<ComparisonSource>, const Session*, std::string>;

    explicit CompareDialog(ConnectionTabs& tabs);

    void addEnds();
    Ends currentEnds() const;
    bool isBusy() const;
    void bringToFront();
    void compare();
    void suspend(const QString& status);
    void display(std::unique_ptr<Review> comparison);
    void recordResult();
    void undoApplied();
    void scheduleUpdate();
    void updateRows();
    void browse(const std::string& path);

    ConnectionTabs& tabs_;
    CompareEnds* const ends_;
    QWidget* const resultRow_;
    QLabel* const result_;
    RecordedChange applied_; // The change that the Undo button reverts.
    Ends appliedEnds_;       // The ends to which that change belongs.
    QTimer update_;
    QString suspension_; // The status of the current review if suspend() has created it.
};

} // namespace viv
