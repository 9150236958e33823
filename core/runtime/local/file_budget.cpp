#include "local/file_budget.h"

#include "net/open_files.h"

#include <algorithm>

namespace zk::local {

namespace {

// Each server has three listeners, three UDP sockets that reserve their ports (see HeldPorts), an event loop,
// a lock file, a log and a connection to the leader.
constexpr std::int64_t kFilesPerServer = 18;
constexpr std::int64_t kFilesForClients = 32;

std::int64_t filesFor(std::size_t servers, bool ownProcesses) {
    const auto count = static_cast<std::int64_t>(servers);
    return count * kFilesPerServer + (ownProcesses ? 0 : count * (count - 1));
}

} // namespace

Result<void> checkFileBudget(std::size_t servers, std::size_t hosted, bool ownProcesses) {
    const auto limit = net::openFileLimit();
    if (!limit) return {};
    const std::int64_t needed = net::openFileCount() + filesFor(servers, ownProcesses) -
                                filesFor(hosted, ownProcesses) + kFilesForClients +
                                std::min(net::kReservedFiles, *limit / 4);
    if (needed <= *limit) return {};
    return Error{make_error_code(boost::system::errc::too_many_files_open),
                 Core::tr("A lab of %1 {server|servers} needs about %2 open files, but the limit is %3. Use "
                          "fewer servers, or raise the limit (ulimit -n).",
                          servers, needed, *limit)};
}

} // namespace zk::local
