#include "base/error_category.h"
#include "client/client.h"

namespace zk::client {

const boost::system::error_category& clientCategory() {
    static const ErrorCategory category(
        "zookeeper", [](int value) { return jute::describe(static_cast<jute::ErrorCode>(value)); });
    return category;
}

boost::system::error_code toErrorCode(jute::ErrorCode code) {
    return {static_cast<int>(code), clientCategory()};
}

jute::ErrorCode toErrorCode(const Error& error) {
    if (error.code.category() != clientCategory()) return jute::ErrorCode::SystemError;
    return static_cast<jute::ErrorCode>(error.code.value());
}

Sentence name(SessionState state) {
    switch (state) {
    case SessionState::Connecting: return Core::tr("connecting");
    case SessionState::Connected: return Core::tr("connected");
    case SessionState::AuthFailed: return Core::tr("authentication failed");
    case SessionState::Expired: return Core::tr("expired");
    case SessionState::Closed: return Core::tr("closed");
    }
    return Core::tr("unknown");
}

} // namespace zk::client
