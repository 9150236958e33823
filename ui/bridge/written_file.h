// Writes files atomically: an existing file is replaced only when the new one is complete.
#pragma once

#include <QByteArrayView>
#include <QString>

namespace viv {

// Returns an error message, or an empty string on success. May be called on any thread.
QString writeFile(const QString& file, QByteArrayView bytes);
// Like writeFile(), but only this user can read the file, even if it replaces one that others could read.
QString writePrivateFile(const QString& file, QByteArrayView bytes);

} // namespace viv
