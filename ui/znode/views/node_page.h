// NodePage: the value tabs, and the open znode: its value, stat and ACL. What is edited, saved and left
// unsaved is in ZnodeEdits; this shows it, and asks where somebody has to choose.
#pragma once

#include <QPointer>
#include <QWidget>

#include "ui/changes/models/znode_edits.h"
#include "ui/value/views/conflict_dialog.h"
#include "ui/znode/views/acl_page.h"
#include "ui/znode/views/quota_page.h"
#include "ui/znode/views/stat_page.h"
#include "ui/znode/views/value_editor.h"
#include "ui/znode/views/value_panes.h"
#include "undo/history.h"

class QFrame;
class QLabel;
class QMenu;
class QPushButton;
class QStackedLayout;
class QTabWidget;
class QToolButton;

namespace viv {

class ChangeLink;
class ChildrenPage;
class HistoryTab;
class LoadingCover;
class LockButton;
class Settings;
class ValueBar;
class ValueTabs;
class ViewChoices;
struct EditedValue;

class NodePage : public QWidget {
    Q_OBJECT

  public:
    explicit NodePage(QWidget* parent = nullptr);

    void setSession(Session* session);
    void open(const std::string& path);
    // Navigates to the znode, and puts the focus at the end of its value.
    void openInEditor(const std::string& path);
    // Keeps the open znode's tab if it is the preview.
    void keepTab();
    // Navigates to the next tab that has an unsaved value or ACL. Returns false if there is none.
    bool showNextUnsaved();
    // Checks every edited value, and opens one review that saves them. It stops at the first problem.
    void saveAll();
    void reload();
    void save(); // after a look at the changes where the settings want it
    // Shows what saving would change, and saves when that is said.
    void reviewAndSave();
    // Discards the edit of the open znode, so that Undo can restore it.
    void discard();
    void find(); // in the value
    // Opens the editor's bar for finding and replacing text.
    void replace();
    // Shows the Value tab and gives the editor the focus, as soon as the znode has been loaded.
    void focusEditor();
    // Shows the Value tab, and selects the first match as soon as the znode has been loaded.
    void showMatch(const TextPattern& pattern);
    void saveToFile();
    void takeFromFile();
    // What they do with the file that was chosen.
    void writeFile(const QString& file, const std::string& bytes);
    void readFile(const QString& file);
    // Puts an earlier value into the editor as an unsaved edit. It refuses to replace another edit.
    void editVersion(const zk::Buffer& value);
    // Keeps what was typed among the pending changes. Where another value is pending for the znode, both are
    // shown first.
    void collect();
    // Likewise that this znode is to be deleted.
    void collectDeletion();
    // Returns true if the command "value.WAY" can run now.
    bool mayDo(std::string_view way) const;
    void setViewChoices(ViewChoices* choices);
    ViewChoices* viewChoices() const { return choices_; }
    void follow(Settings& settings);
    std::string path() const { return edit_ ? edit_->path() : std::string(); }
    // path() once its value and its ACL stand there; empty until then.
    const std::string& shownPath() const { return shownPath_; }
    std::int32_t version() const { return edit_ ? edit_->base().stat.version : -1; }
    // Values and ACLs that were edited and not saved.
    int unsaved() const;
    ZnodeEdit* edit() { return edit_; } // of the znode that is open; null: none is
    // Returns the edit that saving applies to: that of a child which is edited in place, or else edit().
    ZnodeEdit* activeEdit() const;
    // Saves the value or the edited ACL that is on screen. A value that is not on screen is reviewed first.
    void saveVisibleEdit();
    // Returns true if the value of activeEdit() is on screen.
    bool showsActiveEdit() const;
    // Undoes one step of the unsaved value or ACL that is on screen. Returns false if there is no such edit.
    bool undoVisibleEdit();
    // Returns true if the user is looking at the result of this saved change, and is not editing it.
    bool showsResultOf(const zk::undo::Change& change) const;
    ChildrenPage& childrenPage() { return *children_; }
    // Returns the editor of the open znode. Each tab has its own.
    ValueEditor& editor() const { return panes_->current(); }
    // Returns the page of tabs() that contains the editors.
    QWidget& valuePage() { return *panes_; }
    AclPage& aclPage() { return *acl_; }
    StatPage& statPage() { return *stats_; }
    QuotaPage& quotaPage() { return *quota_; }
    HistoryTab& historyTab() { return *history_; }
    QTabWidget& tabs() { return *tabs_; }

  Q_SIGNALS:
    void unsavedChanged(); // perhaps: what unsaved() says
    void said(const QString& sentence);
    void done(const QString& sentence); // good news
    void authenticateAsked();           // for the znode that is open
    void statRead(const std::string& path, const zk::jute::Stat& stat);
    void openAsked(const std::string& path);
    // Emitted when the user wants to see the session that owns the open znode.
    void sessionRequested(zk::SessionId id);

  private:
    QWidget* makeHead();
    QWidget* makeDeletedBar();
    void recreate();
    void activate(const std::string& path);
    void followTabs();
    void prepareAll(const std::vector<std::string>& paths,
                    const std::shared_ptr<std::vector<EditedValue>>& prepared);
    void saveEdit(ZnodeEdit* edit);
    void review(ZnodeEdit& edit);
    void prepareWrite(ZnodeEdit& edit, const std::function<void(const ZnodeEdit::Ready&)>& then);
    void resolveConflict(ZnodeEdit& edit, ConflictDialog::Choice choice, const zk::client::Data& theirs,
                         const ConflictDialog& dialog);
    void confirmAndWrite(ZnodeEdit& edit, bool recreates);
    void makeTabs();
    QWidget* makeValueControls(QWidget* parent);
    QMenu* makeSaveMenu();
    void showNothing(const QString& sentence, bool isProtected = false);
    void leave();
    QString loadingText() const;
    void connectEdit();
    void addChildrenTab();
    void display(const zk::jute::Stat& now);
    void showStat(const zk::jute::Stat& stat);
    void showWhyNot(const zk::Error& error);
    void compare(ZnodeEdit& edit, const ZnodeEdit::Conflict& conflict);
    void showChanges(const ZnodeEdit& edit, const QString& title, const zk::Buffer& before,
                     const zk::Buffer& after, const QString& act,
                     std::function<void(const WritePermit&)> accepted);
    // Keeps it among the pending changes; false, and said why, where it could not be.
    bool keep(const ZnodeEdit& edit, zk::client::Op op);
    QString protectedSentence(const std::string& path) const;
    QString lock() const; // why nothing may be written; empty: it may
    void refreshHead();
    void showSummary();

    QPointer<Session> session_;
    QPointer<ZnodeEdit> edit_;
    std::string shownPath_;
    const Settings* settings_ = nullptr;
    ViewChoices* choices_ = nullptr;
    QStackedLayout* stack_;
    QLabel *empty_, *summary_;
    QPushButton* authenticate_;
    QPushButton *save_, *stopMerging_;
    QToolButton* saveOtherwise_;
    LockButton* lock_;
    LoadingCover* loading_;
    QFrame* deletedBar_;
    QLabel* deleted_;
    QPushButton* recreate_;
    QTabWidget* tabs_;
    ValueTabs* valueTabs_;
    ValuePanes* panes_;
    ValueBar* valueBar_;
    QWidget* valueControls_;
    QMetaObject::Connection problemOfSaveAll_;
    StatPage* stats_;
    AclPage* acl_;
    QuotaPage* quota_;
    ChildrenPage* children_ = nullptr;
    HistoryTab* history_ = nullptr;
    ChangeLink* changeLink_ = nullptr;
    QTimer nextAge_; // It updates the age of the value in the header.
};

} // namespace viv
