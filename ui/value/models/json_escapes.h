// Many programs write JSON in ASCII, with \u escapes for all other characters. These functions make such text
// readable, and restore its escapes after an edit. They may be called on any thread.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace viv {

// The case of the hexadecimal digits in the escapes.
enum class EscapeCase { Lower, Upper };

struct UnescapedJson {
    std::string text; // In UTF-8.
    EscapeCase digits;
};

// Replaces the escapes of visible characters outside ASCII with those characters. Returns nothing if there
// are none, or if escapeJson() would not reproduce `json` exactly.
std::optional<UnescapedJson> unescapeJson(std::string_view json);

// Replaces each character outside ASCII with its escape.
std::string escapeJson(std::string_view text, EscapeCase digits);

} // namespace viv
