// Ends a session that no server will ever resume, because the servers have lost their data.
//
// A server closes the connection without a response if the client has seen a newer zxid than its own. It does
// the same if it has no quorum, so a refusal proves nothing. After a session timeout without a connection,
// the client therefore sends a probe to each server that refuses it: the same handshake, but without the
// zxid. The response shows whether the session still exists, and a member that lags gets that answer from its
// leader. The probe's connection is never used for requests, so the client cannot read older data.
#include "client/session_machine.h"

#include <algorithm>

namespace zk::client {

bool SessionMachine::shouldProbe() const {
    const auto known = refusals_.find(toString(server_));
    return now_ >= probeAt_ && known != refusals_.end() && known->second == Refusal::Unexplained;
}

bool SessionMachine::probeAnswered(bool sessionExists) {
    if (sessionExists) {
        refusals_.erase(toString(server_));
        // The probe has renewed the session. It must be able to expire if the server never catches up.
        probeAt_ = now_ + 2 * negotiated_;
    } else {
        refusals_[toString(server_)] = Refusal::SessionUnknown;
    }
    // The server may only just have joined a quorum, in which case it now answers an ordinary handshake.
    hosts_.prefer(server_);
    return drop(Sentence(lastError_));
}

bool SessionMachine::resumeRefused(const Sentence& why) {
    const std::string server = toString(server_);
    if (probing_)
        refusals_.erase(server);
    else if (Refusal& refusal = refusals_[server]; refusal == Refusal::SessionUnknown)
        refusal = Refusal::DataLost;

    // A single server that was restarted with a wrong configuration does not speak for its ensemble.
    const auto lost = std::ranges::count_if(options_.connect.servers, [this](const Address& each) {
        const auto known = refusals_.find(toString(each));
        return known != refusals_.end() && known->second == Refusal::DataLost;
    });
    if (std::size_t(lost) * 2 > hosts_.size())
        return finish(SessionState::Expired, jute::ErrorCode::SessionExpired,
                      Core::tr("%1 does not know the session, and its data is older than zxid %2, which the "
                               "session has seen. It was probably recreated, or restored from a backup.",
                               server, hex(lastZxid_)));

    return drop(Core::tr("%1 did not resume the session (%2). It may be unreachable, have no quorum, or have "
                         "been recreated with older data.",
                         server, why));
}

void SessionMachine::moveTo(Instant now, const Address& server) {
    now_ = now;
    if (phase_ == Phase::Idle || phase_ == Phase::Over || closing_) return;

    hosts_.prefer(server);
    (void)drop(Core::tr("the session is moving to %1", toString(server)));
}

} // namespace zk::client
