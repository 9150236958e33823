// A Tunnel runs one ssh at a time and starts it anew when it is asked for a way and has none.
//
// That ssh has connected is told by its LocalCommand, which it runs once its forwards listen; that it has
// ended, by the end of both its outputs.
#include "launch/tunnel.h"

#include "base/address.h"
#include "base/path.h"
#include "lab/pass.h"
#include "launch/askpass.h"
#include "launch/program.h"
#include "launch/shared_route.h"
#include "launch/ssh_words.h"
#include "net/clock.h"
#include "storage/disk.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include <algorithm>
#include <deque>
#include <filesystem>
#include <functional>

namespace zk::launch {

namespace {

namespace asio = boost::asio;

constexpr std::string_view kOpen = "vivarium-tunnel-open";
constexpr int kPortAttempts = 3; // another program may take a port before ssh does

// Ports of loopback that are free now, all different.
std::vector<std::uint16_t> freePorts(asio::io_context& context, std::size_t count) {
    std::deque<asio::ip::tcp::acceptor> held;
    std::vector<std::uint16_t> ports;
    for (std::size_t each = 0; each < count; ++each) {
        held.emplace_back(context, asio::ip::tcp::endpoint(asio::ip::address_v4::loopback(), 0), false);
        ports.push_back(held.back().local_endpoint().port());
    }
    return ports;
}

// The systems' limits for a socket's path begin at 104 bytes.
std::string placeForSockets() {
    constexpr std::size_t kLongest = 54; // ssh appends 17 characters to the path of its control socket.
    std::error_code error;
    const std::string usual = std::filesystem::temp_directory_path(error).generic_string();
    return error || usual.size() > kLongest || usual.find('%') != std::string::npos ? "/tmp" : usual;
}

// Runs "ssh -V", which takes a few milliseconds and reads no configuration.
int askVersion(const std::string& program) {
    const auto output = runProgram(program, {"-V"}, std::chrono::seconds(2));
    return output ? sshVersionOf(output->err) : 0;
}

// The settings of the user's SSH configuration that the tunnel's own options depend on.
struct HostSettings {
    bool mayUseProxy = true; // This is also true if the configuration could not be read.
    bool hasConnectTimeout = false;
    bool refusesUnknownKeys = true; // StrictHostKeyChecking is yes, or the configuration could not be read.
};

// Runs "ssh -G", which prints the configuration of the host without logging in.
HostSettings readHostSettings(const Ssh& ssh, const TunnelOptions& options) {
    std::vector<std::string> arguments = ssh.arguments;
    if (options.port != 0) arguments.insert(arguments.end(), {"-p", std::to_string(options.port)});
    if (!options.user.empty()) arguments.insert(arguments.end(), {"-l", options.user});
    arguments.insert(arguments.end(), {"-G", "--", options.host});

    const auto output = runProgram(ssh.program, arguments, std::chrono::seconds(2));
    if (!output || output->status != 0) return {};

    const auto hasLine = [&](const std::string& start) {
        return output->out.find("\n" + start) != std::string::npos;
    };
    return {hasLine("proxyjump ") || hasLine("proxycommand "), !hasLine("connecttimeout none"),
            hasLine("stricthostkeychecking true") || hasLine("stricthostkeychecking yes")};
}

class Tunnel : public SshTunnel {
  public:
    // `troubled` is null unless the tunnel is shared.
    Tunnel(net::Loop& loop, Ssh ssh, TunnelOptions options, ensemble::TunnelEvents events,
           std::function<void(const Sentence&)> troubled)
        : loop_(loop), ssh_(std::move(ssh)), options_(std::move(options)), events_(std::move(events)),
          troubled_(std::move(troubled)), proxyTimer_(loop) {}
    ~Tunnel() override {
        *alive_ = false;
        run_.reset();
        replaced_.clear();
        std::error_code ignored;
        if (!directory_.empty()) std::filesystem::remove_all(pathOf(directory_), ignored);
    }

    void find(const client::Address& server, Found found) override {
        const auto at = std::find(servers_.begin(), servers_.end(), server);
        if (at == servers_.end())
            return found(
                net::noAccess(Core::tr("the tunnel forwards at most %1 servers, and %2 is not one of them",
                                       kForwardsMax, client::toString(server))));
        if (!final_.empty()) return found(net::noAccess(final_));
        const auto index = std::size_t(at - servers_.begin());
        if (open_) return found(ends_[index]);
        const bool isPausing = !run_ && lastFailure_ && net::now() < startedAt_ + pause_;
        if (isPausing) return found(net::noAccess(lastFailure_));

        if (!isShared() && waiting_.size() >= kWaitingMax)
            waiting_.pop_front(); // its session has given it up long ago
        waiting_.emplace_back(index, std::move(found));
        if (run_) return;

        beginPause();
        start(kPortAttempts);
    }

    Sentence trouble(const client::Address&) override { return std::exchange(trouble_, {}); }

    void forward(const std::vector<client::Address>& servers) override {
        for (const client::Address& server : servers)
            if (servers_.size() < kForwardsMax && std::ranges::count(servers_, server) == 0)
                servers_.push_back(server);
        if (open_) addForwards();
    }

    void retry() override {
        final_ = {};
        failedLogins_ = 0;
        pause_ = {};
    }

  private:
    // Begins the pause between the ssh that starts now and the next one. See Ssh::firstPause.
    void beginPause() {
        const Duration longest = 5 * ssh_.firstPause;
        const bool wasStable = net::now() > startedAt_ + 3 * longest;
        pause_ = wasStable ? ssh_.firstPause : std::clamp(2 * pause_, ssh_.firstPause, longest);
        startedAt_ = net::now();
        lastFailure_ = {};
    }

    bool isShared() const { return troubled_ != nullptr; }
    bool hasControlSocket() const { return isShared() && net::kLocalSockets; }
    std::string controlSocket() const { return directory_ + "/c"; }

    void setTrouble(const Sentence& trouble) {
        trouble_ = trouble;
        if (troubled_) troubled_(trouble);
    }

    // Returns the argument of ssh's -L option for a server.
    std::string forwardOf(std::size_t index) const {
        const client::Address& end = ends_[index];
        return (net::isLocalSocket(end.host) ? end.host : client::toString(end)) + ":" +
               hostAndPort(servers_[index].host, servers_[index].port);
    }

    // Makes the running ssh forward the servers that were added after its start. If that is not possible,
    // the next find() starts another ssh, and this one continues to carry its connections.
    void addForwards() {
        if (ends_.size() == servers_.size()) return;
        if (hasControlSocket()) {
            std::vector<std::string> request{"-F", "/dev/null", "-S", controlSocket(), "-O", "forward"};
            while (ends_.size() < servers_.size()) {
                ends_.push_back({directory_ + "/" + std::to_string(ends_.size()), 0});
                request.insert(request.end(), {"-L", forwardOf(ends_.size() - 1)});
            }
            request.insert(request.end(), {"--", options_.host});
            const auto output = runProgram(ssh_.program, request, std::chrono::seconds(5));
            if (output && output->status == 0) return;
        }

        replaced_.push_back(std::exchange(run_, nullptr));
        endRun();
    }

    // Where our end is a port, every user of this machine has the way to the servers: so it is a socket in a
    // directory of this user's alone, where the system has such.
    Result<void> makeEnds() {
        ends_.clear();
        if (!net::kLocalSockets) {
            for (const std::uint16_t port : freePorts(loop_.context(), servers_.size()))
                ends_.push_back({"127.0.0.1", port});
            return {};
        }
        if (directory_.empty()) {
            std::string wanted = placeForSockets() + "/vivarium-tunnel-" + lab::newToken().substr(0, 12);
            if (auto made = storage::privateDisk()->makeDirectories(wanted); !made) return made;
            directory_ = std::move(wanted);
        }
        for (std::size_t each = 0; each < servers_.size(); ++each)
            ends_.push_back({directory_ + "/" + std::to_string(each), 0});
        return {};
    }

    std::vector<std::string> arguments(const HostSettings& settings) const {
        std::vector<std::string> all = ssh_.arguments;
        const auto option = [&all](std::string text) {
            all.push_back("-o");
            all.push_back(std::move(text));
        };
        const bool asks = desk_ != nullptr;
        all.insert(all.end(), {"-N", "-T", "-a", "-x"});
        option(asks && !settings.refusesUnknownKeys ? "StrictHostKeyChecking=ask"
                                                    : "StrictHostKeyChecking=yes");
        option("LogLevel=INFO"); // A lower level would hide the cause of a failure.
        option(asks ? "BatchMode=no" : "BatchMode=yes");
        option("NumberOfPasswordPrompts=" + std::to_string(ensemble::kSshAttempts));
        // It counts the forwards of the user's own configuration too. Only a port can be taken by others.
        if (!net::kLocalSockets) option("ExitOnForwardFailure=yes");
        option("StreamLocalBindUnlink=yes"); // an ssh that was killed leaves its sockets behind
        // ssh counts the whole login to a jump host, including its prompts, as time spent connecting.
        if (settings.mayUseProxy)
            option("ConnectTimeout=0");
        else if (!settings.hasConnectTimeout)
            option("ConnectTimeout=10");
        option("ServerAliveInterval=10");
        option("ServerAliveCountMax=3");
        option("UpdateHostKeys=no");
        option(hasControlSocket() ? "ControlMaster=yes" : "ControlMaster=no");
        option("ControlPersist=no");
        all.insert(all.end(), {"-S", hasControlSocket() ? controlSocket() : "none"});
        // Older versions reject this option. IgnoreUnknown is no way out, because it would replace the user's
        // own.
        if (version_ >= 807) option("ForkAfterAuthentication=no");
        option("ClearAllForwardings=no");
        option("PermitLocalCommand=yes");
        option("LocalCommand=echo " + std::string(kOpen));
        if (!options_.knownHosts.empty()) option("UserKnownHostsFile=\"" + options_.knownHosts + "\"");
        if (!options_.keyFile.empty()) {
            all.insert(all.end(), {"-i", options_.keyFile});
            option("IdentitiesOnly=yes");
        }
        if (options_.port != 0) all.insert(all.end(), {"-p", std::to_string(options_.port)});
        if (!options_.user.empty()) all.insert(all.end(), {"-l", options_.user});
        for (std::size_t each = 0; each < servers_.size(); ++each)
            all.insert(all.end(), {"-L", forwardOf(each)});
        all.insert(all.end(), {"--", options_.host});
        return all;
    }

    // Each ssh has its own desk, so that its prompts end with it.
    void openDesk() {
        if (ssh_.self.empty() || !events_.ask) return;
        const auto left = [this](std::uint64_t id) {
            if (id == shownPrompt_) withdrawPrompt();
        };
        auto desk = AskpassDesk::open(loop_, {std::bind_front(&Tunnel::asked, this), left});
        if (desk) desk_ = std::move(*desk);
    }

    void withdrawPrompt() {
        if (std::exchange(shownPrompt_, 0) != 0 && events_.withdrawn) events_.withdrawn();
    }

    void asked(const AskpassDesk::Prompt& prompt, AskpassDesk::Answer answer) {
        proxyTimer_.cancel();
        withdrawPrompt(); // ssh shows one prompt at a time.
        shownPrompt_ = prompt.id;
        if (prompt.isNotice) {
            if (events_.notified) events_.notified(prompt.text);
            return;
        }

        TunnelQuestion question = questionOf(prompt.text, destination(options_), version_);
        if (prompt.isConfirmation && question.kind == TunnelQuestion::Kind::Secret)
            question.kind = TunnelQuestion::Kind::Confirmation;

        const auto reply = [this, run = runs_, id = prompt.id,
                            isSecret = question.kind == TunnelQuestion::Kind::Secret,
                            answer = std::move(answer)](const std::optional<std::string>& text) {
            const bool isObsolete = run != runs_ || id != shownPrompt_;
            if (isObsolete) return answer(std::nullopt);

            if (open_) withdrawPrompt(); // No login follows that would report the end of the prompt.
            shownPrompt_ = 0;
            if (!text && !open_) {
                refused_ = true;
                // ssh would submit an empty password instead, and then ask again.
                if (isSecret) return cancel();
            }
            answer(text);
        };
        events_.ask(question, ++prompts_[prompt.text],
                    [&loop = loop_, alive = std::weak_ptr(alive_), reply](std::optional<std::string> text) {
                        if (alive.expired()) return;
                        loop.post([alive, reply, text = std::move(text)] {
                            if (const auto held = alive.lock(); held && *held) reply(text);
                        });
                    });
    }

    // Ends the current ssh with its prompts, so that the next find() starts another one.
    void endRun() {
        proxyTimer_.cancel();
        run_.reset();
        desk_.reset();
        ++runs_;
        open_ = false;
        withdrawPrompt();
    }

    void cancel() {
        endRun();
        final_ = Core::tr("the SSH login to %1 was cancelled", destination(options_));
        fail(final_);
    }

    void proxyTimedOut() {
        endRun();
        fail(endingOf("Connection timed out", options_).sentence);
    }

    // Returns a callback that ignores an ssh that has been replaced.
    template <class Value>
    std::function<void(Value)> ofThisRun(void (Tunnel::*handler)(Value)) {
        return [this, run = runs_, handler](Value value) {
            if (run == runs_) (this->*handler)(value);
        };
    }

    void start(int attempts) {
        attempts_ = attempts;
        refused_ = false;
        prompts_.clear();
        ++runs_;
        openDesk();
        if (const auto made = makeEnds(); !made) return fail(made.error().sentence());
        if (version_ == 0) version_ = askVersion(ssh_.program);
        auto variables = desk_ ? desk_->environment(ssh_.self) : std::map<std::string, std::string>();
        variables["LC_ALL"] = "C";
        out_ = err_ = partialLine_ = {};
        std::error_code ignored; // An ssh that was killed leaves its control socket behind.
        if (hasControlSocket()) std::filesystem::remove(pathOf(controlSocket()), ignored);
        const HostSettings settings = readHostSettings(ssh_, options_);
        auto run = Program::start(
            loop_, ssh_.program, arguments(settings),
            {ofThisRun(&Tunnel::readOut), ofThisRun(&Tunnel::readErr), ofThisRun(&Tunnel::ended)}, variables);
        if (run && settings.mayUseProxy)
            proxyTimer_.at(net::now() + ssh_.proxyTimeout, [this] { proxyTimedOut(); });
        if (run)
            run_ = std::move(*run);
        else if (run.error().code == boost::system::errc::no_such_file_or_directory &&
                 ssh_.program.find('/') == std::string::npos)
            fail(Core::tr(
                "the ssh program was not found: install the OpenSSH client, or connect without a tunnel"));
        else
            fail(
                Core::tr("cannot start ssh (%1): %2. Install the OpenSSH client, or connect without a tunnel",
                         ssh_.program, run.error()));
    }

    void readOut(std::string_view bytes) {
        appendTail(out_, bytes);
        if (!open_ && out_.find(kOpen) != std::string::npos) opened();
    }

    void readErr(std::string_view bytes) {
        appendTail(err_, bytes);
        appendTail(partialLine_, bytes);
        for (auto at = partialLine_.find('\n'); at != std::string::npos; at = partialLine_.find('\n')) {
            if (Sentence why = refusedForward(partialLine_.substr(0, at), options_)) setTrouble(why);
            partialLine_.erase(0, at + 1);
        }
    }

    void opened() {
        proxyTimer_.cancel();
        open_ = true;
        refused_ = false; // The login did not depend on a confirmation that was declined.
        failedLogins_ = 0;
        err_.clear(); // A password that was rejected earlier is not the reason why this ssh will end.
        setTrouble({});
        if (events_.opened) events_.opened();
        addForwards();
        if (!open_) return start(kPortAttempts);

        auto waiting = std::exchange(waiting_, {});
        const auto ends = ends_;
        for (auto& [index, found] : waiting)
            found(ends[index]); // one of them may destroy this
    }

    void ended(int) {
        const bool wasOpen = open_;
        endRun();
        const Ending ending = endingOf(err_, options_);
        if (ending.kind == Ending::Kind::Port && !wasOpen && attempts_ > 1) return start(attempts_ - 1);

        // A host may ban an address after repeated failures, and ssh does not always name their cause.
        if (!wasOpen && !failedBeforeLogin(err_)) ++failedLogins_;
        if (refused_ || ending.isFinal())
            final_ = ending.sentence;
        else if (failedLogins_ >= kFailedLoginsMax)
            final_ = Core::tr("%1. The login did not complete %2 times in a row, and the SSH host may block "
                              "this machine after more failures. Check the network and your SSH login, and "
                              "then reconnect",
                              ending.sentence, failedLogins_);

        if (wasOpen) setTrouble(ending.sentence);
        fail(final_ ? Sentence(final_) : ending.sentence);
    }

    void fail(const Sentence& why) {
        lastFailure_ = why;
        if (events_.failed) events_.failed(why, !final_.empty());
        auto waiting = std::exchange(waiting_, {});
        for (auto& [index, found] : waiting)
            found(net::noAccess(why)); // one of them may destroy this
    }

    net::Loop& loop_;
    const Ssh ssh_;
    const TunnelOptions options_;
    const ensemble::TunnelEvents events_;
    const std::function<void(const Sentence&)> troubled_;
    net::Timer proxyTimer_; // See Ssh::proxyTimeout.
    std::vector<client::Address> servers_;
    std::vector<client::Address> ends_; // ours, in the order of servers_
    std::string directory_;             // of the sockets among them
    std::unique_ptr<AskpassDesk> desk_;
    std::shared_ptr<Program> run_;
    std::vector<std::shared_ptr<Program>> replaced_; // See addForwards().
    std::map<std::string, int> prompts_;             // How often this login has shown each prompt.
    std::string out_, err_, partialLine_;
    bool open_ = false, refused_ = false;
    int attempts_ = 0, version_ = 0, runs_ = 0;
    int failedLogins_ = 0;          // Since the last successful login or retry().
    std::uint64_t shownPrompt_ = 0; // The ID of the notice or unanswered question, or 0.
    Sentence trouble_, final_;
    Sentence lastFailure_; // Why the latest ssh has ended. find() reports it during the pause.
    Instant startedAt_{};
    Duration pause_{};
    std::deque<std::pair<std::size_t, Found>> waiting_;
    std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

} // namespace

std::unique_ptr<SshTunnel> makeSshTunnel(net::Loop& loop, Ssh ssh, TunnelOptions options,
                                         ensemble::TunnelEvents events,
                                         std::function<void(const Sentence&)> troubled) {
    return std::make_unique<Tunnel>(loop, std::move(ssh), std::move(options), std::move(events),
                                    std::move(troubled));
}

net::Tunnels makeTunnels(Ssh ssh) {
    return
        [ssh = std::move(ssh)](net::Loop& loop, const TunnelOptions& options,
                               const std::vector<client::Address>& servers) -> std::shared_ptr<net::Route> {
            if (const auto shared = ensemble::sharedTunnelOf(options))
                return makeSharedRoute(loop, ssh, options, servers, shared);

            ensemble::TunnelEvents events;
            if (options.ask)
                events.ask = [ask = options.ask](const TunnelQuestion& question, int,
                                                 TunnelOptions::Answer answer) {
                    ask(question, std::move(answer));
                };
            auto tunnel = makeSshTunnel(loop, ssh, options, std::move(events), nullptr);
            tunnel->forward(servers);
            return tunnel;
        };
}

} // namespace zk::launch
