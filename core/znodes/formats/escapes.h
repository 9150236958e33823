// Resolves the escape sequences of JSON, YAML, Java properties and XML, for masking and searching. A value
// often embeds one format in another, so all of these sequences are resolved in any text. The result must
// therefore never be written to a znode. The functions may be called on any thread.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace zk::formats {

// The number of times that a text is unescaped. JSON inside a JSON string is escaped twice.
inline constexpr int kMaxEscapeLevels = 3;

// Holds a text with one level of escape sequences resolved to UTF-8. Invalid sequences are kept unchanged.
class UnescapedText {
  public:
    // Resolves the sequences that begin with `introducer`, which is a backslash or an ampersand.
    UnescapedText(std::string_view source, char introducer);

    // Returns true if the source has an escape sequence.
    bool differs() const { return !ends_.empty(); }
    const std::string& text() const { return text_; }
    // Converts the byte offset of a character in text(), or of its end, to the offset in the source.
    std::size_t sourceOffset(std::size_t offset) const;

  private:
    struct SequenceEnd {
        std::size_t inText, inSource;
    };
    std::string text_;
    std::vector<SequenceEnd> ends_;
};

// Returns the text with its backslash sequences resolved, and with its XML references resolved. A form that
// equals the source is omitted.
std::vector<UnescapedText> unescapedForms(std::string_view source);

// Returns true if `test` accepts the text as it is stored, or unescaped up to `levels` times.
template <class Test>
bool matchesValue(std::string_view text, const Test& test, int levels = kMaxEscapeLevels) {
    if (test(text)) return true;
    if (levels == 0) return false;

    for (const UnescapedText& form : unescapedForms(text))
        if (matchesValue(form.text(), test, levels - 1)) return true;
    return false;
}

} // namespace zk::formats
