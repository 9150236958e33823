// ValueHistory knows the versions of a value that the console has read or written through one session. It
// keeps the values that were read in memory only, and adds those of the undo history. It sends no request.
// GUI thread only.
#pragma once

#include "ui/bridge/session.h"

#include <deque>

namespace viv {

// One version of a znode's value.
struct KnownVersion {
    std::int32_t number = 0;
    std::shared_ptr<const zk::Buffer> value = {}; // It is null if the console does not have the value.
    std::optional<zk::WallTime> time = {};
    // True if the undo history has the write. Otherwise the author is unknown, because that history loses
    // writes when it is trimmed or partly undone.
    bool isOwn = false;
};

class ValueHistory : public QObject {
    Q_OBJECT

  public:
    // The limits for the values that were read. The oldest ones are dropped first.
    static constexpr std::size_t kMaxVersionsPerZnode = 100, kMaxVersions = 2000,
                                 kMaxBytes = 32 * 1024 * 1024;

    ValueHistory(Session& session, QObject* parent);
    // Returns the session's instance, which is created on first use.
    static ValueHistory& of(Session& session);

    // Keeps a value that was read or written, and forgets those of an earlier znode with the same path.
    void record(const std::string& path, const zk::Buffer& value, const zk::jute::Stat& stat);
    // Returns the known versions of the znode that was last recorded at this path, newest first.
    std::vector<KnownVersion> versionsOf(const std::string& path) const;

  Q_SIGNALS:
    // Emitted when versionsOf() may have another result.
    void changed();

  private:
    struct Entry {
        std::string path;
        zk::jute::Stat stat;
        std::shared_ptr<const zk::Buffer> value;
    };

    void drop(const std::deque<Entry>::iterator& entry);

    Session& session_;
    std::deque<Entry> entries_; // The oldest is first.
    std::size_t bytes_ = 0;
};

} // namespace viv
