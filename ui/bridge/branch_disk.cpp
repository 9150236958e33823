// Branches' files on the disk: read and written on threads of the pool, since they may be large.
#include "ui/bridge/branch_disk.h"

#include "ui/bridge/guarded.h"
#include "ui/bridge/written_file.h"

#include <QFile>
#include <QThreadPool>

namespace viv {

using namespace zk::formats;

void saveBranch(const QString& file, Images znodes, QObject* receiver,
                std::function<void(const QString& problem)> done) {
    QThreadPool::globalInstance()->start(
        [file, znodes = std::move(znodes), back = guarded(receiver, std::move(done))] {
            const bool json = file.endsWith(QLatin1String(".json"), Qt::CaseInsensitive);
            const std::string text = json ? branchAsJson(znodes) : branchAsLines(znodes);
            back(writeFile(file, text));
        });
}

void openBranch(const QString& file, QObject* receiver, std::function<void(const BranchFile& file)> done) {
    QThreadPool::globalInstance()->start([file, back = guarded(receiver, std::move(done))] {
        QFile from(file);
        const std::string name = file.toStdString();
        if (!from.open(QIODevice::ReadOnly))
            return back(BranchFile{
                {}, zk::Core::tr("%1 could not be read: %2.", name, from.errorString().toStdString())});
        const QByteArray text = from.readAll();
        BranchFile read = readBranchFile({text.data(), std::size_t(text.size())});
        if (read.problem) read.problem = zk::Core::tr("%1 was not imported. %2", name, read.problem);
        back(std::move(read));
    });
}

} // namespace viv
