#include "shell_session.h"

#include "shell/print.h"

#include <condition_variable>
#include <mutex>

namespace zk::viv {

using Clock = std::chrono::steady_clock;
using client::SessionState;

namespace {
constexpr std::chrono::seconds kCompletionPatience{1};
} // namespace

struct ShellSession::Shared {
    std::mutex mutex;
    std::condition_variable changed;
    client::Status status;
    bool met = false;                       // there has been a server
    Clock::time_point alone = Clock::now(); // since when there has been no server, while there is none
};

ShellSession::ShellSession(ensemble::Dialer& dialer, client::Options options, bool json,
                           client::Watcher watched, std::chrono::milliseconds patience, Explain explain,
                           const Linked& linked)
    : shared_(std::make_shared<Shared>()), connect_(options.connect), json_(json),
      watched_(std::move(watched)), patience_(patience), explain_(std::move(explain)) {
    connection_ = dialer.dial(std::move(options), [shared = shared_, linked](const client::Status& status) {
        std::unique_lock lock(shared->mutex);
        const SessionState before = shared->status.state;
        if (before == SessionState::Connected && status.state != before) shared->alone = Clock::now();
        shared->status = status;
        const bool tells = shared->met && status.state != before;
        shared->met = shared->met || status.state == SessionState::Connected;
        shared->changed.notify_all();
        lock.unlock();
        if (linked && tells) linked(shell::zkCliName(status.state));
    });
}

ShellSession::~ShellSession() = default;

client::Status ShellSession::status() const {
    const std::lock_guard lock(shared_->mutex);
    return shared_->status;
}

void ShellSession::awaitServer(std::chrono::milliseconds most) {
    std::unique_lock lock(shared_->mutex);
    shared_->changed.wait_for(lock, most,
                              [this] { return shared_->status.state != SessionState::Connecting; });
}

shell::Outcome ShellSession::run(const shell::Command& command) {
    const auto outcome = std::make_shared<std::optional<shell::Outcome>>();
    const auto first = std::make_shared<client::RequestNumber>(0); // of the command; the dialer's thread's
    connection_->use([shared = shared_, outcome, first, command, json = json_,
                      watched = watched_](client::Client& client) {
        *first = client.lastRequest() + 1;
        const shell::Runner runner{client, json, watched};
        runner.run(command, [shared, outcome](shell::Outcome result) {
            const std::lock_guard lock(shared->mutex);
            *outcome = std::move(result);
            shared->changed.notify_all();
        });
    });
    std::unique_lock lock(shared_->mutex);
    for (;;) {
        if (*outcome) break;
        if (shared_->status.state != SessionState::Connecting) {
            shared_->changed.wait(lock);
        } else if (shared_->changed.wait_until(lock, shared_->alone + patience_) == std::cv_status::timeout &&
                   !*outcome && shared_->status.state == SessionState::Connecting) {
            // Otherwise it would be carried out once there is a server, when nobody expects it any more.
            connection_->use([first](client::Client& client) {
                for (client::RequestNumber each = *first; each <= client.lastRequest(); ++each)
                    client.cancel(each);
            });
            Sentence why = shared_->status.lastError;
            lock.unlock();
            if (why.empty())
                why = Core::tr("the server did not respond. Check that this is ZooKeeper's client port, and "
                               "whether it requires TLS.");
            if (Sentence cause = explain_ ? explain_(connect_) : Sentence(); cause) why = std::move(cause);
            return shell::notConnected(connect_, why, json_);
        }
    }
    shell::Outcome done = std::move(**outcome);
    lock.unlock();
    if (done.status != shell::kStatusFailed || connect_.chroot.empty() || !lacksItsChroot()) return done;
    return shell::noChroot(connect_, json_);
}

bool ShellSession::lacksItsChroot() {
    const auto missing = std::make_shared<std::optional<bool>>();
    connection_->use([shared = shared_, missing](client::Client& client) {
        client.exists("/", {}, [shared, missing](const Result<std::optional<jute::Stat>>& stat) {
            const std::lock_guard lock(shared->mutex);
            *missing = stat && !*stat;
            shared->changed.notify_all();
        });
    });
    std::unique_lock lock(shared_->mutex);
    shared_->changed.wait_for(lock, kCompletionPatience, [&] { return missing->has_value(); });
    return missing->value_or(false);
}

std::vector<std::string> ShellSession::children(const std::string& path) {
    const auto names = std::make_shared<std::optional<std::vector<std::string>>>();
    connection_->use([shared = shared_, names, path](client::Client& client) {
        client.getChildren(path, {}, [shared, names](Result<client::Children> children) {
            const std::lock_guard lock(shared->mutex);
            *names = children ? std::move(children->names) : std::vector<std::string>();
            shared->changed.notify_all();
        });
    });
    std::unique_lock lock(shared_->mutex);
    shared_->changed.wait_for(lock, kCompletionPatience, [&] { return names->has_value(); });
    return names->value_or(std::vector<std::string>());
}

} // namespace zk::viv
