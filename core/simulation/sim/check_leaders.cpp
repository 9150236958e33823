// The checker for the uniqueness of leaders.
#include "sim/checkers.h"

#include <map>

namespace zk::sim {

namespace {

using trace::ServerState;

class OneLeaderAnEpoch : public Checker {
  public:
    void event(const trace::Event& event, const World& world) override {
        const auto* const serving = event.as<trace::Serving>();
        if (serving == nullptr) return;
        const server::Node* const node = world.node(event.server);
        if (node == nullptr || node->state() != ServerState::Leading) return;
        const auto [found, first] = leaders_.emplace(serving->epoch, event.server);
        if (!first && found->second != event.server)
            wrong("epoch " + std::to_string(serving->epoch) + " has two leaders: servers " +
                  std::to_string(found->second) + " and " + std::to_string(event.server));
    }

  private:
    std::map<std::int64_t, Sid> leaders_;
};

} // namespace

std::unique_ptr<Checker> oneLeaderAnEpoch() {
    return std::make_unique<OneLeaderAnEpoch>();
}

} // namespace zk::sim
