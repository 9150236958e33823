// How values are read that are words: each function takes one to its field, and is named in the key's row
// (config/keys.h). text() is the way back.
#pragma once

#include "base/tls_options.h"
#include "config/config.h"

namespace zk::config {

// What is wrong with a value: the rest of a sentence that begins with it, and says what to write. Null:
// nothing.
using Wrong = std::optional<Sentence>;

Wrong readText(const std::string& value, std::string& to);               // as it stands
Wrong readHost(const std::string& value, std::string& to);               // an IPv6 address also in brackets
Wrong readNames(const std::string& value, std::vector<std::string>& to); // with commas between
Wrong readShare(const std::string& value, double& to);                   // from 0 to 1
Wrong readFactor(const std::string& value, double& to);                  // any number
Wrong readCommandUrl(const std::string& value, std::string& to);
Wrong readCompression(const std::string& value, Compression& to);
Wrong readVersion(const std::string& value, std::uint64_t& to); // hexadecimal
// Reads hours, or a number with a unit: ms, s, m, h or d. A negative number counts as 0.
Wrong readInterval(const std::string& value, std::chrono::milliseconds& to);
// Writes whole hours without a unit, as Apache ZooKeeper 3.9 requires.
std::string intervalText(std::chrono::milliseconds interval);
// Returns a warning if `key` lists protocols and `value` names SSL, or TLS before 1.2. Those are accepted,
// but never offered.
std::optional<Sentence> obsoleteProtocolWarning(std::string_view key, const std::string& value);

Wrong readSuperDigest(const std::string& value, std::string& to);
Wrong readDigestAlgorithm(const std::string& value, std::string& to);

Wrong readStoreType(const std::string& value, std::string& to);
Wrong readProtocols(const std::string& value, std::vector<std::string>& to);
Wrong readNewestProtocol(const std::string& value, std::vector<std::string>& to);
Wrong readClientAuth(const std::string& value, ClientAuth& to);
Wrong readHandshakeTimeout(const std::string& value, std::chrono::milliseconds& to);

std::string text(const std::string& value);
std::string text(const std::vector<std::string>& names);
std::string text(double share);
std::string text(Compression method);
std::string text(ClientAuth who);
std::string text(std::chrono::milliseconds time);
// A version as it ends the name of a dynamic file: in hexadecimal digits.
std::string versionText(std::uint64_t version);

// "true" or "false" in any case.
std::optional<bool> truth(std::string_view value);
// In lower case, of ASCII letters.
std::string lowered(std::string text);

} // namespace zk::config
