// The Compare page of Operate: compares two subtrees, and applies the selected differences.
//
// The page writes nothing itself. It opens the usual review on the target connection, so that its
// read-only lock, its confirmations and its undo history apply. GUI thread only.
#pragma once

#include <QWidget>

#include "acts/compare_apply.h"
#include "ui/bridge/compare.h"

class QHBoxLayout;
class QLabel;
class QProgressBar;
class QPushButton;

namespace viv {

class CompareDetails;
class CompareForm;
class CompareList;
class ConnectionTabs;
class DifferenceModel;
class Journal;
class NodeTree;
class ReviewDialog;

class ComparePage : public QWidget {
    Q_OBJECT

  public:
    // `tabs` has the connections that can be compared with this one.
    ComparePage(Session& left, ConnectionTabs& tabs, QWidget* parent = nullptr);

    // Removes the buttons that would change the left side. Previews for the right side show `warning`.
    void setLeftIsPast(const QString& warning);

  Q_SIGNALS:
    // Emitted when the user wants to open a znode in Browse.
    void znodeRequested(viv::Session* session, const std::string& path);

  private:
    QHBoxLayout* makeActions();
    void makeMessageBar();

    // Starts a comparison. The differences in `checked` are checked again if they still exist.
    void start(const ComparisonJob::Request& request, std::vector<Difference> checked);
    void watch(Session& session);
    void cancel();
    // Cancels whatever is in progress, and shows the text instead of the list.
    void discard(const QString& emptyText);
    void showStatus();
    void showProgress();
    QString resultText() const;
    void showActions();

    // Shows the outcome of an action. If `undoable` is set, a button undoes that journal's newest change.
    void showMessage(const QString& text, Journal* undoable = nullptr);
    // These two receive the signals of the journals of the compared connections.
    void takeChange(const QString& what);
    void takeUndoResult(const QString& sentence);

    NodeTree* writableTree(WhichSide side) const;
    void copyTo(WhichSide target);
    void deleteOn(WhichSide side);
    void offerUndoInFront(const ReviewDialog& dialog);

    ConnectionTabs& tabs_;
    DifferenceModel* model_;
    CompareForm* form_;
    QLabel* status_;
    QProgressBar* progress_;
    CompareList* list_ = nullptr;
    CompareDetails* details_ = nullptr;
    PerSide<QPushButton*> copy_, delete_; // Each button is indexed by the side that it changes.
    QWidget* messageBar_ = nullptr;
    QLabel* message_ = nullptr;
    QPushButton* undo_ = nullptr;

    std::optional<ComparisonJob::Request> request_; // The comparison to repeat after a change.
    ComparisonJob* comparison_ = nullptr;
    std::vector<Difference> checkedBefore_; // Holds the `checked` argument of start().
    QPointer<Journal> undoable_;
    std::optional<QString> pastWarning_; // Empty unless the left side is a past tree.
    bool outdated_ = false;              // True if the user changed znodes while the page was hidden.
};

} // namespace viv
