#include "client/login.h"

#include "base/address.h"

#include <algorithm>

namespace zk::client {

using jute::ErrorCode;

namespace {

// Kerberos needs three tokens, and DIGEST-MD5 two.
constexpr int kLoginTokenLimit = 8;

AuthProblem problemOfStep(const boost::system::error_code& code) {
    if (sasl::isTemporary(code)) return AuthProblem::None;
    if (code == sasl::Errc::WrongPassword) return AuthProblem::WrongPassword;
    if (code == sasl::Errc::NoTicket) return AuthProblem::NoTicket;
    if (code == sasl::Errc::WrongPrincipal) return AuthProblem::WrongPrincipal;
    if (code == sasl::Errc::ClockSkew) return AuthProblem::ClockSkew;
    return AuthProblem::Other;
}

} // namespace

sasl::Target loginTarget(const Options& options, const Address& server) {
    if (!options.tunnel) return sasl::targetOf(options.sasl.value(), server.host);
    if (isLoopback(server.host)) return sasl::targetOf(options.sasl.value(), options.tunnel->host);
    sasl::Target target = sasl::targetOf(options.sasl.value(), server.host);
    target.canonicalizeHost = false; // The name belongs to the remote network, not to this machine's DNS.
    return target;
}

Login::Login(const SaslLogin& login, const sasl::Target& target, const Address& server)
    : exchange_(sasl::initiate(login, target)), isDigest_(login.mechanism == SaslLogin::Mechanism::Digest),
      user_(login.user), server_(toString(server)) {}

Login::Next Login::step(std::string token) {
    if (exchange_->mayBlock()) return LoginStep{exchange_, std::move(token)};
    const auto result = exchange_->step(token);
    return stepped(result, result && exchange_->isComplete());
}

Login::Next Login::stepped(const Result<std::optional<std::string>>& token, bool isComplete) {
    if (!token)
        return Failed{problemOfStep(token.error().code),
                      Core::tr("cannot log in to %1: %2", server_, token.error())};
    isComplete_ = isComplete;
    if (isComplete && !*token) return Succeeded{};
    if (++sent_ > kLoginTokenLimit)
        return Failed{AuthProblem::Other,
                      Core::tr("%1 did not finish the SASL exchange; check the server's log", server_)};
    // Apache's server cannot process a null token.
    Send send;
    jute::Writer(send.body).bytes(token->value_or(""));
    return send;
}

Login::Next Login::replied(ErrorCode err, std::string_view body) {
    if (err == ErrorCode::AuthFailed || err == ErrorCode::SessionClosedRequireSaslAuth) return rejected();
    if (err == ErrorCode::Unimplemented) return unsupported();
    if (err != ErrorCode::Ok)
        return Failed{AuthProblem::None, Core::tr("cannot log in to %1: %2", server_, jute::describe(err))};

    jute::Reader in(body);
    const auto token = in.buffer();
    if (!in.ok()) return Failed{AuthProblem::None, Core::tr("%1 sent a truncated reply", server_)};
    if (isComplete_) return Succeeded{};

    // A server without SASL replies with a null token. So does one with allowSaslFailedClients that rejects
    // the client's token.
    if (!token) return sent_ == 1 ? unsupported() : rejected();
    // Java's DIGEST-MD5 server ignores the first token, and replies with its challenge.
    if (!isDigest_ && token->find("algorithm=md5-sess") != std::string_view::npos)
        return Failed{
            AuthProblem::Other,
            Core::tr("%1 uses DIGEST-MD5, not Kerberos; log in with a user name and a password", server_)};
    return step(std::string(*token));
}

Login::Failed Login::unsupported() const {
    return {AuthProblem::ServerWithoutSasl,
            isDigest_ ? Core::tr("%1 has no SASL, or FIPS mode (zookeeper.fips-mode) disables DIGEST-MD5 "
                                 "there; connect without SASL, or check the server's JAAS file",
                                 server_)
                      : Core::tr("%1 has no SASL, or it ignored the Kerberos ticket; connect without SASL, "
                                 "or check the server's JAAS file",
                                 server_)};
}

Login::Failed Login::rejected() const {
    if (isDigest_ && sent_ == 1)
        return {AuthProblem::Other,
                Core::tr("%1 does not accept DIGEST-MD5; log in with Kerberos if the server uses it, or else "
                         "start the server with -Dzookeeper.fips-mode=false",
                         server_)};
    if (isDigest_)
        return {AuthProblem::WrongPassword,
                Core::tr("%1 rejected the SASL login of user %2; check the user name and the password",
                         server_, user_)};
    return {AuthProblem::Other,
            Core::tr("%1 rejected the Kerberos ticket for the service principal %2; check that the server's "
                     "keytab has the current key of that principal, that the server uses Kerberos and not "
                     "DIGEST-MD5, and that its clock is correct",
                     server_, exchange_->requestedService())};
}

} // namespace zk::client
