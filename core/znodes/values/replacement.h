// Replaces text in the values of a subtree, for the shell's `replace` and for the console.
#pragma once

#include "base/verdict.h"
#include "matching/replacer.h"
#include "plan/producers.h"
#include "values/text_replacement.h"
#include "values/value_search.h"

namespace zk::values {

// The ID of the omission that counts the matches that were not replaced, to protect a secret.
inline constexpr std::string_view kSecretsOmission = "secrets";

// The options of replaceInSubtrees().
struct ReplaceOptions {
    // If either is null, only UTF-8 text and properties in ISO 8859-1 are rewritten, which may be compressed
    // with gzip, zlib or Snappy.
    Decode decode = {};
    Encode encode = {};
    Layouts layouts = Layouts::Stored; // Indented JSON takes precedence, and is stored on one line again.
    scheduling::Stopped stopped = {};
    // If set, this receives the old and the new text of each value that changes.
    std::function<void(const std::string& path, std::string_view before, std::string_view after)> changed =
        {};
    Secrets secrets = Secrets::Keep;
};

// The result of replaceInSubtrees().
struct SubtreeReplacement {
    // It rewrites each matching value in place, with the same encoding and compression. A znode that has
    // changed since it was read is not selected. The omissions list the values that cannot be rewritten.
    // Those that merely could not be searched, such as binary values and ephemeral znodes, are `expected`.
    plan::WriteRequest request;
    Verdict verdict; // It states how many matches there are, and what was not searched or replaced.
};

// Computes the new values. Fails if they are too large, if the pattern is too slow (see SlowMatches), or if
// it is stopped. It blocks, and may be called on any thread.
Result<SubtreeReplacement> replaceInSubtrees(subtrees::SubtreeContents source,
                                             const matching::Replacer& replacer,
                                             const ReplaceOptions& options);

} // namespace zk::values
