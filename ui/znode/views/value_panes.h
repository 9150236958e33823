// ValuePanes has an editor for each tab that has been displayed, so that a tab keeps its cursor and its undo
// steps. It shows one of them, or two side by side. GUI thread only.
#pragma once

#include "ui/changes/models/znode_edits.h"

#include <QSplitter>

#include <map>

namespace viv {

class Settings;
class ValueEditor;
class ViewChoices;

class ValuePanes : public QSplitter {
    Q_OBJECT

  public:
    explicit ValuePanes(QWidget* parent);

    // These apply to all editors, including later ones. See ValueEditor.
    void setChoices(ViewChoices* choices);
    void follow(Settings& settings);

    // Returns the editor of the open znode. If no znode is open, it displays nothing.
    ValueEditor& current() const { return *current_; }
    // Shows the editors of the tabs that are in a pane, and hides the secrets of the others. The caller must
    // display the open znode in current(), as soon as it has been read. `edits` may be null.
    void arrange(ZnodeEdits* edits, const QString& lock);

  Q_SIGNALS:
    // Emitted when the user clicks or types in the editor that is not the current one.
    void openRequested(const std::string& path);

  private:
    ValueEditor* makeEditor();
    ValueEditor* editorOf(const std::string& path);
    QList<ValueEditor*> allEditors() const;

    ViewChoices* choices_ = nullptr;
    Settings* settings_ = nullptr;
    std::map<std::string, ValueEditor*> editors_; // The keys are the paths of tabs.
    QList<ValueEditor*> unused_;                  // These have lost their tabs. One is kept for the next tab.
    QList<ValueEditor*> shown_;
    ValueEditor* current_ = nullptr;
};

} // namespace viv
