#include "viv/ensemble/lab_addresses.h"

#include "local/lab.h"
#include "net/sockets.h"

#include <algorithm>
#include <mutex>

namespace zk::viv {

namespace {

class FollowedLab {
  public:
    FollowedLab(std::shared_ptr<ensemble::Ensemble> lab, std::string directory)
        : lab_(std::move(lab)), directory_(std::move(directory)) {}

    ensemble::EnsembleView view() {
        const std::lock_guard lock(mutex_);
        ensemble::EnsembleView current = lab_->view();
        if (!current.hostExited) return current;

        if (const auto restarted = local::attachLab(directory_)) lab_ = *restarted;
        return lab_->view();
    }

  private:
    std::mutex mutex_;
    std::shared_ptr<ensemble::Ensemble> lab_;
    const std::string directory_;
};

} // namespace

ensemble::AddressFilter runningServersFilter(std::shared_ptr<ensemble::Ensemble> lab, std::string directory) {
    const auto followed = std::make_shared<FollowedLab>(std::move(lab), std::move(directory));
    return [followed](const client::Address& address) {
        return std::ranges::any_of(followed->view().servers, [&](const ensemble::ServerView& server) {
            return server.clientPort == address.port && ensemble::isRunning(server.state);
        });
    };
}

std::string ownConnectString(const ensemble::EnsembleView& lab) {
    auto connect = client::parseConnectString(lab.connectString);
    if (!connect) return lab.connectString;

    std::size_t omitted = 0;
    for (const ensemble::ServerView& server : lab.servers) {
        const bool isStopped = !server.inferred && !ensemble::isRunning(server.state);
        if (isStopped && !net::portIsFree(server.host, server.clientPort))
            omitted += std::erase(connect->servers, client::Address{server.host, server.clientPort});
    }
    return omitted == 0 ? lab.connectString : client::toString(connect->servers);
}

} // namespace zk::viv
