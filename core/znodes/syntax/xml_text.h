// XML as text: laid out anew, with every tag, comment and text as it was.
#pragma once

#include "syntax/structured_text.h"

namespace zk::syntax {

// Precondition: it has no fault.
std::string layOutXml(std::string_view text, Layout layout);

} // namespace zk::syntax
