// Export files may be large, so they are read and written in the thread pool.
#include "ui/bridge/branch_disk.h"

#include "ui/bridge/guarded.h"
#include "ui/bridge/written_file.h"

#include <QThreadPool>

namespace viv {

using namespace zk::formats;

void saveBranch(const QString& file, Images znodes, QObject* receiver,
                std::function<void(const QString& problem)> done) {
    QThreadPool::globalInstance()->start(
        [file, znodes = std::move(znodes), back = guarded(receiver, std::move(done))] {
            const bool json = file.endsWith(QLatin1String(".json"), Qt::CaseInsensitive);
            const std::string text = json ? branchAsJson(znodes) : branchAsLines(znodes);
            back(writePrivateFile(file, text));
        });
}

void openBranch(const QString& file, QObject* receiver, std::function<void(const BranchFile& file)> done) {
    QThreadPool::globalInstance()->start(
        [file, back = guarded(receiver, std::move(done))] { back(openBranchFile(file.toStdString())); });
}

} // namespace viv
