// Script runs an ensemble in virtual time from text commands, one per line:
//
//     servers N [OBSERVERS]      comes first; the servers' ids count from 1
//     start SID..., start all
//     run MS
//     crash SID..., pause SID..., resume SID...
//     partition SID..., heal     isolates these servers from the others; restores all links
//     cut SID SID, mend SID SID  blocks or restores messages from the first server to the second
//     create PATH                a client creates a znode
//
// The same commands always produce the same events. To return to an earlier point, run the commands up to
// that point again.
#pragma once

#include "base/result.h"
#include "sim/session.h"

namespace zk::sim {

class Script {
  public:
    // play() calls `onEvent` for every event of every server.
    explicit Script(std::function<void(const trace::Event&)> onEvent);

    // Runs one command. For a client command, returns the result, such as "created /a". Fails with
    // Errc::Malformed if the command is invalid.
    Result<std::string> play(const std::string& command);
    std::vector<std::string> faults() const { return world_ ? world_->faults() : std::vector<std::string>(); }

  private:
    std::string create(const std::string& path);

    const std::function<void(const trace::Event&)> onEvent_;
    std::unique_ptr<World> world_;
    std::unique_ptr<SimSession> session_;
};

} // namespace zk::sim
