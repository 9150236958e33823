#include "viv/shell/shell_session.h"

#include "lab/user_folder.h"
#include "shell/print.h"
#include "viv/common/terminal.h"
#include "viv/shell/terminal_progress.h"
#include "writes/resolving_client.h"

#include <fmt/format.h>

#include <atomic>
#include <condition_variable>
#include <csignal>
#include <cstdlib>
#include <iostream>
#include <mutex>

namespace zk::viv {

using Clock = std::chrono::steady_clock;
using client::SessionState;

namespace {

constexpr std::chrono::seconds kCompletionPatience{1};
// How long an abandoned cp or import may take to report what it has written.
constexpr std::chrono::seconds kReportTimeout{2};

std::atomic<bool>& interruptFlag() {
    static constinit std::atomic<bool> flag = false;
    return flag;
}

void onInterrupt(int number) {
    interruptFlag() = true;
    std::signal(number, SIG_DFL);
}

// Scripts use create, delete and conditional writes to find out which of several clients came first.
writes::Evidence evidenceFor(const shell::Command& command) {
    const shell::Verb verb = command.spec->verb;
    const bool competes =
        verb == shell::Verb::Create || verb == shell::Verb::Delete || command.number("v", -1) != -1;
    return competes ? writes::Evidence::Proof : writes::Evidence::MatchingState;
}

// Returns true for a command of many requests, which checks for Ctrl-C and reports what it has done.
bool stopsByItself(const shell::Command& command) {
    const shell::Verb verb = command.spec->verb;
    return shell::isSubtreeCommand(verb) || verb == shell::Verb::DeleteAll || command.has("R");
}

// Runs a command through `writer`, which checks a write whose response is lost.
void runResolvingWrite(const shell::Runner& runner, const std::shared_ptr<writes::ResolvingClient>& writer,
                       const shell::Command& command, const shell::Finish& finish) {
    client::Client& client = runner.client;
    const auto run = [=, &client] {
        // The check compares the znode with the session's last zxid. Without one, it could mistake an old
        // znode for the result of the write.
        if (client.status().lastZxid == Zxid()) return runner.run(command, finish);
        writer->attach(&client);
        shell::Runner{*writer, runner.json, runner.watched, runner.stopped, runner.environment}.run(
            command, [writer, finish](shell::Outcome outcome) { finish(std::move(outcome)); });
    };
    if (client.status().lastZxid != Zxid()) return run();
    client.exists("/", {}, [=, &client](const Result<std::optional<jute::Stat>>& stat) {
        if (runner.stopped()) return;
        if (stat || client.status().state != SessionState::AuthFailed) return run();
        finish(shell::requestFailed(stat.error(), command.arguments.front(), runner.json));
    });
}

} // namespace

InterruptingSignal::InterruptingSignal(int number) : number_(number), previous_(std::signal(number, onInterrupt)) {
    if (previous_ == SIG_IGN) std::signal(number, SIG_IGN);
}

InterruptingSignal::~InterruptingSignal() {
    std::signal(number_, previous_);
}

InterruptScope::~InterruptScope() {
    interrupt_.reset(); // Otherwise a late signal could set the flag again.
    interruptFlag() = false;
}

bool InterruptScope::requested() {
    return interruptFlag();
}

// The state of one command.
struct ShellSession::Running {
    // The mutex of Shared protects these four.
    std::optional<shell::Outcome> outcome;
    std::function<void()> work, then; // See shell::Environment::background.
    bool checksWrite = false;         // True once the response to a write has been lost.

    std::shared_ptr<writes::ResolvingClient> writer; // Null unless the command is a single write.
    std::atomic<bool> abandoned = false;
    client::RequestNumber first = 0; // The first request that was not cancelled. For the dialer's thread.

    void cancelRequests(client::Client& client) {
        for (; first <= client.lastRequest(); ++first)
            client.cancel(first);
    }
};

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
      readOnly_(options.readOnly), watched_(std::move(watched)), patience_(patience),
      explain_(std::move(explain)), identities_(options.identities) {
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

// A command can fail before the handshake has ended. The session would then remain until it expires.
ShellSession::~ShellSession() {
    constexpr std::chrono::milliseconds kHandshakeTimeout{500};
    if (status().lastError.empty()) awaitServer(kHandshakeTimeout);
}

client::Status ShellSession::status() const {
    const std::lock_guard lock(shared_->mutex);
    return shared_->status;
}

void ShellSession::awaitServer(std::chrono::milliseconds most) {
    std::unique_lock lock(shared_->mutex);
    shared_->changed.wait_for(lock, most,
                              [this] { return shared_->status.state != SessionState::Connecting; });
}

// Returns null unless the command can take long, and standard error is a terminal.
std::shared_ptr<TerminalProgress> ShellSession::progressOf(const shell::Command& command) {
    if (!stopsByItself(command) || !terminals().err) return nullptr;

    const auto first = std::make_shared<client::RequestNumber>();
    connection_->use([first](client::Client& client) { *first = client.lastRequest(); });

    const auto sent = std::make_shared<std::atomic<client::RequestNumber>>(0);
    return std::make_shared<TerminalProgress>(std::cerr, [this, first, sent, since = Clock::now()] {
        // While the session connects, ssh may be asking for a password.
        if (status().state != SessionState::Connected) return std::string();

        connection_->use([first, sent](client::Client& client) { *sent = client.lastRequest() - *first; });
        return fmt::format("Working for {} s. Requests sent: {}. Press Ctrl-C to stop.",
                           (Clock::now() - since) / std::chrono::seconds(1), sent->load());
    });
}

std::shared_ptr<ShellSession::Running> ShellSession::start(const shell::Command& command, bool json,
                                                           const std::weak_ptr<TerminalProgress>& progress) {
    auto running = std::make_shared<Running>();
    // The command's callbacks can be stored in `running`, so they must not own it.
    const auto update = [shared = shared_, weak = std::weak_ptr(running)](const auto& change) {
        const std::lock_guard lock(shared->mutex);
        if (const auto state = weak.lock()) change(*state);
        shared->changed.notify_all();
    };
    const scheduling::Stopped stopped = [weak = std::weak_ptr(running)] {
        const auto state = weak.lock();
        return !state || state->abandoned || InterruptScope::requested();
    };
    shell::Environment environment;
    environment.readOnly = readOnly_;
    environment.streams = true;
    environment.decode = decode_;
    environment.encode = encode_;
    environment.identities = identities_;
    if (confirm_)
        environment.confirm = [confirm = confirm_, progress](const std::string& question) {
            const auto shown = progress.lock();
            return shown ? shown->suspendFor([&] { return confirm(question); }) : confirm(question);
        };
    environment.showProgress = [progress](const std::string& line) {
        if (const auto shown = progress.lock()) shown->show(line);
    };
    environment.isZkCli = std::getenv("VIV_AS_ZKCLI") != nullptr;
    environment.folderRecords = lab::exportRecordsFolder();
    environment.now = [] {
        return WallTime{std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1)};
    };
    environment.background = [update](std::function<void()> work, std::function<void()> then) {
        update([&](Running& state) { state.work = std::move(work), state.then = std::move(then); });
    };
    if (shell::writesZnodes(command.spec->verb) && !command.has("R"))
        running->writer = std::make_shared<writes::ResolvingClient>(
            evidenceFor(command), [update](const auto& waiting, const auto&) {
                if (!waiting.empty()) update([](Running& state) { state.checksWrite = true; });
            });
    connection_->use([=, watched = watched_](client::Client& client) {
        running->first = client.lastRequest() + 1;
        const shell::Runner runner{client, json, watched, stopped, environment};
        const shell::Finish finish = [update](shell::Outcome result) {
            update([&](Running& state) { state.outcome = std::move(result); });
        };
        running->writer ? runResolvingWrite(runner, running->writer, command, finish)
                        : runner.run(command, finish);
    });
    return running;
}

void ShellSession::advance(Running& running, std::unique_lock<std::mutex>& lock) {
    if (!running.work) return void(shared_->changed.wait_for(lock, std::min(kInterruptPoll, patience_)));
    const auto work = std::exchange(running.work, {});
    auto then = std::exchange(running.then, {});
    lock.unlock();
    work();
    connection_->use([next = std::move(then)](client::Client&) { next(); });
    lock.lock();
}

shell::Outcome ShellSession::abandon(const std::shared_ptr<Running>& running, bool writes, bool json) {
    running->abandoned = true;
    const Clock::time_point deadline = Clock::now() + kReportTimeout;
    std::optional<shell::Outcome> report;
    do {
        // Otherwise it would be carried out once there is a server, when nobody expects it any more.
        connection_->use([running](client::Client& client) { running->cancelRequests(client); });
        if (!writes) break;
        std::unique_lock lock(shared_->mutex);
        if (!running->outcome) advance(*running, lock);
        report = running->outcome;
    } while (!report && Clock::now() < deadline);
    if (report && !report->reportsWrites) report.reset();
    if (InterruptScope::requested()) {
        shell::Outcome outcome = report.value_or(shell::interrupted(json));
        if (running->writer) outcome.err += "The write may already have been applied.\n";
        return outcome;
    }

    Sentence why = status().lastError;
    if (why.empty())
        why = Core::tr("the server did not respond. Check that this is ZooKeeper's client port, and "
                       "whether it requires TLS.");
    if (explain_) why = explain_(connect_, why);
    if (!report) return shell::notConnected(connect_, why, json);
    return {kStatusNoConnection, report->out,
            report->err + shell::notConnected(connect_, why, false).err};
}

shell::Outcome ShellSession::run(const shell::Command& command, bool interactive) {
    const shell::Verb verb = command.spec->verb;
    const bool json = json_ || command.has("json");
    std::optional<InterruptScope> interrupts;
    const bool appliesPlan = verb == shell::Verb::Cp || verb == shell::Verb::Import || verb == shell::Verb::Replace || (verb == shell::Verb::SetAcl && command.has("R"));
    if (interactive || appliesPlan || shell::isSubtreeCommand(verb)) interrupts.emplace();

    std::optional<InterruptingSignal> termination, hangUp;
    if (!interactive && appliesPlan) {
        termination.emplace(SIGTERM);
#ifdef SIGHUP
        hangUp.emplace(SIGHUP);
#endif
    }

    const auto progress = progressOf(command);
    const auto running = start(command, json, progress);
    std::unique_lock lock(shared_->mutex);
    while (!running->outcome) {
        // One frozen server can use up the whole timeout, so each of the others must get its turn too.
        const std::size_t servers = connect_.servers.size();
        const std::size_t turns = shared_->status.failedAttempts < servers ? servers : 1;
        const bool overdue =
            InterruptScope::requested() || Clock::now() >= shared_->alone + patience_ * turns;
        const bool hasNoServer = shared_->status.state == SessionState::Connecting && overdue;
        const bool givesUp = hasNoServer || (InterruptScope::requested() && !stopsByItself(command));
        const bool sessionEnded = shared_->status.state == SessionState::Expired ||
                                  shared_->status.state == SessionState::AuthFailed;
        if (running->checksWrite && (givesUp || sessionEnded)) {
            // The write may have been applied, so the command must not report that it could not connect.
            lock.unlock();
            connection_->use([running](client::Client& client) {
                running->writer->giveUp();
                running->cancelRequests(client);
            });
            lock.lock();
            if (running->outcome) break;
        } else if (givesUp && !running->work) {
            lock.unlock();
            return abandon(running, appliesPlan || (verb == shell::Verb::DeleteAll && InterruptScope::requested()), json);
        }
        advance(*running, lock);
    }
    shell::Outcome done = std::move(*running->outcome);
    lock.unlock();
    if (verb == shell::Verb::AddAuth && done.status == kStatusOk)
        identities_.push_back({command.arguments[0], command.arguments[1]});

    // Even if the command has finished, a script must not continue.
    if (InterruptScope::requested()) done.status = kStatusInterrupted;

    const bool mayNeedChroot = !connect_.chroot.empty() && !done.reportsWrites && verb != shell::Verb::Import;
    if (done.status != kStatusFailed || !mayNeedChroot || !lacksItsChroot()) return done;
    return shell::noChroot(connect_, json);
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
