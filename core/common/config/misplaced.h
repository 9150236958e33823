// Finds a security setting in a line or an option that does not set it, such as "export client.secure=true"
// or "-dzookeeper.sslQuorum=true". Java ignores these, and the server or client then runs unprotected.
// Misspelt keys are the subject of protection.h. The function may be called on any thread.
#pragma once

#include "config/properties.h"

#include <optional>

namespace zk::config {

// Returns an explanation if Property::typed mentions a security setting that the property does not set. It
// quotes the text without its passwords, and does not name the file or variable. For a word that is not a -D
// option, pass a property with an empty key. `isKnown` is false if no program is known to read the key.
std::optional<Sentence> misplacedProtection(const Property& property, bool isKnown = true);

} // namespace zk::config
