// Replaces the matches in the text of one value, as the editor's "Replace all" and Save would. The function
// may block, and may be called on any thread.
#pragma once

#include "matching/replacer.h"
#include "values/displayed_text.h"

namespace zk::values {

// States what a replacement does with the secrets that the console masks (summary/secrets.h).
enum class Secrets { Keep, Replace };

// The result of replaceInText().
struct TextReplacement {
    std::string text;      // The new text, as it is stored.
    std::size_t count = 0; // The number of matches that were replaced.
    // True if a search finds a further match after resolving escapes that the editor shows, such as the one
    // in "db1\:3306". Such a match is not replaced, because the right escapes for the new text are unknown.
    bool isIncomplete = false;
    std::size_t inSecrets = 0; // The number of matches that were kept, because they include part of a secret.
    // True if `text` must not be stored, because a replacement next to a secret has unmasked or altered it.
    bool harmsSecret = false;
};

// Replaces the matches in the displayed form of `stored`, which is the text of the znode at `path`. If that
// form has none, the pattern is applied to the stored text. It fails like Replacer::replace().
Result<TextReplacement> replaceInText(std::string_view stored, std::string_view path,
                                      const matching::Replacer& replacer, Layouts layouts,
                                      Secrets secrets = Secrets::Keep);

} // namespace zk::values
