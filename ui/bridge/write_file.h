// Writes files atomically: an existing file is replaced only when the new one is complete.
#pragma once

#include "base/result.h"

#include <QByteArrayView>
#include <QString>

#include <functional>
#include <iosfwd>

namespace viv {

// Returns an error message, or an empty string on success. May be called on any thread.
QString writeFile(const QString& file, QByteArrayView bytes);
// Like writeFile(), for contents that are too large for memory. If `write` returns an error message, the file
// is left unchanged and the function returns that message.
QString writeStreamedFile(const QString& file, const std::function<QString(std::ostream&)>& write);
// Like writeFile(), but only this user can read the file, even if it replaces one that others could read.
QString writePrivateFile(const QString& file, QByteArrayView bytes);
// Like writeFile(), for a function of the core that replaces the file itself.
QString writeFileWith(const QString& file,
                      const std::function<zk::Result<void>(const std::string& path)>& replace);

} // namespace viv
