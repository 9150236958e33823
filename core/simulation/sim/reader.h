// SimReader: a simulated client that may be served by a server without a quorum. Where it is served so, it
// tries to write all the same, and every write must be refused.
#pragma once

#include "jute/client_records.h"
#include "sim/world.h"

#include <optional>
#include <string>
#include <vector>

namespace zk::sim {

class SimReader {
  public:
    SimReader(World& world, int number, Rng rng);

    void start() { connect(); }
    // Sends nothing new and closes its connection.
    void stop();

    std::size_t refused() const { return refused_; } // writes
    // What it was told, and what of its writes stands in the trees, against the rules: a sentence each.
    std::vector<std::string> violations(const World& world) const;

  private:
    void connect();
    void disconnected();
    void received(std::string_view bytes);
    void handshake(std::string_view frame);
    void answered(std::string_view frame);
    void ask();
    void send(const std::string& payload);

    World& world_;
    Rng rng_;
    const std::string path_; // of what it tries to create, each time with a number behind it
    bool stopped_ = false;
    Sid server_ = 0;
    ClientId connection_ = 0;
    std::string inbox_;
    bool open_ = false; // served read-only
    std::optional<jute::OpCode> asked_;
    std::int32_t xid_ = 0;
    std::size_t refused_ = 0;
    std::vector<std::string> complaints_;
    std::uint64_t step_ = 0; // counts what was begun; an older pause or patience is void
};

} // namespace zk::sim
