#include "ui/bridge/lab_dialer.h"

#include <mutex>
#include <utility>

namespace viv {

struct LabDialer::Ports {
    std::mutex mutex;
    std::set<std::uint16_t> running;

    bool contains(std::uint16_t port) {
        const std::lock_guard lock(mutex);
        return running.contains(port);
    }
};

LabDialer::LabDialer(std::shared_ptr<zk::ensemble::Dialer> next, SessionListener opened)
    : next_(std::move(next)), opened_(std::move(opened)), ports_(std::make_shared<Ports>()) {}

void LabDialer::setPorts(std::set<std::uint16_t> ports) {
    const std::lock_guard lock(ports_->mutex);
    ports_->running = std::move(ports);
}

bool LabDialer::hasPort(std::uint16_t port) const {
    return ports_->contains(port);
}

zk::ensemble::AddressFilter LabDialer::filter() const {
    return [ports = ports_](const zk::client::Address& server) { return ports->contains(server.port); };
}

std::shared_ptr<zk::ensemble::Dialer::Connection>
LabDialer::dial(zk::client::Options options, std::function<void(const zk::client::Status&)> onStatus) {
    const auto report = [opened = opened_, onStatus = std::move(onStatus)](const zk::client::Status& status) {
        if (opened && status.server) opened(status.session);
        if (onStatus) onStatus(status);
    };

    auto* const restrictable = dynamic_cast<zk::ensemble::RestrictableDialer*>(next_.get());
    if (restrictable == nullptr) return next_->dial(std::move(options), report);
    return restrictable->dialOnly(filter(), std::move(options), report);
}

} // namespace viv
