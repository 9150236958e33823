// Compares the rows of the Requests panel with what random clients have sent and received, in each kind of
// lab.
#include "tests/core/runtime/local/fault_scenarios.h"
#include "tests/seeds.h"
#include "tests/ui/support/patience.h"

#include "base/rng.h"
#include "launch/process_server.h"
#include "ui/requests/views/client_entry_list.h"
#include "ui/requests/views/requests_panel.h"

#include <QAbstractItemModelTester>
#include <QTest>

namespace viv::test {
namespace {

using zk::client::Client;
using zk::jute::CreateMode;
using zk::jute::ErrorCode;
using Lines = std::vector<std::string>;

// A client that writes down, in the panel's words, what it has sent and what it has received.
class RandomClient {
  public:
    RandomClient(zk::ensemble::Ensemble& lab, zk::Sid server)
        : client(lab, server, std::chrono::seconds(40)) {}

    // Sends several requests without waiting, and then waits for all responses.
    void act(zk::Rng& rng) {
        client.session.use([&](Client& session) {
            for (auto left = 1 + rng.below(4); left > 0; --left)
                send(session, rng);
        });
        settle();
    }

    // Sets a value whose response is lost. `version` is the version that the write creates.
    void loseResponse(int version) {
        const int losses = client.losses;
        ASSERT_EQ(client.inject(zk::ensemble::FaultKind::LoseReply), "");
        const auto stat = client.session.ask<zk::jute::Stat>(
            [](Client& session, auto done) { session.setData("/", "secret", -1, done); }, kPatience);
        ASSERT_FALSE(stat.has_value());
        requests.push_back("setData / version " + std::to_string(version) + ", response lost");
        ASSERT_TRUE(client.reaches(zk::client::SessionState::Connected, losses + 1));
    }

    // Receives all watch events that are on their way.
    void sync() {
        client.session.use([&](Client& session) { session.sync("/", note<void>("sync /")); });
        settle();
    }

    Lines requests, events;
    std::map<std::string, std::string> watches; // Maps a path to the kind of its watch.
    zk::local::FaultClient client;

  private:
    void settle() {
        ASSERT_TRUE(client.session.runUntil([&] { return waiting_ == 0; }, kPatience));
    }

    template <class T>
    zk::client::Callback<T> note(const std::string& request,
                                 std::function<std::string(const zk::Result<T>&)> describe = {}) {
        ++waiting_;
        return [=, this](const zk::Result<T>& result) {
            std::string text = describe ? describe(result) : "OK";
            for (const ErrorCode code :
                 {ErrorCode::NoNode, ErrorCode::NodeExists, ErrorCode::NotEmpty, ErrorCode::BadVersion,
                  ErrorCode::NoChildrenForEphemerals, ErrorCode::ConnectionLoss})
                if (!result && zk::client::is(result.error(), code)) text = zk::jute::name(code);
            requests.push_back(request + " " + text);
            --waiting_;
        };
    }

    // A path gets only one watch, so that each event reaches exactly one watcher.
    zk::client::Watcher watcher(zk::Rng& rng, const std::string& path, const char* kind) {
        if (rng.below(2) == 0 || !watches.emplace(path, kind).second) return {};
        return [this](const zk::client::WatchEvent& event) {
            if (event.type == zk::jute::EventType::None) return;
            events.push_back("notified " + event.path + " " + std::string(zk::jute::name(event.type)));
            watches.erase(event.path);
        };
    }

    void send(Client& session, zk::Rng& rng) {
        const std::string path = Lines{"/a", "/a/b", "/c", "/a/a rather long name of a znode"}[rng.below(4)];
        switch (rng.below(7)) {
        case 0: {
            const auto mode = static_cast<CreateMode>(rng.below(4));
            const std::string options = Lines{"", " -e", " -s", " -e -s"}[static_cast<std::size_t>(mode)];
            const auto name = [mode](const zk::Result<zk::client::Created>& made) -> std::string {
                return made && isSequential(mode) ? made->path.substr(made->path.rfind('/') + 1) : "OK";
            };
            return session.create(path, "secret", zk::jute::openAcl(), mode,
                                  note<zk::client::Created>("create" + options + " " + path, name));
        }
        case 1:
            return session.create(path, "secret", zk::jute::openAcl(), CreateMode::Persistent,
                                  note<zk::client::Created>("create " + path));
        case 2: return session.remove(path, -1, note<void>("delete " + path));
        case 3:
            return session.setData(path, "secret", int(rng.below(3)) - 1,
                                   note<zk::jute::Stat>("setData " + path, [](const auto& stat) {
                                       return "version " + std::to_string(stat ? stat->version : 0);
                                   }));
        default: return read(session, rng, path);
        }
    }

    void read(Client& session, zk::Rng& rng, const std::string& path) {
        const auto kind = rng.below(3);
        const zk::client::Watcher watch = watcher(rng, path, kind == 2 ? "children, once" : "data, once");
        const std::string target = (watch ? " -w " : " ") + path;
        const auto forgetIfFailed = [=, this](bool hasSucceeded) {
            if (watch && !hasSucceeded) watches.erase(path);
        };

        if (kind == 0)
            return session.exists(
                path, watch, note<std::optional<zk::jute::Stat>>("exists" + target, [](const auto& stat) {
                    return stat && *stat ? "OK" : "NoNode";
                }));
        if (kind == 1)
            return session.getData(path, watch,
                                   note<zk::client::Data>("getData" + target, [=](const auto& data) {
                                       forgetIfFailed(data.has_value());
                                       return "OK";
                                   }));
        session.getChildren(path, watch,
                            note<zk::client::Children>("getChildren" + target, [=](const auto& list) {
                                forgetIfFailed(list.has_value());
                                const std::size_t count = list ? list->names.size() : 0;
                                return std::to_string(count) + (count == 1 ? " child" : " children");
                            }));
    }

    int waiting_ = 0;
};

enum class LabKind { InThisProcess, InChildProcesses, ThroughTheControlPort };

class RandomClients : public testing::TestWithParam<LabKind> {
  protected:
    void run(unsigned seed);

    // Returns the cells after the client's, for each of its rows that is a watch event, or that is not.
    static Lines rowsOf(const QAbstractItemModel& rows, int client, bool events) {
        Lines lines;
        for (int row = 0; row < rows.rowCount(); ++row) {
            const auto cell = [&](int column) {
                return rows.index(row, column).data().toString().toStdString();
            };
            const std::string request = cell(RequestRows::Request);
            const bool isOfLibrary = request.starts_with("setWatches") || request.ends_with("connected");
            if (cell(RequestRows::Client) != std::to_string(client) || isOfLibrary) continue;
            if ((request == "notified") == events)
                lines.push_back(request + " " + cell(RequestRows::Path) + " " + cell(RequestRows::Outcome));
        }
        return lines;
    }

    static std::map<std::string, std::string> watchesOf(const ClientEntries& entries, int client) {
        std::map<std::string, std::string> watches;
        for (int row = 0; row < entries.rowCount(); ++row)
            if (entries.at(row).owner.toInt() == client)
                watches[entries.at(row).path] += entries.at(row).details.toStdString();
        return watches;
    }
};

void RandomClients::run(unsigned seed) {
    const zk::host::Directory directory;
    zk::ensemble::LabOptions options = zk::local::options(directory);
    options.tickTimeMs = 2000;
    const bool usesChildren = GetParam() == LabKind::InChildProcesses;
    const auto hosted =
        zk::local::openLab(options, {}, usesChildren ? zk::launch::inProcesses(VIV_COMMAND) : nullptr)
            .value();
    const bool isAttached = GetParam() == LabKind::ThroughTheControlPort;
    const auto lab = isAttached ? zk::local::attachLab(directory / "lab").value() : hosted.ensemble;
    ASSERT_EQ(zk::local::all(*lab, zk::ensemble::Verb::Start), "");
    ASSERT_TRUE(zk::local::isUp(*lab, 2));

    LiveEnsemble live(lab, isAttached);
    LabFaults faults;
    faults.setEnsemble(&live);
    RequestsPanel panel;
    panel.setLab(&faults);
    QAbstractItemModel& rows = *panel.findChild<Table*>(QStringLiteral("tracedRequests"))->model();
    const QAbstractItemModelTester tester(&rows, QAbstractItemModelTester::FailureReportingMode::Fatal);
    const ClientEntries& watches =
        panel.findChild<ClientEntryList*>(QStringLiteral("requestWatches"))->entries();

    zk::Rng rng(seed);
    std::deque<RandomClient> clients;
    for (int count = 0; count < 4; ++count)
        clients.emplace_back(*lab, zk::Sid(1 + rng.below(3)));

    int lostResponses = 0;
    for (int step = 0; step < 150; ++step) {
        RandomClient& client = clients[rng.below(clients.size())];
        if (rng.below(40) == 0)
            client.loseResponse(++lostResponses);
        else
            client.act(rng);

        if (rng.below(10) != 0) continue;
        panel.setVisible(rng.below(2) == 0); // The panel must also show what happened while it was hidden.
        QTest::qWait(1);
    }
    for (RandomClient& client : clients)
        client.sync();

    panel.show();
    for (int number = 1; const RandomClient& client : clients) {
        const auto isCurrent = [&] {
            return rowsOf(rows, number, false).size() >= client.requests.size() &&
                   watchesOf(watches, number) == client.watches;
        };
        EXPECT_TRUE(QTest::qWaitFor(isCurrent, kPatienceMs));
        EXPECT_EQ(rowsOf(rows, number, false), client.requests) << "client " << number;
        EXPECT_EQ(rowsOf(rows, number, true), client.events) << "client " << number;
        EXPECT_EQ(watchesOf(watches, number), client.watches) << "client " << number;
        ++number;
    }
}

TEST_P(RandomClients, TheRowsAreWhatTheClientsSentAndReceived) {
    for (const unsigned seed : zk::test::SeedRange(3))
        run(seed);
}

std::string labKindName(const testing::TestParamInfo<LabKind>& kind) {
    const Lines names{"InThisProcess", "InChildProcesses", "ThroughTheControlPort"};
    return names[static_cast<std::size_t>(kind.param)];
}

INSTANTIATE_TEST_SUITE_P(Labs, RandomClients,
                         testing::Values(LabKind::InThisProcess, LabKind::InChildProcesses,
                                         LabKind::ThroughTheControlPort),
                         labKindName);

} // namespace
} // namespace viv::test
