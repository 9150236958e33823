// ReviewDialog is the one screen for every change to many znodes (ui/changes/models/review.h). It opens
// before anything has been read, and stays open until the operation has ended. It is accepted if there is
// nothing to report, and deletes itself when it is closed. GUI thread only.
#pragma once

#include "ui/changes/models/review.h"

#include <QDialog>

class QBoxLayout;
class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QMenu;
class QProgressBar;
class QPushButton;
class QScrollArea;

namespace viv {

class ObstacleBar;
class ReviewList;

class ReviewDialog : public QDialog {
    Q_OBJECT

  public:
    // Starts the review, whose session must be open.
    ReviewDialog(std::unique_ptr<Review> review, QWidget* parent);

    Review& review() const { return *review_; }

    // While the plan is being applied, this only stops it, so that the user sees the result.
    void reject() override;

  Q_SIGNALS:
    // See ReviewList::znodeRequested().
    void znodeRequested(const std::string& path);

  protected:
    // A subclass must call setReview() before the dialog is shown.
    explicit ReviewDialog(QWidget* parent);

    // Deletes the previous review, and starts this one. It must not be called from a signal of the previous
    // review or its widgets, or while a plan is being applied.
    void setReview(std::unique_ptr<Review> review);
    bool hasReview() const { return review_ != nullptr; }
    void focusList();
    // Fills a menu with the choices about ACLs and deletions, which a comparison does not show above its
    // list.
    void fillOptionsMenu(QMenu& menu);

    bool eventFilter(QObject* watched, QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

  private:
    void addHeading(QBoxLayout& column);
    void addOptions(QBoxLayout& place, bool aboveList);
    void addBanner(QBoxLayout& column);
    void addNotes(QBoxLayout& column);
    void addButtons(QBoxLayout& column);
    void setCompact(bool compact);

    std::array<QWidget*, 3> watchedWidgets() const;
    void setAclRule(plan::AclRule rule);

    void refresh();
    void showNotes(const QString& notes);
    void enterStage();
    void showInputs();
    void showAclRule();
    void showButtons();
    void showDetails();
    QPushButton& confirmButton() const;
    void fitNotes();
    void copy();

    QLabel* const band_;
    Review* review_ = nullptr;
    QWidget* body_ = nullptr; // It owns the review and the widgets that display it.
    Review::Stage shownStage_ = Review::Stage::Idle;
    QLabel *heading_ = nullptr, *source_ = nullptr, *banner_ = nullptr, *notes_ = nullptr;
    QLabel *assurance_ = nullptr, *prompt_ = nullptr, *details_ = nullptr, *otherAcls_ = nullptr;
    QComboBox* acls_ = nullptr;
    std::vector<QLineEdit*> fields_;
    std::map<std::size_t, QCheckBox*> options_; // The key is the index in Review::options().
    ReviewList* list_ = nullptr;
    ObstacleBar* obstacle_ = nullptr;
    QScrollArea* notesArea_ = nullptr;
    QProgressBar* progress_ = nullptr;
    QLineEdit* typed_ = nullptr;
    QPushButton *showDetails_ = nullptr, *showOtherAcls_ = nullptr, *unlock_ = nullptr;
    QPushButton *showWarnings_ = nullptr, *copy_ = nullptr, *cancel_ = nullptr, *retry_ = nullptr,
                *apply_ = nullptr;
};

} // namespace viv
