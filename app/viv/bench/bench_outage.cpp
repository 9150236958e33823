#include "viv/bench/bench_outage.h"

#include "ensemble/mailbox.h"
#include "launch/process_server.h"
#include "local/ask_and_wait.h"
#include "local/lab.h"
#include "net/clock.h"
#include "net/dialer.h"

#include <algorithm>
#include <random>

namespace zk::viv {

using jute::ErrorCode;

namespace {

constexpr std::chrono::seconds kFirstPatience{10};
// A session this short finds out soon that a server is gone without a word.
constexpr std::chrono::milliseconds kSessionTimeout{6000};
// Until all servers of a new ensemble serve.
constexpr std::chrono::milliseconds kSettling{500};

// A session that writes to a znode of its own.
class Writer {
  public:
    Writer(const client::ConnectString& connect, const std::optional<SaslOptions>& sasl, std::string path,
           ensemble::AddressFilter mayDial = nullptr)
        : path_(std::move(path)), session_(options(connect, sasl), {}, std::move(mayDial)) {}
    ~Writer() {
        if (!opened_) return;
        (void)session_.ask<void>(
            [&](client::Client& client, client::Callback<void> done) {
                client.remove(path_, -1, std::move(done));
            },
            kFirstPatience);
    }

    Result<void> open() {
        const auto created = session_.ask<client::Created>(
            [&](client::Client& client, client::Callback<client::Created> done) {
                client.create(path_, "", jute::openAcl(), jute::CreateMode::Persistent, std::move(done));
            },
            kFirstPatience);
        opened_ = created || client::toErrorCode(created.error()) == ErrorCode::NodeExists;
        if (opened_) return {};
        const Sentence why = session_.status().lastError;
        return Error{created.error().code, why.empty() ? created.error().sentence() : why};
    }

    // `answered`, where it is given, is told when each write succeeded.
    Outage writeFor(Duration time, std::vector<Instant>* answered = nullptr) {
        Outage outage;
        const Instant end = net::now() + time;
        Instant last = net::now();
        const auto lasted = [&](Instant until) {
            outage.longest = std::max(outage.longest, until - last);
            last = until;
        };
        while (net::now() < end) {
            const std::optional<bool> done = write(end - net::now());
            if (!done) break;
            ++(*done ? outage.writes : outage.failed);
            if (!*done) continue;
            lasted(net::now());
            if (answered != nullptr) answered->push_back(last);
        }
        lasted(std::max(end, last));
        return outage;
    }

  private:
    static client::Options options(const client::ConnectString& connect,
                                   const std::optional<SaslOptions>& sasl) {
        client::Options options;
        options.connect = connect;
        options.sasl = sasl;
        options.sessionTimeout = kSessionTimeout;
        options.seed = std::random_device()();
        return options;
    }
    // Null: there was no answer in time.
    std::optional<bool> write(Duration patience) {
        const auto done = std::make_shared<std::optional<bool>>(); // the answer may come later
        session_.use([&](client::Client& client) {
            client.setData(path_, "x", -1,
                           [done](const Result<jute::Stat>& stat) { *done = stat.has_value(); });
        });
        session_.runUntil([&] { return done->has_value(); }, patience);
        return *done;
    }

    const std::string path_;
    bool opened_ = false;
    net::BlockingSession session_;
};

} // namespace

Result<Outage> measureOutage(const client::ConnectString& connect, const std::optional<SaslOptions>& sasl,
                             const std::string& path, Duration time, const ensemble::AddressFilter& mayDial) {
    Writer writer(connect, sasl, path, mayDial);
    if (const auto opened = writer.open(); !opened) return opened.error();
    return writer.writeFor(time);
}

namespace {

struct Listener : ensemble::Observer {
    void event(const trace::Event& event) override { events.put(event); }
    void changed() override {}
    ensemble::Mailbox<trace::Event> events{10'000};
};

// The servers tell it by the clock that this process has, too.
std::vector<OutageStep> stepsOf(std::vector<trace::Event> events, Instant killed,
                                const std::vector<Instant>& answered) {
    std::stable_sort(events.begin(), events.end(),
                     [](const trace::Event& one, const trace::Event& other) { return one.at < other.at; });
    std::erase_if(events, [killed](const trace::Event& event) { return event.at < killed; });
    std::vector<OutageStep> steps;
    const auto first = [&](std::string name, std::string what, const auto& is) {
        const auto found = std::find_if(events.begin(), events.end(), is);
        if (found != events.end()) steps.push_back({std::move(name), std::move(what), found->at - killed});
    };
    const auto isState = [](trace::ServerState state) {
        return [state](const trace::Event& event) {
            const auto* const changed = event.as<trace::StateChanged>();
            return changed != nullptr && changed->state == state;
        };
    };
    first("noticedMs", "a follower detected the failure", isState(trace::ServerState::Looking));
    first("electedMs", "a new leader was elected", isState(trace::ServerState::Leading));
    first("epochMs", "a quorum accepted the new epoch",
          [](const trace::Event& event) { return event.is<trace::EpochAgreed>(); });
    first("servingMs", "the first server resumed serving clients",
          [](const trace::Event& event) { return event.is<trace::Serving>(); });
    first("connectedMs", "the client reconnected",
          [](const trace::Event& event) { return event.is<trace::ClientConnected>(); });
    if (steps.empty() || steps.back().name != "connectedMs") return steps;
    const auto written = std::upper_bound(answered.begin(), answered.end(), killed + steps.back().after);
    if (written != answered.end())
        steps.push_back({"writtenMs", "the client's next write succeeded", *written - killed});
    return steps;
}

} // namespace

Result<DissectedOutage> dissectOutage(const std::string& path, Duration time) {
    ensemble::LabOptions options;
    options.data = ensemble::LabOptions::Data::Temporary;
    options.clientPort = options.quorumPort = options.electionPort = 0;
    const auto lab = local::openLab(options, {}, launch::inProcesses());
    if (!lab) return lab.error();
    ensemble::Ensemble& servers = *lab->ensemble;
    const auto started =
        local::askAndWait([&](auto done) { servers.actOnAll(ensemble::Verb::Start, std::move(done)); });
    const auto connect = client::parseConnectString(servers.view().connectString);
    if (!started) return Error{make_error_code(boost::system::errc::io_error), started.error().sentence()};
    if (!connect) return connect.error();
    Writer writer(*connect, std::nullopt, path);
    if (const auto opened = writer.open(); !opened) return opened.error();
    (void)writer.writeFor(kSettling);
    Listener listener;
    const auto listening = servers.subscribe(listener);
    const Instant killed = net::now();
    for (const ensemble::ServerView& server : servers.view().servers)
        if (server.state == trace::ServerState::Leading)
            servers.act(ensemble::Verb::Crash, server.sid, [](const Sentence&) {});
    std::vector<Instant> answered;
    const Outage outage = writer.writeFor(time, &answered);
    return DissectedOutage{outage, stepsOf(listener.events.take().values, killed, answered)};
}

} // namespace zk::viv
