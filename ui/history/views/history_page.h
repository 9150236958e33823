// HistoryPage shows a data directory over time: a timeline, the tree at the chosen moment, and the table of
// transactions. GUI thread only.
#pragma once

#include <QWidget>

#include "base/ids.h"

#include <string>

class QDialog;
class QLabel;
class QLineEdit;
class QSplitter;

namespace viv {

class OpenDirectory;
class PastTreePane;
class PastZnodePane;
class Settings;
class TimelineChart;
class TransactionPanel;
class WriteTimeline;
class ViewChoices;

class HistoryPage : public QWidget {
    Q_OBJECT

  public:
    // The directory must outlive the page.
    explicit HistoryPage(OpenDirectory& directory, QWidget* parent = nullptr);

    // These optional calls apply the user's settings and "Read as" choices to the value that is shown.
    void follow(Settings& settings);
    void setViewChoices(ViewChoices* choices);
    // Selects a znode in the tree, as soon as the tree is ready.
    void showZnode(const std::string& path);
    // Returns the path of the selected znode, or of its nearest ancestor that exists at this moment.
    std::string selectedZnode() const;
    // Opens the list of deleted znodes whose path contains `text`.
    void findDeleted(const QString& text = {});
    // Opens the search over the names and values in the tree.
    void search();

  Q_SIGNALS:
    // Emitted when the user wants to restore this subtree of OpenDirectory::tree(), which is not null.
    void restoreRequested(const std::string& path);
    // Emitted when the user wants the details of damaged files or gaps.
    void checkRequested();

  protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

  private:
    QWidget* makeToolBar();
    void addMomentControls(QWidget& bar);
    void addZoomControls(QWidget& bar);
    void makeNotices();
    void makePanes();
    void connectPanes();
    void refresh();
    void showNotices();
    void showMoment();
    void goToTypedMoment();
    // Shows the tree at `zxid`, and selects the znode unless `path` is empty.
    void goTo(zk::Zxid zxid, const std::string& path);
    // Like goTo(), but also makes this subtree the one that the Restore button offers.
    void offerRestore(zk::Zxid zxid, const std::string& path);
    void updateRestore();

    OpenDirectory& open_;
    WriteTimeline* timeline_;
    TimelineChart* chart_ = nullptr;
    QWidget *toolBar_ = nullptr, *damageNotice_ = nullptr, *accuracyNotice_ = nullptr;
    QLineEdit* moment_ = nullptr;
    QLabel *momentProblem_ = nullptr, *damage_ = nullptr, *accuracy_ = nullptr;
    QSplitter* rows_ = nullptr;
    PastTreePane* tree_ = nullptr;
    PastZnodePane* znode_ = nullptr;
    TransactionPanel* transactions_ = nullptr;
    QDialog* search_ = nullptr; // Created when it is first needed.
    std::string offeredRoot_;   // The subtree that was last passed to offerRestore().
    bool focusRestore_ = false; // True if the Restore button gets the focus once it is enabled.
};

} // namespace viv
