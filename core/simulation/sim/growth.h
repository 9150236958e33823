// Growth changes the voters of a running ensemble the way an operator would: with new zoo.cfg files and a
// rolling restart, adding or removing one voter at a time.
//
// Every old majority therefore overlaps every new one. The next change waits until all members use the new
// voter list and are serving, because only then does a majority have all earlier commits.
#pragma once

#include "sim/world.h"

#include <set>
#include <string>
#include <vector>

namespace zk::sim {

class Growth {
  public:
    Growth(World& world, Rng rng);

    // Returns the current members, including observers.
    std::vector<Sid> members() const;
    // Performs the next restart or change and describes it. Returns an empty string if none is possible yet.
    std::string step();
    // Immediately restarts every member that still has an old voter list.
    void finish();

  private:
    void restart(Sid sid);
    std::string leave();

    World& world_;
    Rng rng_;
    std::set<Sid> outside_, voters_;
    const std::size_t fewest_; // The minimum number of voters.
};

} // namespace zk::sim
