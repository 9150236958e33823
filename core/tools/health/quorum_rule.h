// QuorumRule decides whether some of an ensemble's voters form a quorum. It applies the servers' own rule
// (base/quorum.h) to what polls reveal, which is often a number of voters without their IDs. It is a plain
// value.
#pragma once

#include "base/quorum.h"

#include <optional>

namespace zk::health {

// Some of an ensemble's voters.
struct VoterSet {
    std::size_t count = 0;
    // These matter only with voting groups. To get a lower bound, list the voters that are certain to be in
    // the set. To get an upper bound, list all that may be.
    std::set<Sid> ids;

    // Returns the set without `removed.count` voters. Their IDs are ignored if there are more than that.
    VoterSet without(const VoterSet& removed) const;
};

class QuorumRule {
  public:
    // A quorum is a majority of this many voters.
    explicit QuorumRule(std::size_t voters = 0) : voters_(voters), smallest_(voters / 2 + 1) {}
    // A quorum depends on these groups and weights.
    explicit QuorumRule(zk::Quorum groups);

    // Returns the groups and weights, or nothing if a quorum is a plain majority.
    const std::optional<zk::Quorum>& groups() const { return groups_; }
    VoterSet allVoters() const { return {voters_, groups_ ? groups_->voters() : std::set<Sid>()}; }
    // Returns the size of the smallest quorum.
    std::size_t smallestQuorum() const { return smallest_; }
    bool isMetBy(const VoterSet& voters) const;
    // Returns how many of these voters can fail, whichever they are, while the others remain a quorum.
    std::size_t toleratedFailures(const VoterSet& voters) const;

  private:
    std::optional<zk::Quorum> groups_;
    std::size_t voters_ = 0, smallest_ = 1;
};

} // namespace zk::health
