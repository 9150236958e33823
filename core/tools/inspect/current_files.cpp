#include "inspect/current_files.h"

#include "storage/disk.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace zk::inspect {
namespace {

bool hasSameListing(const Files& one, const Files& other) {
    const auto key = [](const DataFile& file) { return std::tie(file.path, file.bytes, file.modifiedMs); };
    return std::ranges::equal(one.snapshots, other.snapshots, {}, key, key) &&
           std::ranges::equal(one.logs, other.logs, {}, key, key) && one.myid == other.myid &&
           one.maxBuffer == other.maxBuffer && one.listedServers == other.listedServers;
}

bool hasSameRecords(const DataDirectory& one, const DataDirectory& other) {
    return one.size() == other.size() && one.lastZxid() == other.lastZxid() &&
           one.damage().size() == other.damage().size();
}

} // namespace

Result<std::shared_ptr<const DataDirectory>>
readCurrentFiles(const Location& location, const std::shared_ptr<const DataDirectory>& known,
                 const OnProgress& progress) {
    auto files = findFiles(location, progress);
    if (!files) return files.error();

    // The listing is not enough: logs are preallocated, and the time of an open file may be updated late.
    auto current = DataDirectory::open(std::move(*files), progress);
    if (!current || !known) return current;

    if (hasSameListing(known->files(), (*current)->files()) && hasSameRecords(*known, **current))
        return known;
    return current;
}

Result<void> requireUnchangedFiles(const Location& location,
                                   const std::shared_ptr<const DataDirectory>& planned,
                                   const OnProgress& progress) {
    const auto current = readCurrentFiles(location, planned, progress);
    if (!current) return current.error();
    if (*current == planned) return {};
    return Error{storage::Errc::Io,
                 Core::tr("The files have changed since they were checked, so a copy could lack data. Stop "
                          "the server, and start the repair again.")};
}

} // namespace zk::inspect
