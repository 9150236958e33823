// A TrackedSubtree connects the timeline of one subtree with its tracker, which runs on the session's thread,
// and with its store, which is used on the history folder's thread. GUI thread only.
//
// Work that grows with the timeline runs in the background, so the timeline is copied on write.
#pragma once

#include "tracking/timeline_store.h"
#include "tracking/tracker.h"
#include "ui/bridge/session.h"
#include "ui/changes/models/history_folder.h"

#include <QPointer>

namespace viv {

namespace tracking = zk::tracking;

class TrackedSubtree : public QObject {
    Q_OBJECT

  public:
    // The tracker pauses for at least this long after each round, and longer to keep below this rate.
    static constexpr int kPauseMs = 200, kBytesPerSecond = 4 << 20;
    // A store that has failed, or that another console has locked, is tried again after this long.
    static constexpr int kStoreRetryMs = 15'000;
    // The GUI thread processes at most this many observations, znodes or changes at once.
    static constexpr std::size_t kInlineItems = 2000;

    // What is known about a subtree when tracking begins or resumes.
    struct Contents {
        tracking::Timeline timeline;
        std::shared_ptr<tracking::TimelineStore> store = {}; // It is null if there is no history on disk.
        bool isNew = true;
        // If this is set, the stored timeline cannot be read, and the subtree is not tracked.
        std::optional<zk::Error> loadError = {};
    };
    // `folder` may be null if there is no store.
    TrackedSubtree(Contents contents, HistoryFolder* folder, QObject* parent);
    ~TrackedSubtree() override;

    const std::string& root() const { return root_; }
    // The reference is valid until markSeen() is called or the event loop runs.
    const tracking::Timeline& timeline() const { return *timeline_; }
    const tracking::Tracker::Status& status() const { return status_; }
    // Returns true until the first versions of a new subtree have been read.
    bool isNew() const { return isNew_; }
    const std::optional<zk::Error>& loadError() const { return loadError_; }
    // Returns true if the stored timeline cannot be decrypted yet.
    bool awaitsKey() const { return loadError_ && loadError_->code == zk::undo::KeyErrc::Missing; }
    // Returns why the last attempt to store the timeline has failed, or nothing.
    const std::optional<zk::Error>& storeError() const { return storeError_; }
    // Returns true if confidential versions have been stored without their values.
    bool lacksKey() const { return lacksKey_; }
    // Returns the store, or null if the timeline is in memory only.
    const std::shared_ptr<tracking::TimelineStore>& store() const { return store_; }

    // Starts tracking on this session. Call it again when the session has been renewed.
    void start(Session& watches);
    // Removes the watch.
    void stop();
    void compare();
    // Applies and stores observations with the source Seen.
    void markSeen(const tracking::Observations& seen);
    // Replaces the store, which may be null, and writes the whole timeline to it.
    void setStore(std::shared_ptr<tracking::TimelineStore> store, HistoryFolder* folder);
    // Writes the whole timeline.
    void storeAll();

  Q_SIGNALS:
    // Emitted when changes have been added, starting at this index of Timeline::changes().
    void recorded(std::size_t first);
    // Emitted when changes have been dropped or combined.
    void trimmed();
    // Emitted when a comparison has failed, so that nothing is recorded any more.
    void halted();
    // Emitted last, when any getter may have another result.
    void changed();

  private:
    using Saved = zk::Result<tracking::TimelineStore::Saved>;

    bool isShared() const;
    void modify(std::size_t items, std::function<void(tracking::Timeline&)> change,
                std::function<void()> then);
    void receive(tracking::Tracker::Update update);
    void trim();
    void proceed();
    void append(tracking::Observations observations, std::function<void()> then);
    void takeResult(const Saved& saved);

    const std::string root_;
    std::shared_ptr<tracking::Timeline> timeline_;
    // It is set while a copy is modified in the background, and collects the marks that the copy lacks.
    std::optional<tracking::Observations> seenMeanwhile_;
    std::shared_ptr<tracking::TimelineStore> store_;
    QPointer<HistoryFolder> folder_;
    bool isNew_, lacksKey_ = false;
    const std::optional<zk::Error> loadError_;
    std::optional<zk::Error> storeError_;
    QTimer storeRetry_;

    QPointer<Session> watches_;
    std::shared_ptr<tracking::Tracker> tracker_;
    tracking::Tracker::Status status_;
};

} // namespace viv
