// XML as text: laid out anew, with every tag, comment and text as it was. Faults are QXmlStreamReader's.
#pragma once

#include "ui/value/models/structured_text.h"

namespace viv {

std::optional<Fault> faultOfXml(std::string_view text);
// Precondition: it has no fault.
std::string layOutXml(std::string_view text, Layout layout);

} // namespace viv
