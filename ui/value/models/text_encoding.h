// Text encodings: bytes to UTF-8 and back. A value is text in an encoding only where the way back gives the
// same bytes, which is tried each time and not taken on trust; so no byte is ever changed by being looked at.
//
// What encodings there are depends on how Qt was built: with ICU, as Debian and Homebrew have it,
// all that are named here.
#pragma once

#include "base/bytes.h"
#include "shell/text.h"

#include <QString>

#include <string>
#include <string_view>
#include <vector>

namespace viv {

// Either the bytes or why there are none.
struct BytesOrWhy {
    zk::Buffer bytes;
    QString why;
    explicit operator bool() const { return bytes.has_value(); }
};

// A byte order mark is not part of the text: it is kept and put back.
struct Decoded {
    std::string text; // UTF-8
    std::string mark; // as it stood in front; empty: none
    bool exact = false;
};

inline constexpr const char* kUtf8 = "UTF-8";

// "UTF-8", "UTF-16LE", "GBK" and so on: those that this build of Qt knows.
const std::vector<std::string>& encodings();
// The encoding that the bytes look like; empty: none, they are no text.
std::string encodingOf(std::string_view bytes);
// Returns true if an encoding that the user chose earlier applies to these bytes. A single-byte encoding can
// decode almost anything, so it does not apply to valid UTF-8 with non-ASCII characters.
bool fitsRememberedEncoding(std::string_view bytes, const std::string& encoding);
Decoded decoded(std::string_view bytes, const std::string& encoding);
// The mark and the text as bytes, or which character the encoding does not have, with its line.
BytesOrWhy encoded(std::string_view text, const std::string& mark, const std::string& encoding);
using zk::shell::isPlainText;

} // namespace viv
