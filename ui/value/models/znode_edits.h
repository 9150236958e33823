// ZnodeEdits: the edits on one session: that of the znode which is open, and those that were left with
// something unsaved, each as it was left. The open one follows its znode: it is read again when that changes,
// and after the connection was away. ACLs that were changed and not applied wait here, too. GUI thread only.
#pragma once

#include "ui/value/models/znode_edit.h"

#include <map>

namespace viv {

struct AclDraft {
    std::vector<zk::jute::Acl> acl;
    zk::client::AclAndStat read; // what it stands on
};

class ZnodeEdits : public QObject {
    Q_OBJECT

  public:
    explicit ZnodeEdits(Session& session);
    // The session's own; it is made when it is first asked for.
    static ZnodeEdits& of(Session& session);

    // How somebody chose to look at values; for edits that begin from now on.
    void setChoices(ViewChoices* choices) { choices_ = choices; }
    // Opens the znode and reads it. The edit lives until another one is opened, or longer where it is
    // unsaved.
    ZnodeEdit& open(const std::string& path);
    void close();
    int unsaved() const;
    // By path.
    std::map<std::string, AclDraft>& aclDrafts() { return aclDrafts_; }

  Q_SIGNALS:
    void refused(const QString& sentence); // a write, of any of them

  private:
    ZnodeEdit& add(const std::string& path);
    void dropIfDone(ZnodeEdit* edit);

    Session& session_;
    ViewChoices* choices_ = nullptr;
    ZnodeEdit* open_ = nullptr;
    std::map<std::string, ZnodeEdit*> all_; // by path
    std::map<std::string, AclDraft> aclDrafts_;
};

} // namespace viv
