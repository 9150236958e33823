// Reads and validates the settings file, which users may edit by hand. Keys and values are accepted in any
// case. A value that is not understood is reported and replaced by the safest one, such as read-only.
//
// A file with a problem is never overwritten. The functions block, and may be called on any thread.
#pragma once

#include "base/sentence.h"

#include <QSettings>

#include <cstdint>

namespace viv {

// The largest settings file that is read, in bytes.
inline constexpr std::uint64_t kSettingsFileLimit = 16 * 1024 * 1024;

// These keys exist only in memory. kSettingsProblemKey is set if the file has a problem.
// kConnectionsIncompleteKey is also set if the problem may have kept a saved connection from being read, in
// which case any server may be a production server.
inline constexpr QLatin1String kSettingsProblemKey("~problem"), kConnectionsIncompleteKey("~incomplete");

// The contents of a settings file. The messages name the file and the line.
struct SettingsFile {
    QSettings::SettingsMap values; // Keys and values are spelled as the program writes them.
    zk::Sentence problem;          // The reason why the file must not be overwritten, if there is one.
    zk::Sentence warning;          // The first preference that is ignored, if there is one.
};

// Reads the file in any encoding that zk::readTextFile() accepts. A missing file is empty.
SettingsFile readSettingsFile(const QString& path);

// Returns a format with which QSettings reads through readSettingsFile(), and fails to write while
// kSettingsProblemKey is set. It writes UTF-8, after making a backup of a file in another encoding.
QSettings::Format settingsFormat();

} // namespace viv
