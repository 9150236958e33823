// LabLog follows the events of a lab's servers. It remembers their latest warnings, and can write their log
// to the lab's directory. Use it on one thread, and destroy it before the lab.
#pragma once

#include "viv/common/server_log.h"
#include "viv/ensemble/ensemble_watch.h"

#include <deque>

namespace zk::viv {

inline constexpr const char* kLabLogName = "viv-ensemble.log";
inline constexpr std::size_t kRememberedWarnings = 20;

// Returns the start of an event's line in a lab's log, which names the server.
inline std::string labLogPrefix(const trace::Event& event) {
    return "server " + std::to_string(event.server) + ": ";
}

class LabLog {
  public:
    // Subscribes to the lab. Call it before the servers start, so that no event is missed. Fails if the file
    // cannot be opened.
    static Result<std::shared_ptr<LabLog>> follow(ensemble::Ensemble& lab, bool writesFile);

    // Also logs the process's signals and the lab's end in the file. Only one log of a process may do so.
    void logProcess(ensemble::Ensemble& lab);
    ~LabLog();

    // Stops following the lab, and returns one line for each of the latest warnings and errors.
    std::vector<std::string> finish();

  private:
    void add(const trace::Event& event);

    std::shared_ptr<ServerLog> file_;
    std::unique_ptr<host::HostSignals> signals_; // It uses file_.
    std::deque<std::string> warnings_;
    std::size_t forgotten_ = 0;
    std::optional<EnsembleWatch> watch_; // Its thread uses the fields above.
    ensemble::Subscription subscription_;
};

} // namespace zk::viv
