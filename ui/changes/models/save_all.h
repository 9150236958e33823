// The review that saves several edited values together. GUI thread only.
#pragma once

#include "ui/changes/models/review.h"

namespace viv {

struct EditedValue {
    std::string path;
    zk::jute::Stat base; // The version that the edit is based on.
    zk::Buffer bytes;
};

// Returns the request that writes the values, in one multi if they fit into one request. A znode that has
// changed since its base was read is not selected. `values` must not be empty.
ReviewRequest saveAllRequest(Session& session, const std::vector<EditedValue>& values);

} // namespace viv
