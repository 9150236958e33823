#include "faultsearch/trial.h"

#include "local/ask_and_wait.h"
#include "local/lab_faults.h"
#include "net/clock.h"

namespace zk::faultsearch {

Result<Run> runTrial(const Trial& trial, ensemble::Ensemble& lab, const launch::UserCommand& command,
                     TrialEvents events) {
    auto& faults = dynamic_cast<local::LabFaults&>(*lab.faultInjector());
    const auto recorder =
        std::make_shared<Recorder>(trial.selection, trial.injection, [&faults](SessionId session) {
            // This fails only if the lab has lost its leader, which closes the connection too.
            faults.inject({ensemble::FaultKind::Expire, session}, [](const Sentence&) {});
        });
    const ensemble::Subscription subscription = lab.subscribe(*recorder);
    if (const auto intercepted =
            local::askAndWait([&](const auto& done) { faults.intercept(recorder, done); });
        !intercepted)
        return Error{make_error_code(boost::system::errc::timed_out), intercepted.error().sentence()};

    Run run;
    const auto print = [&](std::string_view bytes) {
        run.output += bytes;
        if (run.output.size() > 2 * kOutputLimitBytes)
            run.output.replace(0, run.output.size() - kOutputLimitBytes, "[Earlier output was dropped.]\n");
        events.printed(bytes);
    };
    // Only a short part of each interval counts, so that Ctrl+Z does not turn a run into a hang.
    const auto proceed = [&, last = net::now()]() mutable {
        if (events.started) std::exchange(events.started, nullptr)();
        const Instant now = net::now();
        run.took += std::min<Duration>(now - std::exchange(last, now), std::chrono::seconds(1));
        events.running(run.took);
        if (!trial.isCancelled() && (!trial.timeout || run.took < *trial.timeout)) return true;

        run.recording = recorder->finish(); // The requests with which the command cleans up do not count.
        return false;
    };
    run.status = launch::runUnattended(command, print, proceed);
    if (run.status) run.recording = recorder->finish();

    if (trial.isCancelled()) return Error{make_error_code(boost::system::errc::operation_canceled), {}};
    return run;
}

} // namespace zk::faultsearch
