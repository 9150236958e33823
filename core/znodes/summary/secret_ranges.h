// Locates the secrets that secrets.h masks. The time is proportional to the length of the text. The functions
// may be called on any thread.
#pragma once

#include <string_view>
#include <vector>

namespace zk::summary {

// The byte offsets of one secret, which may have several lines. `end` is exclusive.
struct SecretRange {
    std::size_t start = 0, end = 0;
};

// Returns the secrets that withoutSecrets() masks, in order. They are not empty, and do not touch each other.
std::vector<SecretRange> secretRanges(std::string_view text);

// Returns true if the name of the znode makes its whole text a secret.
bool isWholeValueSecret(std::string_view path, std::string_view text);

// Returns the secrets in the text of the znode at `path`.
std::vector<SecretRange> secretRangesOfValue(std::string_view path, std::string_view text);

} // namespace zk::summary
