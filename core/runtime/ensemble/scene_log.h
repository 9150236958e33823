// SceneLog is the end of one server's transaction log, as the classroom draws it. ElectionScene maintains it
// from the servers' events. It is a value type.
#pragma once

#include "trace/trace.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace zk::ensemble {

struct LogEntry {
    Zxid zxid;
    // These are empty if only the zxid is known, for example in a recording of version 1.
    std::string operation, path;
    SessionId session = 0;
    bool committed = false; // True once this server knows that the transaction is committed.
    bool operator==(const LogEntry&) const = default;
};

// The synchronisation of a server's log with its leader's.
struct LogSync {
    jute::PacketType method = jute::PacketType::Diff; // Diff, Trunc or Snap.
    Sid leader = 0;
    Zxid zxid;                // The zxid in the packet. After a TRUNC, it is the last entry that remains.
    Zxid before;              // The server's last zxid when the synchronisation started.
    Instant applied = kNever; // The server applied the TRUNC, SNAP or DIFF at this time.
    std::vector<LogEntry> removed; // The entries that the server discards. They leave the log at `applied`.
    std::vector<Zxid> added;       // The server has received these entries from the leader so far.
    Zxid committed{}; // The leader's latest commit during the synchronisation. It takes effect at UPTODATE.
    bool operator==(const LogSync&) const = default;
};

struct SceneLog {
    // The default of ElectionScene::mostLogEntries.
    static constexpr std::size_t kMostEntries = 24;

    std::vector<LogEntry> entries; // The entries are in zxid order.
    bool hasEarlier = false;       // True if the log has older entries that are not listed.
    // For each epoch, the last of those older entries, if it was once listed.
    std::map<std::int64_t, Zxid> unlisted{};
    std::optional<LogSync> sync; // The latest synchronisation. Cleared by an election, a stop or a crash.
    bool operator==(const SceneLog&) const = default;
};

} // namespace zk::ensemble
