#include "ui/diagram/models/diagram_logs_columns.h"

#include "ui/bridge/text.h"
#include "ui/diagram/models/diagram_panels.h"
#include "ui/replay/models/value_source.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <utility>

namespace viv {

namespace {

using LoggedOnServer = std::set<std::pair<ServerKey, zk::Zxid>>;

// Returns the entries that were logged or committed within the time for which a message is visible.
LoggedOnServer freshLogEntries(const DiagramInput& input) {
    constexpr std::size_t kMostEvents = 500;
    LoggedOnServer fresh;
    if (input.clean) return fresh;
    const std::size_t end = input.recording.countAt(input.moment);
    const std::size_t begin = input.recording.countAt(std::max(input.since, input.moment - input.shortest));
    for (std::size_t index = std::max(begin, end - std::min(end, kMostEvents)); index < end; ++index) {
        const zk::trace::Event& event = input.recording.events()[index];
        if (const auto* const logged = event.as<zk::trace::Logged>())
            fresh.emplace(event.server, logged->zxid);
        if (const auto* const committed = event.as<zk::trace::Committed>())
            fresh.emplace(event.server, committed->zxid);
    }
    return fresh;
}

void markSynchronisation(LogRow& row, const zk::ensemble::LogSync& sync) {
    using Mark = LogCell::Mark;
    const bool pending = sync.applied == zk::kNever;
    for (LogCell& cell : row.cells) {
        if (std::ranges::count(sync.added, cell.entry.zxid) > 0) cell.mark = Mark::Added;
        if (sync.method == zk::jute::PacketType::Snap && !pending && cell.entry.zxid <= sync.zxid)
            cell.mark = Mark::FromSnapshot;
    }

    const auto zxidOf = [](const LogCell& cell) { return cell.entry.zxid; };
    for (const zk::ensemble::LogEntry& entry : sync.removed) {
        const auto place = std::ranges::lower_bound(row.cells, entry.zxid, {}, zxidOf);
        if (place == row.cells.end() || place->entry.zxid != entry.zxid)
            row.cells.insert(place, {entry, pending ? Mark::ToBeRemoved : Mark::Removed});
        else if (pending)
            place->mark = Mark::ToBeRemoved;
    }
}

LogRow logRowOf(ServerKey key, const SceneServer& server, Instant since, const LoggedOnServer& fresh) {
    LogRow row{key, server.state, server.epoch, server.inferred || !server.zxid, server.log.hasEarlier};
    if (row.polled) return row;
    for (const zk::ensemble::LogEntry& entry : server.log.entries)
        row.cells.push_back({entry, LogCell::Mark::None, fresh.contains({key, entry.zxid})});
    const auto& sync = server.log.sync;
    if (sync && sync->method == zk::jute::PacketType::Snap && sync->applied != zk::kNever)
        row.snapshot = sync->zxid;
    if (server.log.sync && server.log.sync->applied > since) {
        row.sync = server.log.sync;
        markSynchronisation(row, *row.sync);
    }
    return row;
}

// Gives each zxid the first column that is after its predecessor in every log, and after the earlier zxids of
// its epoch.
void assignLogColumns(LogGrid& grid) {
    std::map<zk::Zxid, std::vector<std::pair<LogRow*, std::size_t>>> places;
    for (LogRow& row : grid.rows)
        for (std::size_t index = 0; index < row.cells.size(); ++index)
            places[row.cells[index].entry.zxid].emplace_back(&row, index);

    std::map<std::int64_t, std::size_t> nextInEpoch;
    for (const auto& [zxid, cells] : places) {
        std::size_t column = nextInEpoch[zxid.epoch()];
        bool hasPredecessor = false, hasEarlier = false;
        for (const auto& [row, index] : cells) {
            if (index > 0) column = std::max(column, row->cells[index - 1].column + 1);
            hasPredecessor |= index > 0;
            hasEarlier |= row->hasEarlier;
        }
        if (hasEarlier && !hasPredecessor) column = grid.columns; // Its position in the log is unknown.

        for (const auto& [row, index] : cells)
            row->cells[index].column = column;
        nextInEpoch[zxid.epoch()] = column + 1;
        grid.columns = std::max(grid.columns, column + 1);
    }
}

// Returns true if the entry was recorded when it was logged, and every server's log shows that the server has
// not committed it. A zxid from a vote, a sample or a disk does not reveal whether it was committed.
bool isKnownUncommitted(const ElectionScene& scene, const zk::ensemble::LogEntry& entry) {
    const auto mayHaveCommitted = [&entry](const auto& each) {
        const SceneServer& server = each.second;
        const auto& entries = server.log.entries;
        if (server.inferred || !server.zxid) return true;
        const auto own = std::ranges::lower_bound(entries, entry.zxid, {}, &zk::ensemble::LogEntry::zxid);
        if (own != entries.end() && own->zxid == entry.zxid) return own->committed;
        return own == entries.begin() && server.log.hasEarlier && *server.zxid >= entry.zxid;
    };
    return !entry.operation.empty() && std::ranges::none_of(scene.servers, mayHaveCommitted);
}

} // namespace

bool awaitsQuorum(const ElectionScene& scene, zk::Zxid zxid) {
    std::set<ServerKey> logged, following;
    for (const auto& [key, server] : scene.servers) {
        if (server.zxid >= zxid || server.inferred) logged.insert(key);
        if (server.phase == Phase::Broadcast && server.epoch == zxid.epoch()) following.insert(key);
    }
    return !scene.isMajority(logged) && !std::ranges::includes(logged, following);
}

LogGrid logGridOf(const DiagramInput& input) {
    const LoggedOnServer fresh = freshLogEntries(input);
    LogGrid grid;
    for (const auto& [key, server] : input.recording.sceneAt(input.moment).servers)
        grid.rows.push_back(logRowOf(key, server, input.since, fresh));
    assignLogColumns(grid);

    const ElectionScene& scene = input.recording.sceneAt(input.moment);
    for (LogRow& row : grid.rows)
        for (LogCell& cell : row.cells) {
            cell.isUncommitted = !cell.entry.committed && isKnownUncommitted(scene, cell.entry);
            if (!cell.entry.committed || !awaitsQuorum(scene, cell.entry.zxid)) continue;
            cell.entry.committed = false;
            grid.isIncomplete = true;
        }
    return grid;
}

std::vector<std::size_t> logColumnsByImportance(const LogGrid& grid, const QString& caption) {
    enum Rank { Other, LastOfLog, BeforeCut, SamePath, Discarded, Newest, OwnWrite, Named };
    // A removed entry loses its rank after this many newer columns, so that it does not stay forever.
    constexpr std::size_t kRecentColumns = 8;
    std::vector<Rank> ranks(grid.columns, Other);
    const auto promote = [&ranks](std::size_t column, Rank rank) {
        ranks[column] = std::max(ranks[column], rank);
    };

    std::map<std::string, std::size_t> lastOfPath;
    std::optional<std::size_t> ownWrite; // The latest write from the classroom that has survived.
    for (const LogRow& row : grid.rows) {
        for (const LogCell& cell : row.cells) {
            if (captionHasWord(caption, zxidText(cell.entry.zxid))) promote(cell.column, Named);
            if (cell.entry.path == ValueSource::kPath && !cell.isDiscarded())
                ownWrite = std::max(ownWrite.value_or(0), cell.column);
            if (captionHasPath(caption, cell.entry.path)) {
                promote(cell.column, SamePath);
                lastOfPath[cell.entry.path] = std::max(lastOfPath[cell.entry.path], cell.column);
            }
        }
        if (!row.cells.empty()) promote(row.cells.back().column, LastOfLog);

        const auto cut = std::ranges::find_if(row.cells, &LogCell::isDiscarded);
        if (cut == row.cells.end()) continue;
        if (cut->mark == LogCell::Mark::Removed && cut->column + kRecentColumns < grid.columns) continue;
        promote(cut->column, Discarded);
        if (cut != row.cells.begin()) promote((cut - 1)->column, BeforeCut);
    }

    for (const auto& [path, column] : lastOfPath)
        promote(column, Named);
    if (ownWrite && *ownWrite + kRecentColumns >= grid.columns) promote(*ownWrite, OwnWrite);
    if (grid.columns > 0) promote(grid.columns - 1, Newest);

    std::vector<std::size_t> order(grid.columns);
    std::iota(order.rbegin(), order.rend(), std::size_t(0));
    std::ranges::stable_sort(order, std::greater(), [&ranks](std::size_t column) { return ranks[column]; });
    return order;
}

} // namespace viv
