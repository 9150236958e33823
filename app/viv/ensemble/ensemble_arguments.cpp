#include "viv/ensemble/ensemble_arguments.h"

#include "viv/commands.h"
#include "viv/ensemble/ensemble_text.h"

#include "base/parse.h"
#include "ensemble/availability.h"
#include "ensemble/lab_settings.h"
#include "lab/layout.h"
#include "lab/saved_labs.h"
#include "local/lab_names.h"
#include "net/clock.h"
#include "net/sockets.h"

#include <algorithm>
#include <thread>

namespace zk::viv {

namespace {

constexpr std::chrono::milliseconds kServingPollInterval{2};

// Splits KEY=VALUE. The key may have the prefix of a system property, as in zoo.cfg.
std::pair<std::string, std::string> splitSetting(std::string_view text) {
    const std::size_t equals = text.find('=');
    return {std::string(config::withoutPrefix(trimmed(text.substr(0, equals)))),
            std::string(trimmed(text.substr(equals + 1)))};
}

std::string settingProblem(const std::string& text) {
    if (text.find('=') == std::string::npos)
        return "\"" + text + "\" is not of the form KEY=VALUE, such as maxClientCnxns=0";
    const auto [key, value] = splitSetting(text);
    const auto valid = ensemble::checkLabSetting(key, value);
    return valid ? std::string() : valid.error().message();
}

// Returns a timeout error with the status of the servers, and the commands that end the lab's faults.
Error notServingError(const std::string& cause, const ensemble::EnsembleView& view) {
    std::string message = cause + "\n" + viewText(view, Colours());
    message.pop_back();
    if (std::ranges::count(view.servers, trace::ServerState::Paused, &ensemble::ServerView::state) > 0)
        message += "\nTo continue a paused server, run viv ensemble resume.";
    if (!view.cuts.empty()) message += "\nTo restore the cut links, run viv ensemble clear-faults.";
    return {make_error_code(boost::system::errc::timed_out), Sentence::data(message)};
}

void warnAboutIdleMembers(const ensemble::EnsembleView& view) {
    for (const ensemble::ServerView& server : view.servers) {
        const bool serves = server.serving && ensemble::isAwake(server.state);
        if (server.isMember && ensemble::isRunning(server.state) && !serves)
            std::cerr << "Warning: Server " << server.sid << " is not serving clients.\n";
    }
}

} // namespace

std::string labSelector(const EnsembleArguments& arguments) {
    const std::string& directory = arguments.lab.directory;
    return directory.empty() ? "" : " --lab " + ensemble::commandWord(local::labWord(directory));
}

void addSetupOptions(CLI::App& command, EnsembleArguments& arguments) {
    command
        .add_option("--set", arguments.settings,
                    "Set a key of zoo.cfg on all servers; KEY= restores the default. The lab keeps the "
                    "setting. This option can be repeated")
        ->type_name("KEY=VALUE")
        ->allow_extra_args(false)
        ->check(CLI::Validator(settingProblem, ""));

    const auto addressProblem = [](const std::string& text) {
        const auto address = ensemble::parseListenAddress(text);
        return address ? std::string() : address.error().message();
    };
    command
        .add_option("--listen", arguments.listen,
                    "Also open the client ports on this IP address, or on all with 0.0.0.0, for containers "
                    "and other machines. The lab keeps the address; 127.0.0.1 closes the ports again")
        ->type_name("ADDRESS")
        ->check(CLI::Validator(addressProblem, ""));
}

ensemble::LabChange requestedChange(const EnsembleArguments& arguments) {
    ensemble::LabChange change{.listenAddress = arguments.listen};
    for (const std::string& text : arguments.settings) {
        auto [key, value] = splitSetting(text);
        change.settings[key] = std::move(value);
    }
    return change;
}

void printSetupWarnings(const EnsembleArguments& arguments, const ensemble::EnsembleView& view) {
    const ensemble::LabSettings requested = requestedChange(arguments).settings;
    std::ranges::for_each(ensemble::disabledFeatureWarnings(requested, view.setup.settings), printWarning);
    std::ranges::for_each(ensemble::configurationWarnings(view), printWarning);
    printWarning(ensemble::exposureWarning(view.setup));
}

void printConfigWarnings(const std::string& directory, std::optional<Sid> only) {
    const auto place = lab::SavedLabs(net::portIsFree).placeOf(directory);
    if (!place) return;
    if (const auto servers = lab::readLayout(*storage::systemDisk(), *place))
        for (const lab::Server& server : *servers)
            if (!only || server.sid() == only) std::ranges::for_each(server.warnings, printWarning);
}

Result<void> awaitServing(const ensemble::Ensemble& lab, Duration timeout, std::optional<Sid> only) {
    const auto isAwaited = [&](const ensemble::ServerView& server) {
        return only ? server.sid == only && !server.serving
                    : ensemble::isRunning(server.state) && !server.serving;
    };

    for (const Instant until = net::now() + timeout;; std::this_thread::sleep_for(kServingPollInterval)) {
        const ensemble::EnsembleView view = lab.view();
        const auto late = std::ranges::find_if(view.servers, isAwaited);
        if (late == view.servers.end()) return {};
        const bool hasStopped = !ensemble::isRunning(late->state);
        if (!hasStopped && net::now() < until) continue;

        const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(timeout).count();
        const std::string message =
            "Server " + std::to_string(late->sid) +
            (hasStopped ? " stopped before it served clients."
                        : " is not serving clients after " + std::to_string(seconds) +
                              " seconds. It needs a quorum of running servers that it can reach.");
        return notServingError(message, view);
    }
}

Result<void> awaitQuorum(const ensemble::Ensemble& lab, Duration forOthers) {
    // The view of a lab in another process can show a server as stopped just after it has started.
    constexpr std::chrono::seconds kViewDelay{2};
    const auto isJoining = [](const ensemble::ServerView& server) {
        return server.isMember && ensemble::isAwake(server.state) && !server.serving;
    };

    using enum ensemble::Availability::Kind;
    Instant lastPossible = net::now();
    for (const Instant start = net::now();; std::this_thread::sleep_for(kServingPollInterval)) {
        const Instant now = net::now();
        const ensemble::EnsembleView view = lab.view();
        const auto availability = ensemble::availabilityOf(view.servers, view.cuts).kind;
        if (availability != TooFew && availability != Partitioned) lastPossible = now;

        if (availability == Serving) {
            const bool expectsOthers = view.cuts.empty() && std::ranges::any_of(view.servers, isJoining);
            if (expectsOthers && now - start < forOthers) continue;

            warnAboutIdleMembers(view);
            return {};
        }
        if (now - lastPossible > kViewDelay || now - start > kServingTimeout)
            return notServingError("The lab has no quorum, so it cannot serve clients.", view);
    }
}

} // namespace zk::viv
