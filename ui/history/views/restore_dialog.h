// RestoreDialog asks for the connection and the path to which a subtree of a past tree is restored. It then
// opens a review on that connection, so that the usual confirmations and undo history apply.
#pragma once

#include <QDialog>
#include <QPointer>

#include "inspect/versions.h"
#include "ui/connections/models/connections.h"
#include "ui/history/views/directory_form.h"

class QComboBox;
class QLineEdit;

namespace viv {

class Browser;
class ConnectionTabs;
class LockButton;
class Session;

class RestoreDialog : public DirectoryForm {
    Q_OBJECT

  public:
    // `restored` receives the target after the dialog has closed, if any znode was written.
    using Restored = std::function<void(Session* session, const std::string& path)>;
    RestoreDialog(std::shared_ptr<const zk::inspect::PastTree> tree, std::string path, ConnectionTabs& tabs,
                  const Connections& saved, Restored restored, QWidget* parent = nullptr);
    ~RestoreDialog() override;

  Q_SIGNALS:
    // Emitted when the user chooses a saved connection that is not open, or wants a new one. The dialog
    // selects the connection when its tab appears.
    void openRequested(const viv::Connection& connection);
    void connectRequested();
    // Emitted after the dialog has closed, if the user wants the earlier tree that has the missing znodes.
    void treeRequested(zk::Zxid zxid);

  protected:
    void submit() override;

  private:
    void addMissingZnodesRow();
    void offerFullerTree(const zk::inspect::FullerTree& fuller);
    void listConnections();
    Browser* chosenBrowser() const;
    void showConnection();
    void validate();
    void showPlanFor(zk::subtrees::SubtreeContents branch);

    std::shared_ptr<const zk::inspect::PastTree> tree_;
    const std::string path_;
    ConnectionTabs& tabs_;
    const Connections& saved_;
    const Restored restored_;
    // The entries of `connection_` are the open connections, followed by the saved ones that are not open.
    std::vector<QPointer<Browser>> open_;
    std::vector<Connection> closed_;
    QComboBox* connection_;
    LockButton* lock_;
    QLineEdit* target_;
    QLabel *connectionNote_ = nullptr, *targetNote_ = nullptr;
    BackgroundTask completenessCheck_;
    QLabel* missing_ = nullptr; // It is empty unless znodes were deleted shortly before the tree's moment.
    QPushButton* earlier_ = nullptr;
};

} // namespace viv
