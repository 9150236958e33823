// The SASL phase of a session. It follows every ConnectResponse if Options::sasl is set. Until it has
// succeeded, the state remains Connecting and nothing else is sent, not even a ping: a server that requires
// authentication would close the connection.
#include "client/session_machine.h"

#include <algorithm>

namespace zk::client {

using jute::ErrorCode;

bool SessionMachine::startLogin() {
    phase_ = Phase::Login;
    // Give up while the session is still valid, so that another attempt can resume it.
    deadline_ = now_ + std::max<Duration>(silenceMax(), kShortestDial);
    silentAt_ = now_ + kSilenceNoted;
    login_.emplace(options_.sasl.value().login, loginTarget(options_, server_), server_);
    return continueLogin(login_->start());
}

bool SessionMachine::continueLogin(Login::Next next) {
    loginXid_ = 0;
    if (auto* const step = std::get_if<LoginStep>(&next)) {
        ready_.step = std::move(*step);
        return true;
    }
    if (const auto* const send = std::get_if<Login::Send>(&next)) {
        loginXid_ = nextXid();
        sendFixed(loginXid_, jute::OpCode::Sasl, send->body);
        return true;
    }
    if (const auto* const failed = std::get_if<Login::Failed>(&next)) {
        if (failed->problem == AuthProblem::None) return drop(failed->why);
        return failAuth(failed->problem, ErrorCode::AuthFailed, failed->why);
    }

    login_.reset();
    if (std::exchange(loginStalled_, false)) lastError_ = {};
    return startRunning();
}

void SessionMachine::stepped(Instant now, const Result<std::optional<std::string>>& token, bool isComplete) {
    now_ = now;
    if (phase_ == Phase::Login && loginXid_ == 0)
        (void)continueLogin(login_.value().stepped(token, isComplete));
}

bool SessionMachine::loginReply(const jute::ReplyHeader& header, std::string_view body) {
    if (loginXid_ == 0 || header.xid != loginXid_)
        return drop(Core::tr("%1 replied to request %2 out of order", toString(server_), header.xid));
    return continueLogin(login_.value().replied(static_cast<ErrorCode>(header.err), body));
}

void SessionMachine::loginIsSlow() {
    const Sentence why =
        loginXid_ != 0
            ? Core::tr("%1 accepted the session but did not respond to the SASL login", toString(server_))
            : Core::tr("cannot log in to %1: Kerberos has not provided a ticket in time; check that the KDC "
                       "and DNS are reachable",
                       toString(server_));
    if (now_ >= deadline_) {
        (void)drop(why);
        return;
    }

    silentAt_ = kNever;
    lastError_ = why;
    loginStalled_ = true;
    (void)report();
}

bool SessionMachine::authRequired() {
    const Sentence why =
        options_.sasl
            ? Core::tr("%1 requires authentication with a scheme other than sasl; check enforce.auth.schemes "
                       "on the server, and add such credentials",
                       toString(server_))
            : Core::tr("%1 requires SASL authentication, or another scheme in its enforce.auth.schemes; "
                       "connect again with credentials, such as a JAAS file",
                       toString(server_));
    return failAuth(AuthProblem::Required, ErrorCode::SessionClosedRequireSaslAuth, why);
}

bool SessionMachine::failAuth(AuthProblem problem, ErrorCode code, const Sentence& why) {
    authProblem_ = problem;
    return finish(SessionState::AuthFailed, code, why);
}

} // namespace zk::client
