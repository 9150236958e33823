// Finds out whether a keychain item is locked. If the Secret Service stays locked, QtKeychain reports its
// items as missing, and their deletion as successful.
#pragma once

#include <QString>

namespace viv {

// Returns true if the item exists in a locked collection of the Secret Service. Other keychains report their
// lock as an error, so the result is false for them. It never prompts, but blocks while the service responds.
bool isKeychainItemLocked(const QString& service, const QString& name);

} // namespace viv
