#include "viv/ensemble/ensemble_faults.h"

#include "viv/common/terminal_progress.h"
#include "viv/ensemble/ensemble_trace.h"
#include "viv/ensemble/fault_targets.h"
#include "viv/ensemble/fault_text.h"

#include "ensemble/partition.h"
#include "local/lab.h"

#include <boost/json/serialize.hpp>
#include <fmt/ranges.h>

#include <algorithm>
#include <atomic>
#include <deque>
#include <future>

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

// Injects the fault into each session, and returns the errors. An expiry waits for a commit, so several
// requests are in flight at a time.
std::map<SessionId, Sentence> injectIntoSessions(ensemble::Fault fault,
                                                 const std::vector<SessionId>& sessions,
                                                 ensemble::FaultInjector& injector) {
    constexpr std::size_t kMaxInFlight = 100;
    std::atomic<std::size_t> finished = 0;
    const auto progress = progressOnTerminal(
        [&] { return fmt::format("Sessions processed: {} of {}", finished.load(), sessions.size()); });

    std::map<SessionId, Sentence> errors;
    std::deque<std::future<Sentence>> inFlight;
    for (; finished < sessions.size(); ++finished) {
        while (inFlight.size() < std::min(kMaxInFlight, sessions.size() - finished)) {
            const auto result = std::make_shared<std::promise<Sentence>>();
            fault.subject = sessions[finished + inFlight.size()];
            inFlight.push_back(result->get_future());
            injector.inject(fault, [result](Sentence problem) { result->set_value(std::move(problem)); });
        }

        if (Sentence problem = inFlight.front().get()) errors[sessions[finished]] = std::move(problem);
        inFlight.pop_front();
    }
    return errors;
}

// Removes the errors of the sessions that no longer exist.
void ignoreEndedSessions(std::map<SessionId, Sentence>& errors, ensemble::Ensemble& lab) {
    const auto sessions = fetchSessions(lab);
    if (!sessions) return;

    std::erase_if(errors, [&](const auto& error) {
        return !std::ranges::binary_search(*sessions, error.first, {}, &ensemble::LabSession::id);
    });
}

int injectFault(const ensemble::FaultType& type, const FaultArguments& arguments, ensemble::Ensemble& lab) {
    ensemble::Fault fault{.kind = type.kind,
                          .delay = std::chrono::milliseconds(arguments.delayMs),
                          .jitter = std::chrono::milliseconds(arguments.jitterMs),
                          .on = !arguments.off};
    if (type.target != ensemble::FaultTarget::Session) {
        fault.subject = arguments.serverIds.front();
        if (type.target == ensemble::FaultTarget::Link) fault.receiver = arguments.serverIds.back();
        return waitFor([&](const auto& done) { lab.faultInjector()->inject(fault, done); });
    }

    auto errors = injectIntoSessions(fault, arguments.sessionIds, *lab.faultInjector());
    if (!errors.empty() && arguments.session == "all") ignoreEndedSessions(errors, lab);

    int status = 0;
    for (const auto& [session, problem] : errors)
        status = fail(problem.english());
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

    addTraceCommand(add, directory);

    for (const ensemble::FaultType& type : ensemble::faultTypes()) {
        CLI::App* const fault =
            command(type.command, type.help, std::bind_front(injectFault, std::cref(type)));
        addTarget(fault, type.target, *arguments);
        addSetting(*fault, type, *arguments);
    }
    command("clear-faults", "End all faults and restore all cut links", clearFaults);
}

} // namespace zk::viv
