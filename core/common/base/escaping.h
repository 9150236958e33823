// Escapes the characters that can control a terminal or reorder its text. withoutControls() in base/bytes.h
// does that for plain text, and the functions here do it for JSON. They may be called on any thread.
#pragma once

#include <string>
#include <string_view>

namespace zk {

// Returns true for the bidirectional embeddings, overrides and isolates, which are valid in a znode's path.
constexpr bool isBidiControl(char32_t code) {
    return (code >= 0x202A && code <= 0x202E) || (code >= 0x2066 && code <= 0x2069);
}

// Returns equivalent JSON in which DEL, the C1 controls and the bidirectional controls are written as \u
// escapes. JSON serialisers escape only the C0 controls. `json` may be a part of a document, if it has whole
// characters.
std::string escapedJson(std::string_view json);

} // namespace zk
