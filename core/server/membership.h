// Membership is this server's view of the ensemble's members.
//
// It starts with the servers in zoo.cfg. Apache servers can change the members at run time, with a reconfig
// transaction or, if only the version increases, in the NEWLEADER packet. Between logging a change and
// learning that it is committed, both member lists apply. A quorum then needs a majority of each, so that no
// leader can be elected by one list alone.
//
// zoo.cfg is never rewritten. At startup, a newer member list in the data overrides it, unless the data
// belongs to another ensemble (for example, it is a copy). Texts have the format of config::quorumText().
#pragma once

#include "config/config.h"

#include <utility>

namespace zk::server {

class Membership {
  public:
    explicit Membership(const config::ServerConfig& config); // `config` must outlive this object.

    const config::Members& agreed() const { return agreed_; }
    const config::Members& newest() const { return proposed_ ? *proposed_ : agreed_; }
    const Quorum& quorum() const { return quorum_; }
    // Returns true if this server is a voter.
    bool votes() const { return quorum_.isVoter(config_.self.value_or(1)); }
    // Returns the members of both lists, with their newest addresses.
    std::map<Sid, config::Server> everyone() const;

    // Records a change that may not be committed yet. Ignores older versions. Fails if the text is invalid.
    Result<void> propose(std::string_view text);
    // Records a committed change.
    void agree(config::Members members);
    // Commits the proposed change if its version, the zxid of its transaction, is at most `zxid`. Returns
    // true if it did.
    bool agreeUpTo(Zxid zxid);
    // Returns true if the members have changed since the last call.
    bool takeChanged() { return std::exchange(changed_, false); }

    // Restores the state after startup or log truncation. `agreed` is the tree's member list before the last
    // change in the log, and `proposed` is that change. Either may be empty.
    void recover(std::string_view agreed, std::string_view proposed);
    // Returns a warning with the lines that zoo.cfg should contain, or an empty message if it is up to date.
    Sentence outdatedConfigWarning() const;

    // Returns true if the list describes our ensemble, that is, if any server has the address that we know.
    bool isOurs(const config::Members& members) const;

  private:
    void count(); // Recomputes the quorum.

    const config::ServerConfig& config_;
    config::Members agreed_;
    std::optional<config::Members> proposed_;
    Quorum quorum_;
    bool changed_ = false;
};

} // namespace zk::server
