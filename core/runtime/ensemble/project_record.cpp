#include "ensemble/project_record.h"

#include "base/parse.h"
#include "storage/disk.h"

namespace zk::ensemble {

namespace {

constexpr std::string_view kProjectRecordHeader = "vivarium project 1";

} // namespace

ProjectRecord readProjectRecord(const std::string& labDirectory) {
    if (labDirectory.empty()) return {};
    const auto text = storage::readFile(*storage::systemDisk(), labDirectory + "/" + kProjectRecordName);
    if (!text) return {};

    std::string_view rest = *text;
    if (takeLine(rest) != kProjectRecordHeader) return {};
    const std::string_view seed = takeLine(rest);
    return {std::string(rest), std::string(seed)};
}

Result<void> writeProjectRecord(const std::string& labDirectory, const ProjectRecord& record) {
    return storage::replaceFile(*storage::privateDisk(), labDirectory + "/" + kProjectRecordName,
                                std::string(kProjectRecordHeader) + "\n" + record.seed + "\n" +
                                    record.project);
}

Result<void> forgetSeed(const std::string& labDirectory) {
    const ProjectRecord record = labDirectory.empty() ? ProjectRecord() : readProjectRecord(labDirectory);
    return record.seed.empty() ? Result<void>() : writeProjectRecord(labDirectory, {record.project, {}});
}

} // namespace zk::ensemble
