#include "ui/bridge/activity.h"

#include "ui/bridge/text.h"

#include <QDateTime>

#include <algorithm>

namespace viv {

ActivityFeed::ActivityFeed(Session& connection, zk::ensemble::Dialer& dialer, zk::client::Options options,
                           const std::string& root, QObject* parent)
    : QObject(parent), activity_(std::make_shared<zk::queries::Activity>(
                           root, [] { return zk::WallTime{QDateTime::currentMSecsSinceEpoch()}; })) {
    options.readOnly = true;
    session_ = new Session(dialer, std::move(options), Session::Begins::Now, &connection);
    connect(session_, &Session::renewed, this, &ActivityFeed::start);
    for (const auto changed : {&Session::renewed, &Session::identified})
        connect(&connection, changed, this, [this, &connection] { followConnection(connection); });
    connect(&timer_, &QTimer::timeout, this, &ActivityFeed::poll);
    timer_.start(200);
    start();
}

ActivityFeed::~ActivityFeed() {
    delete session_;
}

QString ActivityFeed::connectionError() const {
    return session_ && !session_->connected() ? fromCore(session_->status().lastError) : QString();
}

void ActivityFeed::resetCounts() {
    if (session_) session_->use([activity = activity_](zk::client::Client&) { activity->resetCounts(); });
}

void ActivityFeed::start() {
    session_->use([activity = activity_](zk::client::Client& client) { activity->start(client); });
}

void ActivityFeed::poll() {
    if (!session_) return;
    const auto back =
        guarded(this, [this](const zk::queries::Activity::Update& update) { Q_EMIT updated(update); });
    session_->use(
        [activity = activity_, back](zk::client::Client& client) { back(activity->collectUpdate(client)); });
}

// Adopts the identities that the user adds, and the new addresses and credentials of a lab. If the user
// retries a failed login, the feed does too.
void ActivityFeed::followConnection(const Session& connection) {
    const zk::client::Options& wanted = connection.options();
    session_->setCredentials(wanted.tls, wanted.sasl);
    if (session_->status().state == zk::client::SessionState::AuthFailed) session_->retry();
    if (wanted.connect.servers != session_->options().connect.servers) session_->goTo(wanted.connect.servers);
    for (const zk::client::Identity& identity : wanted.identities)
        if (std::ranges::count(session_->options().identities, identity) == 0)
            session_->authenticate(identity, this, [](const zk::Result<void>&) {});
}

} // namespace viv
