// FakeDialer: gives sessions on a FakeClient, which are connected at once, or never.
#pragma once

#include "tests/core/znodes/acts/fake_client.h"

#include "ensemble/ensemble.h"

namespace zk::viv {

class FakeDialer : public ensemble::Dialer {
  public:
    acts::FakeClient client;
    bool reachable = true;
    std::vector<client::Options> dialled;
    int open = 0;

    struct FakeConnection : Connection {
        explicit FakeConnection(FakeDialer& dialer) : owner(dialer) { ++owner.open; }
        ~FakeConnection() override { --owner.open; }
        void use(std::function<void(client::Client&)> work) override {
            if (owner.reachable) work(owner.client);
        }
        FakeDialer& owner;
    };
    std::shared_ptr<Connection> dial(client::Options options,
                                     std::function<void(const client::Status&)> onStatus) override {
        client::Status status;
        if (reachable) {
            status.state = client::SessionState::Connected;
            status.server = options.connect.servers.front();
        } else {
            status.lastError = Core::tr("connection refused");
        }
        dialled.push_back(std::move(options));
        onStatus(status);
        return std::make_shared<FakeConnection>(*this);
    }
};

} // namespace zk::viv
