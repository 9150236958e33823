#include "ensemble/identity.h"

#include "base/address.h"
#include "config/config.h"

#include <algorithm>
#include <set>

namespace zk::ensemble {

namespace {

class IdentityReader : public std::enable_shared_from_this<IdentityReader> {
  public:
    IdentityReader(client::Client& client, client::Callback<EnsembleIdentity> done)
        : client_(client), done_(std::move(done)) {}

    void start() {
        read<jute::GetDataResponse>(jute::OpCode::GetData, "/zookeeper/config", [this](const auto& response) {
            if (const auto members = config::parseMembers(response.data.value_or(""))) members_ = *members;
        });
        read<jute::StatResponse>(jute::OpCode::Exists, "/", [this](const auto& root) {
            if (root.stat.numChildren <= kIdentityChildrenMax) readTopLevel();
        });
        finishOne();
    }

  private:
    static constexpr std::size_t kZnodesRead = 16, kZnodesKept = 3;

    // A raw request is not subject to the chroot.
    template <class Response>
    void read(jute::OpCode op, const std::string& path, std::function<void(const Response&)> use) {
        ++pending_;
        client_.request(op, jute::encode(jute::ReadRequest{path, false}),
                        [self = shared_from_this(), use](const Result<std::string>& body) {
                            if (body) {
                                if (const auto response = jute::decode<Response>(*body)) use(*response);
                            } else if (client::is(body.error(), jute::ErrorCode::ConnectionLoss) ||
                                       client::is(body.error(), jute::ErrorCode::SessionExpired)) {
                                self->error_ = body.error();
                            }
                            self->finishOne();
                        });
    }

    void readTopLevel() {
        read<jute::GetChildren2Response>(jute::OpCode::GetChildren2, "/", [this](const auto& root) {
            std::vector<std::string> names = root.children;
            std::ranges::sort(names);
            names.resize(std::min(names.size(), kZnodesRead));
            for (const std::string& name : names)
                read<jute::StatResponse>(jute::OpCode::Exists, "/" + name, [this](const auto& child) {
                    // Built-in znodes have no creation time.
                    if (child.stat.ctime != 0) oldest_.emplace(child.stat.czxid, child.stat.ctime);
                    if (oldest_.size() > kZnodesKept) oldest_.erase(std::prev(oldest_.end()));
                });
        });
    }

    std::vector<client::Address> addresses(const client::Address& connected) const {
        std::vector<client::Address> all{connected};
        for (const auto& [sid, member] : members_.servers) {
            // A static configuration lists no client ports.
            const config::Endpoint listener = member.client.value_or(config::Endpoint{{}, connected.port});
            for (const std::string& host : {listener.host, member.quorum.host}) {
                if (isWildcard(host)) continue;
                all.push_back({isLoopback(host) ? connected.host : host, listener.port});
                const bool isForwarded = isLoopback(connected.host) && !isLoopback(host);
                if (isForwarded && !member.client) all.push_back({host}); // Assume the default port.
            }
        }
        return all;
    }

    void finishOne() {
        if (--pending_ > 0) return;
        if (error_) return done_(*error_);
        EnsembleIdentity identity;
        if (const auto connected = client_.status().server) identity.addresses = addresses(*connected);
        std::set<std::string> names;
        for (const auto& [sid, member] : members_.servers)
            if (!isWildcard(member.quorum.host))
                names.insert(hostAndPort(member.quorum.host, member.quorum.port));
        if (names.empty()) names.insert("standalone");
        for (const std::string& name : names)
            for (const auto& [zxid, time] : oldest_)
                identity.fingerprints.push_back(name + "/" + hex(zxid) + "/" + std::to_string(time));
        done_(std::move(identity));
    }

    client::Client& client_;
    client::Callback<EnsembleIdentity> done_;
    int pending_ = 1; // start() counts as one request.
    std::optional<Error> error_;
    config::Members members_;
    std::set<std::pair<Zxid, std::int64_t>> oldest_;
};

} // namespace

void readIdentity(client::Client& client, client::Callback<EnsembleIdentity> done) {
    std::make_shared<IdentityReader>(client, std::move(done))->start();
}

} // namespace zk::ensemble
