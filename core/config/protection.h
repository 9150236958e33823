// Which settings protect a server, and which key a misspelt one resembles. A request for protection is
// honoured or refused, so the parser needs to recognise one even under an unknown name. The functions may be
// called on any thread.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

namespace zk::config {

// The part of a server that a setting protects. The setting matters only if that part is in use.
enum class Protects { Nothing, Server, Tls, Admin, Metrics, Ensemble };

// Returns what a known key protects. `name` has no "zookeeper." prefix.
Protects protectedBy(std::string_view name);
// Returns true if the name of an unknown key suggests that it turns on encryption or authentication.
bool suggestsProtection(std::string_view name);
// Returns true if the value is empty or turns something off: false, no, off, 0 or none, in any case.
bool meansOff(std::string_view value);

// Returns the known name that is most similar to `name`, or nothing if none is similar enough. Case and
// punctuation are ignored, and so is everything from a full-width equals sign or colon on.
std::optional<std::string_view> nearestName(std::string_view name,
                                            const std::vector<std::string_view>& known);

} // namespace zk::config
