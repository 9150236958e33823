// The signals of a process that hosts servers, other than the stop requests that EndSignals handles.
#pragma once

#include <functional>
#include <memory>
#include <string>

namespace zk::host {

// From now on, a write to a closed pipe or beyond the file size limit fails instead of ending the process.
// Programs that the process starts do not inherit this.
void surviveFailedWrites();

// While this object exists, the process can log its state on SIGQUIT, and the signal that is about to end it.
// It leaves those signals alone that are ignored, such as SIGHUP under nohup, or that have a handler, such as
// a sanitizer's. Only one object may exist at a time. Its destructor waits for a call that is in progress.
class HostSignals {
  public:
    // Both functions are called on another thread. `ending` receives a name such as "SIGHUP". The signal
    // takes effect when it returns, or after a second.
    HostSignals(std::function<void()> reportState, std::function<void(const std::string& signal)> ending);
    ~HostSignals();
    HostSignals(const HostSignals&) = delete;
    HostSignals& operator=(const HostSignals&) = delete;

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

} // namespace zk::host
