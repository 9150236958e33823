// ChangeLink appears in the header of the open znode when another client changes its value. It has the editor
// mark the changed lines, and a click shows the difference and offers to restore. Both refer to the version
// that was current when the user first opened the znode, or last left it, wrote it or clicked the link. GUI
// thread only.
#pragma once

#include "ui/changes/models/value_history.h"

#include <QPointer>
#include <QPushButton>

namespace viv {

class ValueEditor;

class ChangeLink : public QPushButton {
    Q_OBJECT

  public:
    ChangeLink(ValueEditor& editor, QWidget* parent);

    // Sets the editor that marks the lines. Call it while the link follows no znode.
    void setEditor(ValueEditor& editor) { editor_ = &editor; }
    // Follows this znode. If the session is null, it follows none.
    void follow(Session* session, const std::string& path);

  private:
    void compareVersions();
    void showDifference();

    ValueEditor* editor_;
    QPointer<Session> session_;
    std::string path_;
    KnownVersion seen_, current_;
};

} // namespace viv
