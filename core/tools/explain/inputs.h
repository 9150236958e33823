// Decompresses and decodes the inputs, and passes their text to a LogReader. The function blocks.
#pragma once

#include "explain/reader.h"

namespace zk::explain {

// Records in `result` which inputs were skipped, and which could not be read. Fails like explainLogs().
Result<std::vector<Stream>> readInputs(const std::vector<Input>& inputs, const inspect::OnProgress& progress,
                                       Explanation& result);

} // namespace zk::explain
