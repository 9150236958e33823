// Drafts counts the unsaved values and ACLs of one session. After storeIn(), it also keeps them and the
// pending changes on disk, and recovers those of an earlier run. GUI thread only.
#pragma once

#include "ui/bridge/session.h"
#include "ui/changes/models/history_folder.h"
#include "undo/draft_store.h"

#include <QPointer>
#include <QTimer>

#include <set>

namespace viv {

class Drafts : public QObject {
    Q_OBJECT

  public:
    // Specifies what the user is closing.
    enum class Closing { Connection, Console };
    // An edit is on disk at most this long after it was typed.
    static constexpr int kStoreDelayMs = 500;

    Drafts(Session& session, QObject* parent);
    // Returns the session's instance, which is created on first use.
    static Drafts& of(Session& session);

    // Returns the number of unsaved values and ACLs.
    int count() const { return int(paths_.size()); }
    // Returns the znodes that have an unsaved value or ACL.
    std::set<std::string> paths() const { return {paths_.begin(), paths_.end()}; }

    // Keeps the drafts with the undo history that has this key, and recovers any that were left there.
    void storeIn(HistoryFolder& folder, const std::string& key);
    // Deletes the stored copy, and keeps the drafts in memory only from now on.
    void stopStoring();
    // Returns true if closing now should keep the drafts. They must be on disk, and either the console is
    // quitting, or there is no connection over which the user could save them.
    bool shouldOutlive(Closing closing) const;
    // Records shouldOutlive() when the user agrees to close. The connection may return before the tab closes.
    void confirmClosing(Closing closing) { outlivesTab_ = shouldOutlive(closing); }
    // Calls stopStoring(), unless confirmClosing() has found that the drafts should be kept.
    void finishClosing();
    // Stores any recent edits without the usual delay.
    void flush();

  Q_SIGNALS:
    void changed(); // Emitted when count() or paths() has changed.
    void recovered(int count);
    void storageFailed(const QString& message);

  private:
    void refresh();
    std::vector<zk::undo::Draft> current() const;
    void store();
    void recover(const std::shared_ptr<zk::undo::DraftStore>& files, std::vector<zk::undo::Draft> known);
    void useNewKey();
    void reportDraftsInMemory();
    void restore(const std::vector<zk::undo::Draft>& drafts);

    Session& session_;
    std::multiset<std::string> paths_; // A znode appears twice if its value and its ACL are unsaved.
    QPointer<HistoryFolder> folder_;   // It is null while the drafts are in memory only.
    std::string key_;
    std::shared_ptr<zk::undo::DraftStore>
        store_; // Used on the folder's thread. It is null until recovery ends.
    QTimer delay_;
    enum class Storage { Complete, LacksKey, Failed };
    Storage storage_ = Storage::Complete; // The result of the last attempt to store the drafts.
    bool outlivesTab_ = false;
};

} // namespace viv
