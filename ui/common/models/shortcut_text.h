// Reads the shortcuts that users type into the settings file. The functions may be called on any thread.
#pragma once

#include <QKeySequence>

#include <optional>

namespace viv {

// Returns false for keys that are invalid, or that text fields and lists need.
bool isAssignable(const QKeySequence& keys);

// Parses shortcuts that are separated by commas or semicolons, such as "Ctrl-Alt-Y, F7". Case and spaces do
// not matter. An empty text is an empty list. Returns nothing if a shortcut is not assignable.
std::optional<QList<QKeySequence>> parseShortcuts(QString text);

} // namespace viv
