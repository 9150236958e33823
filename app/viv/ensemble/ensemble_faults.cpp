#include "viv/ensemble/ensemble_faults.h"

#include "base/parse.h"
#include "viv/commands.h"
#include "viv/ensemble/fault_text.h"

#include "control/request_reports.h"
#include "host/quit.h"
#include "local/lab.h"

#include <boost/json/serialize.hpp>

#include <algorithm>
#include <limits>

namespace zk::viv {

namespace {

using FaultDone = ensemble::FaultInjector::Done;

struct FaultArguments {
    explicit FaultArguments(const std::string& chosen) : directory(chosen) {}
    SessionId sessionId() const { return parseSessionId(session).value_or(0); }
    Duration delay() const { return std::chrono::milliseconds(delayMs); }

    const std::string& directory;
    std::string session;
    Sid sid = 0;
    ensemble::Link link;
    std::int64_t delayMs = 0, jitterMs = 0;
    std::int64_t count = std::numeric_limits<std::int64_t>::max();
    bool off = false, json = false;
};

Result<std::vector<ensemble::LabSession>> fetchSessions(ensemble::Ensemble& lab) {
    const auto result = std::make_shared<std::promise<Result<std::vector<ensemble::LabSession>>>>();
    lab.faultInjector()->sessions([result](auto sessions) { result->set_value(std::move(sessions)); });
    return result->get_future().get();
}

int printSessions(const FaultArguments& arguments, ensemble::Ensemble& lab) {
    const auto sessions = fetchSessions(lab);
    if (!sessions) return fail(sessions.error().message());
    const ensemble::Faults faults = lab.view().faults;
    std::cout << (arguments.json ? boost::json::serialize(sessionsJson(*sessions, faults)) + "\n"
                                 : sessionsText(*sessions, faults));
    return 0;
}

int printActiveFaults(const FaultArguments& arguments, ensemble::Ensemble& lab) {
    const ensemble::EnsembleView view = lab.view();
    const std::string text = arguments.json
                                 ? boost::json::serialize(activeFaultsJson(view.faults, view.cuts)) + "\n"
                                 : faultsText(view.faults, view.cuts);
    std::cout << (text.empty() ? "No faults are active.\n" : text);
    return 0;
}

// Prints up to `left` waiting requests, and returns how many it printed.
std::int64_t printRequests(control::ReportQueue& queue, bool json, std::int64_t left) {
    std::int64_t printed = 0;
    for (const ensemble::RequestReport& report : queue.take()) {
        if (printed == left) break;
        if (report.skipped > 0)
            std::cerr << "The trace could not keep up. Requests left out: " << report.skipped << "\n";
        std::cout << (json ? boost::json::serialize(requestJson(report.request, report.skipped)) + "\n"
                           : requestLine(report.request));
        ++printed;
    }
    std::cout << std::flush;
    return printed;
}

int traceSession(const FaultArguments& arguments, ensemble::Ensemble& lab) {
    constexpr std::chrono::milliseconds kIdleInterval{20};
    constexpr int kIntervalsPerCheck = 25;
    host::Quit quit;
    const host::EndSignals signals([&quit](int) { quit.request(); });
    const SessionId session = arguments.sessionId();
    control::ReportQueue queue;
    const auto sink = [&queue](const ensemble::TracedRequest& request, std::uint64_t skipped) {
        queue.put({request, skipped});
    };
    ensemble::Subscription tracing;
    const std::string problem =
        askAndWait([&](const auto& done) { tracing = lab.faultInjector()->trace(session, sink, done); });
    if (!problem.empty()) return fail(problem);
    std::cerr << "Tracing session " << hex(session) << ". Press Ctrl+C to stop.\n";

    bool hasEnded = false;
    std::int64_t left = arguments.count;
    for (int idle = 0; left > 0 && std::cout;) {
        const std::int64_t printed = printRequests(queue, arguments.json, left);
        left -= printed;
        if (quit.wait(printed > 0 ? std::chrono::milliseconds(0) : kIdleInterval)) break;
        idle = printed > 0 ? 0 : idle + 1;
        if (idle < kIntervalsPerCheck) continue;
        idle = 0;
        if (hasEnded) { // The previous check found that, so the last requests have had time to arrive.
            std::cerr << "Session " << hex(session) << " has ended.\n";
            break;
        }
        const auto sessions = fetchSessions(lab);
        if (!sessions && std::ranges::all_of(lab.view().servers, &ensemble::ServerView::inferred))
            return fail(sessions.error().message()); // The lab's process has exited.
        hasEnded = sessions && std::ranges::count(*sessions, session, &ensemble::LabSession::id) == 0;
    }
    return 0;
}

// Adds the commands to the program, and keeps their arguments alive.
class FaultCommands {
  public:
    FaultCommands(const AddLabCommand& add, const std::string& directory)
        : add_(add), arguments_(std::make_shared<FaultArguments>(directory)) {}

    void addReports();
    void addSessionFaults();
    void addServerFaults();

  private:
    using Run = std::function<int(const FaultArguments&, ensemble::Ensemble&)>;
    using Inject = void (*)(const FaultArguments&, ensemble::FaultInjector&, const FaultDone&);

    CLI::App* command(const char* name, const char* what, const Run& run) {
        return add_(name, what, [arguments = arguments_, run] {
            const auto lab = local::attachLab(arguments->directory);
            return lab ? run(*arguments, **lab) : fail(lab.error().message());
        });
    }
    CLI::App* fault(const char* name, const char* what, Inject inject) {
        return command(name, what, [inject](const FaultArguments& arguments, ensemble::Ensemble& lab) {
            const std::string problem =
                askAndWait([&](const FaultDone& done) { inject(arguments, *lab.faultInjector(), done); });
            return problem.empty() ? 0 : fail(problem);
        });
    }
    CLI::App* withSession(CLI::App* to) {
        to->add_option("SESSION", arguments_->session,
                       "Session ID in hexadecimal, as viv ensemble sessions prints it")
            ->required()
            ->check([](const std::string& text) -> std::string {
                if (parseSessionId(text)) return {};
                return "\"" + withoutControls(shortened(text, trace::kForeignLimit)) +
                       "\" is not a valid session ID. Specify up to 16 hexadecimal digits, such as "
                       "0x1000a3f4c2b0001.";
            });
        return to;
    }
    CLI::App* withDelay(CLI::App* to) {
        to->add_option("MS", arguments_->delayMs, "Delay in milliseconds; 0 removes it")
            ->required()
            ->check(delayRange());
        return to;
    }
    static CLI::Range delayRange() { return {0, static_cast<int>(ensemble::kLongestFaultDelay.count())}; }

    const AddLabCommand& add_;
    const std::shared_ptr<FaultArguments> arguments_;
};

void FaultCommands::addReports() {
    for (CLI::App* const report :
         {command("sessions", "List the client sessions and their faults", printSessions),
          command("faults", "List the active faults and cut links", printActiveFaults)})
        report->add_flag("--json", arguments_->json, "Print the result as one line of JSON");
    CLI::App* const tracing = withSession(
        command("trace", "Print each request of a session until the session ends or Ctrl+C", traceSession));
    tracing->add_flag("--json", arguments_->json, "Print each request as one line of JSON");
    tracing->add_option("--count", arguments_->count, "Exit after this many requests")
        ->check(CLI::Range(1, std::numeric_limits<int>::max()));
}

void FaultCommands::addSessionFaults() {
    withSession(
        fault("expire", "Expire a session, which deletes its ephemeral znodes",
              [](const auto& given, auto& lab, const auto& done) { lab.expire(given.sessionId(), done); }));
    withSession(fault(
        "disconnect", "Close a session's connection; the client can reconnect and keep its session",
        [](const auto& given, auto& lab, const auto& done) { lab.disconnect(given.sessionId(), done); }));
    withSession(fault("stall", "Hold back a session's traffic without closing its connection",
                      [](const auto& given, auto& lab, const auto& done) {
                          lab.stall(given.sessionId(), !given.off, done);
                      }))
        ->add_flag("--off", arguments_->off, "End the stall and deliver the held traffic");
    withDelay(withSession(fault("delay", "Delay the responses and watch events of a session",
                                [](const auto& given, auto& lab, const auto& done) {
                                    lab.delay(given.sessionId(), given.delay(),
                                              std::chrono::milliseconds(given.jitterMs), done);
                                })))
        ->add_option("--jitter", arguments_->jitterMs, "Add a random delay of up to this many milliseconds")
        ->check(delayRange());
    withSession(
        fault("lose-reply",
              "Commit a session's next successful write, then close the connection without responding",
              [](const auto& given, auto& lab, const auto& done) {
                  lab.loseReply(given.sessionId(), !given.off, done);
              }))
        ->add_flag("--off", arguments_->off, "Cancel a loss that has not happened yet");
}

void FaultCommands::addServerFaults() {
    CLI::App* const disk = fault(
        "slow-disk", "Delay each sync of a server's transaction log",
        [](const auto& given, auto& lab, const auto& done) { lab.slowDisk(given.sid, given.delay(), done); });
    disk->add_option("SID", arguments_->sid, "Server ID")->required();
    withDelay(disk);
    CLI::App* const link =
        fault("delay-link", "Delay messages from one server to another (one direction only)",
              [](const auto& given, auto& lab, const auto& done) {
                  lab.delayLink(given.link, given.delay(), done);
              });
    link->add_option("FROM", arguments_->link.from, "ID of the sending server")->required();
    link->add_option("TO", arguments_->link.to, "ID of the receiving server")->required();
    withDelay(link);
    fault("clear-faults", "End all faults and restore all cut links",
          [](const auto&, auto& lab, const auto& done) { lab.clear(done); });
}

} // namespace

void addFaultCommands(const AddLabCommand& add, const std::string& directory) {
    FaultCommands commands(add, directory);
    commands.addReports();
    commands.addSessionFaults();
    commands.addServerFaults();
}

} // namespace zk::viv
