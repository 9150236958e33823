// Tests the control connection between a lab and a console in another process when it is lost or falls
// behind while the lab keeps running.
#include "tests/core/runtime/local/labs.h"

#include "base/bytes.h"
#include "control/control.h"
#include "control/election_journal.h"
#include "host/process_status.h"
#include "lab/pass.h"
#include "net/loop_thread.h"

namespace zk::control {

using namespace local;
namespace {

// A fake lab host that disconnects or exits on request.
class ScriptedHost : StreamUser {
  public:
    ScriptedHost() { listen(); }
    ~ScriptedHost() override {
        run([this] {
            stream_.reset();
            listener_.reset();
        });
        thread_.finish();
    }
    std::uint16_t port() const { return port_; }
    // Sets the view that later connections receive.
    void call(const std::string& name) {
        run([&] { name_ = name; });
    }
    // Returns all bytes that it has received, in hexadecimal.
    std::string input() {
        std::string hex;
        run([&] { hex = toHex(in_); });
        return hex;
    }
    void hangUp() {
        run([this] { stream_.reset(); });
    }
    void end() {
        run([this] {
            listener_.reset();
            stream_.reset();
        });
    }

  private:
    void run(const std::function<void()>& work) {
        std::promise<void> done;
        thread_.post([&] {
            work();
            done.set_value();
        });
        done.get_future().wait();
    }
    void listen() {
        run([this] {
            listener_ = *Listener::open(thread_.loop(), "127.0.0.1", 0, 0, Core::tr("control port"));
            port_ = listener_->port();
            listener_->accept(
                [this](std::unique_ptr<Stream> stream) {
                    stream_ = std::move(stream);
                    stream_->start(*this, out_);
                },
                [](const Sentence&) {});
        });
    }
    void received(std::string_view bytes) override { // A hello, or a request that gets no response.
        in_ += bytes;
        ensemble::EnsembleView view;
        view.name = name_;
        view.servers.emplace_back().state = ServerState::Standalone;
        appendFrame(out_,
                    ControlMessage{static_cast<std::int32_t>(ControlWhat::View), 0, {}, encodeView(view)});
        stream_->flush();
    }
    void lost(const Sentence&) override { stream_.reset(); }

    std::string in_, out_, name_ = "first";
    std::unique_ptr<Listener> listener_;
    std::unique_ptr<Stream> stream_;
    std::uint16_t port_ = 0;
    LoopThread thread_;
};

TEST(Control, ALostLinkIsMadeAnewAndTheLabIsNotSaidToHaveEnded) {
    ScriptedHost host;
    const auto attached = attach(host.port(), "token", kPatience);
    ASSERT_TRUE(attached.has_value()) << attached.error().message();
    ensemble::Ensemble& lab = **attached;
    EventWatcher watching;
    const auto subscription = lab.subscribe(watching);

    std::promise<std::string> asked;
    lab.act(Verb::Stop, 1, [&](const Sentence& problem) { asked.set_value(problem.english()); });
    host.call("second");
    host.hangUp();
    EXPECT_NE(asked.get_future().get().find("was lost"), std::string::npos);
    EXPECT_TRUE(eventually([&] { return lab.view().name == "second"; }));
    EXPECT_EQ(lab.view().servers.front().state, ServerState::Standalone);
    EXPECT_EQ(lab.view().servers.front().problem, "");

    host.end();
    EXPECT_TRUE(eventually([&] { return lab.view().servers.front().state == ServerState::Stopped; }));
    EXPECT_NE(lab.view().servers.front().problem.english().find("has exited"), std::string::npos);
    EXPECT_NE(one(lab, Verb::Start, 1).find("has exited"), std::string::npos);
}

TEST(Control, TheJournalOfElectionsIsBoundedAndStartsWithAView) {
    ElectionJournal journal;
    ensemble::EnsembleView view;
    view.servers.emplace_back().sid = 1;
    Instant now{};
    for (std::uint32_t step = 1; step <= 40'000; ++step) {
        for (int tick = 0; tick < 3; ++tick) {
            view.servers[0].zxid = view.servers[0].zxid.next();
            journal.recordView(view, now += std::chrono::milliseconds(100));
            journal.recordEvent({now, {}, 1, trace::ClientConnected{7, {}}});
        }
        journal.recordEvent({now, {}, 1, trace::Serving{step}});
    }

    const std::string bytes = journal.encode();
    EXPECT_LE(bytes.size(), ElectionJournal::kMostBytes);
    const ensemble::RecentElections recent = decodeElectionJournal(bytes);
    ASSERT_GT(recent.events.size(), 1000U);
    EXPECT_EQ(recent.events.back().what, trace::What(trace::Serving{40'000}));
    ASSERT_EQ(recent.views.size(), recent.events.size()) << "Only the last zxids before each event are kept.";
    EXPECT_EQ(recent.views.front().at, recent.events.front().at);
    EXPECT_TRUE(decodeElectionJournal(bytes.substr(0, 10)).views.empty());
}

TEST(Control, ALabOfAnotherVersionCanOnlyBeShutDown) {
    Directory directory;
    const std::string place = directory / "lab";
    const auto disk = storage::privateDisk();
    ASSERT_TRUE(disk->makeDirectories(place));
    const auto lock = disk->lock(place);
    ScriptedHost other;
    ASSERT_TRUE(lab::writePass(
        *disk, place,
        {.pid = host::processId(), .port = other.port(), .token = "t", .controlVersion = 1000}));

    ensemble::LabOptions onlyAttach = options(directory, 1);
    onlyAttach.attachOnly = true;
    EXPECT_TRUE(isOtherVersion(attachLab(place).error()));
    EXPECT_TRUE(isOtherVersion(openLab(options(directory, 1)).error()));
    EXPECT_TRUE(isOtherVersion(openLab(onlyAttach).error()));

    // Every version must send these bytes: the handshake, the request to crash all servers, and ShutDown.
    const std::string hello = "00000009000003e80000000174";
    const std::string crash = "0000001900000000000000010000000200000002000000000000000000";
    const std::string shutDown = "0000001900000000000000020000000600000000000000000000000000";
    const auto attached = attachLab(place, AttachPurpose::ShutDown).value();
    attached->actOnAll(Verb::Crash, [](const Sentence&) {});
    attached->shutDown([](const Sentence&) {});
    EXPECT_TRUE(eventually([&] { return other.input().ends_with(hello + crash + shutDown); }))
        << other.input();
}

std::string framed(const auto& record) {
    std::string bytes;
    appendFrame(bytes, record);
    return bytes;
}

// Reads the frames as they come, and keeps the last view among them.
class Views {
  public:
    const std::optional<ensemble::EnsembleView>& last(const std::string& in) {
        for (auto frame = takeFrame(in, at_); frame && *frame; frame = takeFrame(in, at_)) {
            const auto message = jute::decode<ControlMessage>(**frame);
            if (!message || message->what != static_cast<std::int32_t>(ControlWhat::View)) continue;
            if (auto view = decodeView(message->body)) last_ = std::move(*view);
        }
        return last_;
    }

  private:
    std::size_t at_ = 0;
    std::optional<ensemble::EnsembleView> last_;
};

TEST(Control, WhoFallsBehindIsToldLessAndThenHowThingsStand) {
    Directory directory;
    auto lab = openLab(options(directory, 1));
    ASSERT_EQ(all(*lab->ensemble, Verb::Start), "");
    const auto pass = lab::readPass(*storage::systemDisk(), directory / "lab");
    ASSERT_TRUE(pass.has_value());

    Raw console(pass->port);
    console.send(framed(ControlHello{kControlVersion, pass->token}));
    Views views;
    ASSERT_TRUE(console.waitFor([&](const std::string& in) { return views.last(in).has_value(); }));

    std::string requests; // The responses to these exceed the socket buffers.
    constexpr int kRequests = 1500;
    for (std::int64_t id = 1; id <= kRequests; ++id)
        requests += framed(ControlRequest{id, static_cast<std::int32_t>(ControlOp::Status), 0, 1, false});
    ASSERT_TRUE(console.sendDeaf(requests));
    ASSERT_EQ(all(*lab->ensemble, Verb::Stop), "");

    console.readOn();
    EXPECT_TRUE(console.waitFor([&](const std::string& in) {
        return views.last(in)->servers.front().state == ServerState::Stopped;
    })) << "the connection stays open, and the console receives the current state";
}

// A control port can serve any ensemble, including one that another process hosts.
TEST(Control, APortServesWhicheverEnsemble) {
    Directory directory;
    const auto hosted = openLab(options(directory, 1));
    const auto attached = attachLab(directory / "lab");
    ASSERT_TRUE(hosted.has_value() && attached.has_value());

    const auto server = ControlServer::open(**attached, "token");
    ASSERT_TRUE(server.has_value());
    const auto afar = attach((*server)->port(), "token", kPatience);
    ASSERT_TRUE(afar.has_value()) << afar.error().message();

    EventWatcher watching;
    const auto events = (*afar)->subscribe(watching), transactions = (*afar)->listenToTransactions(watching);
    ASSERT_EQ(all(**afar, Verb::Start), "");
    ASSERT_TRUE(eventually([&] { return count(**afar, ServerState::Standalone) == 1; }));

    BlockingSession session(clientOf(**afar));
    EXPECT_TRUE(eventually([&] {
        return create(session, "/a", "", jute::CreateMode::PersistentSequential) &&
               watching.record.has([](const trace::Event& event) { return event.is<trace::Committed>(); });
    }));
    EXPECT_TRUE(eventually([&] { return watching.record.toldOf(ServerState::Standalone); }))
        << watching.record.text();
}

} // namespace
} // namespace zk::control
