// Tracking holds the tracked subtrees of one connection. They share a second, read-only session for their
// watches, which exists only while something is tracked. After storeIn(), the subtrees are kept with the
// undo history, and those that it has are resumed. GUI thread only.
#pragma once

#include "ui/tracking/models/tracked_subtree.h"

namespace viv {

class Tracking : public QObject {
    Q_OBJECT

  public:
    static constexpr std::size_t kMaxSubtrees = 20;

    // Returns the session's instance, which is created on first use.
    static Tracking& of(Session& session);

    Session& session() const { return session_; }
    const std::vector<TrackedSubtree*>& subtrees() const { return subtrees_; }
    // Returns the tracked subtree that contains this path, or null.
    TrackedSubtree* find(const std::string& path) const;
    // Returns the number of changes that the user has not seen.
    std::size_t unseen() const;
    // Returns the folder of all histories, or null if the subtrees are in memory only.
    HistoryFolder* folder() const { return folder_; }

    // Returns why a subtree cannot be tracked, or an empty string.
    QString whyNot(const std::string& root) const;
    // Starts tracking a subtree, unless whyNot() objects.
    void track(const std::string& root, bool includesEphemerals);
    // Stops tracking a subtree, and deletes its recorded versions.
    void untrack(TrackedSubtree& subtree);
    void compareAll();
    void markAllSeen();

    // Call this before Journal::storeIn(), which moves the files if the key has changed.
    void storeIn(HistoryFolder& folder, const std::string& key);
    // Keeps the subtrees in memory only from now on. The files are left as they are.
    void stopStoring();

  Q_SIGNALS:
    // Emitted when a subtree has been added or removed, or when changes have been dropped.
    void reset();
    // Emitted when changes have been added to a subtree, starting at this index of Timeline::changes().
    void recorded(viv::TrackedSubtree* subtree, std::size_t first);
    // Emitted when other clients have made this many further changes.
    void changesFound(viv::TrackedSubtree* subtree, std::size_t count);
    // Emitted when the status of a subtree or its unseen changes may differ.
    void changed();
    void failed(const QString& message);

  private:
    explicit Tracking(Session& session);

    void loadAll();
    void load(const std::shared_ptr<tracking::TimelineStore>& store);
    void add(TrackedSubtree::Contents contents);
    void remove(TrackedSubtree& subtree);
    void reportMissingKey();
    void useNewKey();
    void openWatches();
    void markOwnChanges(TrackedSubtree& subtree);
    void compareAfterOwnChange();
    void compareIfAclIsNewer(const std::string& path, const zk::jute::Stat& shown);

    Session& session_;
    QPointer<Session> watches_;
    std::vector<TrackedSubtree*> subtrees_;
    QPointer<HistoryFolder> folder_;
    std::string key_;
};

} // namespace viv
