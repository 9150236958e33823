// How several windows keep lists in one settings file without losing one another's entries: each changes its
// one entry in what stands there at that moment, under a lock, and everything is written at once or not at
// all.
#pragma once

#include <QSettings>

#include <functional>

namespace viv {

// `change` runs with what other windows and processes have written by now, and changes the file through its
// own reference to it. False where the disk did not take it: until the program ends it holds here
// nevertheless.
bool changeShared(QSettings& file, const std::function<void()>& change);

// Whether everything that was set in this program stands on the disk. What does not is tried once more.
bool isWritten(const QSettings& file);

} // namespace viv
