// Decisions carries what the user has seen and chosen in one plan over to the next plan of the same review,
// as after a conflict or a change of the source. A znode that has changed in between is never selected again
// without the user. Use each object on one thread at a time.
#pragma once

#include "plan/executor.h"

namespace zk::plan {

class Decisions {
  public:
    // Gives a new plan the remembered choices and selection, and evaluates it. Returns the indices of the
    // rows that are no longer applied because a znode has changed since it was seen.
    std::set<std::size_t> applyTo(Plan& fresh);

    // Remembers the choices and the selection. `shown` was passed to the last call of applyTo(). The rows in
    // `dropped` were deselected because of a change, and not by the user.
    void rememberSelection(const Plan& shown, const std::set<std::size_t>& dropped);
    // Remembers the states that the user has seen, until the next call of applyTo().
    void rememberStates(const Plan& shown) { rememberStates(shown, nullptr); }
    // Like the overload above, but takes into account what an executor has written. It must have ended.
    void rememberStates(const Executor& run) { rememberStates(run.plan(), &run); }

  private:
    void rememberStates(const Plan& shown, const Executor* run);
    bool hasChangedSinceSeen(const Plan& fresh, const Row& row) const;

    std::vector<bool> initialSelection_;
    std::map<std::string, bool> selection_;
    std::optional<Choices> choices_;
    Expectations seen_;
};

} // namespace zk::plan
