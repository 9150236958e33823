// QuorumPort tracks the server's open links on the quorum port, and passes their output to the driver. It
// outlives the states of the server, because a learner may connect before this server knows that it leads.
#pragma once

#include "server/common.h"

#include <unordered_map>

namespace zk::server {

class QuorumPort {
  public:
    struct Link {
        std::string address; // Only an incoming link has `address` and `since`.
        WallTime since{};
        std::string early; // Input that arrived before this server became the leader.
    };

    explicit QuorumPort(Common& common) : common_(common) {}

    void accepted(LinkId link, std::string address) { links_[link] = {std::move(address), common_.wall, {}}; }
    // Asks the driver to connect to a server, and returns the new link.
    LinkId dial(Sid to);
    // Forgets a link that the driver reports as closed. Returns false if this server had already closed it.
    bool closed(LinkId link) { return links_.erase(link) > 0; }
    std::unordered_map<LinkId, Link>& links() { return links_; }

    void send(LinkId link, zab::Output output);
    // Sends once everything that is queued for the disk is durable, unless the term has ended by then.
    void sendAfterSync(LinkId link, zab::Output output);
    void hangUp(LinkId link);
    // Buffers the input of a learner that has connected early, or closes the link if there is too much input.
    void bufferEarlyInput(LinkId link, std::string_view bytes);
    // Closes the links that other servers have opened.
    void hangUpIncoming();
    // Closes the links, except the incoming ones if `keepIncoming` is true, and starts a new term.
    void hangUpAll(bool keepIncoming = false);
    // Returns a number that changes whenever the server leaves a leader or stops leading.
    std::uint64_t term() const { return term_; }

  private:
    Common& common_;
    std::unordered_map<LinkId, Link> links_;
    LinkId lastDialled_ = 0; // At most one link that this server has opened exists at a time.
    std::uint64_t term_ = 0;
};

} // namespace zk::server
