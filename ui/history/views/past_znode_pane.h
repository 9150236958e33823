// PastZnodePane shows a znode at the selected zxid of an OpenDirectory: its value, Stat, ACL and history, and
// a Restore button. The history is available even if the tree or the znode is not. GUI thread only.
#pragma once

#include <QPointer>
#include <QWidget>

#include "base/ids.h"

#include <optional>

class QLabel;
class QPushButton;
class QStackedWidget;
class QTabBar;

namespace viv {

class AclModel;
class OpenDirectory;
class StatPage;
class ValueBar;
class ValueEditor;
class VersionsPage;
class ViewChoices;
class ZnodeEdit;

class PastZnodePane : public QWidget {
    Q_OBJECT

  public:
    enum Tab { ValueTab, StatTab, AclTab, HistoryTab };

    // The directory must outlive the pane.
    explicit PastZnodePane(OpenDirectory& directory, QWidget* parent = nullptr);

    void open(const std::string& path);
    // Sets the subtree that the button offers to restore. The button is disabled if `refusal` is not empty.
    void setRestore(const std::string& path, const QString& refusal);
    QPushButton& restoreButton() { return *restore_; }
    ValueEditor& editor() { return *editor_; }
    void setViewChoices(ViewChoices* choices);
    ViewChoices* viewChoices() const { return choices_; }

  Q_SIGNALS:
    void restoreRequested(const std::string& path);
    void treeRequested(zk::Zxid zxid, const std::string& path);
    void znodeRequested(const std::string& path);
    void sessionRequested(zk::SessionId session);

  protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

  private:
    void makeHead();
    void makePages();
    void leave();
    void refresh();
    void read();
    void showMessage(const QString& message);
    void showPage();
    void labelRestore();
    void requestRestore();
    void continueRestore();

    OpenDirectory& open_;
    std::string path_, restorePath_;
    std::optional<zk::Zxid> restoreAt_; // The moment whose tree a requested restore is waiting for.
    QPointer<ZnodeEdit> edit_;          // The edit belongs to the session of the past tree.
    ViewChoices* choices_ = nullptr;
    QWidget* head_ = nullptr;
    QLabel *title_ = nullptr, *summary_ = nullptr;
    QLabel* message_ = nullptr; // If this label has text, it replaces the value, the Stat and the ACL.
    QPushButton* restore_ = nullptr;
    QTabBar* tabs_ = nullptr;
    QStackedWidget* pages_ = nullptr;
    ValueEditor* editor_ = nullptr;
    ValueBar* valueBar_ = nullptr;
    StatPage* stat_ = nullptr;
    AclModel* acl_ = nullptr;
    VersionsPage* versions_ = nullptr;
};

} // namespace viv
