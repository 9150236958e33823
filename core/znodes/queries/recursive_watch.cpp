#include "queries/recursive_watch.h"

namespace zk::queries {

// Wraps a callback so that it is ignored once the watch has ended or has another client.
template <class Function>
auto RecursiveWatch::whileCurrent(Function function) {
    return [this, weak = owner_, generation = generation_, function](const auto& argument) {
        const auto owner = weak.lock();
        if (owner && generation_ == generation && stage_ != Stage::Ended) function(argument);
    };
}

void RecursiveWatch::start(client::Client& client, std::weak_ptr<const void> owner, Listener listener) {
    owner_ = std::move(owner);
    listener_ = std::move(listener);
    ++generation_;
    stage_ = Stage::Adding;

    subscription_ =
        client.subscribe(whileCurrent([this](const client::Status& status) { connectionChanged(status); }));
    add(client);
}

void RecursiveWatch::stop(client::Client& client) {
    if (std::exchange(stage_, Stage::Ended) != Stage::Ended)
        client.removeWatches(root_, jute::WatcherType::Any, true, [](const Result<void>&) {});
}

void RecursiveWatch::add(client::Client& client) {
    const auto done = [this, &client](const Result<void>& result) {
        if (result) {
            failedAttempts_ = 0;
            return resume();
        }

        const jute::ErrorCode code = client::toErrorCode(result.error());
        const bool isLost = code == jute::ErrorCode::ConnectionLoss;
        if (code == jute::ErrorCode::Unimplemented)
            fail(Core::tr("This server does not support recursive watches. Following changes requires "
                          "ZooKeeper 3.6 or later, and does not work with ClickHouse Keeper."));
        else if ((!isLost && code != jute::ErrorCode::SessionExpired) || ++failedAttempts_ >= kAttempts)
            fail(Core::tr("Cannot watch %1: %2", root_, result.error()));
        else if (isLost) // After an expiry, the owner calls start() with a new session.
            add(client);
    };
    const auto notified = [this](const client::WatchEvent& event) {
        using enum jute::EventType;
        if (event.type == Created || event.type == DataChanged || event.type == Deleted)
            listener_.notified(event);
    };

    client.addWatch(root_, jute::AddWatchMode::PersistentRecursive, whileCurrent(notified),
                    whileCurrent(done));
}

void RecursiveWatch::connectionChanged(const client::Status& status) {
    const bool isConnected = status.state == client::SessionState::Connected;
    if (status.state == client::SessionState::AuthFailed) {
        fail(Core::tr("Cannot watch %1: %2", root_, client::name(status.state)));
    } else if (!isConnected && stage_ == Stage::Active) {
        stage_ = Stage::Interrupted;
        listener_.interrupted();
    } else if (isConnected && stage_ == Stage::Interrupted) {
        resume(); // The client restores the watch.
    }
}

void RecursiveWatch::resume() {
    stage_ = Stage::Active;
    listener_.resumed();
}

void RecursiveWatch::fail(Sentence problem) {
    stage_ = Stage::Ended;
    listener_.failed(std::move(problem));
}

} // namespace zk::queries
