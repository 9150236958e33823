#include "ui/bridge/write_gate.h"

#include "client/forwarding_client.h"
#include "writes/lost_write.h"

#include <utility>

namespace viv {
namespace {

class WriteGate : public zk::client::ForwardingClient, public std::enable_shared_from_this<WriteGate> {
  public:
    template <class T>
    using Done = zk::client::Callback<T>;
    using Stat = zk::jute::Stat;
    using Watcher = zk::client::Watcher;

    WriteGate(std::shared_ptr<Client> next, WriteHandle handle, std::optional<zk::Error> refusal)
        : next_(std::move(next)), handle_(std::move(handle)), refusal_(std::move(refusal)) {}

    void create(std::string path, zk::Buffer data, Acls acl, zk::jute::CreateMode mode,
                Done<zk::client::Created> done) override {
        if (admit(Access::Write, done))
            next_->create(std::move(path), std::move(data), std::move(acl), mode, std::move(done));
    }
    void createTtl(std::string path, zk::Buffer data, Acls acl, zk::jute::CreateMode mode,
                   std::chrono::milliseconds ttl, Done<zk::client::Created> done) override {
        if (admit(Access::Write, done))
            next_->createTtl(std::move(path), std::move(data), std::move(acl), mode, ttl, std::move(done));
    }
    void remove(std::string path, std::int32_t version, Done<void> done) override {
        if (admit(Access::Write, done)) next_->remove(std::move(path), version, std::move(done));
    }
    void setData(std::string path, zk::Buffer data, std::int32_t version, Done<Stat> done) override {
        if (admit(Access::Write, done))
            next_->setData(std::move(path), std::move(data), version, std::move(done));
    }
    void setAcl(std::string path, Acls acl, std::int32_t version, Done<Stat> done) override {
        if (admit(Access::Write, done))
            next_->setAcl(std::move(path), std::move(acl), version, std::move(done));
    }
    void multi(std::vector<zk::client::Op> ops, Done<std::vector<zk::client::OpOutcome>> done) override {
        if (admit(Access::Write, done)) next_->multi(std::move(ops), std::move(done));
    }

    void exists(std::string path, Watcher watcher, Done<std::optional<Stat>> done) override {
        if (admit(Access::Read, done)) next_->exists(std::move(path), std::move(watcher), std::move(done));
    }
    void getData(std::string path, Watcher watcher, Done<zk::client::Data> done) override {
        if (admit(Access::Read, done)) next_->getData(std::move(path), std::move(watcher), std::move(done));
    }
    void getChildren(std::string path, Watcher watcher, Done<zk::client::Children> done) override {
        if (admit(Access::Read, done))
            next_->getChildren(std::move(path), std::move(watcher), std::move(done));
    }
    void getAcl(std::string path, Done<zk::client::AclAndStat> done) override {
        if (admit(Access::Read, done)) next_->getAcl(std::move(path), std::move(done));
    }
    void sync(std::string path, Done<void> done) override {
        if (admit(Access::Read, done)) next_->sync(std::move(path), std::move(done));
    }

  private:
    enum class Access : std::uint8_t { Read, Write };

    Client& target() const override { return *next_; }

    std::optional<zk::Error> refusalOf(Access access) {
        if (refusal_) return refusal_;
        if (status().state == zk::client::SessionState::Connecting) return zk::writes::notApplied();
        if (access == Access::Read || handle_.claim()) return {};
        return zk::Error{zk::writes::notApplied().code,
                         zk::Core::tr("the change was cancelled before it was sent.")};
    }

    // Returns true if the request may be sent, and makes `done` keep the gate alive. Otherwise calls `done`.
    template <class T>
    bool admit(Access access, Done<T>& done) {
        if (const auto error = refusalOf(access)) {
            done(*error);
            return false;
        }

        done = [self = shared_from_this(), inner = std::move(done)](zk::Result<T> result) {
            inner(std::move(result));
        };
        return true;
    }

    const std::shared_ptr<Client> next_;
    WriteHandle handle_;
    const std::optional<zk::Error> refusal_;
};

} // namespace

bool WriteHandle::claim() {
    unsigned expected = 0;
    return flags_->compare_exchange_strong(expected, kSent) || expected == kSent;
}

std::shared_ptr<zk::client::Client> makeWriteGate(std::shared_ptr<zk::client::Client> target,
                                                  WriteHandle handle, std::optional<zk::Error> refusal) {
    return std::make_shared<WriteGate>(std::move(target), std::move(handle), std::move(refusal));
}

} // namespace viv
