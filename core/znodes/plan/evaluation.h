// The steps of evaluate(), which only this module uses. Each step relies on those before it.
#pragma once

#include "plan/plan.h"

namespace zk::plan {

// Returns true if the row specifies the value that an existing znode should have.
inline bool writesValue(const Row& row) {
    return row.goal == Goal::Write && row.wanted->value;
}

// Applies the AclRule. It sets the action and the ACL of each row, and marks the rows that widen access.
void decideActions(Plan& plan);

// Predicts which of the selected rows the server will reject, and orders the changes of ACLs.
void predictRisks(Plan& plan);
// Returns why a child of `parent` probably cannot be created (kPermCreate) or deleted (kPermDelete).
Risk riskBelow(const Plan& plan, const Row& parent, std::int32_t permission);

// Gives a temporary ACL to each new znode whose own ACL would prevent the writes below it.
void planTemporaryAcls(Plan& plan);

// Completes the summary.
void summarise(Plan& plan);

} // namespace zk::plan
