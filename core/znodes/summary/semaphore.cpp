// Semaphores. Sources: Curator's InterProcessSemaphoreV2, and kazoo's Semaphore in recipe/lock.py. In both,
// a client takes an internal lock, waits for a free lease, and then releases the lock.
#include "summary/contenders.h"
#include "summary/sequence.h"
#include "summary/structures.h"

#include <algorithm>

namespace zk::summary {

namespace {

struct SemaphorePaths {
    std::string leases, lock;
    bool isCurator = false;
};

std::optional<SemaphorePaths> semaphoreAt(Reader& reader, const std::string& path) {
    const std::string root = rootFrom(path, {"leases", "locks"});
    const auto names = reader.children(root);
    // Curator's children are containers, which the server deletes while they are empty.
    if (names && (*names == Names{"leases"} || *names == Names{"leases", "locks"})) {
        const auto leases = reader.children(tree::join(root, "leases"));
        const auto isLease = [](const std::string& name) {
            return name.starts_with("_c_") && name.find("-lease-") != std::string::npos;
        };
        if (leases && !leases->empty() && std::ranges::all_of(*leases, isLease))
            return SemaphorePaths{tree::join(root, "leases"), tree::join(root, "locks"), true};
    }

    const auto own = reader.children(path);
    const auto isUuid = [](const std::string& name) { return name.size() == 32 && fromHex(name); };
    if (own && !own->empty() && std::ranges::all_of(*own, isUuid) && reader.stat(path + "-__lock__"))
        return SemaphorePaths{path, path + "-__lock__"};
    return std::nullopt;
}

enum class Lease { Holding, Waiting, Unknown };

// Curator creates a lease before it is granted. Its client keeps the internal lock until then.
Lease stateOfLastLease(const Read<jute::Stat>& lease, const Read<jute::Stat>& lockHolder) {
    if (!lease || !lockHolder) return Lease::Unknown;

    const bool isOfLockHolder = lease->ephemeralOwner == lockHolder->ephemeralOwner;
    return isOfLockHolder && lease->czxid > lockHolder->czxid ? Lease::Waiting : Lease::Holding;
}

Cell leaseCell(Lease state) {
    if (state == Lease::Unknown) return unknownCell();
    return state == Lease::Waiting ? statusCell(Core::tr("waiting"))
                                   : statusCell(Core::tr("holding"), Tone::Good);
}

} // namespace

std::optional<Summary> summariseSemaphore(Reader& reader, const std::string& path) {
    const auto paths = semaphoreAt(reader, path);
    if (!paths) return std::nullopt;

    const auto lockNames = reader.children(paths->lock);
    const std::vector<Sequenced> line = lockNames ? inSequence(*lockNames) : std::vector<Sequenced>();
    const auto head = line.empty() ? Read<jute::Stat>() : reader.stat(tree::join(paths->lock, line[0].name));
    const bool isLockFree = lockNames.known() && line.empty();

    Names leases;
    for (const Sequenced& lease : inSequence(*reader.children(paths->leases)))
        leases.emplace_back(lease.name);
    if (!paths->isCurator) leases = *reader.children(paths->leases);

    Table table = contenderTable();
    std::size_t holders = leases.size();
    bool certain = true, headIsListed = false;
    for (const std::string& name : reader.limited(leases)) {
        const std::string lease = tree::join(paths->leases, name);
        const auto stat = reader.stat(lease);

        const bool mayWait = paths->isCurator && &name == &leases.back() && !isLockFree;
        const Lease state = mayWait ? stateOfLastLease(stat, head) : Lease::Holding;
        holders -= stat.missing() || state != Lease::Holding;
        if (stat.missing()) continue;

        certain = certain && state != Lease::Unknown;
        headIsListed = headIsListed || state == Lease::Waiting;
        addContender(table, reader, lease, leaseCell(state));
    }

    for (const Sequenced& waiter : reader.limited(line)) {
        const std::string child = tree::join(paths->lock, waiter.name);
        if (!(headIsListed && &waiter == &line.front()) && !reader.stat(child).missing())
            addContender(table, reader, child, statusCell(Core::tr("waiting")));
    }

    const bool allRead = leases.size() <= kMaxRows;
    return Summary{{"semaphore", Core::tr("Semaphore")},
                   {{{"holders", Core::tr("Holders")},
                     allRead ? countCell(holders, certain) : countCell(kMaxRows, false)},
                    {{"waiting", Core::tr("Waiting")}, countCell(line.size(), lockNames.known())}},
                   {table}};
}

} // namespace zk::summary
