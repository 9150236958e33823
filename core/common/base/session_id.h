// Parses the session IDs that users type. The function may be called on any thread.
#pragma once

#include "base/parse.h"

namespace zk {

// Accepts hexadecimal, with or without 0x, and also decimal, as Kafka prints it. Java prints a negative
// number if the server's ID is above 127. Up to 16 digits are read as hexadecimal; a decimal ID has more,
// unless the server's ID is 0. Returns nothing if the text is not a session ID.
inline std::optional<SessionId> parseTypedSessionId(std::string_view text) {
    if (const auto id = parseSessionId(text)) return id;
    return parseInteger<SessionId>(text);
}

} // namespace zk
