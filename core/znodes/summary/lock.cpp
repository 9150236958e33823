// Locks and leader elections. Each contender creates an ephemeral sequential znode, and the first one wins.
// Sources: Curator's LockInternals, InterProcessReadWriteLock and LeaderLatch; kazoo's recipe/lock.py;
// Apache's WriteLock and LeaderElectionSupport; Solr's LeaderElector.
#include "base/parse.h"
#include "summary/contenders.h"
#include "summary/sequence.h"
#include "summary/structures.h"

#include <algorithm>

namespace zk::summary {

namespace {

// A form of the contenders' names. Contenders of different libraries do not wait for each other.
struct LockNaming {
    std::string_view marker; // The text before the sequence number. It may follow an ID.
    int library;
    bool shared = false, election = false;
};
constexpr LockNaming kLockNamings[] = {
    {"__lock__", 1},       {"__rlock__", 1, true}, {"__WRIT__", 2},    {"__READ__", 2, true},
    {"lock-", 3},          {"write-", 4},          {"read-", 4, true}, {"latch-", 5, false, true},
    {"n_", 6, false, true}};
constexpr LockNaming kApacheNaming{"x-", 7}, kAssumedLock{"", 0}, kAssumedElection{"", 0, false, true};

struct Contender : Sequenced {
    const LockNaming* naming;
};

const LockNaming* lockNamingOf(std::string_view prefix) {
    for (const LockNaming& naming : kLockNamings) {
        if (!prefix.ends_with(naming.marker)) continue;
        const std::string_view id = prefix.substr(0, prefix.size() - naming.marker.size());
        if (id.empty() || id.ends_with('-') || naming.marker.starts_with("__")) return &naming;
    }
    const bool isApache = prefix.size() > 3 && prefix.starts_with("x-") && prefix.ends_with('-') &&
                          parseInteger(prefix.substr(2, prefix.size() - 3));
    return isApache ? &kApacheNaming : nullptr;
}

// Group members are ephemeral and sequential too, so other names count only if the parent is named as a lock.
std::vector<Contender> contendersIn(const Names& names, const std::string& path) {
    const LockNaming* const assumed = isNamedWith(path, {"lock", "locks", "mutex"})        ? &kAssumedLock
                                      : isNamedWith(path, {"election", "leader", "latch"}) ? &kAssumedElection
                                                                                           : nullptr;
    std::vector<Contender> contenders;
    for (const Sequenced& each : inSequence(names)) {
        const LockNaming* const naming = lockNamingOf(each.prefix);
        if (naming != nullptr || assumed != nullptr) contenders.push_back({each, naming ? naming : assumed});
    }

    // Curator gives the read lock of a writer the same number as its write lock.
    for (std::size_t index = 1; index < contenders.size(); ++index)
        if (contenders[index - 1].number == contenders[index].number && contenders[index - 1].naming->shared)
            std::swap(contenders[index - 1], contenders[index]);
    return contenders;
}

// The summary names a holder only if one recipe explains all children. Otherwise this returns the reason.
Sentence orderWarning(const std::vector<Contender>& all, std::size_t children) {
    const auto overflowed = [](const Contender& each) { return each.number < 0 || each.number == INT32_MAX; };
    const auto foreign = [&](const Contender& each) {
        return each.naming->library != all[0].naming->library;
    };
    if (all.size() > 1 && std::ranges::any_of(all, overflowed))
        return Core::tr(
            "The sequence counter has overflowed. The contenders are shown in the order of their "
            "creation, but clients may order them differently. Recreate this znode when it is idle.");
    if (std::ranges::any_of(all, foreign))
        return Core::tr("The contenders use different naming schemes. Clients may ignore each other, so more "
                        "than one may act as the holder.");
    if (all.size() < children)
        return Core::tr("Children that are not contenders: %1. They may belong to another recipe, or block "
                        "the contenders, so the holder is unknown.",
                        children - all.size());
    return {};
}

Cell contenderState(const LockNaming& naming, bool holds, bool readWrite) {
    const Tone tone = holds ? Tone::Good : Tone::Normal;
    if (naming.election) return statusCell(holds ? Core::tr("leader") : Core::tr("waiting"), tone);
    if (naming.shared) return statusCell(holds ? Core::tr("reading") : Core::tr("waiting to read"), tone);
    if (readWrite) return statusCell(holds ? Core::tr("writing") : Core::tr("waiting to write"), tone);
    return statusCell(holds ? Core::tr("holding") : Core::tr("waiting"), tone);
}

// Solr's contenders have no value, and are named SESSION-ID-n_. The ID is a node or a replica.
Cell holderOf(const Row& row) {
    const std::string_view name = tree::nameOf(row.path);
    const std::size_t first = name.find('-', 1), last = name.rfind("-n_");
    const bool hasSolrId =
        last != std::string_view::npos && first < last && parseInteger(name.substr(0, first));
    if (!hasSolrId || row.cells[2].type == Cell::Type::Text) return identityOf(row);
    return textCell(name.substr(first + 1, last - first - 1));
}

struct LockLine {
    Table table = contenderTable();
    std::size_t vanished = 0, holders = 0, persistent = 0, ephemeral = 0;
    bool uncertain = false;        // True if the tree does not show whether some contender holds the lock.
    bool mayIgnoreReaders = false; // True if a contender of kazoo has only readers before it.
};

// A contender that cannot be read keeps its place, and one that has vanished passes it on.
LockLine readLockLine(Reader& reader, const std::string& path, const std::vector<Contender>& all,
                      bool doubtful) {
    const bool readWrite =
        std::ranges::any_of(all, [](const Contender& each) { return each.naming->shared; });
    const std::size_t shown = reader.limited(all).size();

    LockLine line;
    bool exclusiveAhead = false;
    Cell writer;
    for (std::size_t index = 0; index < all.size(); ++index) {
        const LockNaming& naming = *all[index].naming;
        const std::string child = tree::join(path, all[index].name);
        const auto stat = index < shown ? reader.stat(child) : Read<jute::Stat>();
        if (stat.missing()) {
            ++line.vanished;
            continue;
        }

        const bool holds = naming.shared ? !exclusiveAhead : index == line.vanished;
        // kazoo's Lock and WriteLock use the same names, but only WriteLock waits for readers.
        const bool mayIgnoreReaders = naming.marker == "__lock__" && !holds && !exclusiveAhead;
        line.mayIgnoreReaders = line.mayIgnoreReaders || mayIgnoreReaders;
        exclusiveAhead = exclusiveAhead || !naming.shared;
        line.holders += holds;
        if (index >= shown) continue;

        const Cell session = sessionCell(stat);
        ++(session.type == Cell::Type::Empty ? line.persistent : line.ephemeral);
        if (holds && !naming.shared) writer = session;
        // Curator grants the read lock to the thread that has the write lock. The tree does not show threads.
        const bool reentrant =
            naming.marker == "__READ__" && session.type == Cell::Type::Session && session == writer;
        const bool isUncertain = reentrant || mayIgnoreReaders;
        line.uncertain = line.uncertain || isUncertain;
        addContender(line.table, reader, child,
                     doubtful || isUncertain ? unknownCell() : contenderState(naming, holds, readWrite));
    }
    return line;
}

} // namespace

std::optional<Summary> summariseLock(Reader& reader, const std::string& path) {
    const auto names = reader.children(path);
    if (!names) return std::nullopt;
    const std::vector<Contender> all = contendersIn(*names, path);
    if (all.empty() || all.size() * 2 < names->size()) return std::nullopt;

    const LockNaming& naming = *all.front().naming;
    const Sentence doubt = orderWarning(all, names->size());
    const LockLine line = readLockLine(reader, path, all, !doubt.empty());
    const bool distinctive = all.front().name.starts_with("_c_") || naming.marker.starts_with("__");
    if (!distinctive && line.ephemeral == 0 && line.persistent > 0) return std::nullopt;

    Summary summary{naming.election ? Label{"election", Core::tr("Leader election")}
                                    : Label{"lock", Core::tr("Lock")}};
    const bool known = !doubt && !line.table.rows.empty();
    Cell holder = unknownCell();
    if (known)
        holder = line.holders == 1 ? holderOf(line.table.rows.front())
                                   : statusCell(Core::tr("shared (readers: %1)", line.holders));
    summary.facts = {
        {naming.election ? Label{"leader", Core::tr("Leader")} : Label{"holder", Core::tr("Holder")}, holder},
        {{"waiting", Core::tr("Waiting")},
         known && !line.uncertain ? countCell(all.size() - line.vanished - line.holders) : unknownCell()}};
    summary.tables = {line.table};

    if (doubt) summary.warnings.push_back(doubt);
    if (line.mayIgnoreReaders && !doubt)
        summary.warnings.push_back(
            Core::tr("The first writer waits for the readers only if it uses kazoo's WriteLock. A plain Lock "
                     "has the same name, and holds the lock already."));
    if (naming.marker.empty())
        summary.warnings.push_back(
            Core::tr("These names do not belong to a known recipe. The summary assumes "
                     "that the lowest sequence number wins."));
    if (line.persistent > 0)
        summary.warnings.push_back(Core::tr("Contenders that are not ephemeral: %1. They remain after their "
                                            "clients exit, and block the others.",
                                            line.persistent));
    if (line.table.rows.empty())
        summary.gaps.push_back(Core::tr("All contenders left while the summary was being read."));
    return summary;
}

} // namespace zk::summary
