#include "inspect/repair_marker.h"

#include "base/text_file.h"
#include "inspect/files.h"

#include <fmt/format.h>

#include <algorithm>

namespace zk::inspect {
namespace {

constexpr const char* kRepairMarkerName = "repaired";
constexpr int kRepairMarkerVersion = 1;
constexpr std::size_t kRepairMarkerLimit = 4096;

Result<std::string> repairMarkerText(storage::Disk& disk, const std::string& directory) {
    auto names = disk.list(directory);
    if (!names) return names.error();
    std::erase(*names, kRepairMarkerName);
    std::ranges::sort(*names);

    // Archives such as tar keep only whole seconds.
    std::string text = fmt::format("{}\n", kRepairMarkerVersion);
    for (const std::string& name : *names) {
        const DataFile file = describeDataFile(fmt::format("{}/{}", directory, name), Zxid());
        text += fmt::format("{} {} {}\n", name, file.bytes, file.modifiedMs / 1000);
    }
    return text;
}

} // namespace

Result<void> writeRepairMarker(storage::Disk& disk, const std::string& directory) {
    const auto text = repairMarkerText(disk, directory);
    if (!text) return text.error();
    return storage::replaceFile(disk, directory + "/" + kRepairMarkerName, *text);
}

bool hasValidRepairMarker(const std::string& directory) {
    const auto stored = readTextFile(directory + "/" + kRepairMarkerName, kRepairMarkerLimit);
    if (!stored) return false;

    const auto expected = repairMarkerText(*storage::systemDisk(), directory);
    return expected && *expected == *stored;
}

} // namespace zk::inspect
