// KeyRing encrypts and decrypts the confidential records of the undo history with AES-256-GCM.
//
// An encrypted record consists of the key's ID (8 bytes), a random nonce (12 bytes), the ciphertext and the
// authentication tag (16 bytes). A key is stored under its own ID, so creating one never replaces another.
//
// The ring never waits for a key. It requests a missing key from its owner and fails with KeyErrc::Missing,
// and the caller repeats the operation after add(). All functions may be called on any thread.
#pragma once

#include "base/result.h"

#include <functional>
#include <map>
#include <mutex>

namespace zk::undo {

enum class KeyErrc {
    Missing = 1, // The ring does not have the key for a confidential record.
};
boost::system::error_code make_error_code(KeyErrc code);

// Returns 32 random bytes for KeyRing::add(). Fails if OpenSSL has no source of randomness.
Result<std::string> generateKey();
// Returns the ID of a key, which is the start of its SHA-256 digest as 16 hexadecimal digits.
std::string keyIdOf(std::string_view key);

class KeyRing {
  public:
    // `request` receives the ID of a missing key, or an empty string if any key would do. It runs on the
    // thread that needs the key, and must not block. It may be null.
    explicit KeyRing(std::function<void(const std::string& id)> request = {})
        : request_(std::move(request)) {}

    // Adds a key. Returns false, and ignores it, if it is not a result of generateKey() with this ID.
    bool add(const std::string& id, const std::string& key);
    // Returns true if the ring has the key with this ID. An empty ID matches any key.
    bool has(const std::string& id = {}) const;

    // Encrypts a record of less than 2 GiB with any of the keys.
    Result<std::string> encrypt(std::string_view record) const;
    // Returns the original record. Fails with Errc::Malformed if the bytes have been modified.
    Result<std::string> decrypt(std::string_view encrypted) const;

  private:
    std::string find(const std::string& id) const;
    Result<std::string> findOrRequest(const std::string& id) const;

    const std::function<void(const std::string&)> request_;
    mutable std::mutex mutex_;
    std::map<std::string, std::string> keys_;
};

} // namespace zk::undo

template <>
struct boost::system::is_error_code_enum<zk::undo::KeyErrc> : std::true_type {};
