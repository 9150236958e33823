#include "sasl/exchange.h"

#include "sasl/digest_md5.h"
#include "sasl/kerberos.h"

namespace zk::sasl {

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
