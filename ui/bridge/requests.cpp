#include "ui/bridge/requests.h"

namespace viv {

using zk::client::Client;

void readQuota(Session& session, const std::string& path, QObject* receiver, Session::Done<Quota> done) {
    session.use([path, back = guarded(receiver, std::move(done))](Client& client) {
        zk::subtrees::readQuota(client, path, back);
    });
}

void whoAmI(Session& session, QObject* receiver, Session::Done<std::vector<zk::jute::ClientInfo>> done) {
    session.use([back = guarded(receiver, std::move(done))](Client& client) { client.whoAmI(back); });
}

} // namespace viv
