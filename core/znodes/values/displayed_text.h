// Converts between the text that a value stores and the text that the editor shows. The editor and Replace
// share this conversion, so they work on the same text. The functions may be called on any thread.
//
// Invariant: a text is converted only if converting it back reproduces every byte.
#pragma once

#include "syntax/json_text.h"

namespace zk::values {

// The console displays long JSON that is stored on one line with indentation. The shell does not.
enum class Layouts { Stored, StoredAndIndented };

// The case of the hexadecimal digits in \u escapes.
enum class EscapeCase { Lower, Upper };

// Describes how a displayed text differs from the stored one.
struct TextConversion {
    std::optional<syntax::JsonLine> line = {}; // It is set if one line of JSON is shown with indentation.
    std::optional<EscapeCase> escapes = {};    // It is set if \u escapes are shown as their characters.

    // Returns true if the two texts differ.
    bool changesText() const { return line || escapes; }
    // Returns an edited text in the layout in which it is stored.
    std::string storedLayout(std::string_view displayed) const;
    // Returns an edited text as it is stored: in its stored layout, and with its escapes.
    std::string storedText(std::string_view displayed) const;
};

// A text as the editor shows it, in UTF-8.
struct DisplayedText {
    std::string text;
    TextConversion conversion;
};

// Returns the text that is shown for stored JSON, or nothing if it is shown as it is. Many programs write
// JSON in ASCII. The escapes of its visible characters are then shown as those characters.
std::optional<DisplayedText> displayedJson(std::string_view stored, Layouts layouts);

// Returns true if the bytes look like Java properties in ISO 8859-1, their traditional encoding.
bool isLatin1Properties(std::string_view bytes, std::string_view path);

} // namespace zk::values
