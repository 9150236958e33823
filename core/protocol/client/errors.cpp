#include "client/client.h"

namespace zk::client {

namespace {

class ClientCategory : public boost::system::error_category {
  public:
    const char* name() const noexcept override { return "zookeeper"; }
    std::string message(int value) const override {
        return jute::describe(static_cast<jute::ErrorCode>(value)).english();
    }
};

} // namespace

const boost::system::error_category& clientCategory() {
    static const ClientCategory category;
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
