// ZnodeEdits owns the tabs of one session and their edits. Every unsaved value or ACL has a tab that is kept,
// except while it is edited or saved from the Children tab. The displayed znodes are read again when they
// change and after a reconnection. GUI thread only.
#pragma once

#include "ui/changes/models/znode_edit.h"
#include "values/tab_list.h"

#include <map>
#include <set>

namespace viv {

using zk::values::TabList;

struct AclDraft {
    std::vector<zk::jute::Acl> acl;
    zk::client::AclAndStat read; // The version that the draft is based on.
};

class ZnodeEdits : public QObject {
    Q_OBJECT

  public:
    ZnodeEdits(Session& session, QObject* parent);
    // Returns the session's instance, which is created on first use.
    static ZnodeEdits& of(Session& session);

    // Sets the "Read as" settings for edits that are created later.
    void setChoices(ViewChoices* choices) { choices_ = choices; }
    ViewChoices* choices() const { return choices_; }
    // Opens the znode in its tab or as the preview, and reads it. The edit is deleted with its tab.
    ZnodeEdit& open(const std::string& path);
    // Returns the znode that was opened last, or an empty string if its tab has been closed.
    std::string openPath() const { return open_ != nullptr ? open_->path() : std::string(); }
    const TabList& tabs() const { return tabs_; }
    // See TabList for these two.
    void keepTab(const std::string& path);
    void setBeside(const std::string& path);
    // Closes the tab, and discards its unsaved value and ACL.
    void closeTab(const std::string& path);
    // These open and close the child znode that is edited in the Children tab.
    ZnodeEdit& openChild(const std::string& path);
    void closeChild();
    // Returns the znode's edit, which is created if necessary. Nothing is read.
    ZnodeEdit& editOf(const std::string& path);
    // Returns the edits that have unsaved changes, sorted by path.
    std::vector<const ZnodeEdit*> modified() const;
    int unsaved() const { return int(modified().size()); }
    // Returns the unapplied ACL edits, by path.
    const std::map<std::string, AclDraft>& aclDrafts() const { return aclDrafts_; }
    std::optional<AclDraft> aclDraft(const std::string& path) const;
    // Stores an ACL edit. A draft that equals the ACL that was read is removed instead.
    void setAclDraft(const std::string& path, const AclDraft& draft);
    void discardAclDraft(const std::string& path);
    // Call this when a move of each of `sources` to the same element of `targets` has ended, even partly.
    // Unsaved values and ACLs then pass to `destination`, which may be this object. A draft stays if its
    // znode still exists, or if the new znode cannot be read or has a draft of its own.
    void followMove(const std::vector<std::string>& sources, const std::vector<std::string>& targets,
                    ZnodeEdits& destination);

  Q_SIGNALS:
    void refused(const QString& sentence); // Emitted when a write of any edit fails.
    void edited();                         // Emitted when an unsaved value or ACL may have changed.
    void tabsChanged();                    // Emitted when tabs() or openPath() may have changed.
    void aclDraftDiscarded(const std::string& path);
    void aclDraftAdopted(const std::string& path); // Emitted when a draft has followed its znode to `path`.

  private:
    std::set<ZnodeEdit*> displayed() const;
    void changeTabs(const std::function<void()>& change);
    void closeTabIfUnused(const std::string& path);
    void keepIfUnsaved(ZnodeEdit& edit);
    void dropIfDone(ZnodeEdit* edit);
    void adoptValue(ZnodeEdits& edits, const std::string& from, const std::string& to);
    void adoptAcl(ZnodeEdits& source, const std::string& from, const std::string& to);

    Session& session_;
    ViewChoices* choices_ = nullptr;
    ZnodeEdit *open_ = nullptr, *child_ = nullptr;
    TabList tabs_;
    std::map<std::string, ZnodeEdit*> all_; // The keys are znode paths.
    std::map<std::string, AclDraft> aclDrafts_;
};

} // namespace viv
