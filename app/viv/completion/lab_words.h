// The candidates for the values that name labs, their servers, faults and settings. The functions read only
// the labs' files, and return nothing if they cannot.
#pragma once

#include "viv/completion/completion.h"
#include "viv/ensemble/lab_selection.h"

namespace zk::viv {

std::vector<Candidate> labNames();
// Returns the IDs of the servers in the lab that the options select, and the words such as "leader"
// that this argument accepts.
std::vector<Candidate> serverWords(const CLI::Option& argument, LabChoice choice);
// Returns the ways to complete the last item of a list for --faults.
std::vector<Candidate> faultKinds(const std::string& typed);
// Returns "KEY=" for each key that a lab accepts.
std::vector<Candidate> labSettings();

} // namespace zk::viv
