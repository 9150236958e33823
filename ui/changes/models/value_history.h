// ValueHistory lists the versions of a value that the console has read or written through one session; see
// undo/known_versions.h. It sends no request. GUI thread only.
#pragma once

#include "ui/bridge/session.h"
#include "undo/known_versions.h"

namespace viv {

using zk::undo::KnownVersion;

class ValueHistory : public QObject {
    Q_OBJECT

  public:
    ValueHistory(Session& session, QObject* parent);
    // Returns the session's instance, which is created on first use.
    static ValueHistory& of(Session& session);

    // These call the functions of undo::KnownVersions, with the session's undo history.
    void record(const std::string& path, const zk::Buffer& value, const zk::jute::Stat& stat);
    void recordListed(const std::string& path, const zk::Buffer& value, const zk::jute::Stat& stat);
    std::vector<KnownVersion> versionsOf(const std::string& path) const;

    // Sets the function that returns the states of a znode in a tracked subtree. Call notifyLater() when its
    // results change.
    using TrackedStates = std::function<zk::undo::KnownVersions::States(const std::string& path)>;
    void setTrackedStates(TrackedStates tracked) { tracked_ = std::move(tracked); }
    // Emits changed() soon, once for any number of calls.
    void notifyLater();

    // Remembers the version that the user saw before leaving a znode.
    void setLastSeen(const std::string& path, KnownVersion version);
    // Returns that version. Its value is null if there is none, or if it is no longer kept.
    KnownVersion lastSeen(const std::string& path) const;

  Q_SIGNALS:
    // Emitted when versionsOf() may have another result.
    void changed();
    // Emitted by record().
    void read(const std::string& path, const zk::jute::Stat& stat);

  private:
    Session& session_;
    zk::undo::KnownVersions versions_;
    TrackedStates tracked_;
    std::map<std::string, KnownVersion> lastSeen_; // These have no values.
    QTimer notification_;
};

} // namespace viv
