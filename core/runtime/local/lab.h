// Labs: local ensembles that live in a directory, hosted by this process or attached to where another one
// hosts them.
//
// Who hosts a lab holds the lock of its directory and leaves ensemble.json there: process id, control port
// and token, readable by its owner only. The lock decides who hosts, so a file that a dead process left
// behind is replaced.
#pragma once

#include "control/attached.h"
#include "ensemble/ensemble.h"
#include "local/lab_member.h"

namespace zk::host {
class Quit;
}

namespace zk::local {

// Opens a simulated ensemble. The simulator is none of this module's affair: app/ joins it in.
using Simulate = std::function<Result<ensemble::Stage::Opened>(const ensemble::SimulationOptions& options)>;

// Receives the directory of a lab that another process has asked to stop. It must arrange for the lab to be
// closed, and must not block. It is called on the thread of the lab's control port.
using StopRequested = std::function<void(const std::string& directory)>;

// Works with labs on a thread of its own. Without `simulate` it refuses simulations. Other processes can stop
// its labs only through `stopRequested`, and only those that keep their data.
std::unique_ptr<ensemble::Stage> makeStage(Simulate simulate = {}, StopRequested stopRequested = {});

// The operations of the process that hosts a lab. Call them on one thread.
class Hosting {
  public:
    virtual ~Hosting() = default;
    // Reports that the lab has started. Until then, joinLab() waits in other processes.
    virtual void markStarted() = 0;
    // Reports that the lab could not start. Closing it then undoes what opening it has saved.
    virtual void markFailed() = 0;
    // Returns false while another process that has called joinLab() is attached. After it has returned true,
    // no process can join.
    virtual bool closeIfUnused() = 0;
};

struct OpenedLab {
    std::shared_ptr<ensemble::Ensemble> ensemble;
    std::shared_ptr<control::AttachedEnsemble>
        attached; // the same, where another process hosts it; otherwise null
    Hosting* hosting =
        nullptr; // It is null unless this process hosts the lab, and lives as long as `ensemble`.
};
// The same at once, on the caller's thread; may take some seconds where the process that hosts it does not
// answer. `onShutDown`: somebody asks, through the control port, that this process ends. Without it such a
// request is refused. `makeMember`: of a lab that this process hosts in a directory; without it the servers
// run in this process.
Result<OpenedLab> openLab(const ensemble::LabOptions& options, std::function<void()> onShutDown = {},
                          const MakeMember& makeMember = {});

// Real servers in place of simulated ones, with the same election: in memory, on free ports, not yet started.
Result<ensemble::Stage::Opened> openReal(const ensemble::SimulationOptions& like);

// A lab that another version of Vivarium runs can only be shut down.
enum class AttachPurpose { Use, ShutDown };

// Only attaches. It also finds a lab whose directory has been deleted. It fails with notRunningError() if
// no process hosts the lab, and with storage::Errc::Locked if that process cannot be reached. See also
// isOtherVersion().
Result<std::shared_ptr<control::AttachedEnsemble>> attachLab(const std::string& directory,
                                                             AttachPurpose purpose = AttachPurpose::Use);
// Returns true if attachLab() or openLab() has failed because another version of Vivarium runs the lab.
bool isOtherVersion(const Error& error);
// Waits until the process that hosts the lab in `directory` has started it, and keeps `viv ensemble run` from
// stopping it while `running` exists. Returns false if that process has closed the lab instead, in which case
// the caller may open it again.
bool joinLab(control::AttachedEnsemble& running, const std::string& directory);
// Stops the lab that attachLab() returned for the directory `wanted`, and waits until it has released its
// ports and files. Fails if the host refuses, or after the timeout.
Result<void> shutDownLab(control::AttachedEnsemble& running, const std::string& wanted, Duration timeout);

// Subscribes to a lab before its servers start. If it fails, they are not started.
using BeforeStart = std::function<Result<ensemble::Subscription>(ensemble::Ensemble&)>;

// Hosts a lab, its servers started, until somebody requests the end, here or through the control port; then
// stops it cleanly. `up` is told the ensemble and what could not be started, or an empty string; the
// subscription that it returns, if any, ends before the servers are stopped. `makeMember` as above. Errors:
// it cannot be opened, or another process hosts it. If `up` receives a problem and requests the end, the
// start counts as failed, and nothing that it has saved remains.
Result<void>
hostLab(const ensemble::LabOptions& options, host::Quit& quit,
        const std::function<ensemble::Subscription(ensemble::Ensemble&, const Sentence& problem)>& up,
        const MakeMember& makeMember = {}, const BeforeStart& beforeStart = {});

} // namespace zk::local
