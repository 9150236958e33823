// A Planner reads the server to complete the rows of a plan. All producers (producers.h) use it, and run()
// lists its steps. Use it on the client's thread only.
#pragma once

#include "plan/producers.h"
#include "subtrees/subtree_reading.h"

#include <deque>

namespace zk::plan {

class Planner : public std::enable_shared_from_this<Planner> {
  public:
    // Describes what a producer wants.
    struct Request {
        Plan plan;                           // Its rows need only a path, a goal and a Wanted.
        std::vector<std::string> roots = {}; // Each znode of these subtrees gets a copy of `listedRow`.
        Row listedRow = {};
        bool createsAncestors = false;
        TreeRelation relation = TreeRelation::Known;
        Expectations expectedOfListed = {}; // It applies to the rows that have no Wanted.
        // If set, extra znodes are listed. It returns true for those that must not be deleted.
        std::function<bool(const std::string& path)> sparesExtra = {};
    };

    // Completes and evaluates the plan.
    static void run(client::Client& client, Request request, PlanningOptions options, OnPlan done);

    Planner(client::Client& client, Request request, PlanningOptions options, OnPlan done);

  private:
    // Each step calls proceed() when it has ended.
    using Step = void (Planner::*)();
    void proceed();
    void listRoots();
    void inspectTopRows();
    void inspectLowerRows();
    void inspectChrootParent();
    void findExtraChildren();
    void listExtras();
    void checkReplicas();
    void identify();
    void finish();

    void list(const std::vector<std::string>& roots, const Row& pattern, acts::OnFinished<void> done);
    void forEachRow(std::function<void(scheduling::BulkClient&, Row&)> visit);
    void inspect(scheduling::BulkClient& bulk, Row& row);
    void compareValue(scheduling::BulkClient& bulk, Row& row);
    void checkValue(Row& row, const Buffer* current);
    void checkExpectation(Row& row) const;
    void noteError(Row& row, const Error& error);
    void report(const Row& row) const;
    void spareExtras();

    client::Client& client_;
    Request request_;
    Plan& plan_ = request_.plan;
    const PlanningOptions options_;
    const OnPlan done_;
    std::deque<Step> steps_;
    int running_ = 1; // The number of calls of proceed() that the next step waits for.
    int lostIdentifications_ = 0;
    std::vector<std::string> extraRoots_;
    std::optional<acts::Failure> failure_;
};

} // namespace zk::plan
