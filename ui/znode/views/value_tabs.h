// ValueTabs shows the tabs of a connection's values, and registers their commands. A tab has the znode's
// name, in italics for the preview, and a dot while its value or ACL is unsaved. It is hidden while there are
// no tabs. GUI thread only.
#pragma once

#include "ui/changes/models/znode_edits.h"

#include <QFrame>
#include <QPointer>

class QPushButton;

namespace viv {

class ValueTabs : public QFrame {
    Q_OBJECT

  public:
    explicit ValueTabs(QWidget* parent);

    // `session` may be null.
    void setSession(Session* session);
    // Requests the next tab with an unsaved edit, and returns its path. It is empty if there is no such tab.
    std::string openNextUnsaved();

  Q_SIGNALS:
    void openRequested(const std::string& path);
    void saveAllRequested();

  private:
    class Bar;

    void addCommands();
    void refresh();
    void step(int by);
    void askToClose(const std::string& path);
    void closeTab(const std::string& path);
    void toggleBeside(const std::string& path);
    void showMenu(int index);
    ZnodeEdits& edits() const { return ZnodeEdits::of(*session_); }

    QPointer<Session> session_;
    Bar* bar_;
    QPushButton* saveAll_;
};

} // namespace viv
