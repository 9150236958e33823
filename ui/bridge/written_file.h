// A file that is written whole or not at all: until then what was there stays.
#pragma once

#include <QByteArrayView>
#include <QString>

namespace viv {

// Empty: it is written; otherwise a sentence. Any thread.
QString writeFile(const QString& file, QByteArrayView bytes);
// Like writeFile(), but only this user can read the file, even if it replaces one that others could read.
QString writePrivateFile(const QString& file, QByteArrayView bytes);

} // namespace viv
