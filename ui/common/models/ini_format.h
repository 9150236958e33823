// Reads and writes the INI format of QSettings. Qt's own parser does not report line numbers, and it silently
// drops parts of values that were typed by hand, such as the backslashes of a Windows path. The functions
// keep no state and may be called on any thread.
#pragma once

#include "base/sentence.h"

#include <QSettings>

#include <string_view>
#include <vector>

namespace viv {

// One line with a key and a value.
struct IniEntry {
    int line = 0;
    QString key;    // Includes the section, as in "connections/1/name".
    QVariant value; // The value is a list if it contains unquoted commas.
    QString text;   // The same value as one string, with its commas.
};

// The entries of a file in their order, and the first syntax error.
struct IniFile {
    std::vector<IniEntry> entries;
    int errorLine = 0;
    zk::Sentence error;
};

// Parses UTF-8 text with LF line ends. It continues after a syntax error.
IniFile parseIni(std::string_view text);
// Formats the values as an INI file that both parseIni() and QSettings can read.
QByteArray formatIni(const QSettings::SettingsMap& values);

} // namespace viv
