#include "net/tls_store.h"

#include "base/bytes.h"
#include "base/characters.h"
#include "base/text_file.h"
#include "net/jks.h"
#include "net/pkcs12.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/pkcs12.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <array>

namespace zk::net {

namespace {

Error refusal(const std::string& purpose, const std::string& file, const Sentence& what) {
    if (purpose.empty()) return {Errc::Malformed, Core::tr("cannot load %1: %2", file, what)};
    return {Errc::Malformed, Core::tr("cannot load %1.location %2: %3", purpose, file, what)};
}

// Gives an error the code by which callers recognise a missing or wrong password.
Error asPasswordError(Error error) {
    error.code = make_error_code(boost::system::errc::permission_denied);
    return error;
}

Result<std::string> content(const std::string& file, const std::string& purpose, const char* suffix,
                            TlsContext::Side side = TlsContext::Side::Server) {
    auto bytes = readBytes(file, kKeyStoreLimit);
    if (bytes && (bytes->starts_with("\xFF\xFE") || bytes->starts_with("\xFE\xFF"))) bytes = notTextError(file);
    if (bytes) return bytes;
    if (purpose.empty()) return Error{Errc::Malformed, bytes.error().sentence()};
    return Error{Errc::Malformed, Core::tr("%1: %2", tlsSetting(side, purpose + suffix), bytes.error())};
}

// Removes the indentation of a PEM file, which OpenSSL does not accept.
std::string pemText(std::string_view bytes) {
    std::string text;
    for (const char c : bytes)
        if ((c != ' ' && c != '\t') || (!text.empty() && text.back() != '\n')) text += c;
    return text;
}

// As Apache reads it: the whole file, without the end of its line.
Result<std::string> passwordOf(const KeyStore& store, const std::string& purpose) {
    if (store.passwordPath.empty()) return store.password;
    auto text = content(store.passwordPath, purpose, ".passwordPath");
    if (text && text->ends_with('\n')) text->pop_back();
    if (text && text->ends_with('\r')) text->pop_back();
    return text;
}

enum class Format { Pem, Pkcs12, Jks, Jceks, Bcfks };

// Returns true for Bouncy Castle's format. It starts with three nested sequences and the identifier of PBES2.
bool isBcfks(std::string_view bytes) {
    const auto* const start = reinterpret_cast<const unsigned char*>(bytes.data());
    const unsigned char* at = start;
    for (int depth = 0; depth < 3; ++depth) {
        long length = 0;
        int tag = 0, tagClass = 0;
        const long left = static_cast<long>(bytes.size()) - static_cast<long>(at - start);
        const int kind = ASN1_get_object(&at, &length, &tag, &tagClass, left);
        ERR_clear_error();
        if (kind != V_ASN1_CONSTRUCTED || tag != V_ASN1_SEQUENCE) return false;
    }
    return bytes.substr(static_cast<std::size_t>(at - start))
        .starts_with("\x06\x09\x2A\x86\x48\x86\xF7\x0D\x01\x05\x0D");
}

// Like Java, this reads JKS and PKCS12 files under each other's type and file name extension.
Format formatOf(const KeyStore& store, std::string_view bytes) {
    if (bytes.starts_with(kJksMagic)) return Format::Jks;
    if (bytes.starts_with("\xCE\xCE\xCE\xCE")) return Format::Jceks;
    if (isBcfks(bytes)) return Format::Bcfks;
    if (store.type == "PEM") return Format::Pem;
    if (store.type == "PKCS12") return Format::Pkcs12;
    return bytes.find("-----BEGIN ") != std::string_view::npos ? Format::Pem : Format::Pkcs12;
}

// Explains why a file is in none of the formats. Build tools and Kubernetes secrets cause the first two.
Sentence unknownStoreFormat(std::string_view bytes) {
    // U+FFFD replaces the bytes that are not valid UTF-8, at the start of a JKS or a PKCS12 file.
    if (bytes.starts_with("\xEF\xBF\xBD") || bytes.starts_with("0\xEF\xBF\xBD"))
        return Core::tr("the file was damaged by a program that treated it as text; copy it again in binary "
                        "mode");
    if (bytes.starts_with("/u3+7Q") || bytes.starts_with("MII"))
        return Core::tr("the file is encoded in Base64; decode it with \"base64 -d\"");
    return Core::tr("the file is not in PEM, PKCS12 or JKS format");
}

Sentence wrongStorePassword(const std::string& password, const std::string& purpose) {
    if (password.empty())
        return purpose.empty()
                   ? Core::tr("the file requires a password")
                   : Core::tr("the file requires a password; set %1.password or %1.passwordPath", purpose);
    if (password.back() == ' ' || password.back() == '\t' || password.back() == '\n')
        return Core::tr(
            "the password is wrong; it ends with a space or an empty line, which counts as part of it");
    if (firstCharacter(password).code == U'\uFEFF')
        return Core::tr("the password is wrong; its file starts with a byte order mark, so save it without one");
    return purpose.empty() ? Core::tr("the password is wrong")
                           : Core::tr("the password is wrong; check %1.password or %1.passwordPath", purpose);
}

int givePassword(char* to, int room, int, void* password) {
    const auto& text = *static_cast<const std::string*>(password);
    if (text.size() > static_cast<std::size_t>(room)) return -1;
    std::copy(text.begin(), text.end(), to);
    return static_cast<int>(text.size());
}

Owned<BIO> reader(const std::string& bytes) {
    return Owned<BIO>(BIO_new_mem_buf(bytes.data(), static_cast<int>(bytes.size())));
}

// The key's own certificate first.
void ownFirst(Store& store) {
    if (!store.key) return;
    const auto own =
        std::find_if(store.certificates.begin(), store.certificates.end(), [&](const Owned<X509>& one) {
            return X509_check_private_key(one.get(), store.key.get()) == 1;
        });
    if (own != store.certificates.end()) std::rotate(store.certificates.begin(), own, own + 1);
    ERR_clear_error();
}

Sentence unreadableKey(const std::string& purpose) {
    if (purpose.empty())
        return Core::tr("the private key cannot be read (%1); check its password", takeOpensslError());
    return Core::tr(
        "the private key cannot be read (%1); if it is encrypted, set %2.password or %2.passwordPath",
        takeOpensslError(), purpose);
}

Result<Store> readPem(const KeyStore& from, const std::string& bytes, std::string password,
                      const std::string& purpose) {
    Store store;
    for (const Owned<BIO> in = reader(bytes);
         X509* const one = PEM_read_bio_X509(in.get(), nullptr, nullptr, nullptr);)
        store.certificates.emplace_back(one);
    ERR_clear_error();
    Result<std::string> apart = bytes;
    if (!from.keyLocation.empty()) apart = content(from.keyLocation, purpose, "");
    if (!apart) return apart.error();
    *apart = pemText(*apart);
    const Owned<BIO> in = reader(*apart);
    store.key.reset(PEM_read_bio_PrivateKey(in.get(), nullptr, givePassword, &password));
    if (!store.key && apart->find("PRIVATE KEY-----") != std::string::npos) {
        const Error error = refusal(purpose, from.keyLocation.empty() ? from.location : from.keyLocation,
                                    unreadableKey(purpose));
        return apart->find("ENCRYPTED") != std::string::npos ? asPasswordError(error) : error;
    }
    ERR_clear_error();
    return store;
}

// Returns whether the certificate is valid now, allows use on this side, and was issued by an authority.
std::array<bool, 3> suitabilityOf(X509* certificate, TlsContext::Side side) {
    const int use = side == TlsContext::Side::Server ? X509_PURPOSE_SSL_SERVER : X509_PURPOSE_SSL_CLIENT;
    return {X509_cmp_current_time(X509_get0_notBefore(certificate)) < 0 &&
                X509_cmp_current_time(X509_get0_notAfter(certificate)) > 0,
            X509_check_purpose(certificate, use, 0) == 1,
            X509_NAME_cmp(X509_get_subject_name(certificate), X509_get_issuer_name(certificate)) != 0};
}

bool belongsTo(const Pkcs12Certificate& one, const Owned<EVP_PKEY>& key) {
    return X509_check_private_key(one.certificate.get(), key.get()) == 1;
}

// Removes a certificate and its issuers from `all`, and returns them as a chain. keytool stores each chain in
// order, so the search for an issuer starts after the previous certificate.
std::vector<Owned<X509>> takeChain(std::vector<Pkcs12Certificate>& all,
                                   std::vector<Pkcs12Certificate>::iterator next) {
    std::vector<Owned<X509>> chain;
    while (next != all.end()) {
        std::rotate(all.begin(), next, all.end());
        X509* const last = chain.emplace_back(std::move(all.front().certificate)).get();
        all.erase(all.begin());
        if (X509_self_signed(last, 0) == 1) break;
        next = std::ranges::find_if(all, [&](const Pkcs12Certificate& one) {
            return X509_check_issued(one.certificate.get(), last) == X509_V_OK;
        });
    }
    return chain;
}

// Returns the most suitable key with its chain. The chain is empty if no key has a certificate.
Result<Store> choosePkcs12Key(Pkcs12Contents contents, TlsContext::Side side) {
    if (contents.keys.empty() && contents.hasUnreadableKey)
        return Error{Errc::Malformed, Core::tr("the private key cannot be decrypted; it must have the same "
                                               "password as the store")};
    if (contents.keys.empty()) return Store();
    auto& all = contents.certificates;
    auto best = all.end();
    auto bestKey = contents.keys.begin();
    for (auto key = contents.keys.begin(); key != contents.keys.end(); ++key)
        for (auto own = all.begin(); own != all.end(); ++own) {
            if (!belongsTo(*own, *key)) continue;
            if (best != all.end() && suitabilityOf(own->certificate.get(), side) <=
                                         suitabilityOf(best->certificate.get(), side))
                continue;
            best = own;
            bestKey = key;
        }
    return Store{std::move(*bestKey), takeChain(all, best)};
}

// Returns the trusted certificate entries and each key's own certificate. An empty purpose gets all of them.
Result<Store> choosePkcs12Certificates(Pkcs12Contents contents, const std::string& purpose,
                                       const std::string& file) {
    // "openssl pkcs12 -export -nokeys" writes such a file. Its certificates cannot be the chain of a key.
    const bool isPlainList = contents.keys.empty() && !contents.hasUnreadableKey &&
                             std::ranges::none_of(contents.certificates, &Pkcs12Certificate::isTrusted);
    Store store;
    if (isPlainList && !purpose.empty())
        store.warning = Core::tr("Java would ignore the certificates in the trust store %1, because none is "
                                 "marked as trusted; to use them with Apache ZooKeeper, add them with "
                                 "\"keytool -importcert\", or use a PEM file",
                                 file);
    for (Pkcs12Certificate& one : contents.certificates)
        if (purpose.empty() || isPlainList || one.isTrusted ||
            std::ranges::any_of(contents.keys, [&](const auto& key) { return belongsTo(one, key); }))
            store.certificates.push_back(std::move(one.certificate));
    if (store.certificates.empty() && !contents.certificates.empty())
        return Error{Errc::Malformed,
                     Core::tr("none of its certificates is marked as trusted, so Apache ZooKeeper would not "
                              "trust them either; add them with \"keytool -importcert\", or use a PEM file")};
    return store;
}

Result<Store> readPkcs12(const KeyStore& from, const std::string& bytes, const std::string& password,
                         const std::string& purpose, TlsContext::Side side) {
    const Owned<BIO> in = reader(bytes);
    const std::unique_ptr<PKCS12, decltype(&PKCS12_free)> file(d2i_PKCS12_bio(in.get(), nullptr),
                                                               &PKCS12_free);
    if (!file) {
        ERR_clear_error();
        return refusal(purpose, from.location, unknownStoreFormat(bytes));
    }
    // The cacerts file of newer JDKs has no password. Java ignores one that is given for such a file.
    const bool hasPassword = PKCS12_mac_present(file.get()) == 1;
    if (hasPassword &&
        PKCS12_verify_mac(file.get(), password.c_str(), static_cast<int>(password.size())) != 1) {
        ERR_clear_error();
        return asPasswordError(refusal(purpose, from.location, wrongStorePassword(password, purpose)));
    }
    auto contents = unpackPkcs12(*file, password);
    if (!contents) return refusal(purpose, from.location, contents.error().sentence());
    auto store = purpose.ends_with("keyStore")
                     ? choosePkcs12Key(std::move(*contents), side)
                     : choosePkcs12Certificates(std::move(*contents), purpose, from.location);
    ERR_clear_error();
    if (!store) return refusal(purpose, from.location, store.error().sentence());
    return store;
}

// Appends the first `most` certificates of an entry.
Result<void> addJksCertificates(const JksEntry& entry, std::size_t most, Store& store) {
    for (std::size_t index = 0; index < std::min(most, entry.certificates.size()); ++index) {
        const std::string_view der = entry.certificates[index];
        const auto* start = reinterpret_cast<const unsigned char*>(der.data());
        Owned<X509> certificate(d2i_X509(nullptr, &start, static_cast<long>(der.size())));
        if (!certificate)
            return Error{Errc::Malformed,
                         Core::tr("a certificate of the entry \"%1\" cannot be parsed: %2",
                                  withoutControls(shortened(entry.alias, 100)), takeOpensslError())};
        store.certificates.push_back(std::move(certificate));
    }
    return {};
}

// Returns the most suitable key that has the store's password. The result is empty if there are no keys.
Result<Store> chooseJksKey(const JksFile& file, const std::string& password, TlsContext::Side side) {
    Store best;
    const JksEntry* unreadable = nullptr;
    for (const JksEntry& entry : file.entries) {
        if (!entry.encryptedKey || entry.certificates.empty()) continue;
        Store store;
        if (auto added = addJksCertificates(entry, entry.certificates.size(), store); !added)
            return added.error();
        if (best.key && suitabilityOf(store.certificates[0].get(), side) <=
                            suitabilityOf(best.certificates[0].get(), side))
            continue;
        auto der = decryptJksKey(*entry.encryptedKey, password);
        if (!der) {
            unreadable = &entry;
            continue;
        }
        const auto* start = reinterpret_cast<const unsigned char*>(der->data());
        store.key.reset(d2i_AutoPrivateKey(nullptr, &start, static_cast<long>(der->size())));
        OPENSSL_cleanse(der->data(), der->size());
        if (!store.key) return Error{Errc::Malformed, unreadableKey("")};
        best = std::move(store);
    }
    if (best.key || unreadable == nullptr) return best;
    return Error{Errc::Malformed,
                 Core::tr("the key \"%1\" has a different password than the store; change it to the store's "
                          "password with \"keytool -keypasswd\"",
                          withoutControls(shortened(unreadable->alias, 100)))};
}

Result<Store> readJks(const std::string& bytes, const std::string& password, const std::string& purpose,
                      TlsContext::Side side) {
    const auto file = parseJks(bytes);
    if (!file) return file.error();
    const bool needsKey = purpose.ends_with("keyStore");
    // Certificates are not encrypted. Like keytool, this reads them unchecked if there is no password.
    if ((needsKey || !password.empty()) && !jksChecksumMatches(*file, password))
        return asPasswordError({Errc::Malformed, wrongStorePassword(password, purpose)});
    if (needsKey) return chooseJksKey(*file, password, side);
    Store store;
    // Java's default trust manager trusts a key's own certificate, but not the authorities in its chain.
    for (const JksEntry& entry : file->entries)
        if (auto added = addJksCertificates(entry, purpose.empty() ? kJksItemLimit : 1, store); !added)
            return added.error();
    return store;
}

Sentence unsupportedStoreFormat(std::string_view format, const std::string& file) {
    return Core::tr("%1 files are not supported; convert the file with \"keytool -importkeystore "
                    "-srckeystore %2 -srcstoretype %1 -destkeystore %2.p12 -deststoretype PKCS12\" and use "
                    "%2.p12",
                    format, file);
}

// The names of RFC 2253's table; every other type is written as its number, and its value as it is encoded.
const char* keyword(int nid) {
    switch (nid) {
    case NID_commonName: return "CN";
    case NID_localityName: return "L";
    case NID_stateOrProvinceName: return "ST";
    case NID_organizationName: return "O";
    case NID_organizationalUnitName: return "OU";
    case NID_countryName: return "C";
    case NID_streetAddress: return "STREET";
    case NID_domainComponent: return "DC";
    case NID_userId: return "UID";
    default: return nullptr;
    }
}

std::string escaped(const std::string& value) {
    constexpr std::string_view kSpecial = ",=+<>#;\"\\";
    const std::size_t first = value.find_first_not_of(" \r"), last = value.find_last_not_of(" \r");
    std::string text;
    for (std::size_t at = 0; at < value.size(); ++at) {
        const char c = value[at];
        if (c == '\0') {
            text += "\\00";
            continue;
        }
        const bool atAnEnd = first == std::string::npos || at < first || at > last;
        if (atAnEnd || kSpecial.find(c) != std::string_view::npos) text += '\\';
        text += c;
    }
    return text;
}

bool isText(int type) {
    switch (type) {
    case V_ASN1_PRINTABLESTRING:
    case V_ASN1_T61STRING:
    case V_ASN1_IA5STRING:
    case V_ASN1_GENERALSTRING:
    case V_ASN1_BMPSTRING:
    case V_ASN1_UTF8STRING: return true;
    default: return false;
    }
}

std::string attribute(const X509_NAME_ENTRY* entry) {
    const ASN1_OBJECT* const type = X509_NAME_ENTRY_get_object(entry);
    const ASN1_STRING* const value = X509_NAME_ENTRY_get_data(entry);
    const char* const name = keyword(OBJ_obj2nid(type));
    if (name != nullptr && isText(ASN1_STRING_type(value))) {
        unsigned char* utf8 = nullptr;
        const int size = ASN1_STRING_to_UTF8(&utf8, value);
        if (size >= 0) {
            const std::string text(reinterpret_cast<const char*>(utf8), static_cast<std::size_t>(size));
            OPENSSL_free(utf8);
            return std::string(name) + "=" + escaped(text);
        }
        ERR_clear_error();
    }
    std::array<char, 128> number{};
    OBJ_obj2txt(number.data(), static_cast<int>(number.size()), type, 1);
    std::string text = std::string(name != nullptr ? name : number.data()) + "=#";
    const ASN1_TYPE whole{ASN1_STRING_type(value),
                          {reinterpret_cast<char*>(const_cast<ASN1_STRING*>(value))}};
    unsigned char* encoded = nullptr;
    const int size = i2d_ASN1_TYPE(&whole, &encoded);
    constexpr std::string_view kHex = "0123456789abcdef";
    for (int at = 0; at < size; ++at) {
        text += kHex[encoded[at] >> 4];
        text += kHex[encoded[at] & 15];
    }
    OPENSSL_free(encoded);
    return text;
}

} // namespace

std::string takeOpensslError() {
    const unsigned long code = ERR_peek_last_error();
    ERR_clear_error();
    const char* const reason = code == 0 ? nullptr : ERR_reason_error_string(code);
    return reason != nullptr ? reason : "unknown cause";
}

namespace {

std::string written(const X509_NAME* name) {
    // The parts come last first; those that one set joins stay in their order.
    std::string text, part;
    int set = -1;
    const auto finishPart = [&] {
        if (part.empty()) return;
        text = text.empty() ? part : part + "," + text;
        part.clear();
    };
    for (int index = 0; index < X509_NAME_entry_count(name); ++index) {
        const X509_NAME_ENTRY* const entry = X509_NAME_get_entry(name, index);
        if (X509_NAME_ENTRY_set(entry) != set) finishPart();
        set = X509_NAME_ENTRY_set(entry);
        part += (part.empty() ? "" : "+") + attribute(entry);
    }
    finishPart();
    return text;
}

} // namespace

std::string subjectName(const X509* certificate) {
    return written(X509_get_subject_name(certificate));
}
std::string issuerName(const X509* certificate) {
    return written(X509_get_issuer_name(certificate));
}

Sentence tlsSetting(TlsContext::Side side, const std::string& key) {
    return side == TlsContext::Side::Client ? Sentence::phrase(key) : Sentence::data(key);
}

Result<Store> readStore(const KeyStore& from, const std::string& purpose, TlsContext::Side side) {
    auto bytes = content(from.location, purpose, ".location", side);
    if (!bytes) return bytes.error();
    auto password = passwordOf(from, purpose);
    if (!password) return password.error();
    Result<Store> store = [&]() -> Result<Store> {
        switch (formatOf(from, *bytes)) {
        case Format::Pem: return readPem(from, pemText(*bytes), *password, purpose);
        case Format::Pkcs12: return readPkcs12(from, *bytes, *password, purpose, side);
        case Format::Jceks:
            return refusal(purpose, from.location, unsupportedStoreFormat("JCEKS", from.location));
        case Format::Bcfks:
            return refusal(purpose, from.location, unsupportedStoreFormat("BCFKS", from.location));
        case Format::Jks: break;
        }
        auto read = readJks(*bytes, *password, purpose, side);
        if (read) return read;
        return Error{read.error().code, refusal(purpose, from.location, read.error().sentence()).sentence()};
    }();
    if (store) ownFirst(*store);
    return store;
}

} // namespace zk::net
