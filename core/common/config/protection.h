// Identifies security settings, and finds the key that a misspelt one resembles. A security setting must be
// applied or refused, so the parser needs to recognise one even under an unknown name. The functions may be
// called on any thread.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

namespace zk::config {

// The largest edit distance at which nearestName() considers two names similar.
inline constexpr std::size_t kMostTypos = 3;

// The part of a server that a setting protects. The setting matters only if that part is in use. Plaintext
// stands for a request for TLS in general, which matters only if no port uses TLS.
enum class ProtectedPart { Nothing, Server, Tls, Plaintext, Admin, Metrics, Ensemble, QuorumTls };

// Returns what a known key protects. `name` has no "zookeeper." prefix.
ProtectedPart protectedBy(std::string_view name);
// Returns the part of the server that would be less secure if this key, known or not, were ignored. Unlike
// protectedBy(), it returns Nothing for a TLS key whose default is already strictest, such as ssl.clientAuth.
ProtectedPart weakenedWithout(std::string_view name);
// Returns what an unknown key seems to protect, if its name suggests that it turns on encryption or
// authentication.
ProtectedPart suggestedProtection(std::string_view name);
// Returns true if the value is empty or turns something off, such as false, no, off or 0, in any case.
bool meansOff(std::string_view value);
// Returns true if the key starts with the comment marker of another file format, or with a full-width #.
bool isCommentedOut(std::string_view key);

// Returns the key without a leading "zookeeper.", which may be miscased, misspelt or repeated.
std::string_view withoutPrefixInAnyCase(std::string_view key);
// Returns the known name that is most similar to `name`, or nothing if none is similar enough. Case and
// punctuation are ignored, and so is everything from a full-width equals sign or colon on.
std::optional<std::string_view> nearestName(std::string_view name,
                                            const std::vector<std::string_view>& known);

} // namespace zk::config
