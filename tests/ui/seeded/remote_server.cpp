#include "tests/ui/seeded/remote_server.h"

#include "tree/path.h"

namespace viv::test {

using namespace std::chrono_literals;
using zk::client::Client;
using zk::sim::ClientId;

namespace {

zk::sim::WorldOptions standaloneServer(std::uint64_t seed) {
    zk::sim::WorldOptions options;
    options.servers = 0;
    options.seed = seed;
    return options;
}

// Runs the console's work as events of the simulator, which takes the place of the dialer's thread.
class SimulatedConnection : public zk::ensemble::Dialer::Connection {
  public:
    SimulatedConnection(zk::sim::Scheduler& scheduler, zk::sim::SimSession& session)
        : scheduler_(scheduler), session_(session) {}
    ~SimulatedConnection() override {
        SimulatedConnection::use([](Client& client) { client.close([] {}); });
    }
    void use(std::function<void(Client&)> work) override {
        scheduler_.after(0ms, [&session = session_, work = std::move(work)] { session.use(work); });
    }

  private:
    zk::sim::Scheduler& scheduler_;
    zk::sim::SimSession& session_;
};

int countWriteRequests(std::string bytes) {
    using enum zk::jute::OpCode;
    int count = 0;
    while (const auto frame = zk::sim::takeFrame(bytes)) {
        zk::jute::Reader in(*frame);
        const bool isRequest = in.i32() > 0; // A handshake starts with 0 instead of an xid.
        const auto op = static_cast<zk::jute::OpCode>(in.i32());
        for (const auto write : {Create, Create2, CreateContainer, CreateTtl, Delete, SetData, SetAcl, Multi})
            if (isRequest && op == write) ++count;
    }
    return count;
}

} // namespace

RemoteServer::RemoteServer(std::uint64_t seed, zk::Duration oneWayDelay, const Tree& tree)
    : world_(standaloneServer(seed)), random_(seed), delay_(oneWayDelay), tree_{{"/", ""}} {
    if (!world_.isUp(1)) world_.start(1);
    other_ = std::make_unique<zk::sim::SimSession>(world_, zk::sim::sessionOptions(world_, 8s, seed));
    world_.onAppend([this](zk::Sid, zk::Zxid, const std::string& bytes) {
        const zk::jute::Txn txn = zk::jute::decodeTxn(bytes).value();
        record(txn.header.clientId != other_->status().session, txn.body);
    });
    for (const auto& [path, value] : tree)
        changeLater(0ms, path, value);
    runFor(2s);
}

std::shared_ptr<zk::ensemble::Dialer::Connection>
RemoteServer::dial(zk::client::Options options, std::function<void(const zk::client::Status&)> onStatus) {
    options.connect.servers = {zk::sim::addressOf(1)};
    ClientSide& link = *this;
    sessions_.push_back(std::make_unique<zk::sim::SimSession>(link, options, std::move(onStatus)));
    return std::make_shared<SimulatedConnection>(scheduler(), *sessions_.back());
}

void RemoteServer::changeLater(zk::Duration delay, const std::string& path,
                               const std::optional<std::string>& value) {
    const auto change = [this, path, value](Client& client) {
        const auto ignore = [](const auto&) {};
        if (value && tree_.contains(path)) return client.setData(path, value, -1, ignore);
        if (value)
            return client.create(path, value, zk::jute::openAcl(), zk::jute::CreateMode::Persistent, ignore);
        for (auto znode = tree_.rbegin(); znode != tree_.rend(); ++znode)
            if (zk::tree::isAtOrBelow(znode->first, path)) client.remove(znode->first, -1, ignore);
    };
    scheduler().after(delay, [this, change] { other_->use(change); });
}

void RemoteServer::record(bool byConsole, const zk::jute::TxnBody& body) {
    using namespace zk::jute;
    const auto add = [&](const std::string& path, const std::optional<std::string>& value) {
        const auto old = tree_.extract(path);
        log.push_back({byConsole, path, old ? std::optional(old.mapped()) : std::nullopt, value});
        if (value) tree_[path] = *value;
        if (byConsole && loss_ == Loss::Response) cutLink(outage_);
    };
    if (const auto* created = std::get_if<CreateTxn>(&body)) add(created->path, created->data.value_or(""));
    if (const auto* set = std::get_if<SetDataTxn>(&body)) add(set->path, set->data.value_or(""));
    if (const auto* deleted = std::get_if<DeleteTxn>(&body)) add(deleted->path, std::nullopt);
    if (std::holds_alternative<SetAclTxn>(body) && byConsole && loss_ == Loss::Response) cutLink(outage_);

    const auto* multi = std::get_if<MultiTxn>(&body);
    if (multi == nullptr) return;
    const std::size_t first = log.size();
    for (const SubTxn& part : multi->txns) {
        Reader in(*part.body);
        record(byConsole, decodeTxnBody(static_cast<OpCode>(part.type), in).value());
    }
    for (std::size_t index = first; index < log.size(); ++index)
        log[index].multi = first;
}

std::map<std::string, std::vector<zk::jute::Acl>> RemoteServer::acls() const {
    const zk::tree::DataTree& data = world_.node(1)->tree();
    std::map<std::string, std::vector<zk::jute::Acl>> all;
    for (const auto& [path, value] : tree_)
        if (const zk::tree::Znode* znode = data.find(path)) all[path] = data.acl(*znode);
    return all;
}

void RemoteServer::loseNextWrite(Loss loss, zk::Duration outage) {
    loss_ = loss;
    outage_ = outage;
}

void RemoteServer::cutLink(zk::Duration duration) {
    loss_ = Loss::None;
    if (std::exchange(cut_, true)) return;
    ++outages;
    scheduler().after(duration, [this] {
        cut_ = false;
        for (const auto& [client, end] : std::exchange(ends_, {})) {
            world_.closeClient(client);
            end.onClosed();
        }
    });
}

// The delay varies, but the bytes of each direction stay in order.
void RemoteServer::transmit(zk::Instant& lastArrival, ClientId client, std::function<void()> deliver) {
    lastArrival = std::max(lastArrival, scheduler().now() + delay_ * int(50 + random_.below(100)) / 100);
    scheduler().at(lastArrival, [this, client, deliver = std::move(deliver)] {
        if (!cut_ && ends_.contains(client)) deliver();
    });
}

ClientId RemoteServer::connectClient(zk::Sid sid, zk::sim::ClientEnd end) {
    const auto id = std::make_shared<ClientId>();
    const auto received = [this, id, end](std::string_view bytes) {
        transmit(lastDown_, *id, [end, copy = std::string(bytes)] { end.onBytes(copy); });
    };
    *id = world_.connectClient(sid, {received, [this, id, end] { transmit(lastDown_, *id, end.onClosed); }});
    ends_[*id] = std::move(end);
    return *id;
}

void RemoteServer::sendClient(ClientId client, std::string bytes) {
    const int writes = countWriteRequests(bytes);
    writeRequests += writes;
    if (writes > 0 && loss_ == Loss::Request) cutLink(outage_);
    transmit(lastUp_, client, [this, client, bytes = std::move(bytes)] { world_.sendClient(client, bytes); });
}

void RemoteServer::closeClient(ClientId client) {
    ends_.erase(client);
    world_.closeClient(client);
}

} // namespace viv::test
