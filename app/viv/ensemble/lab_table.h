// The table that viv ensemble list prints in a terminal.
#pragma once

#include "ensemble/ensemble.h"

#include <string>
#include <vector>

namespace zk::viv {

// Returns a row for each lab, followed by the labs' problems. It asks each running lab for the states of its
// servers, so it blocks for some seconds if a lab does not respond.
std::string labTable(const std::vector<ensemble::SavedLab>& labs);

} // namespace zk::viv
