// PropertyScanner divides a text in the format of java.util.Properties into comments and settings. It does
// not resolve escape sequences, and accepts any text. Use each object on one thread at a time.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace zk {

// A comment or a setting. Empty lines have no entry.
struct PropertyEntry {
    std::size_t offset = 0;  // The byte offset of `source` in the text.
    std::size_t line = 0;    // The number of line feeds before `source`.
    std::string_view source; // It has all lines of the entry, without the indentation and the last line end.
    std::string joined;      // These lines without the backslashes, line ends and indentation between them.

    bool isComment() const { return source.starts_with('#') || source.starts_with('!'); }
    // These return parts of `joined`. The separator is "=", ":" or white space.
    std::string_view key() const;
    std::string_view value() const;
};

class PropertyScanner {
  public:
    // Receives a setting whose lines so far end with a backslash. Returns true if it ends there nevertheless.
    using EndsEarly = bool (*)(const PropertyEntry& setting);

    // The text must outlive the scanner and its entries. Its lines may end in LF, CR LF or CR.
    explicit PropertyScanner(std::string_view text, EndsEarly endsEarly = nullptr)
        : text_(text), endsEarly_(endsEarly) {}

    // Returns the next entry, or nothing at the end of the text.
    std::optional<PropertyEntry> next();

  private:
    std::string_view takeLine();

    std::string_view text_;
    EndsEarly endsEarly_;
    std::size_t offset_ = 0, line_ = 0;
};

} // namespace zk
