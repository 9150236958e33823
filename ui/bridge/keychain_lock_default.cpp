#include "ui/bridge/keychain_lock.h"

namespace viv {

bool isKeychainItemLocked(const QString&, const QString&) {
    return false;
}

} // namespace viv
