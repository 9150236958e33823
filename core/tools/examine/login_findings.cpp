#include "examine/login_findings.h"

namespace zk::examine {

namespace {

using client::AuthProblem;

struct LoginVerdict {
    Sentence result, advice;
};

bool logsInWith(const client::Options& options, SaslLogin::Mechanism mechanism) {
    return options.sasl && options.sasl->login.mechanism == mechanism;
}

LoginVerdict requiredLoginVerdict(const client::Options& options, ServerMechanism mechanism) {
    if (options.sasl || mechanism == ServerMechanism::None)
        return {
            Core::tr("the server requires authentication with a scheme other than sasl"),
            Core::tr("Add credentials for a scheme in the server's enforce.auth.schemes, such as a digest "
                     "user or a client certificate.")};
    if (mechanism == ServerMechanism::Digest)
        return {
            Core::tr("the server requires SASL authentication, and uses DIGEST-MD5"),
            Core::tr(
                "Set up SASL for this connection with a user name and a password, or import a JAAS file.")};
    if (mechanism == ServerMechanism::Kerberos)
        return {Core::tr("the server requires SASL authentication, and uses Kerberos or FIPS mode"),
                Core::tr("Set up SASL for this connection with Kerberos, or import a JAAS file. You need a "
                         "ticket from kinit, or a keytab.")};
    return {Core::tr("the server requires SASL authentication"),
            Core::tr("Set up SASL for this connection, or import the JAAS file of another client.")};
}

// The client and the server use different mechanisms.
std::optional<LoginVerdict> otherMechanismVerdict(const client::Options& options, ServerMechanism mechanism) {
    if (mechanism == ServerMechanism::Kerberos && logsInWith(options, SaslLogin::Mechanism::Digest))
        return LoginVerdict{
            Core::tr("the server uses Kerberos, or FIPS mode disables DIGEST-MD5 there"),
            Core::tr("If the server uses Kerberos, switch this connection to it. You need a ticket from "
                     "kinit, or a keytab. Otherwise, start the server with -Dzookeeper.fips-mode=false; FIPS "
                     "mode is the default in ZooKeeper 3.9.")};
    if (mechanism == ServerMechanism::Digest && logsInWith(options, SaslLogin::Mechanism::Kerberos))
        return LoginVerdict{
            Core::tr("the server uses DIGEST-MD5, but this connection uses Kerberos"),
            Core::tr("Switch this connection to DIGEST-MD5, and enter a user name and a password.")};
    return std::nullopt;
}

LoginVerdict noSaslVerdict(const client::Options& options) {
    if (logsInWith(options, SaslLogin::Mechanism::Digest))
        return {Core::tr("the server has no SASL, or FIPS mode disables DIGEST-MD5 there"),
                Core::tr("If the server's JAAS file has a Server section, start the server with "
                         "-Dzookeeper.fips-mode=false; FIPS mode is the default in ZooKeeper 3.9. Otherwise, "
                         "turn SASL off for this connection.")};
    return {Core::tr("the server has no SASL, or it ignored the Kerberos ticket"),
            Core::tr("Turn SASL off for this connection, or add a Server section to the server's JAAS file. "
                     "With allowSaslFailedClients, only the server's log shows why it ignored a ticket.")};
}

LoginVerdict verdictOfLogin(const client::Status& status, const client::Options& options,
                            ServerMechanism mechanism) {
    if (status.authProblem == AuthProblem::Required) return requiredLoginVerdict(options, mechanism);
    if (auto verdict = otherMechanismVerdict(options, mechanism)) return std::move(*verdict);
    switch (status.authProblem) {
    case AuthProblem::ServerWithoutSasl: return noSaslVerdict(options);
    case AuthProblem::WrongPassword:
        return {Core::tr("the server rejected the user name or the password"),
                Core::tr("Check both. The Server section of the server's JAAS file must have the option "
                         "user_NAME with that password.")};
    case AuthProblem::NoTicket:
        return {status.lastError, Core::tr("Run klist to see your tickets. For a keytab, run klist -k to see "
                                           "its principals and key versions.")};
    case AuthProblem::WrongPrincipal:
        return {status.lastError,
                Core::tr("The correct service principal is in the Server section of the server's JAAS file. "
                         "Enter it in this connection's SASL settings.")};
    case AuthProblem::ClockSkew:
        return {status.lastError, Core::tr("Kerberos normally allows a difference of five minutes. After you "
                                           "have corrected the clocks, run kinit again.")};
    case AuthProblem::None:
        return {status.lastError,
                logsInWith(options, SaslLogin::Mechanism::Kerberos)
                    ? Core::tr("Check your VPN connection and the KDC's address in krb5.conf. Kerberos "
                               "contacts the KDC directly, not through an SSH tunnel or a proxy.")
                    : Core::tr("The connection was lost during authentication. Run the diagnosis again.")};
    default: break;
    }
    return {status.lastError, Core::tr("The server's log may have the exact cause. With Kerberos, also check "
                                       "with kvno that the server's keytab has its current key.")};
}

ensemble::Finding authenticationFinding(ensemble::Finding::Outcome outcome, LoginVerdict verdict) {
    ensemble::Finding made;
    made.step = ensemble::Step::Authentication;
    made.outcome = outcome;
    made.result = std::move(verdict.result);
    made.advice = std::move(verdict.advice);
    return made;
}

} // namespace

void askForMechanism(client::Client& client, std::function<void(ServerMechanism)> done) {
    std::string body;
    jute::Writer(body).bytes("");
    client.request(jute::OpCode::Sasl, body, [done = std::move(done)](const Result<std::string>& reply) {
        if (reply)
            return done(jute::Reader(*reply).buffer() ? ServerMechanism::Digest : ServerMechanism::None);
        const bool rejected = client::is(reply.error(), jute::ErrorCode::AuthFailed) ||
                              client::is(reply.error(), jute::ErrorCode::SessionClosedRequireSaslAuth);
        done(rejected ? ServerMechanism::Kerberos : ServerMechanism::Unknown);
    });
}

bool dependsOnMechanism(const client::Status& status) {
    return status.authProblem == AuthProblem::Required || status.authProblem == AuthProblem::Other ||
           status.authProblem == AuthProblem::ServerWithoutSasl ||
           status.authProblem == AuthProblem::NoTicket || status.authProblem == AuthProblem::WrongPrincipal;
}

ensemble::Finding loginFinding(const SaslOptions& options) {
    const SaslLogin& login = options.login;
    const Sentence result = login.mechanism == SaslLogin::Mechanism::Digest
                                ? Core::tr("logged in as %1 with DIGEST-MD5", login.user)
                            : login.principal.empty()
                                ? Core::tr("logged in with Kerberos")
                                : Core::tr("logged in as %1 with Kerberos", login.principal);
    return authenticationFinding(ensemble::Finding::Outcome::Fine, {result, {}});
}

ensemble::Finding loginFailureFinding(const client::Status& status, const client::Options& options,
                                      ServerMechanism mechanism) {
    return authenticationFinding(ensemble::Finding::Outcome::Failed,
                                 verdictOfLogin(status, options, mechanism));
}

} // namespace zk::examine
