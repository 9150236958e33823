// Searches one name or value in all the forms in which a user can see it. The console's Search and the
// shell's `find` share these functions. They may be called on any thread.
#pragma once

#include "matching/matcher.h"
#include "values/content.h"
#include "values/displayed_text.h"

namespace zk::values {

// Returns true if a text matches. It fails if it cannot tell.
using TextTest = std::function<Result<bool>(std::string_view text)>;

// Applies the test to a name or path as it is stored and percent-decoded, until one form matches.
Result<bool> testName(std::string_view name, const TextTest& test);
// Applies the test to a text as it is stored and with its escape sequences resolved, until one form matches.
Result<bool> testUnescaped(std::string_view text, const TextTest& test);

// Returns the layouts that the console must search. Text without white space matches both or neither.
Layouts displayedLayoutsFor(const matching::Pattern& pattern);

// ASCII text is found in the bytes of most encodings, but other text only if the value has been decoded.
enum class Sought { Ascii, OtherText };
// Returns the kind of text that a pattern contains.
Sought soughtBy(std::string_view pattern);

// Decides when a search gives up on a regular expression that takes too long. A reasonable expression can do
// that on a large value, so only short values count against it.
class SlowMatches {
  public:
    // Records that matching has failed on a value of this many bytes. Returns true if the search should end.
    bool add(std::size_t valueBytes) { return valueBytes <= kShortValueBytes && ++count_ >= kLimit; }

    static constexpr std::size_t kShortValueBytes = 16 * 1024, kLimit = 3;

  private:
    std::size_t count_ = 0;
};

// The result of searching one value.
struct ValueMatch {
    bool isFound = false;
    Sentence problem = {}; // If set, nothing was found, but a part of the value could not be searched.
};
// Applies the test to the stored bytes, and then to the whole content. It fails if the test does. It may
// block.
Result<ValueMatch> testValue(const std::string& path, const std::string& bytes, const TextTest& test,
                             const Decode& decode, Layouts layouts, Sought sought);

} // namespace zk::values
