#include "ui/common/models/shared_file.h"

#include <QLockFile>

namespace viv {

static constexpr int kLockTimeoutMs = 2000; // Another window holds the lock for only a few milliseconds.

bool isWritten(const QSettings& file) {
    // A new object is needed because QSettings never clears an error status.
    QSettings fresh(file.fileName(), file.format());
    fresh.sync();
    return fresh.status() == QSettings::NoError;
}

bool changeShared(QSettings& file, const std::function<void()>& change) {
    QLockFile lock(file.fileName() + QStringLiteral(".changing"));
    lock.tryLock(kLockTimeoutMs); // If the lock cannot be created, writing fails too, and that is reported.
    file.sync();
    change();
    return isWritten(file);
}

} // namespace viv
