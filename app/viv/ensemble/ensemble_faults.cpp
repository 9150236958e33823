#include "viv/ensemble/ensemble_faults.h"

#include "viv/ensemble/fault_targets.h"
#include "viv/ensemble/fault_text.h"

#include "base/escaping.h"
#include "control/request_reports.h"
#include "ensemble/partition.h"
#include "host/quit.h"
#include "local/lab.h"

#include <boost/json/serialize.hpp>
#include <fmt/ranges.h>

#include <algorithm>
#include <limits>

namespace zk::viv {

namespace {

struct FaultArguments {
    explicit FaultArguments(const std::string& chosen) : directory(chosen) {}

    const std::string& directory;
    // These are the targets as the user typed them. See fault_targets.h.
    std::string session, server, receiver;
    std::vector<std::string> side;
    // resolveTargets() sets these.
    std::vector<SessionId> sessionIds;
    std::vector<Sid> serverIds;

    std::int64_t delayMs = 0, jitterMs = 0;
    std::int64_t count = std::numeric_limits<std::int64_t>::max();
    bool off = false, json = false;
};

Result<void> resolveTargets(FaultArguments& arguments, ensemble::Ensemble& lab) {
    if (!arguments.session.empty()) {
        const auto sessions = resolveSessions(lab, arguments.session);
        if (!sessions) return sessions.error();
        arguments.sessionIds = *sessions;
    }

    std::vector<std::string> words = arguments.side;
    for (const std::string& word : {arguments.server, arguments.receiver})
        if (!word.empty()) words.push_back(word);
    const auto servers = resolveServers(lab, words);
    if (!servers) return servers.error();
    arguments.serverIds = *servers;
    return {};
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
    const std::string text =
        arguments.json ? boost::json::serialize(activeFaultsJson(view)) + "\n" : faultsText(view, true);
    std::cout << (text.empty() ? "No faults are active.\n" : text);
    return 0;
}

// Prints the reports, and subtracts the printed requests from `left`. It becomes 0 at the end of the trace.
void printReports(const std::vector<ensemble::RequestReport>& reports, bool json, std::int64_t& left) {
    for (const ensemble::RequestReport& report : reports) {
        if (left == 0) break;
        if (report.skipped > 0)
            std::cerr << Core::tr("The trace could not keep up, and skipped %1 {request|requests}.\n",
                                  report.skipped);

        if (report.request.isEnd()) {
            std::cout << std::flush;
            std::cerr << "Session " << hex(report.request.session) << " has ended.\n";
            left = 0;
        } else if (report.request.isGap()) {
            std::cout << std::flush;
            std::cerr << "Requests may be missing here, because a server's reports were interrupted.\n";
        } else {
            std::cout << (json ? escapedJson(
                                     boost::json::serialize(requestJson(report.request, report.skipped))) +
                                     "\n"
                               : requestLine(report.request));
            --left;
        }
    }
    std::cout << std::flush;
}

int traceSession(const FaultArguments& arguments, ensemble::Ensemble& lab) {
    constexpr std::chrono::milliseconds kIdleInterval{20};
    constexpr int kIntervalsPerCheck = 25;
    host::Quit quit;
    const host::EndSignals signals([&quit](int) { quit.request(); });
    const SessionId session = arguments.sessionIds.front();
    control::ReportQueue queue;
    const auto sink = [&queue](const ensemble::TracedRequest& request, std::uint64_t skipped) {
        queue.put({request, skipped});
    };
    ensemble::Subscription tracing;
    const auto started = local::askAndWait(
        [&](const auto& done) { tracing = lab.faultInjector()->trace(session, sink, done); });
    if (!started) return fail(started.error().message());
    std::cerr << "Tracing session " << hex(session) << ". Press Ctrl+C to stop.\n";

    std::int64_t left = arguments.count;
    for (int idle = 0; left > 0 && std::cout;) {
        const std::vector<ensemble::RequestReport> reports = queue.popBatch();
        printReports(reports, arguments.json, left);
        if (quit.wait(reports.empty() ? kIdleInterval : std::chrono::milliseconds(0))) break;
        idle = reports.empty() ? idle + 1 : 0;
        if (idle < kIntervalsPerCheck) continue;

        idle = 0;
        const auto sessions = fetchSessions(lab);
        if (!sessions && std::ranges::all_of(lab.view().servers, &ensemble::ServerView::inferred))
            return fail(sessions.error().message()); // The lab's process has exited.
    }
    return 0;
}

int injectFault(const ensemble::FaultType& type, const FaultArguments& arguments, ensemble::Ensemble& lab) {
    ensemble::Fault fault{.kind = type.kind,
                          .delay = std::chrono::milliseconds(arguments.delayMs),
                          .jitter = std::chrono::milliseconds(arguments.jitterMs),
                          .on = !arguments.off};
    const auto inject = [&](const auto& done) { lab.faultInjector()->inject(fault, done); };
    if (type.target != ensemble::FaultTarget::Session) {
        fault.subject = arguments.serverIds.front();
        if (type.target == ensemble::FaultTarget::Link) fault.receiver = arguments.serverIds.back();
        return waitFor(inject);
    }

    const auto hasEnded = [&](SessionId session) {
        const auto sessions = fetchSessions(lab);
        return sessions && std::ranges::count(*sessions, session, &ensemble::LabSession::id) == 0;
    };
    int status = 0;
    for (const SessionId session : arguments.sessionIds) {
        fault.subject = session;
        const auto injected = local::askAndWait(inject);
        if (!injected && !(arguments.session == "all" && hasEnded(session)))
            status = fail(injected.error().message());
    }
    return status;
}

int changeLink(ensemble::LinkVerb verb, const FaultArguments& arguments, ensemble::Ensemble& lab) {
    return waitFor([&](const auto& done) {
        lab.actOnLink(verb, arguments.serverIds.front(), arguments.serverIds.back(), done);
    });
}

int changeLinks(ensemble::LinkVerb verb, const ensemble::Links& links, ensemble::Ensemble& lab) {
    for (const ensemble::Link& link : links)
        if (const int status =
                waitFor([&](const auto& done) { lab.actOnLink(verb, link.from, link.to, done); }))
            return status;
    return 0;
}

int splitServers(const FaultArguments& arguments, ensemble::Ensemble& lab) {
    const ensemble::EnsembleView view = lab.view();
    if (arguments.off)
        return changeLinks(ensemble::LinkVerb::Heal, ensemble::findPartition(view.servers, view.cuts).cuts,
                           lab);
    const std::set<Sid> side(arguments.serverIds.begin(), arguments.serverIds.end());
    const std::set<Sid> all = ensemble::serverIds(view.servers);
    for (const Sid sid : side)
        if (!all.contains(sid))
            return fail(fmt::format("Server {} does not exist. This lab's servers are: {}.", sid,
                                    fmt::join(all, ", ")));
    if (side == all)
        return fail("Cannot separate all servers from the others. Specify only the servers on one side.");
    return changeLinks(ensemble::LinkVerb::Cut, ensemble::linksAcross(side, all), lab);
}

int clearFaults(const FaultArguments&, ensemble::Ensemble& lab) {
    return waitFor([&](const auto& done) { lab.faultInjector()->clear(done); });
}

using FaultAction = std::function<int(const FaultArguments&, ensemble::Ensemble&)>;

// Adds the argument that names the fault's session, server or link.
void addTarget(CLI::App* command, ensemble::FaultTarget target, FaultArguments& arguments) {
    switch (target) {
    case ensemble::FaultTarget::Session:
        command
            ->add_option("SESSION", arguments.session,
                         "Session ID in hexadecimal, the path of an ephemeral znode for its owner, or all")
            ->required()
            ->check(sessionWordProblem);
        break;
    case ensemble::FaultTarget::Server:
        command->add_option("SID", arguments.server, kServerWordHelp)->required()->check(serverWordProblem);
        break;
    case ensemble::FaultTarget::Link:
        command->add_option("FROM", arguments.server, "ID or role of the sending server")
            ->required()
            ->check(serverWordProblem);
        command->add_option("TO", arguments.receiver, "ID or role of the receiving server")
            ->required()
            ->check(serverWordProblem);
    }
}

void addSetting(CLI::App& command, const ensemble::FaultType& type, FaultArguments& arguments) {
    const CLI::Range range(0, static_cast<int>(ensemble::kLongestFaultDelay.count()));
    if (type.hasDelay())
        command.add_option("MS", arguments.delayMs, "Delay in milliseconds; 0 removes it")
            ->required()
            ->check(range);
    if (type.hasJitter())
        command
            .add_option("--jitter", arguments.jitterMs, "Add a random delay of up to this many milliseconds")
            ->check(range);
    if (type.setting == ensemble::FaultSetting::Switch)
        command.add_flag("--off", arguments.off, type.offHelp);
}

void addSplitOptions(CLI::App& command, FaultArguments& arguments) {
    CLI::Option* const side =
        command.add_option("SID", arguments.side, "IDs or roles of the servers on one side of the partition")
            ->check(serverWordProblem);
    CLI::Option* const off =
        command.add_flag("--off", arguments.off, "End the partition and keep all other faults")
            ->excludes(side);
    command.parse_complete_callback([side, off] {
        if (side->empty() && off->empty()) throw CLI::RequiredError("SID");
    });
}

} // namespace

void addFaultCommands(const AddLabCommand& add, const std::string& directory) {
    using ensemble::FaultTarget;
    const auto arguments = std::make_shared<FaultArguments>(directory);
    const auto command = [&](const char* name, const char* what, const FaultAction& work) {
        return add(name, what, [arguments, work] {
            const auto lab = local::attachLab(arguments->directory);
            if (!lab) return fail(lab.error().message());
            const auto resolved = resolveTargets(*arguments, **lab);
            return resolved ? work(*arguments, **lab) : fail(resolved.error().message());
        });
    };

    for (CLI::App* const change :
         {command("cut", "Block messages from one server to another (one direction only)",
                  std::bind_front(changeLink, ensemble::LinkVerb::Cut)),
          command("heal", "Restore a link that was blocked with viv ensemble cut",
                  std::bind_front(changeLink, ensemble::LinkVerb::Heal))})
        addTarget(change, FaultTarget::Link, *arguments);
    addSplitOptions(*command("split",
                             "Partition the network: cut all links between these servers and the others",
                             splitServers),
                    *arguments);

    for (CLI::App* const report :
         {command("sessions", "List the client sessions and their faults", printSessions),
          command("faults", "List the active faults and cut links", printActiveFaults)})
        report->add_flag("--json", arguments->json, "Print the result as one line of JSON");

    CLI::App* const tracing =
        command("trace", "Print each request of a session until the session ends or Ctrl+C", traceSession);
    tracing
        ->add_option("SESSION", arguments->session,
                     "Session ID in hexadecimal, or the path of an ephemeral znode for its owner")
        ->required()
        ->check([](const std::string& word) {
            return word == "all" ? "A trace follows one session. Specify its ID." : sessionWordProblem(word);
        });
    tracing->add_flag("--json", arguments->json, "Print each request as one line of JSON");
    tracing->add_option("--count", arguments->count, "Exit after this many requests")
        ->check(CLI::Range(1, std::numeric_limits<int>::max()));

    for (const ensemble::FaultType& type : ensemble::faultTypes()) {
        CLI::App* const fault =
            command(type.command, type.help, std::bind_front(injectFault, std::cref(type)));
        addTarget(fault, type.target, *arguments);
        addSetting(*fault, type, *arguments);
    }
    command("clear-faults", "End all faults and restore all cut links", clearFaults);
}

} // namespace zk::viv
