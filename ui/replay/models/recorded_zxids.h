// RecordedZxids provides the data of the zxid chart for a recording. A server whose ID is unknown has no ID
// in that data, and a zxid that is unknown has no point. Use this class on the GUI thread only.
#pragma once

#include "health/zxid_recorder.h"
#include "ui/replay/models/recording.h"

namespace viv {

class RecordedZxids {
  public:
    // `recording` must outlive this object. Later changes to it require a new object.
    explicit RecordedZxids(const Recording& recording);

    // Returns the history of at most `range` before `to`. A member without an ID has its name as the host of
    // its address, and the port 0.
    zk::health::MetricHistory history(Instant to, std::chrono::seconds range) const;

  private:
    void markGaps();

    const Recording& recording_;
    zk::health::ZxidRecorder recorder_;
};

} // namespace viv
