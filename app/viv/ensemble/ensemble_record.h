// viv ensemble record: saves the events of a running lab to a file that the classroom can replay.
#pragma once

#include <string>

namespace zk::viv {

// Records the running lab in `directory` until Ctrl+C, or until `seconds` have passed (0 means no limit).
// Returns the exit status.
int recordLab(const std::string& directory, const std::string& file, int seconds);

} // namespace zk::viv
