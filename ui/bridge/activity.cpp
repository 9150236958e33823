#include "ui/bridge/activity.h"

#include "ui/bridge/text.h"

#include <QDateTime>

#include <algorithm>

namespace viv {

// Adopts the identities that the user adds, and the new addresses and credentials of a lab. If the user
// retries a failed login, this session does too.
static void followConnection(Session& session, const Session& connection) {
    const zk::client::Options& wanted = connection.options();
    session.setCredentials(wanted.tls, wanted.sasl);
    if (session.status().state == zk::client::SessionState::AuthFailed) session.retry();
    if (wanted.connect.servers != session.options().connect.servers) session.goTo(wanted.connect.servers);
    for (const zk::client::Identity& identity : wanted.identities)
        if (std::ranges::count(session.options().identities, identity) == 0)
            session.authenticate(identity, &session, [](const zk::Result<void>&) {});
}

Session* openWatchSession(Session& connection, zk::ensemble::Dialer& dialer, zk::client::Options options) {
    options.readOnly = true;
    auto* const session = new Session(dialer, std::move(options), Session::Begins::Now, &connection);
    for (const auto changed : {&Session::renewed, &Session::identified})
        QObject::connect(&connection, changed, session,
                         [session, &connection] { followConnection(*session, connection); });
    return session;
}

ActivityFeed::ActivityFeed(Session& connection, zk::ensemble::Dialer& dialer, zk::client::Options options,
                           const std::string& root, QObject* parent)
    : QObject(parent), activity_(std::make_shared<zk::queries::Activity>(
                           root, [] { return zk::WallTime{QDateTime::currentMSecsSinceEpoch()}; })) {
    session_ = openWatchSession(connection, dialer, std::move(options));
    connect(session_, &Session::renewed, this, &ActivityFeed::start);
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

} // namespace viv
