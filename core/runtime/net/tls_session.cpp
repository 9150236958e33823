// TlsSession: OpenSSL on a Wire, and its errors as sentences.
#include "base/bytes.h"
#include "base/time_format.h"
#include "net/tls_impl.h"
#include "net/tls_store.h"

#include <boost/asio/error.hpp>
#include <boost/asio/ip/address.hpp>

#include <openssl/err.h>
#include <openssl/x509v3.h>

#include <algorithm>

namespace zk::net {

namespace {

using boost::system::error_code;

constexpr std::size_t kSubjectBytesShown = 300; // An untrusted certificate can have any subject.

bool wouldBlock(const error_code& error) {
    return error == boost::asio::error::would_block || error == boost::asio::error::try_again;
}

// The wire as OpenSSL sees it.
TlsSession::Wire& wireOf(BIO* bio) {
    return *static_cast<TlsSession::Wire*>(BIO_get_data(bio));
}

int readWire(BIO* bio, char* into, std::size_t room, std::size_t* size) {
    BIO_clear_retry_flags(bio);
    error_code error;
    *size = wireOf(bio).receive(into, room, error);
    if (wouldBlock(error)) BIO_set_retry_read(bio);
    if (error == boost::asio::error::eof) BIO_set_flags(bio, BIO_FLAGS_IN_EOF);
    return !error && *size > 0 ? 1 : 0;
}

int writeWire(BIO* bio, const char* bytes, std::size_t count, std::size_t* size) {
    BIO_clear_retry_flags(bio);
    error_code error;
    *size = wireOf(bio).transmit(bytes, count, error);
    if (wouldBlock(error)) BIO_set_retry_write(bio);
    return !error ? 1 : 0;
}

long controlWire(BIO* bio, int command, long, void*) {
    switch (command) {
    case BIO_CTRL_FLUSH: return 1;
    case BIO_CTRL_EOF: return BIO_test_flags(bio, BIO_FLAGS_IN_EOF) != 0 ? 1 : 0;
    default: return 0;
    }
}

BIO_METHOD* wireMethod() {
    static const Owned<BIO_METHOD> method = [] {
        Owned<BIO_METHOD> made(BIO_meth_new(BIO_get_new_index() | BIO_TYPE_SOURCE_SINK, "zk wire"));
        BIO_meth_set_read_ex(made.get(), readWire);
        BIO_meth_set_write_ex(made.get(), writeWire);
        BIO_meth_set_ctrl(made.get(), controlWire);
        return made;
    }();
    return method.get();
}

// Why we do not accept the other side's certificate.
Sentence unaccepted(long code, const std::string& subject, const TlsContext& context,
                    const std::string& host) {
    const bool client = context.side() == TlsContext::Side::Client;
    const Sentence whose = client ? Core::tr("the server's certificate (%1)", subject)
                                  : Core::tr("the client's certificate (%1)", subject);
    const std::string& store = context.options().trustStore.location;
    const Sentence storeKey = tlsSetting(context.side(), context.impl().keyPrefix + ".trustStore.location");
    const std::string reason = X509_verify_cert_error_string(code);
    switch (code) {
    case X509_V_ERR_CERT_HAS_EXPIRED:
        return Core::tr("%1 or a certificate in its chain has expired and must be renewed", whose);
    case X509_V_ERR_CERT_NOT_YET_VALID:
        return Core::tr("%1 is not valid yet; check the clocks on both machines", whose);
    case X509_V_ERR_HOSTNAME_MISMATCH:
    case X509_V_ERR_IP_ADDRESS_MISMATCH:
        return Core::tr("%1 does not match the host name %2; connect with a name that the certificate lists, "
                        "or reissue it for %2 (%3 disables this check)",
                        whose, host, tlsSetting(context.side(), "ssl.hostnameVerification=false"));
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
    case X509_V_ERR_CERT_SIGNATURE_FAILURE:
        return store.empty()
                   ? Core::tr("%1 was not issued by a certificate authority that this system trusts; set "
                              "%3 to your CA certificate (%2)",
                              whose, reason, storeKey)
                   : Core::tr("%1 was not issued by a certificate authority in %4 %2 (%3)", whose, store,
                              reason, storeKey);
    default: return Core::tr("%1 was rejected: %2", whose, reason);
    }
}

// What the other side's alert tells us.
Sentence alerted(int alert, TlsContext::Side side, const std::string& keyPrefix) {
    const std::string name = SSL_alert_desc_string_long(alert);
    const Sentence storeKey = tlsSetting(side, keyPrefix + ".keyStore.location");
    switch (alert) {
    case SSL_AD_UNKNOWN_CA:
        return Core::tr("the peer rejected our certificate because it does not trust the issuer (%1)", name);
    case SSL_AD_CERTIFICATE_EXPIRED:
        return Core::tr("the peer rejected our certificate because the certificate has expired");
    case SSL_AD_BAD_CERTIFICATE:
    case SSL_AD_UNSUPPORTED_CERTIFICATE:
    case SSL_AD_CERTIFICATE_REVOKED:
    case SSL_AD_DECRYPT_ERROR: // The peer could not verify a signature, as after a CA has changed its key.
    case SSL_AD_CERTIFICATE_UNKNOWN:
        return Core::tr("the peer rejected our certificate (%1); replace the certificate, or add its issuer "
                        "to the peer's trust store",
                        name);
    case TLS13_AD_CERTIFICATE_REQUIRED:
        return Core::tr("the peer requires a client certificate; set %1", storeKey);
    case SSL_AD_HANDSHAKE_FAILURE:
        return side == TlsContext::Side::Client
                   ? Core::tr(
                         "the TLS handshake failed: either there is no common protocol version and cipher "
                         "suite, or the server requires a client certificate (%1)",
                         storeKey)
                   : Core::tr(
                         "the TLS handshake failed: there is no common protocol version and cipher suite");
    case SSL_AD_PROTOCOL_VERSION:
        return Core::tr(
            "the peer supports none of the enabled TLS versions; compare %1.enabledProtocols on both sides",
            keyPrefix);
    default: return Core::tr("the peer closed the connection with a TLS alert: %1", name);
    }
}

// Classifies the last error in OpenSSL's queue.
TlsFault classifyTlsError(const SSL* ssl) {
    const unsigned long error = ERR_peek_last_error();
    const int reason = ERR_GET_REASON(error);
    if (ERR_GET_LIB(error) != ERR_LIB_SSL) return TlsFault::Other;
    if (reason == SSL_R_CERTIFICATE_VERIFY_FAILED) {
        switch (SSL_get_verify_result(ssl)) {
        case X509_V_ERR_CERT_HAS_EXPIRED:
        case X509_V_ERR_CERT_NOT_YET_VALID: return TlsFault::OutsideValidity;
        case X509_V_ERR_HOSTNAME_MISMATCH:
        case X509_V_ERR_IP_ADDRESS_MISMATCH: return TlsFault::WrongHost;
        case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
        case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
        case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT:
        case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
        case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
        case X509_V_ERR_CERT_SIGNATURE_FAILURE: return TlsFault::UntrustedIssuer;
        default: return TlsFault::Other;
        }
    }
    switch (reason - SSL_AD_REASON_OFFSET) {
    case SSL_AD_UNKNOWN_CA:
    case SSL_AD_CERTIFICATE_EXPIRED:
    case SSL_AD_BAD_CERTIFICATE:
    case SSL_AD_UNSUPPORTED_CERTIFICATE:
    case SSL_AD_CERTIFICATE_REVOKED:
    case SSL_AD_CERTIFICATE_UNKNOWN:
    case SSL_AD_DECRYPT_ERROR:
    case TLS13_AD_CERTIFICATE_REQUIRED:
    case SSL_AD_HANDSHAKE_FAILURE: return TlsFault::OwnCertificate;
    default: return TlsFault::Other;
    }
}

} // namespace

bool isIpAddress(const std::string& host) {
    error_code error;
    boost::asio::ip::make_address(host, error);
    return !error;
}

struct TlsSession::Impl {
    std::shared_ptr<const TlsContext> context;
    Owned<SSL> ssl;
    std::string host;
    std::shared_ptr<std::vector<CertificateInfo>> shown;
    std::string refused; // the subject of a certificate that was not accepted
    bool open = false;   // the handshake is through, and nothing has failed since

    static int verified(int accepted, X509_STORE_CTX* state) {
        const auto* const ssl =
            static_cast<SSL*>(X509_STORE_CTX_get_ex_data(state, SSL_get_ex_data_X509_STORE_CTX_idx()));
        auto* const impl = static_cast<Impl*>(SSL_get_app_data(ssl));
        if (accepted == 0) impl->refused = subjectName(X509_STORE_CTX_get0_cert(state));
        if (impl->shown && impl->shown->empty()) {
            STACK_OF(X509)* const all = X509_STORE_CTX_get0_untrusted(state);
            for (int index = 0; index < sk_X509_num(all); ++index)
                impl->shown->push_back(describe(sk_X509_value(all, index)));
        }
        return accepted;
    }
};

TlsSession::TlsSession(std::shared_ptr<const TlsContext> context, Wire& wire, const std::string& host,
                       std::shared_ptr<std::vector<CertificateInfo>> shown)
    : impl_(std::make_unique<Impl>()) {
    impl_->shown = std::move(shown);
    impl_->ssl.reset(SSL_new(context->impl().context.get()));
    impl_->host = host;
    SSL* const ssl = impl_->ssl.get();
    SSL_set_app_data(ssl, impl_.get());
    SSL_set_verify(ssl, SSL_get_verify_mode(ssl), Impl::verified);
    BIO* const bio = BIO_new(wireMethod());
    BIO_set_data(bio, &wire);
    BIO_set_init(bio, 1);
    SSL_set_bio(ssl, bio, bio);
    if (context->side() == TlsContext::Side::Server) {
        SSL_set_accept_state(ssl);
    } else {
        const bool address = isIpAddress(host);
        if (!address) SSL_set_tlsext_host_name(ssl, host.c_str());
        if (context->options().hostnameVerification) {
            X509_VERIFY_PARAM* const rules = SSL_get0_param(ssl);
            X509_VERIFY_PARAM_set_hostflags(rules, X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS);
            if (address)
                X509_VERIFY_PARAM_set1_ip_asc(rules, host.c_str());
            else
                X509_VERIFY_PARAM_set1_host(rules, host.c_str(), host.size());
        }
        SSL_set_connect_state(ssl);
    }
    impl_->context = std::move(context);
}

TlsSession::~TlsSession() = default;

TlsSession::Step TlsSession::outcome(int result) {
    SSL* const ssl = impl_->ssl.get();
    switch (SSL_get_error(ssl, result)) {
    case SSL_ERROR_NONE: return Step::Done;
    case SSL_ERROR_WANT_READ: return Step::WantsRead;
    case SSL_ERROR_WANT_WRITE: return Step::WantsWrite;
    case SSL_ERROR_ZERO_RETURN: break;
    default:
        // The wire's own end says enough; OpenSSL's errors are what the protocol found wrong.
        if (ERR_peek_error() != 0) {
            faultKind_ = classifyTlsError(ssl);
            fault_ = sentence();
            ERR_clear_error();
            impl_->open = false;
            return Step::Failed;
        }
    }
    faultKind_ = TlsFault::Closed;
    fault_ = SSL_is_init_finished(ssl)
                 ? Core::tr("the peer closed the connection")
                 : Core::tr("the peer closed the connection during the TLS handshake; check that the port "
                            "uses TLS and whether it requires a client certificate");
    impl_->open = false;
    return Step::Closed;
}

Sentence TlsSession::sentence() const {
    SSL* const ssl = impl_->ssl.get();
    const unsigned long error = ERR_peek_last_error();
    const int reason = ERR_GET_REASON(error);
    const std::string& keyPrefix = impl_->context->impl().keyPrefix;
    if (const long code = SSL_get_verify_result(ssl);
        reason == SSL_R_CERTIFICATE_VERIFY_FAILED && code != X509_V_OK)
        return unaccepted(code, withoutControls(shortened(impl_->refused, kSubjectBytesShown)),
                          *impl_->context, impl_->host);
    // Java reports only "certificate unknown", so the date must come from the certificate itself.
    const X509* const own = SSL_get_certificate(ssl);
    const bool hasExpired = own != nullptr && X509_cmp_current_time(X509_get0_notAfter(own)) < 0;
    if (hasExpired && faultKind_ == TlsFault::OwnCertificate)
        return Core::tr("the peer rejected our certificate because the certificate has expired (it was valid "
                        "until %1 UTC); renew it",
                        utcText({describe(own).notAfter * 1000}, "%Y-%m-%d %H:%M"));
    if (ERR_GET_LIB(error) == ERR_LIB_SSL && reason > SSL_AD_REASON_OFFSET)
        return alerted(reason - SSL_AD_REASON_OFFSET, impl_->context->side(), keyPrefix);
    switch (reason) {
    case SSL_R_WRONG_VERSION_NUMBER:
    case SSL_R_HTTP_REQUEST:
    case SSL_R_PACKET_LENGTH_TOO_LONG:
    case SSL_R_UNEXPECTED_MESSAGE: return Core::tr("the peer is not using TLS");
    case SSL_R_UNSUPPORTED_PROTOCOL:
    case SSL_R_NO_PROTOCOLS_AVAILABLE:
        return Core::tr(
            "the peer supports none of the enabled TLS versions; compare %1.enabledProtocols on both sides",
            keyPrefix);
    case SSL_R_NO_SHARED_CIPHER:
        return Core::tr("there is no common cipher suite; compare %1.ciphersuites on both sides", keyPrefix);
    case SSL_R_PEER_DID_NOT_RETURN_A_CERTIFICATE:
        return Core::tr("the client sent no certificate, but %1.clientAuth=need requires one", keyPrefix);
    default: break;
    }
    const char* const text = ERR_reason_error_string(error);
    return Core::tr("TLS error: %1", (text != nullptr ? Sentence::data(text) : Core::tr("unknown cause")));
}

TlsSession::Step TlsSession::handshake() {
    ERR_clear_error();
    const int result = SSL_do_handshake(impl_->ssl.get());
    impl_->open = result == 1;
    return outcome(result);
}

TlsSession::Step TlsSession::read(char* into, std::size_t room, std::size_t& size) {
    ERR_clear_error();
    size = 0;
    const Step step = outcome(SSL_read_ex(impl_->ssl.get(), into, room, &size));
    hasReceivedData_ = hasReceivedData_ || size > 0;
    return step;
}

TlsSession::Step TlsSession::write(std::string_view bytes, std::size_t& size) {
    size = 0;
    while (size < bytes.size()) {
        ERR_clear_error();
        std::size_t written = 0;
        const Step step =
            outcome(SSL_write_ex(impl_->ssl.get(), bytes.data() + size, bytes.size() - size, &written));
        if (step != Step::Done) return step;
        size += written;
    }
    return Step::Done;
}

void TlsSession::goodbye() {
    if (!std::exchange(impl_->open, false)) return;
    SSL_shutdown(impl_->ssl.get());
    ERR_clear_error();
}

TlsPeer TlsSession::peer() const {
    SSL* const ssl = impl_->ssl.get();
    TlsPeer peer;
    peer.protocol = SSL_get_version(ssl);
    if (const char* const cipher = SSL_get_cipher_name(ssl)) peer.cipher = cipher;
    const Owned<X509> certificate(SSL_get1_peer_certificate(ssl));
    if (certificate) {
        peer.hasCertificate = true;
        peer.subject = subjectName(certificate.get());
    }
    return peer;
}

CertificateInfo TlsSession::peerCertificate() const {
    const X509* const certificate = SSL_get0_peer_certificate(impl_->ssl.get());
    return certificate != nullptr ? describe(certificate) : CertificateInfo();
}

bool TlsSession::peerMatches(const std::string& host) const {
    X509* const certificate = SSL_get0_peer_certificate(impl_->ssl.get());
    // A certificate lists neither the zone of an IPv6 address nor the final dot of a name.
    std::string name = host.substr(0, host.find('%'));
    if (name.ends_with('.')) name.pop_back();
    // OpenSSL would take a leading dot to mean any subdomain.
    if (certificate == nullptr || name.empty() || name.starts_with('.')) return false;
    const bool hasAlternatives = std::ranges::any_of(describe(certificate).names, [](const std::string& one) {
        return one.starts_with("DNS:") || one.starts_with("IP:");
    });
    const bool address = isIpAddress(name);
    if (address && hasAlternatives) return X509_check_ip_asc(certificate, name.c_str(), 0) == 1;
    unsigned flags = hasAlternatives ? X509_CHECK_FLAG_NEVER_CHECK_SUBJECT : 0;
    if (address) flags |= X509_CHECK_FLAG_NO_WILDCARDS;
    return X509_check_host(certificate, name.c_str(), name.size(), flags, nullptr) == 1;
}

} // namespace zk::net
