#include "sasl/exchange.h"

#include "base/bytes.h"
#include "sasl/digest_md5.h"
#include "sasl/kerberos.h"
#include "sasl/mechanism.h"

namespace zk::sasl {

namespace {

class SaslCategory : public boost::system::error_category {
  public:
    const char* name() const noexcept override { return "zk.sasl"; }
    std::string message(int) const override { return Core::tr("SASL authentication failed.").english(); }
};

} // namespace

const boost::system::error_category& saslCategory() {
    static const SaslCategory category;
    return category;
}

Result<Token> CheckedExchange::step(std::string_view token) {
    if (failed_ || complete_)
        return Error{Errc::Malformed, Core::tr("A SASL token arrived after the exchange had ended.")};
    failed_ = true;
    if (token.size() > kTokenLimit)
        return Error{Errc::Malformed,
                     Core::tr("The SASL token has %1 bytes. The limit is %2.", token.size(), kTokenLimit)};
    auto result = advance(token, round_++);
    failed_ = !result;
    return result;
}

void CheckedExchange::complete(std::string authenticated, std::string requested) {
    complete_ = true;
    authenticated_ = std::move(authenticated);
    requested_ = std::move(requested);
}

bool isKerberosToken(std::string_view token) {
    if (token.size() < 2 || token[0] != '\x60') return false;
    // The length is in DER's short form, or in its long form with up to three bytes.
    std::size_t length = static_cast<unsigned char>(token[1]), header = 2;
    if (length >= 0x80) {
        header += length - 0x80;
        if (header > 5 || header > token.size()) return false;
        length = 0;
        for (const char byte : token.substr(2, header - 2))
            length = length << 8 | static_cast<unsigned char>(byte);
    }
    token.remove_prefix(header);
    if (token.size() != length) return false;
    return token.starts_with("\x06\x09\x2a\x86\x48\x86\xf7\x12\x01\x02\x02"); // 1.2.840.113554.1.2.2
}

std::string printable(std::string_view text) {
    return withoutControls(shortened(text, 300));
}

Target targetOf(const SaslOptions& options, const std::string& host) {
    Target target;
    target.principal = options.serverPrincipal.empty() ? options.service + "/_HOST" : options.serverPrincipal;
    if (!options.serverRealm.empty() && target.principal.find('@') == std::string::npos)
        target.principal += "@" + options.serverRealm;
    target.host = host;
    target.canonicalizeHost = options.canonicalizeHost;
    return target;
}

std::unique_ptr<Exchange> initiate(const SaslLogin& login, const Target& target) {
    return login.mechanism == SaslLogin::Mechanism::Digest ? initiateDigest(login, target)
                                                           : initiateKerberos(login, target);
}

std::unique_ptr<Exchange> accept(const SaslLogin& login, const Target& target) {
    return login.mechanism == SaslLogin::Mechanism::Digest ? acceptDigest(login, target)
                                                           : acceptKerberos(login);
}

Result<void> checkAcceptor(const SaslLogin& login) {
    return login.mechanism == SaslLogin::Mechanism::Digest ? checkMd5() : checkKerberosAcceptor(login);
}

} // namespace zk::sasl
