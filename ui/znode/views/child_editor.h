// ChildEditor is the field in which a value of the Children table is edited. It is bound to the child's path,
// not to a row, and opens without waiting for the server. Its text is an ordinary ZnodeEdit, which remains as
// a draft if the field closes. GUI thread only.
#pragma once

#include "ui/changes/models/znode_edit.h"

#include <QLineEdit>

class QTreeView;

namespace viv {

class ChildrenModel;

class ChildEditor : public QObject {
    Q_OBJECT

  public:
    ChildEditor(ChildrenModel& model, QTreeView& table);

    // Opens the field in this row.
    void open(Session& session, int row);
    void close();
    // Returns the edit while its field is open, or null.
    ZnodeEdit* edit() const { return field_ ? edit_.data() : nullptr; }
    // Undoes one step of typing in the field, if it is open, and gives it the focus.
    void undo();

  Q_SIGNALS:
    void saveRequested(viv::ZnodeEdit* edit);
    // Emitted if the edit must continue in the main editor, because it needs several lines or has lost its
    // row.
    void editorRequested(const std::string& path);
    void conflicted(viv::ZnodeEdit* edit, const viv::ZnodeEdit::Conflict& conflict);
    void failed(const QString& message);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void connectEdit();
    void showText();
    void createField();
    void placeField();
    void removeField();
    void continueInEditor();
    void submit();

    ChildrenModel& model_;
    QTreeView& table_;
    QPointer<Session> session_;
    QPointer<ZnodeEdit> edit_; // It outlives the field while it is being saved, so that a conflict is shown.
    QPointer<QLineEdit> field_;
    bool submitsWhenRead_ = false, writing_ = false;
};

} // namespace viv
