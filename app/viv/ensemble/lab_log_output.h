// Prints a lab's log for viv ensemble logs. A lab that viv runs and keeps on disk writes a file. Any other
// running lab, in the console, in memory or temporary, is asked for the latest lines that it remembers.
#pragma once

#include "base/result.h"
#include "control/attached.h"

#include <optional>
#include <string>

namespace zk::viv {

// Prints the existing lines, or only the last `tail` of them, on standard output. `running` is null if no
// process runs the lab. Fails if the log cannot be read.
Result<void> printLabLog(const std::string& directory, control::AttachedEnsemble* running,
                         std::optional<std::size_t> tail);
// Also prints the new lines, until Ctrl+C or until the lab stops.
void followLabLog(const std::string& directory, control::AttachedEnsemble& running,
                  std::optional<std::size_t> tail);

} // namespace zk::viv
