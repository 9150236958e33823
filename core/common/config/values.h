// Parsers for the values of text keys. Each function parses a value into its field, and is referenced by the
// key's row (see config/keys.h). The text() functions format the fields again.
#pragma once

#include "base/characters.h"
#include "base/tls_options.h"
#include "config/config.h"

namespace zk::config {

// A lower-case message that explains why a value is invalid and how to correct it. Empty if the value is
// valid.
using ValueProblem = std::optional<Sentence>;

ValueProblem readText(const std::string& value, std::string& to);               // Copies the value unchanged.
ValueProblem readHost(const std::string& value, std::string& to);               // Removes IPv6 brackets.
ValueProblem readNames(const std::string& value, std::vector<std::string>& to); // Splits the value at commas.
ValueProblem readFraction(const std::string& value, double& to); // Accepts a number from 0 to 1.
ValueProblem readFactor(const std::string& value, double& to);   // Accepts any number.
ValueProblem readCommandUrl(const std::string& value, std::string& to);
ValueProblem readCompression(const std::string& value, Compression& to);
ValueProblem readVersion(const std::string& value, std::uint64_t& to); // Accepts a hexadecimal number.
// Reads hours, or a number with a unit: ms, s, m, h or d. A negative number counts as 0.
ValueProblem readInterval(const std::string& value, std::chrono::milliseconds& to);
// Writes whole hours without a unit, as Apache ZooKeeper 3.9 requires.
std::string intervalText(std::chrono::milliseconds interval);
// Returns a warning if `key` lists protocols or cipher suites, and `value` names SSL, TLS before 1.2 or an
// obsolete suite. Those are accepted, but never offered.
std::optional<Sentence> obsoleteTlsWarning(std::string_view key, const std::string& value);

ValueProblem readSuperDigest(const std::string& value, std::string& to);
ValueProblem readDigestAlgorithm(const std::string& value, std::string& to);

ValueProblem readStoreType(const std::string& value, std::string& to);
ValueProblem readProtocols(const std::string& value, std::vector<std::string>& to);
// Leaves out obsolete suites and Java's pseudo-suites. net::TlsContext checks the remaining names.
ValueProblem readCipherSuites(const std::string& value, std::vector<std::string>& to);
ValueProblem readNewestProtocol(const std::string& value, std::vector<std::string>& to);
ValueProblem readClientAuth(const std::string& value, ClientAuth& to);
ValueProblem readHandshakeTimeout(const std::string& value, std::chrono::milliseconds& to);

std::string text(const std::string& value);
std::string text(const std::vector<std::string>& names);
std::string text(double share);
std::string text(Compression method);
std::string text(ClientAuth who);
std::string text(std::chrono::milliseconds time);
// Formats a version in hexadecimal, as in the suffix of a dynamic configuration file.
std::string versionText(std::uint64_t version);

// Parses "true" or "false", ignoring case.
std::optional<bool> parseBoolean(std::string_view value);

} // namespace zk::config
