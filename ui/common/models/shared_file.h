// Lets several windows edit lists in one settings file without losing each other's entries. Each window
// takes a lock, reloads the file, changes its own entry, and writes the file atomically.
#pragma once

#include <QSettings>

#include <functional>

namespace viv {

// Reloads `file`, calls `change` to modify it, and writes it. Returns false if writing fails; the change then
// remains in effect only until the program exits.
bool changeShared(QSettings& file, const std::function<void()>& change);

// Sets one key with changeShared(), or removes it if the value is invalid.
bool setShared(QSettings& file, const QString& key, const QVariant& value);

} // namespace viv
