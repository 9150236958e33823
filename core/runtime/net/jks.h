// Reads Java's JKS key stores, as OpenJDK's JavaKeyStore and KeyProtector do. The functions accept any bytes,
// keep no state, and may be called on any thread. Passwords are UTF-8.
//
// A file is big-endian: a magic number, the version (1 or 2), the number of entries, the entries, and a SHA-1
// checksum over the password and all earlier bytes. Only private keys are encrypted.
//
// This file and jks.cpp use nothing else from this module, so that the fuzzer can compile them alone.
#pragma once

#include "base/result.h"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zk::net {

inline constexpr std::string_view kJksMagic = "\xFE\xED\xFE\xED";
inline constexpr std::size_t kJksLimit = std::size_t{16} * 1024 * 1024; // Limits the bytes of a file.
inline constexpr std::size_t kJksKeyLimit = std::size_t{32} * 1024;     // Limits the bytes of a key.
inline constexpr std::size_t kJksItemLimit = 20000; // Limits the number of keys and certificates in a file.

// A private key with its certificate chain, or a trusted certificate. The views point into the file's bytes.
struct JksEntry {
    std::string_view alias;
    std::optional<std::string_view> encryptedKey; // A trusted certificate has no key.
    std::vector<std::string_view> certificates; // These are in DER format. A key's own certificate is first.
};

struct JksFile {
    std::vector<JksEntry> entries;
    std::string_view body, checksum;
};

// Parses a file, whose bytes must outlive the result. Like Java, it ignores bytes after the checksum. Fails
// with Errc::Malformed if the file is damaged or exceeds a limit.
Result<JksFile> parseJks(std::string_view bytes);

// Returns true if the file was written with this password and has not been changed since.
bool jksChecksumMatches(const JksFile& file, std::string_view password);

// Returns the key in PKCS #8 DER format, or nothing if the password is wrong or the key is damaged.
std::optional<std::string> decryptJksKey(std::string_view encryptedKey, std::string_view password);

} // namespace zk::net
