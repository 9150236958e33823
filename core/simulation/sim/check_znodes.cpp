// Checkers for the lifetime of the znodes that clients create.
#include "sim/checkers.h"

#include "sim/workload.h"

#include <map>
#include <set>

namespace zk::sim {

namespace {

using jute::ErrorCode;
using jute::OpCode;

// Checks that every acknowledged write is in every server's tree at the end of the run.
class NothingAcknowledgedIsLost : public Checker {
  public:
    void answered(int client, const Request& request, const Response& answer) override {
        if (answer.error != ErrorCode::Ok) return;
        if (request.op == OpCode::SetData) numbers_[SimClient::registerOf(client)] = request.value;
        if (request.op == OpCode::Create && !request.ephemeral && !made_.insert(answer.path).second)
            wrong(answer.path + " was created twice");
    }
    void calm(const World& world) override {
        for (const Sid sid : world.servers())
            if (const server::Node* const node = world.node(sid)) check(node->tree(), sid);
    }

  private:
    void check(const tree::DataTree& tree, Sid sid) {
        const std::string where = " on server " + std::to_string(sid);
        for (const std::string& path : made_)
            if (tree.find(path) == nullptr) wrong(path + " is missing" + where);
        for (const auto& [path, number] : numbers_) {
            const tree::Znode* const node = tree.find(path);
            if (node == nullptr) continue; // Already reported above.
            const std::int64_t found = numberIn(node->data().value_or(""));
            if (found < number)
                wrong(path + " has the value " + std::to_string(found) + where + ", but a write of " +
                      std::to_string(number) + " was acknowledged");
        }
    }

    std::map<std::string, std::int64_t> numbers_; // The last acknowledged value of each register.
    std::set<std::string> made_;
};

class EphemeralsLiveAsLongAsTheirSession : public Checker {
  public:
    void connected(int client, SessionId session) override { sessions_[client] = session; }
    void answered(int client, const Request& request, const Response& answer) override {
        const SessionId session = sessions_[client];
        if (request.op == OpCode::CloseSession && answer.error == ErrorCode::Ok) closed_.insert(session);
        if (request.ephemeral && answer.error == ErrorCode::Ok) owners_[answer.path] = session;
        if (request.op != OpCode::Exists) return;
        const SessionId owner = owners_.at(request.path);
        if (owner == session && answer.error == ErrorCode::NoNode)
            wrong(request.path + " was deleted although its session is still open");
        // Only closed sessions are checked, because a server may not know yet that a session has expired.
        if (closed_.contains(owner) && answer.error == ErrorCode::Ok)
            wrong(request.path + " still exists although its session was closed");
    }
    void calm(const World& world) override {
        for (const Sid sid : world.servers())
            for (const auto& [path, session] : owners_)
                if (const server::Node* const node = world.node(sid); node && node->tree().find(path))
                    wrong(path + " still exists on server " + std::to_string(sid) +
                          " although all sessions have ended");
    }

  private:
    std::map<int, SessionId> sessions_; // The current session of each client.
    std::set<SessionId> closed_;        // Sessions that their clients have closed.
    std::map<std::string, SessionId> owners_;
};

} // namespace

std::unique_ptr<Checker> nothingAcknowledgedIsLost() {
    return std::make_unique<NothingAcknowledgedIsLost>();
}
std::unique_ptr<Checker> ephemeralsLiveAsLongAsTheirSession() {
    return std::make_unique<EphemeralsLiveAsLongAsTheirSession>();
}

} // namespace zk::sim
