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

// Calls `write` immediately, unless `text` has a mask in place of a secret that `before` lacks. In that case
// it asks first, and Enter cancels. Every view that writes a typed or pasted value must use this function.
void confirmIfMasked(QWidget& parent, Session& session, const std::string& path, std::string_view text,
                     const std::function<void()>& write, const std::string& before = {});

// Calls `report` with a message whenever the console copies masked text, until `receiver` is destroyed.
void reportMaskedCopies(QObject& receiver, const std::function<void(const QString&)>& report);

} // namespace viv
