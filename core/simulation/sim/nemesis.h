// Nemesis: what goes wrong in a run. At seeded moments it takes servers their power, their process, their
// disk, their clock or their links, and changes who belongs to the ensemble; at the end it sets everything
// right again but the clocks.
#pragma once

#include "sim/growth.h"

#include <functional>
#include <string>

namespace zk::sim {

struct NemesisOptions {
    Duration pauseMin = std::chrono::milliseconds(200),
             pauseMax = std::chrono::milliseconds(1800); // between two acts
    bool slowsDisks = false;                             // Adds slow and hung disks, and omits clock changes.
};

class Nemesis {
  public:
    // `tell` is given each act in words.
    Nemesis(World& world, NemesisOptions options, Rng rng, std::function<void(const std::string&)> tell = {});

    void start();
    // An alternative to start(). It makes disks slow or hung, may inject one more fault, and runs the world
    // for long enough to show whether the ensemble works around them. It repairs nothing.
    void runDiskEpisode();
    // May inject an additional fault within the next few milliseconds, and repair it soon afterwards. A
    // reconfiguration is so short that the regular faults would rarely interrupt one.
    void disruptSoon();
    // No more acts; heals the network, wakes and starts every member.
    void makePeace();

    std::size_t crashes() const { return crashes_; } // of processes, however they end
    std::size_t partitions() const { return partitions_; }

  private:
    void later();
    void act();
    void mend();
    void tell(const std::string& what) const;

    // --- The acts ---
    void crash();
    void crashStarting(Sid sid);
    void kill();
    void failPower();
    void failDisk();
    // Stops a member, deletes its newest log or all its logs and snapshots, and starts it again.
    void deleteData();
    void slowDisks();
    void setDiskDelay(Sid sid, Duration delay);
    void restart();
    void pause();
    void partition();
    void cutOneWay();
    void loseVotes();
    void changeClock();
    void dropClients();
    void changeMembers();

    // One of the members; the leader more often than its share, since that is where it hurts.
    Sid victim();

    World& world_;
    const NemesisOptions options_;
    Rng rng_;
    const std::function<void(const std::string&)> tell_;
    Growth growth_;
    bool active_ = false;
    std::size_t crashes_ = 0, partitions_ = 0, acts_ = 0;
};

} // namespace zk::sim
