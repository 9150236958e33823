// Translates the responses that a lesson's clients receive. The shell prints them in English, as zkCli does.
// Use it on the GUI thread only.
#pragma once

#include "lesson/clients.h"

#include <QString>

namespace viv {

// Translates one line of the shell's output. An unknown line is returned unchanged.
QString translatedShellLine(const QString& line);
// Returns the client's response in the current language. Values, paths and unusual errors are unchanged.
QString responseTextOf(const zk::lesson::SceneClient& client);

} // namespace viv
