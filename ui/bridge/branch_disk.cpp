#include "ui/bridge/branch_disk.h"

#include "ui/bridge/background_task.h"
#include "ui/bridge/written_file.h"

namespace viv {

using namespace zk::formats;

void saveBranch(const QString& file, Images znodes, QObject* receiver,
                std::function<void(const QString& problem)> done) {
    const bool json = file.endsWith(QLatin1String(".json"), Qt::CaseInsensitive);
    BackgroundTask::run(
        receiver,
        [file, json, znodes = std::move(znodes)] {
            return writePrivateFile(file, json ? branchAsJson(znodes) : branchAsLines(znodes));
        },
        std::move(done));
}

void openBranch(const QString& file, QObject* receiver, std::function<void(const BranchFile& file)> done) {
    BackgroundTask::run(receiver, [file] { return openBranchFile(file.toStdString()); }, std::move(done));
}

} // namespace viv
