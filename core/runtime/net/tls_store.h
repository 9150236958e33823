// Reads key stores in PEM, PKCS12 and JKS format, and writes names as Java does. For tls.cpp and its tests.
#pragma once

#include "base/certificate.h"
#include "base/result.h"
#include "base/tls_options.h"
#include "net/tls.h"

#include <openssl/ssl.h>

#include <memory>
#include <string>
#include <vector>

namespace zk::net {

struct Free {
    void operator()(X509* one) const { X509_free(one); }
    void operator()(EVP_PKEY* one) const { EVP_PKEY_free(one); }
    void operator()(SSL_CTX* one) const { SSL_CTX_free(one); }
    void operator()(SSL* one) const { SSL_free(one); }
    void operator()(BIO* one) const { BIO_free_all(one); }
    void operator()(BIO_METHOD* one) const { BIO_meth_free(one); }
};
template <class T>
using Owned = std::unique_ptr<T, Free>;

struct Store {
    Owned<EVP_PKEY> key;                   // null where there is none
    std::vector<Owned<X509>> certificates; // where there is a key, its own is the first
    Sentence warning = {};                 // Set if Vivarium can use the store, but Java cannot.
};

// Reads the store. `purpose` is the configuration key that errors name, such as "ssl.keyStore". It is empty
// if the file does not come from a configuration.
//
// The purpose also selects entries from a JKS or PKCS12 file. A key that ends in "keyStore" gets the private
// key that is most suitable for `side`, with its chain. Any other key gets the trusted certificate entries
// and the first certificate of each key entry. An empty purpose gets all certificates. For a JKS file, only
// the first of these needs a password. If a PKCS12 file has neither keys nor trusted certificate entries, all
// its certificates are trusted, with a warning.
Result<Store> readStore(const KeyStore& store, const std::string& purpose,
                        TlsContext::Side side = TlsContext::Side::Server);

// Returns the name of a setting. A client's is a phrase, so that the console can name its own field instead.
Sentence tlsSetting(TlsContext::Side side, const std::string& key);

// "CN=a,OU=x+O=b": RFC 2253 as Java's X500Principal.getName() writes it, which is what x509 ACLs hold.
std::string subjectName(const X509* certificate);

std::string issuerName(const X509* certificate);

// All that a person wants to know of it.
CertificateInfo describe(const X509* certificate);

// The newest of OpenSSL's errors of this thread as text; clears them all.
std::string takeOpensslError();

} // namespace zk::net
