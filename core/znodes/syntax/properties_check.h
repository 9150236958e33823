// Checks a text in the format of java.util.Properties. The functions may be called on any thread.
#pragma once

#include "syntax/check.h"

namespace zk::syntax {

// Returns the invalid escape that stops the parser, or else the duplicate keys. Keys are compared as they are
// spelled. As in Spring Boot, the comment "#---" starts a new document, which may repeat a key.
std::vector<Fault> faultsOfProperties(std::string_view text);

// Returns the byte offset of the first non-ASCII character outside the comments, if there is one.
std::optional<std::size_t> firstNonAsciiInProperties(std::string_view text);

} // namespace zk::syntax
