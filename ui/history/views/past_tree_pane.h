// PastTreePane shows the tree at the selected zxid of an OpenDirectory, or the progress of building it. The
// selected path and the expanded znodes are kept when the zxid changes. GUI thread only.
#pragma once

#include <QWidget>

#include <set>
#include <string>

class QLabel;
class QPushButton;

namespace viv {

class DirectoryProgress;
class OpenDirectory;
class PastTreeModel;
class TreeView;

class PastTreePane : public QWidget {
    Q_OBJECT

  public:
    // The directory must outlive the pane.
    explicit PastTreePane(OpenDirectory& directory, QWidget* parent = nullptr);

    // Selects a path, now or as soon as there is a tree. While it does not exist, its nearest ancestor is
    // highlighted. With `expand`, its children are shown too.
    void select(const std::string& path, bool expand = false);
    // Returns the selected path, or an empty string if none has been selected.
    const std::string& selected() const { return selected_; }
    PastTreeModel& model() { return *model_; }

  Q_SIGNALS:
    void selectedChanged();
    // These signals are emitted for the entries of a znode's context menu.
    void restoreRequested(const std::string& path);
    void transactionsRequested(const std::string& path);

  protected:
    void showEvent(QShowEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

  private:
    QLayout* makeHead();
    void makeWaiting();
    void connectView();
    void refresh();
    void showStatus();
    void revealSelected();
    void expandRemembered();
    void takeCurrent(const QModelIndex& index);

    OpenDirectory& open_;
    PastTreeModel* model_;
    TreeView* view_;
    QLabel *title_ = nullptr, *legend_ = nullptr;
    QWidget* waiting_ = nullptr;
    DirectoryProgress* progress_ = nullptr;
    QPushButton* cancelOrRetry_ = nullptr;
    std::string selected_;
    std::set<std::string> expanded_{"/"};
    std::set<std::string> toExpand_; // Holds the paths in expanded_ whose rows have not been loaded yet.
    bool revealing_ = false;         // True while the pane, not the user, has chosen the current row.
};

} // namespace viv
