#include "ui/bridge/requests.h"

#include "tree/path.h"
#include "ui/bridge/text.h"

#include <QCoreApplication>

namespace viv {

using zk::client::Client;

void readQuota(Session& session, const std::string& path, QObject* receiver, Session::Done<Quota> done) {
    session.use([path, back = guarded(receiver, std::move(done))](Client& client) {
        zk::subtrees::readQuota(client, path, back);
    });
}

// Only one quota can count: `other` is the path of the one that stands in the way.
static zk::Result<void> writtenBeside(const std::string& path, const zk::Result<std::string>& other) {
    if (!other) return other.error();
    if (other->empty()) return {};
    const QString sentence =
        zk::tree::isAtOrBelow(path, *other)
            ? QCoreApplication::translate("Quota", "The ancestor %1 already has a quota, and quotas cannot "
                                                   "be nested. Remove that quota first.")
            : QCoreApplication::translate("Quota", "The descendant %1 already has a quota, and quotas cannot "
                                                   "be nested. Remove that quota first.");
    return refusal(zk::jute::ErrorCode::BadArguments,
                   zk::Sentence::data(sentence.arg(fromUtf8(*other)).toStdString()));
}

void writeQuota(Session& session, const std::string& path, const QuotaLimits& limits, const Quota& known,
                QObject* receiver, Session::Done<void> done) {
    session.write([path, limits, known, back = guarded(receiver, std::move(done))](Client& client) {
        zk::subtrees::writeQuota(
            client, path, limits, known,
            [path, back](const zk::Result<std::string>& other) { back(writtenBeside(path, other)); });
    });
}

void removeQuota(Session& session, const std::string& path, const Quota& known, QObject* receiver,
                 Session::Done<void> done) {
    session.write([path, known, back = guarded(receiver, std::move(done))](Client& client) {
        zk::subtrees::removeQuota(client, path, known, back);
    });
}

void whoAmI(Session& session, QObject* receiver, Session::Done<std::vector<zk::jute::ClientInfo>> done) {
    session.use([back = guarded(receiver, std::move(done))](Client& client) { client.whoAmI(back); });
}

} // namespace viv
