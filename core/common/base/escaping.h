// Escapes the characters that can control a terminal or reorder its text. withoutControls() in base/bytes.h
// does that for plain text, and the functions here do it for JSON. They may be called on any thread.
#pragma once

#include <string>
#include <string_view>

namespace zk {

// The bidirectional embeddings, overrides and isolates (U+202A to U+202E, and U+2066 to U+2069) as UTF-8.
// They are valid in a znode's path, so a file that is read back must pass them to withoutControls() as
// `kept`.
inline constexpr std::string_view kBidiControls =
    "\xE2\x80\xAA\xE2\x80\xAB\xE2\x80\xAC\xE2\x80\xAD\xE2\x80\xAE"
    "\xE2\x81\xA6\xE2\x81\xA7\xE2\x81\xA8\xE2\x81\xA9";

// Returns equivalent JSON in which DEL, the C1 controls and kBidiControls are written as \u escapes. JSON
// serialisers escape only the C0 controls. `json` may be a part of a document, if it has whole characters.
std::string escapedJson(std::string_view json);

} // namespace zk
