#include "host/log_prefetch.h"

#include "tests/core/runtime/host/hosts.h"

#include <filesystem>
#include <fstream>

namespace zk::host {
namespace {

TEST(LogPrefetch, ReadsTheLogsAfterTheNewestSnapshotAndStartsWithTheLast) {
    const Directory directory;
    storage::StoreOptions options;
    options.dataDir = directory / "data";
    const std::string folder = options.dataDir + "/version-2/";
    const auto disk = storage::systemDisk();
    EXPECT_TRUE(logsToReplay(*disk, options).empty());

    std::filesystem::create_directories(folder);
    for (const char* name : {"log.1", "snapshot.5", "log.6", "snapshot.9", "log.b", "log.10"})
        std::ofstream(folder + name) << "ten bytes.";
    std::vector<std::string> logs = logsToReplay(*disk, options);
    EXPECT_EQ(logs, (std::vector{folder + "log.10", folder + "log.6", folder + "log.b"}));

    logs.insert(logs.begin(), folder + "missing");
    const LogPrefetch prefetch(logs);
    EXPECT_TRUE(eventually([&] { return prefetch.bytesRead() == 30; }));
}

} // namespace
} // namespace zk::host
