// Text that is copied from a masked value contains the mask instead of its secrets. These functions warn when
// such text is copied, and before it is saved. GUI thread only.
#pragma once

#include <QString>

#include <functional>
#include <string>

class QObject;
class QWidget;

namespace viv {

class Session;

// Calls `write` immediately, unless `text` has the mask in place of a secret. In that case it asks first, and
// Enter cancels. Every view that writes a typed or pasted value must use this function.
void confirmIfMasked(QWidget& parent, Session& session, const std::string& path, std::string_view text,
                     const std::function<void()>& write);

// Calls `report` with a message whenever the console copies masked text, until `receiver` is destroyed.
void reportMaskedCopies(QObject& receiver, const std::function<void(const QString&)>& report);

} // namespace viv
