#include "formats/digest_id.h"

#include "base/base64.h"

#include <algorithm>

namespace zk::formats {

bool hasPlainPassword(const jute::Id& id) {
    const std::size_t colon = id.id.find(':');
    if (id.scheme != "digest" || colon == 0 || colon == std::string::npos) return false;

    const std::string secret = id.id.substr(colon + 1);
    if (secret.empty() || secret == "x") return false; // A server shows a hidden hash as "x".

    constexpr std::size_t kHashBytes[] = {16, 20, 28, 32, 48, 64}; // MD5, SHA-1, SHA-2 and SHA-3.
    const auto hash = fromBase64(secret);
    return !hash || std::ranges::count(kHashBytes, hash->size()) == 0;
}

} // namespace zk::formats
