// Checks XML with Expat, for check.h. It never loads an external entity.
#pragma once

#include "syntax/check.h"

namespace zk::syntax {

// Returns the first fault of text that is not well-formed XML with namespaces. The text is read as UTF-8,
// whatever encoding it declares.
std::vector<Fault> faultsOfXml(std::string_view text);

// Returns the encoding that the XML declaration at the start of the text names, or an empty text.
std::string_view declaredEncodingOf(std::string_view text);

} // namespace zk::syntax
