// A Survey looks for znodes that are approaching a limit: large values, long child lists and high sequence
// numbers. It reads a bounded number of stats and child lists, and never reads a value or writes.
//
// Use it on the client's thread only.
#pragma once

#include "client/client.h"

namespace zk::health {

// The measurements of one znode.
struct ZnodeSize {
    std::string path; // The path is relative to the chroot.
    std::int64_t valueBytes = 0, children = 0;
    std::int64_t listBytes = 0; // The size of the response that lists the children. It may be an estimate.
    std::int64_t sequence = 0;  // The number that the next sequential child would get.
};

// What the latest search of the tree has left out.
struct SurveyCoverage {
    std::size_t measured = 0; // The znodes that it visited.
    std::size_t unlisted = 0; // The znodes whose children it could not list, usually because of their ACLs.
    bool isSample = false;    // True if it stopped at one of its limits.
    bool lacksRoot = false;   // True if the chroot does not exist.
};

class Survey {
  public:
    // A search requests at most this many stats, and lists only the znodes that have children.
    static constexpr std::size_t kStatsPerSearch = 2000;
    // This many znodes are kept for each of the three limits, and are measured in every run.
    static constexpr std::size_t kLargestKept = 12;
    // A list with more children than this is requested again only when it has grown fourfold.
    static constexpr std::int64_t kShortList = 1000;
    // A list with more children than this is never requested. Its size is estimated.
    static constexpr std::int64_t kLongestList = 50'000;
    // A search is repeated after this many runs, but not before kSearchPause has passed.
    static constexpr int kRunsPerSearch = 10;
    static constexpr std::chrono::seconds kSearchPause{10};

    // `chroot` is "" or the root of the subtree to survey. The client itself must have no chroot.
    explicit Survey(std::string chroot);
    // Sets the znodes that later runs measure even if they are outside the bounded search.
    void include(const std::vector<std::string>& paths);
    // Measures the largest known znodes again, and occasionally searches for new ones. Calls `done` once,
    // unless the client or the survey is destroyed first. Znodes that cannot be read are omitted. If the
    // connection is lost, `done` receives the previous result. A call is ignored if a run is in progress.
    void run(client::Client& client, Instant now, std::function<void(std::vector<ZnodeSize>)> done);
    const SurveyCoverage& coverage() const;

  private:
    struct Memory;
    class Run;
    std::shared_ptr<Memory> memory_;
    std::weak_ptr<Run> run_; // A run is owned by its requests, so it ends when the client is destroyed.
};

} // namespace zk::health
