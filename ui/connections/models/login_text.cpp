#include "ui/connections/models/login_text.h"

#include "ui/connections/models/connections.h"

namespace viv {

using zk::client::AuthProblem;

bool isAuthFailure(const zk::Error& error) {
    return zk::client::is(error, zk::jute::ErrorCode::AuthFailed) ||
           zk::client::is(error, zk::jute::ErrorCode::SessionClosedRequireSaslAuth);
}

QString authProblemTitle(AuthProblem problem) {
    switch (problem) {
    case AuthProblem::IdentityRejected: return Connections::tr("The server rejected an identity.");
    case AuthProblem::Required: return Connections::tr("The server requires a login.");
    case AuthProblem::WrongPassword: return Connections::tr("The user name or the password is wrong.");
    case AuthProblem::ServerWithoutSasl: return Connections::tr("The server does not offer SASL.");
    case AuthProblem::NoTicket:
    case AuthProblem::WrongPrincipal:
    case AuthProblem::ClockSkew:
    case AuthProblem::None:
    case AuthProblem::Other: break;
    }
    return {};
}

QString authProblemAction(AuthProblem problem) {
    if (problem == AuthProblem::Required) return Connections::tr("&Log in\u2026");
    return Connections::tr("Edit &login\u2026");
}

bool isWorthRetrying(AuthProblem problem) {
    return problem != AuthProblem::IdentityRejected && problem != AuthProblem::Required &&
           problem != AuthProblem::WrongPassword;
}

} // namespace viv
