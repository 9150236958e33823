// RecentLog remembers the latest events of a lab's log, so that `viv ensemble logs` also works for a lab that
// writes no log file. Use each object on one thread.
//
// The response to ControlOp::RecentLog has one frame for each event, oldest first. See encodeEvent().
#pragma once

#include "trace/trace.h"

#include <deque>
#include <string>
#include <string_view>
#include <vector>

namespace zk::control {

// The oldest events are dropped when the encoded events exceed this size.
inline constexpr std::size_t kRecentLogBytes = 1024 * 1024;

class RecentLog {
  public:
    // Remembers the event if it appears in a server's log.
    void record(const trace::Event& event);
    std::string encode() const;

  private:
    std::deque<std::string> frames_;
    std::size_t bytes_ = 0;
};

// Skips the events that it cannot decode.
std::vector<trace::Event> decodeRecentLog(std::string_view bytes);

} // namespace zk::control
