// Decides which store duties run on a second thread, so that a routine snapshot does not delay the log. The
// real server and the simulator share these rules.
#pragma once

#include "server/node.h"

namespace zk::server {

// Specifies how a batch of duties is divided between the log's thread and the background thread.
enum class BatchKind {
    LogOnly,   // The log's thread performs all duties.
    Exclusive, // The log's thread performs all duties, after the background thread has finished.
    Divided,   // The log's thread hands over the result of takeBackgroundDuties() after performing the rest.
};

// Classifies the batches of one server. It is not thread-safe.
class BatchClassifier {
  public:
    // Every batch must be passed in order, because a snapshot can span several batches.
    BatchKind classify(const std::vector<StoreDuty>& duties);

  private:
    bool isRoutineSnapshot_ = false; // The kind of the last snapshot that began.
};

// Returns true if the duty of a divided batch belongs to the background thread.
bool isBackgroundDuty(const StoreDuty& duty);

// Removes the background thread's duties from a divided batch, and returns them in order.
std::vector<StoreDuty> takeBackgroundDuties(std::vector<StoreDuty>& duties);

} // namespace zk::server
