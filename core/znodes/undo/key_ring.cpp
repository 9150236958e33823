#include "undo/key_ring.h"

#include "base/bytes.h"
#include "base/digest.h"
#include "base/error_category.h"

#include <openssl/evp.h>
#include <openssl/rand.h>

#include <memory>

namespace zk::undo {
namespace {

constexpr std::size_t kKeyBytes = 32, kKeyIdBytes = 8, kNonceBytes = 12, kTagBytes = 16;

using CipherContext = std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)>;
enum class Direction { Decrypt = 0, Encrypt = 1 };

const unsigned char* inputBytes(std::string_view text) {
    return reinterpret_cast<const unsigned char*>(text.data());
}

Error encryptionError() {
    return {make_error_code(boost::system::errc::not_supported),
            Core::tr("OpenSSL could not encrypt the data. Check its configuration.")};
}

Result<std::string> randomBytes(std::size_t count) {
    std::string bytes(count, '\0');
    if (RAND_bytes(reinterpret_cast<unsigned char*>(bytes.data()), static_cast<int>(count)) != 1)
        return encryptionError();
    return bytes;
}

// Appends the converted `input` to `output`. Encryption stores the authentication tag in `tag`, and
// decryption verifies it. Returns false after any failure.
bool applyCipher(Direction direction, std::string_view key, std::string_view nonce, std::string_view input,
                 std::string& tag, std::string& output) {
    const CipherContext context(EVP_CIPHER_CTX_new(), &EVP_CIPHER_CTX_free);
    if (!context || EVP_CipherInit_ex(context.get(), EVP_aes_256_gcm(), nullptr, inputBytes(key),
                                      inputBytes(nonce), static_cast<int>(direction)) != 1)
        return false;
    const auto transferTag = [&](int command) {
        return EVP_CIPHER_CTX_ctrl(context.get(), command, static_cast<int>(kTagBytes), tag.data()) == 1;
    };

    const std::size_t start = output.size();
    output.resize(start + input.size());
    auto* const out = reinterpret_cast<unsigned char*>(output.data() + start);
    int length = 0;
    if (EVP_CipherUpdate(context.get(), out, &length, inputBytes(input), static_cast<int>(input.size())) != 1)
        return false;

    if (direction == Direction::Decrypt && !transferTag(EVP_CTRL_GCM_SET_TAG)) return false;
    if (EVP_CipherFinal_ex(context.get(), out + length, &length) != 1) return false;
    return direction == Direction::Decrypt || transferTag(EVP_CTRL_GCM_GET_TAG);
}

} // namespace

boost::system::error_code make_error_code(KeyErrc code) {
    static const ErrorCategory category("zk.undo.key",
                                        [](int) { return Core::tr("the encryption key is not available"); });
    return {static_cast<int>(code), category};
}

Result<std::string> generateKey() {
    return randomBytes(kKeyBytes);
}

std::string keyIdOf(std::string_view key) {
    return toHex(messageDigest("SHA-256", key).substr(0, kKeyIdBytes));
}

bool KeyRing::add(const std::string& id, const std::string& key) {
    if (key.size() != kKeyBytes || keyIdOf(key) != id) return false;

    const std::lock_guard lock(mutex_);
    keys_[id] = key;
    return true;
}

bool KeyRing::has(const std::string& id) const {
    return !find(id).empty();
}

// Returns an empty string if the ring has no such key.
std::string KeyRing::find(const std::string& id) const {
    const std::lock_guard lock(mutex_);
    const auto found = id.empty() ? keys_.begin() : keys_.find(id);
    return found == keys_.end() ? std::string() : found->second;
}

Result<std::string> KeyRing::findOrRequest(const std::string& id) const {
    if (std::string key = find(id); !key.empty()) return key;

    if (request_) request_(id);
    return Error{KeyErrc::Missing, {}};
}

Result<std::string> KeyRing::encrypt(std::string_view record) const {
    const Result<std::string> key = findOrRequest({});
    if (!key) return key.error();
    const Result<std::string> nonce = randomBytes(kNonceBytes);
    if (!nonce) return nonce.error();

    std::string encrypted = fromHex(keyIdOf(*key)).value() + *nonce, tag(kTagBytes, '\0');
    encrypted.reserve(encrypted.size() + record.size() + kTagBytes);
    if (!applyCipher(Direction::Encrypt, *key, *nonce, record, tag, encrypted)) return encryptionError();
    encrypted += tag;
    return encrypted;
}

Result<std::string> KeyRing::decrypt(std::string_view encrypted) const {
    constexpr std::size_t kHeaderBytes = kKeyIdBytes + kNonceBytes;
    if (encrypted.size() < kHeaderBytes + kTagBytes) return Error{Errc::Malformed, {}};
    const Result<std::string> key = findOrRequest(toHex(encrypted.substr(0, kKeyIdBytes)));
    if (!key) return key.error();

    std::string record, tag(encrypted.substr(encrypted.size() - kTagBytes));
    encrypted.remove_suffix(kTagBytes);
    if (!applyCipher(Direction::Decrypt, *key, encrypted.substr(kKeyIdBytes, kNonceBytes),
                     encrypted.substr(kHeaderBytes), tag, record))
        return Error{Errc::Malformed, {}};
    return record;
}

} // namespace zk::undo
