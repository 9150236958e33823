// Message digests, computed by OpenSSL. The functions may be called on any thread.
#pragma once

#include <string>
#include <string_view>

namespace zk {

// Returns the digest as raw bytes. `algorithm` is Java's name for it: MD5, SHA1, SHA-224 to SHA-512, or
// SHA3-224 to SHA3-512. Any other name is a programming error. The system's OpenSSL configuration does not
// apply, because existing ACLs must keep working on a system that disables MD5 or SHA-1.
std::string messageDigest(std::string_view algorithm, std::string_view bytes);

// Returns true if two secrets are equal. The time that this takes does not depend on where they differ.
bool isSameSecret(std::string_view one, std::string_view other);

} // namespace zk
