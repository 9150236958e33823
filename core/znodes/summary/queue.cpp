// Queues: sequential znodes that consumers take in order. Sources: Curator's DistributedQueue and its
// variants, kazoo's recipe/queue.py, and Apache's DistributedQueue, whose names Solr also uses.
#include "base/parse.h"
#include "summary/sequence.h"
#include "summary/structures.h"

#include <algorithm>

namespace zk::summary {

namespace {

struct QueueEntry : Sequenced {
    Cell rank = {}; // The priority or the due time, if the queue has one. The lowest is taken first.
};

std::optional<std::int64_t> upperHexNumber(std::string_view text) {
    if (text.find_first_not_of("0123456789ABCDEF") != std::string_view::npos) return std::nullopt;
    return parseInteger(text, 16);
}

// Returns the rank in an entry's prefix, or nothing if the prefix does not belong to a known queue.
std::optional<Cell> queueRankOf(std::string_view prefix) {
    if (prefix == "queue-" || prefix == "qn-") return Cell();
    if (prefix.starts_with("entry-") && prefix.size() == 10 && prefix.ends_with('-'))
        if (const auto priority = parseInteger(prefix.substr(6, 3))) return Cell{Cell::Type::Id, *priority};
    if (!prefix.starts_with("queue-")) return std::nullopt;
    const std::string_view rest = prefix.substr(6);
    // A priority is a sign digit and 32 bits in hexadecimal.
    if (const auto bits = upperHexNumber(rest); bits && rest.size() == 9)
        return Cell{Cell::Type::Id, static_cast<std::int32_t>(*bits)};
    if (rest.size() < 2 || rest.front() != '|' || rest.back() != '|') return std::nullopt;
    // Between the bars is an ID, or a due time in milliseconds, which has 11 digits and starts with 1 to 3.
    const auto due = upperHexNumber(rest.substr(1, rest.size() - 2));
    return due && rest.size() == 13 && rest[1] >= '1' && rest[1] <= '3' ? Cell{Cell::Type::Date, *due}
                                                                        : Cell();
}

// Removes the framing of Curator's ItemSerializer from a value with one item.
std::string_view withoutCuratorFraming(std::string_view value) {
    constexpr std::string_view kHeader("\0\1\0\1\1", 5);
    constexpr std::size_t kItemStart = 9, kFraming = 10;
    const bool framed =
        value.size() >= kFraming && value.starts_with(kHeader) &&
        loadBigEndian<std::uint32_t>(value.data() + kHeader.size()) == value.size() - kFraming;
    return framed ? value.substr(kItemStart, value.size() - kFraming) : value;
}

} // namespace

std::optional<Summary> summariseQueue(Reader& reader, const std::string& path) {
    // kazoo's LockingQueue marks the entries that are being processed in a sibling of their parent.
    const bool locking = reader.hasChildren(path, {"entries", "taken"});
    const std::string parent = locking ? tree::join(path, "entries") : path;
    const auto names = reader.children(parent);
    if (!names) return std::nullopt;
    const bool namedAsQueue = isNamedWith(path, {"queue", "queues"});
    std::vector<QueueEntry> entries;
    for (const Sequenced& each : inSequence(*names))
        if (const auto rank = queueRankOf(each.prefix); rank || namedAsQueue)
            entries.push_back({each, rank.value_or(Cell())});
    if (entries.empty() || entries.size() * 2 < names->size()) return std::nullopt;
    const Cell oldest = createdCell(reader.stat(tree::join(parent, entries.front().name)));
    std::ranges::stable_sort(entries, {}, [](const QueueEntry& entry) { return entry.rank.number; });

    Table table{{"entries", Core::tr("Entries")},
                {{"position", Core::tr("#")},
                 {"name", Core::tr("Name")},
                 {"created", Core::tr("Created")},
                 {"value", Core::tr("Value")}}};
    const Cell::Type rankType = entries.front().rank.type;
    if (rankType != Cell::Type::Empty)
        table.columns.insert(table.columns.begin() + 1, rankType == Cell::Type::Date
                                                            ? Label{"due", Core::tr("Due")}
                                                            : Label{"priority", Core::tr("Priority")});
    for (const QueueEntry& entry : reader.limited(entries)) {
        const std::string child = tree::join(parent, entry.name);
        const auto stat = reader.stat(child);
        if (stat.missing()) continue;
        Row row{child,
                {countCell(table.rows.size() + 1), textCell(entry.name), createdCell(stat),
                 previewCell(reader, child, withoutCuratorFraming)}};
        if (rankType != Cell::Type::Empty) row.cells.insert(row.cells.begin() + 1, entry.rank);
        table.rows.push_back(std::move(row));
    }
    Summary summary{{"queue", Core::tr("Queue")},
                    {{{"entries", Core::tr("Entries")}, countCell(entries.size())},
                     {{"oldest", Core::tr("Oldest entry")}, oldest}},
                    {table}};
    if (locking)
        summary.facts.push_back(
            {{"taken", Core::tr("Being processed")}, childCountCell(reader.stat(tree::join(path, "taken")))});
    return summary;
}

} // namespace zk::summary
