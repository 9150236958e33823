// Arranges the servers' transaction logs as a table: one row per server, and columns that align equal
// entries. This is the content of the Logs panel, without its geometry. All types are plain values.
#pragma once

#include "ui/diagram/models/diagram.h"

#include <cstddef>
#include <optional>
#include <vector>

namespace viv {

struct LogCell {
    // The effect of a synchronisation that is in progress, or that happened during the step.
    enum class Mark { None, Added, FromSnapshot, ToBeRemoved, Removed };
    zk::ensemble::LogEntry entry{};
    Mark mark = Mark::None;
    bool fresh = false; // It was logged or committed a moment ago.
    std::size_t column = 0;
    bool isUncommitted = false; // True if it is known that no server has committed the entry.

    bool isDiscarded() const { return mark == Mark::ToBeRemoved || mark == Mark::Removed; }
};

struct LogRow {
    ServerKey key{};
    zk::trace::ServerState state = zk::trace::ServerState::Stopped;
    std::int64_t epoch = 0;
    bool polled = false;                // The server does not report its log.
    bool hasEarlier = false;            // See SceneLog::hasEarlier.
    std::vector<LogCell> cells{};       // The cells are in zxid order, and include just removed ones.
    std::optional<zk::Zxid> snapshot{}; // The server received the entries up to this one as a snapshot.
    std::optional<zk::ensemble::LogSync> sync{}; // This is set if it is in progress or part of the step.
};

struct LogGrid {
    std::vector<LogRow> rows{};
    std::size_t columns = 0;
    // True if fewer logs than a quorum show a committed entry, because a busy lab is only sampled.
    bool isIncomplete = false;
};

// Returns true if fewer servers than a quorum are known to have this entry, and a server in its epoch may
// still report it. No panel draws such an entry as committed.
bool awaitsQuorum(const ElectionScene& scene, zk::Zxid zxid);

// Returns the logs at the input's moment. Entries with the same zxid have the same column. Entries of
// different epochs share a column if they follow the same entry in different logs.
LogGrid logGridOf(const DiagramInput& input);

// Returns the indexes of all columns, with the most important first: those that the caption names, those
// around a truncation, and then the newest.
std::vector<std::size_t> logColumnsByImportance(const LogGrid& grid, const QString& caption);

} // namespace viv
