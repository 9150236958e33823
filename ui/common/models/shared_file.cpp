#include "ui/common/models/shared_file.h"

#include <QLockFile>

namespace viv {

static constexpr int kPatienceForOthersMs = 2000; // another window holds the lock for some milliseconds

bool isWritten(const QSettings& file) {
    // One of its own: a QSettings that has failed once says so for ever.
    QSettings fresh(file.fileName(), file.format());
    fresh.sync();
    return fresh.status() == QSettings::NoError;
}

bool changeShared(QSettings& file, const std::function<void()>& change) {
    QLockFile alone(file.fileName() + QStringLiteral(".changing"));
    alone.tryLock(kPatienceForOthersMs); // where nobody can lock, nobody can write either: that is told below
    file.sync();
    change();
    return isWritten(file);
}

} // namespace viv
