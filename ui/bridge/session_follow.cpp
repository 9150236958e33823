// Following znodes: persistent watches, or one-shot watches that are left anew ten times a second at most.
// What fires is gathered on the dialer's thread as a set of paths, so a storm of events is one call on the
// GUI thread.
#include "ui/bridge/session.h"

#include <algorithm>
#include <map>
#include <mutex>

namespace viv {

using zk::client::Client;
using zk::jute::EventType;

struct Session::Follower : std::enable_shared_from_this<Follower> {
    std::mutex mutex;
    std::set<std::string> changed; // since it was last told; no more than are followed
    bool posted = false;
    std::set<std::string> spent; // their one-shot watches have fired
    std::function<void()> post;  // wakes the GUI thread

    bool oneShot = false; // the server has no persistent watches; the dialer's thread's

    void fired(const std::string& path, bool wasOneShot) {
        {
            const std::lock_guard lock(mutex);
            changed.insert(path);
            if (wasOneShot) spent.insert(path);
            if (posted) return;
            posted = true;
        }
        post();
    }
    zk::client::Watcher watcher(const std::string& path, bool once) {
        return [self = shared_from_this(), path, once](const zk::client::WatchEvent& event) {
            if (event.type >= EventType::Created && event.type <= EventType::ChildrenChanged)
                self->fired(path, once);
        };
    }
    void leave(Client& client, const std::string& path) {
        if (oneShot) return leaveOnce(client, path);
        client.addWatch(path, zk::jute::AddWatchMode::Persistent, watcher(path, false),
                        [self = shared_from_this(), path, &client](const zk::Result<void>& result) {
                            if (result) return;
                            const auto code = zk::client::toErrorCode(result.error());
                            self->oneShot = self->oneShot || code == zk::jute::ErrorCode::Unimplemented;
                            // Who does not know it ends the connection, with the others that are under way.
                            if (self->oneShot || code == zk::jute::ErrorCode::ConnectionLoss)
                                self->leave(client, path);
                        });
    }
    void leaveOnce(Client& client, const std::string& path) {
        client.exists(path, watcher(path, true), [](const auto&) {});
        client.getChildren(path, watcher(path, true), [](const auto&) {});
    }
};

void Session::makeFollower() {
    follower_ = std::make_shared<Follower>();
    follower_->post = guarded(this, [this, mine = generation_] {
        if (mine == generation_ && !tell_.isActive()) tell_.start();
    });
}

std::size_t Session::following() const {
    return followed_.size();
}

void Session::follow(std::vector<std::string> paths) {
    if (paths.size() > kFollowed) paths.resize(kFollowed);
    const std::set<std::string> wanted(paths.begin(), paths.end());
    for (const std::string& path : std::exchange(lingering_, {}))
        wanted.contains(path) ? void(followed_.insert(path)) : unfollow(path);
    for (const std::string& path : std::set<std::string>(followed_))
        if (!wanted.contains(path)) {
            followed_.erase(path);
            unfollow(path);
        }
    for (const std::string& path : paths)
        if (followed_.insert(path).second)
            use([follower = follower_, path](Client& client) { follower->leave(client, path); });
}

// The server takes away all that we have at a path or nothing, so a znode that somebody else here watches
// waits.
void Session::unfollow(const std::string& path) {
    if (watchedData_.contains(path) || watchedChildren_.contains(path)) {
        lingering_.insert(path);
        return;
    }
    use([path](Client& client) {
        client.removeWatches(path, zk::jute::WatcherType::Any, true, [](const auto&) {});
    });
}

void Session::tellFollowed() {
    std::set<std::string> changed, spent;
    {
        const std::lock_guard lock(follower_->mutex);
        changed.swap(follower_->changed);
        spent.swap(follower_->spent);
        follower_->posted = false;
    }
    for (const std::string& path : spent)
        if (followed_.contains(path))
            use([follower = follower_, path](Client& client) { follower->leaveOnce(client, path); });
    std::vector<std::string> all;
    std::copy_if(changed.begin(), changed.end(), std::back_inserter(all),
                 [this](const std::string& path) { return followed_.contains(path); });
    if (!all.empty()) Q_EMIT told(all);
}

} // namespace viv
