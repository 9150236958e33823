// ChildrenPage is the Children tab of the open znode. It reads only while it is visible. A value that is
// edited in place is an ordinary ZnodeEdit, which NodePage saves like the editor's. GUI thread only.
#pragma once

#include "ui/znode/views/child_editor.h"
#include "ui/znode/views/children_table.h"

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
    ZnodeEdit* edit() const { return editor_->edit(); }
    ChildEditor& editor() { return *editor_; }
    // Returns true if this child is in the current row, and that row is on screen.
    bool showsAsCurrent(const std::string& path) const;

  Q_SIGNALS:
    void openRequested(const std::string& path);
    void failed(const QString& message);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void showEvent(QShowEvent*) override { model_->reload(); }
    void hideEvent(QHideEvent*) override { model_->stop(); }

  private:
    void startEdit();

    QPointer<Session> session_;
    ChildrenModel* model_;
    ChildrenTable* table_;
    ChildrenBar* bar_;
    QPushButton* reveal_;
    ChildEditor* editor_;
};

} // namespace viv
