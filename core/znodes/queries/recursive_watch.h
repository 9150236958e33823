// RecursiveWatch keeps one recursive persistent watch on a subtree, which requires ZooKeeper 3.6, and reports
// when notifications may be missing. Activity and tracking::Tracker receive their changes through it.
//
// Give it a session without other watches on its root. Apache ZooKeeper 3.6 to 3.8 keep one watch mode per
// connection and path, so this watch and any other on the same path would replace each other.
//
// Use it on the client's thread only.
#pragma once

#include "client/client.h"

namespace zk::queries {

class RecursiveWatch {
  public:
    static constexpr int kAttempts = 3;

    struct Listener {
        // Called when a znode has been created, changed or deleted.
        std::function<void(const client::WatchEvent& event)> notified;
        // Called when the watch is active, at first and after each interruption. The server does not report
        // the changes that were missed.
        std::function<void()> resumed;
        // Called when the connection of an active watch is lost.
        std::function<void()> interrupted;
        // Called if the watch cannot be set. No other call follows.
        std::function<void(Sentence problem)> failed;
    };

    // `root` must be a valid path.
    explicit RecursiveWatch(std::string root) : root_(std::move(root)) {}

    // Sets the watch, and forgets any earlier client. `owner` owns this object. Nothing is reported after it
    // has been destroyed.
    void start(client::Client& client, std::weak_ptr<const void> owner, Listener listener);
    // Removes the watch, and stops reporting.
    void stop(client::Client& client);

  private:
    enum class Stage { Adding, Active, Interrupted, Ended };

    template <class Function>
    auto whileCurrent(Function function);
    void add(client::Client& client);
    void connectionChanged(const client::Status& status);
    void resume();
    void fail(Sentence problem);

    const std::string root_;
    std::weak_ptr<const void> owner_;
    Listener listener_;
    Stage stage_ = Stage::Ended;
    int generation_ = 0, failedAttempts_ = 0;
    client::Subscription subscription_;
};

} // namespace zk::queries
