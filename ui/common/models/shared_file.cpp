#include "ui/common/models/shared_file.h"

#include "ui/common/models/settings.h"

#include <QLockFile>

namespace viv {

static constexpr int kLockTimeoutMs = 2000; // Another window holds the lock for only a few milliseconds.

static bool isWritten(const QSettings& file) {
    // A new object is needed because QSettings never clears an error status.
    QSettings fresh(file.fileName(), file.format());
    fresh.sync();
    return fresh.status() == QSettings::NoError;
}

bool changeShared(QSettings& file, const std::function<void()>& change) {
    QLockFile lock(file.fileName() + QStringLiteral(".changing"));
    lock.tryLock(kLockTimeoutMs); // If the lock cannot be created, writing fails too, and that is reported.

    auto* const settings = qobject_cast<Settings*>(file.parent());
    if (settings != nullptr)
        settings->reload();
    else
        file.sync();

    change();
    if (!isWritten(file) || (settings != nullptr && settings->isTemporary())) return false;
    if (settings != nullptr) settings->trustFile();
    return true;
}

bool setShared(QSettings& file, const QString& key, const QVariant& value) {
    return changeShared(file, [&] { value.isValid() ? file.setValue(key, value) : file.remove(key); });
}

} // namespace viv
