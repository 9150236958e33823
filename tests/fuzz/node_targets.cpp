// A whole server with a client, a peer or a disk that holds anything at all, in a world without delays.
#include "input.h"
#include "targets.h"

#include "server/recovery.h"
#include "storage/snapshot_file.h"
#include "tests/prompt_world.h"

#include <deque>

namespace zk::fuzz {

namespace {

using jute::PacketType;
using namespace std::chrono_literals;

struct Client {
    sim::ClientId id = 0;
    bool closed = false;
};

// Server 1, alone or with two others that the target plays.
class Stage {
  public:
    explicit Stage(int servers = 0, const config::ClientSasl& authentication = {})
        : world_(test::withoutDelays(servers, [authentication](config::ServerConfig& config) {
              config.sasl = authentication;
              config.preallocateKilobytes = 4;
              config.snapCount = 20;
          })) {
        world_.onEvent([](const trace::Event& event) { require(!trace::sentence(event).empty()); });
    }

    storage::MemoryDisk& disk() { return *world_.machine(1).disk; }
    // False where the disk's content is refused.
    bool start() { return world_.boot(1).has_value(); }
    const server::Node& node() { return *world_.node(1); }
    // Lets time pass; without any, what is due now happens.
    void pass(Duration time = Duration(0)) {
        world_.runFor(time);
        require(world_.faults().empty());
    }

    // --- Clients ---
    Client& connect() {
        Client& client = clients_.emplace_back();
        client.id = world_.connectClient(1, {{}, [&client] { client.closed = true; }});
        pass();
        return client;
    }
    Client& open() {
        Client& client = connect();
        jute::ConnectRequest request;
        request.timeoutMs = 10000;
        request.password = std::string(16, '\0');
        std::string frame;
        jute::Writer(frame).bytes(encode(request));
        receive(client, frame);
        return client;
    }
    void receive(Client& client, std::string_view bytes) {
        world_.sendClient(client.id, std::string(bytes));
        pass();
    }
    void request(Client& client, jute::OpCode op, std::string_view body) {
        std::string frame;
        jute::Writer(frame).bytes(jute::encode(jute::RequestHeader{1, static_cast<std::int32_t>(op)}) +
                                  std::string(body));
        receive(client, frame);
    }

    // --- Peers ---
    void message(Sid from, std::string_view payload) {
        world_.network().sendElection(from, 1, std::string(payload));
        pass();
    }
    // Makes it lead, with the link of server 2 as far as asked: accepted, or synchronised.
    test::PlayedServer& lead(bool established) {
        two_.vote(1, 1);
        pass(1s);
        require(node().state() == trace::ServerState::Leading);
        two_.dial(1);
        pass();
        if (!established) return two_;
        say(two_, PacketType::FollowerInfo, Zxid(), jute::encode(jute::LearnerInfo{2}));
        say(two_, PacketType::AckEpoch, Zxid(), std::string(4, '\0'));
        say(two_, PacketType::Ack, Zxid(1, 0));
        require(node().serving());
        return two_;
    }
    // Makes it follow server 3: as soon as the link is up, or until it serves.
    test::PlayedServer& follow(bool established) {
        three_.vote(1, 3);
        pass(1s);
        require(node().state() == trace::ServerState::Following && three_.isConnected());
        if (!established) return three_;
        say(three_, PacketType::LeaderInfo, Zxid(1, 0), std::string("\0\1\0\0", 4));
        say(three_, PacketType::Diff, Zxid());
        say(three_, PacketType::NewLeader, Zxid(1, 0), config::quorumText(world_.machine(1).config));
        say(three_, PacketType::UpToDate, zab::kNoZxid);
        require(node().serving());
        return three_;
    }
    void say(test::PlayedServer& peer, PacketType type, Zxid zxid,
             std::optional<std::string_view> data = {}) {
        peer.say(type, zxid, data);
        pass();
    }

    // It has not given up, it tells about itself, and what its disk holds is what it has logged.
    void end() {
        (void)admin::answer("mntr", node().status(admin::kUsualParts), {"*"});
        (void)admin::answer("cons", node().status(admin::kUsualParts), {"*"});
        for (const Client& client : clients_)
            world_.closeClient(client.id);
        pass();
        const config::ServerConfig& config = world_.machine(1).config;
        const std::uint64_t digest = node().tree().digest();
        const Zxid last = node().lastZxid();
        world_.crash(1);
        const auto store = storage::Store::open(disk(), {config.dataDir, "", 4096});
        require(store.has_value());
        const auto recovered = server::recover(**store, config);
        require(recovered.has_value() && recovered->lastLogged >= last);
        require(!config.standalone() ||
                (recovered->tree->digest() == digest && recovered->lastLogged == last));
    }

  private:
    sim::World world_;
    test::PlayedServer two_{world_, 2}, three_{world_, 3};
    std::deque<Client> clients_; // they stay where they are
};

void putFile(storage::MemoryDisk& disk, const std::string& path, std::string_view bytes) {
    require(disk.makeDirectories("/data1/version-2").has_value() &&
            storage::replaceFile(disk, path, bytes).has_value());
}

// The log with checksums that fit, so that what it says gets through.
std::string mended(std::string log) {
    constexpr std::size_t fileHeader = 16, header = 12;
    for (std::size_t at = fileHeader; at + header <= log.size();) {
        const auto size = loadBigEndian<std::int32_t>(log.data() + at + 8);
        if (size <= 0 || at + header + static_cast<std::size_t>(size) + 1 > log.size()) break;
        const auto txn = std::string_view(log).substr(at + header, static_cast<std::size_t>(size));
        storeBigEndian(log.data() + at, static_cast<std::uint64_t>(adler32(txn)));
        at += header + txn.size() + 1;
    }
    return log;
}

// A standalone server that has come through takes clients and their writes as if nothing had been.
void requireServing(Stage& stage) {
    Client& client = stage.open();
    require(!client.closed);
    stage.request(client, jute::OpCode::Create,
                  jute::encode(jute::CreateRequest{"/after", "", jute::openAcl(), 0}));
    require(!client.closed);
    stage.end();
}

} // namespace

// The bytes as the log or, where they begin as one, the snapshot of a server's data directory. Checksums are
// set right.
void dataDirectory(std::string_view bytes) {
    Stage stage;
    putFile(stage.disk(), "/data1/myid", "1");
    if (bytes.starts_with("ZKSN")) {
        bytes.remove_prefix(std::min<std::size_t>(bytes.size(), 16));
        tree::Loader loader;
        const auto taken = loader.feed(bytes);
        storage::SnapshotWriter writer(stage.disk(), "/data1/version-2", Zxid(0x11));
        require(writer.begin().has_value() &&
                writer.piece(bytes.substr(0, taken ? *taken : bytes.size())).has_value());
        require(writer.finish(std::nullopt, true).has_value());
    } else {
        putFile(stage.disk(), "/data1/version-2/log.1", mended(std::string(bytes)));
        tree::DataTree tree;
        const auto view = tree.view();
        std::string body;
        while (view->next(body, 4096)) {
        }
        storage::SnapshotWriter writer(stage.disk(), "/data1/version-2", Zxid());
        require(writer.begin().has_value() && writer.piece(body).has_value());
        require(writer.finish(std::nullopt, true).has_value());
    }
    if (!stage.start()) return;
    requireServing(stage);
}

// The bytes as all that a client says, and as what it says once its session is open.
void nodeClient(std::string_view bytes) {
    Stage stage;
    require(stage.start());
    Client& fresh = stage.connect();
    Client& opened = stage.open();
    inPieces(bytes, [&](std::string_view piece) {
        stage.receive(fresh, piece);
        stage.receive(opened, piece);
    });
    stage.pass(30s);
    requireServing(stage);
}

// The bytes come from a client of a server that requires SASL. They cannot know its nonce, so they must not
// change the tree.
void nodeSasl(std::string_view bytes) {
    config::ClientSasl authentication;
    authentication.login = SaslLogin();
    authentication.login->users = {{"bob", "secret"}};
    authentication.aclScheme = true;
    authentication.enforcedSchemes = {"sasl"};
    Stage stage(0, authentication);
    require(stage.start());
    Client& client = stage.open();
    const std::uint64_t before = stage.node().tree().digest();
    inPieces(bytes, [&](std::string_view piece) { stage.receive(client, piece); });
    stage.pass(30s);
    require(stage.node().tree().digest() == before);
    stage.end();
}

// The bytes on the quorum port: from a stranger and from a follower to a leader; from a leader at its first
// word and while it leads to a follower that has clients of its own.
void nodeQuorum(std::string_view bytes) {
    for (const bool leads : {true, false}) {
        for (const bool established : {false, true}) {
            Stage stage(3);
            require(stage.start());
            test::PlayedServer& peer = leads ? stage.lead(established) : stage.follow(established);
            if (established) {
                stage.open();
                if (leads) stage.say(peer, PacketType::Ack, Zxid(1, 1));
            }
            inPieces(bytes, [&](std::string_view piece) {
                peer.say(piece);
                stage.pass();
            });
            stage.pass(60s);
            stage.end();
        }
    }
}

// Messages on the election port: a byte for who says it, two for the length, the payload, and 50 ms after
// each.
void nodeElection(std::string_view bytes) {
    Stage stage(3);
    require(stage.start());
    while (bytes.size() >= 3) {
        const Sid from = static_cast<signed char>(bytes[0]);
        const std::size_t size =
            std::min<std::size_t>(loadBigEndian<std::uint16_t>(bytes.data() + 1), bytes.size() - 3);
        stage.message(from, bytes.substr(3, size));
        stage.pass(50ms);
        bytes.remove_prefix(3 + size);
    }
    stage.pass(60s);
    stage.end();
}

} // namespace zk::fuzz
