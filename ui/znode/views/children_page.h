// ChildrenPage is the Children tab of the open znode. It reads only while it is visible. A value that is
// edited in place is an ordinary ZnodeEdit, which NodePage saves like the editor's. GUI thread only.
#pragma once

#include "ui/value/models/znode_edit.h"
#include "ui/znode/views/children_table.h"

class QLineEdit;
class QPushButton;

namespace viv {

class ChildrenBar;
class NodeTree;

class ChildrenPage : public QWidget {
    Q_OBJECT

  public:
    explicit ChildrenPage(QWidget* parent = nullptr);

    // Displays names as `tree` does, and deletes through it. While the focus is in `page` and this tab is
    // visible, the tree's filter command applies to the table instead.
    void attach(NodeTree& tree, QWidget& page);
    // Shows the children of `path`, or nothing if `session` is null.
    void open(Session* session, const std::string& path);
    ChildrenModel& model() { return *model_; }
    // Returns the edit that is open in the table, or null.
    ZnodeEdit* edit() const;
    // Returns the ACL of that edit's znode.
    const std::vector<zk::jute::Acl>& editedAcl() const { return acl_; }
    // Closes the inline editor. Any unsaved text is kept as an unsaved edit of the child.
    void closeField();

  Q_SIGNALS:
    void openRequested(const std::string& path);
    void editorRequested(const std::string& path); // Emitted if the value cannot be edited on one line.
    void editStarted(viv::ZnodeEdit* edit);
    void saveRequested();
    void failed(const QString& message);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void showEvent(QShowEvent*) override { model_->reload(); }
    void hideEvent(QHideEvent*) override { model_->stop(); }

  private:
    void startEdit();
    void showField();

    QPointer<Session> session_;
    ChildrenModel* model_;
    ChildrenTable* table_;
    ChildrenBar* bar_;
    QPushButton* reveal_;
    QPointer<ZnodeEdit> edit_;
    std::vector<zk::jute::Acl> acl_;
    QPersistentModelIndex cell_;
    QPointer<QLineEdit> field_; // The table deletes this editor if the child is deleted.
};

} // namespace viv
