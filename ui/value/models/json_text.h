// JSON as text: a walk over its tokens that checks RFC 8259 and can lay them out anew.
#pragma once

#include "ui/value/models/structured_text.h"

namespace viv {

struct JsonWalk {
    std::string out;                    // laid out; whole only without a fault
    std::optional<std::size_t> faultAt; // a byte
    QString what;
};
JsonWalk walkJson(std::string_view text, Layout layout);

} // namespace viv
