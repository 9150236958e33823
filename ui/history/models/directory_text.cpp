#include "ui/history/models/directory_text.h"

#include "ui/bridge/text.h"
#include "ui/history/models/open_directory.h"

#include <algorithm>
#include <limits>

namespace viv {

QString pastMomentText(const zk::inspect::PastTree& tree) {
    const auto time = tree.time();
    if (!time) return zxidText(tree.zxid());
    return OpenDirectory::tr("%1 (%2)").arg(zxidText(tree.zxid()), dateTimeText(*time));
}

QString inexactTreeWarning(const zk::inspect::PastTree& tree) {
    if (tree.accuracy() == zk::inspect::Accuracy::Exact) return {};
    return oneAfterTheOther({OpenDirectory::tr("This past state is not exact."), fromCore(tree.caveat())});
}

QString directorySummary(const zk::inspect::DataDirectory& directory) {
    const zk::inspect::Files& files = directory.files();
    const int transactions =
        int(std::min<zk::inspect::Position>(directory.size(), std::numeric_limits<int>::max()));
    return QStringList{listed({OpenDirectory::tr("%Ln snapshots", nullptr, int(files.snapshots.size())),
                               OpenDirectory::tr("%Ln logs", nullptr, int(files.logs.size()))}),
                       OpenDirectory::tr("%Ln transactions", nullptr, transactions),
                       OpenDirectory::tr("opened read-only")}
        .join(QStringLiteral("  \u00b7  "));
}

} // namespace viv
