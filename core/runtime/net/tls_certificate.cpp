// CertificateInfo out of OpenSSL's X509.
#include "net/tls.h"
#include "net/tls_store.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <boost/asio/ip/address.hpp>

#include <algorithm>
#include <array>
#include <ctime>

namespace zk::net {

namespace {

std::string taken(BIO* bio) {
    char* bytes = nullptr;
    const long size = BIO_get_mem_data(bio, &bytes);
    return {bytes, static_cast<std::size_t>(std::max(size, 0L))};
}

std::string hexadecimal(const unsigned char* bytes, std::size_t size) {
    constexpr std::string_view kDigits = "0123456789ABCDEF";
    std::string text;
    for (std::size_t at = 0; at < size; ++at) {
        if (at > 0) text += ':';
        text += kDigits[bytes[at] >> 4];
        text += kDigits[bytes[at] & 15];
    }
    return text;
}

std::int64_t secondsOf(const ASN1_TIME* time) {
    const std::unique_ptr<ASN1_TIME, decltype(&ASN1_TIME_free)> epoch(ASN1_TIME_set(nullptr, 0),
                                                                      &ASN1_TIME_free);
    int days = 0, seconds = 0;
    if (ASN1_TIME_diff(&days, &seconds, epoch.get(), time) != 1) return 0;
    return std::int64_t(days) * 24 * 60 * 60 + seconds;
}

std::string addressOf(const ASN1_OCTET_STRING* bytes) {
    const unsigned char* const data = ASN1_STRING_get0_data(bytes);
    const int size = ASN1_STRING_length(bytes);
    if (size == 4) {
        boost::asio::ip::address_v4::bytes_type four;
        std::copy(data, data + 4, four.begin());
        return boost::asio::ip::make_address_v4(four).to_string();
    }
    if (size == 16) {
        boost::asio::ip::address_v6::bytes_type sixteen;
        std::copy(data, data + 16, sixteen.begin());
        return boost::asio::ip::make_address_v6(sixteen).to_string();
    }
    return hexadecimal(data, static_cast<std::size_t>(size));
}

std::vector<std::string> namesOf(const X509* certificate) {
    std::vector<std::string> names;
    auto* const all =
        static_cast<GENERAL_NAMES*>(X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr));
    const auto text = [](const ASN1_STRING* one) {
        return std::string(reinterpret_cast<const char*>(ASN1_STRING_get0_data(one)),
                           static_cast<std::size_t>(ASN1_STRING_length(one)));
    };
    for (int index = 0; index < sk_GENERAL_NAME_num(all); ++index) {
        const GENERAL_NAME* const one = sk_GENERAL_NAME_value(all, index);
        switch (one->type) {
        case GEN_DNS: names.push_back("DNS:" + text(one->d.dNSName)); break;
        case GEN_IPADD: names.push_back("IP:" + addressOf(one->d.iPAddress)); break;
        case GEN_EMAIL: names.push_back("email:" + text(one->d.rfc822Name)); break;
        case GEN_URI: names.push_back("URI:" + text(one->d.uniformResourceIdentifier)); break;
        default: break;
        }
    }
    GENERAL_NAMES_free(all);
    return names;
}

std::string keyOf(const X509* certificate) {
    const EVP_PKEY* const key = X509_get0_pubkey(certificate);
    if (key == nullptr) return "unknown";
    const char* const type = EVP_PKEY_get0_type_name(key);
    return std::string(type != nullptr ? type : "unknown") + " " + std::to_string(EVP_PKEY_get_bits(key)) +
           " bits";
}

} // namespace

CertificateInfo describe(const X509* certificate) {
    CertificateInfo info;
    info.subject = subjectName(certificate);
    info.issuer = issuerName(certificate);
    info.names = namesOf(certificate);
    info.notBefore = secondsOf(X509_get0_notBefore(certificate));
    info.notAfter = secondsOf(X509_get0_notAfter(certificate));
    const ASN1_INTEGER* const serial = X509_get0_serialNumber(certificate);
    info.serial =
        hexadecimal(ASN1_STRING_get0_data(serial), static_cast<std::size_t>(ASN1_STRING_length(serial)));
    std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
    unsigned size = 0;
    if (X509_digest(certificate, EVP_sha256(), digest.data(), &size) == 1)
        info.fingerprint = hexadecimal(digest.data(), size);
    info.key = keyOf(certificate);
    if (const char* const name = OBJ_nid2ln(X509_get_signature_nid(certificate))) info.signature = name;
    info.authority = X509_check_ca(const_cast<X509*>(certificate)) > 0;
    const Owned<BIO> out(BIO_new(BIO_s_mem()));
    if (PEM_write_bio_X509(out.get(), certificate) == 1) info.pem = taken(out.get());
    ERR_clear_error();
    return info;
}

Result<std::vector<CertificateInfo>> certificatesIn(const KeyStore& store) {
    const auto read = readStore(store, "");
    if (!read) return read.error();
    std::vector<CertificateInfo> all;
    for (const auto& one : read->certificates)
        all.push_back(describe(one.get()));
    if (all.empty()) return Error{Errc::Malformed, Core::tr("%1 contains no certificates", store.location)};
    return all;
}

} // namespace zk::net
