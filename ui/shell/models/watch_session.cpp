#include "ui/shell/models/watch_session.h"

#include <algorithm>

namespace viv {

static zk::client::Options readOnlyOptionsOf(const Session& tab) {
    zk::client::Options options = tab.options();
    options.readOnly = true;
    return options;
}

// The session of a lab has no addresses until one of its servers is running.
WatchSession::WatchSession(Session& tab)
    : Session(tab.dialer(), readOnlyOptionsOf(tab),
              tab.options().connect.servers.empty() ? Begins::WhenLed : Begins::Now, &tab),
      tab_(tab) {
    connect(&tab, &Session::identified, this, &WatchSession::adoptIdentities);
    connect(&tab, &Session::renewed, this, [this] { delete this; });
}

bool WatchSession::isNeededFor(const zk::shell::Command& command) {
    const zk::shell::Verb verb = command.spec->verb;
    return verb == zk::shell::Verb::AddWatch || verb == zk::shell::Verb::RemoveWatches || command.has("w");
}

WatchSession& WatchSession::of(Session& tab) {
    auto* const existing = tab.findChild<WatchSession*>(QString(), Qt::FindDirectChildrenOnly);
    const bool isUsable = existing != nullptr &&
                          existing->status().state != zk::client::SessionState::AuthFailed &&
                          existing->options().connect.servers == tab.options().connect.servers;
    if (isUsable) return *existing;

    delete existing;
    return *new WatchSession(tab);
}

Session& WatchSession::tabOf(Session& session) {
    const auto* const watches = qobject_cast<WatchSession*>(&session);
    return watches != nullptr ? watches->tab_ : session;
}

void WatchSession::adoptIdentities() {
    for (const zk::client::Identity& identity : tab_.options().identities)
        if (std::ranges::count(options().identities, identity) == 0)
            authenticate(identity, this, [](const zk::Result<void>&) {});
}

} // namespace viv
