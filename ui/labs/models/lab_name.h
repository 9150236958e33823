// The name under which the console shows a lab that is not saved by name, and a lab's project.
#pragma once

#include "ensemble/project_record.h"
#include "ensemble/temporary_name.h"
#include "ui/bridge/text.h"

#include <QDir>

namespace viv {

// Returns the command for which `viv ensemble run` created the lab, or else the name of its directory.
inline QString unsavedLabName(const std::string& directory) {
    const std::string command = zk::ensemble::commandOfLab(directory);
    return command.empty() ? QDir(fromUtf8(directory)).dirName() : fromUtf8(command);
}

// Returns the directory of the project that defines the lab, or an empty text. It reads one small file.
inline QString projectOfLab(const std::string& directory) {
    return QDir::toNativeSeparators(fromUtf8(zk::ensemble::readProjectRecord(directory).project));
}

} // namespace viv
