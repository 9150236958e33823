// Checks the settings file, which users may edit by hand, and converts it to the spelling of QSettings.
// QSettings itself reports no line numbers, and silently misreads what people type: it splits "hosts=a,b",
// drops the backslashes of a Windows path, and takes "readOnly=no" for true.
//
// The functions block, and may be called on any thread.
#pragma once

#include "base/sentence.h"

#include <QByteArray>
#include <QString>

#include <cstdint>

namespace viv {

// The largest settings file that is read, in bytes.
inline constexpr std::uint64_t kSettingsFileLimit = 16 * 1024 * 1024;

// The contents of a settings file. The messages name the file and the line.
struct SettingsFile {
    // The file as QSettings can read it. It omits invalid lines, and every connection that has one, because
    // that line may have been meant to turn on TLS or a tunnel.
    QByteArray text;
    bool isConverted = false; // True if QSettings would read the file itself differently from `text`.
    zk::Sentence problem;     // The reason why the file must not be overwritten, if there is one.
    zk::Sentence warning;     // The first preference that is ignored, if there is one.
};

// Reads the file in any encoding that zk::readTextFile() accepts. A missing file is empty.
SettingsFile readSettingsFile(const QString& path);

// Replaces the file atomically, after making a backup if it has a byte order mark. Returns false on failure.
bool writeSettingsFile(const QString& path, const QByteArray& text);

} // namespace viv
