#include "viv/ensemble/command_lab.h"

#include "base/error_message.h"
#include "viv/ensemble/ensemble_up.h"
#include "viv/ensemble/fixtures.h"
#include "viv/ensemble/lab_addresses.h"
#include "viv/ensemble/lab_selection.h"
#include "viv/ensemble/start_failure.h"

#include "ensemble/lab_settings.h"
#include "lab/pass.h"
#include "lab/saved_labs.h"
#include "lab/setup.h"
#include "lab/temporary.h"
#include "local/ask_and_wait.h"
#include "net/sockets.h"

#include <algorithm>
#include <iostream>
#include <sstream>

namespace zk::viv {

namespace {

// Users set VIV_LAB themselves, so only this variable permits the test plugins to use a lab that they did not
// start.
constexpr const char* kRunVariable = "VIV_RUN_LAB";

Result<ensemble::LabOptions> withRunDirectory(const EnsembleArguments& arguments) {
    ensemble::LabOptions options = arguments.lab;
    if (options.data != ensemble::LabOptions::Data::Temporary || !options.directory.empty())
        return withControlDirectory(options, arguments.command);

    const auto place = arguments.keep ? lab::temporaryFolder()
                                      : lab::makeTemporary(*storage::privateDisk(), arguments.command);
    if (!place) return place.error();
    options.directory = *place;
    if (arguments.keep) {
        options.directory += "vivarium-kept-" + lab::newToken().substr(0, 16);
        options.data = ensemble::LabOptions::Data::Kept;
    }
    return options;
}

// A view omits the settings that have their defaults, so the change is tried on a copy of the configuration.
bool isSettingInEffect(const ensemble::EnsembleView& view, const std::string& key, const std::string& value) {
    const auto disk = storage::systemDisk();
    auto servers = lab::readLayout(*disk, view.directory);
    if (!servers || servers->empty()) return false;

    servers = lab::withChange(*disk, *servers, {.settings = {{key, value}}});
    return servers && lab::setupOf(*servers, {}).settings == view.setup.settings;
}

Error inapplicableOption(const std::string& option) {
    return makeError(Core::tr("%1 cannot be applied, because another process is running this lab. Remove the "
                              "option, or stop the lab first.",
                              option));
}

Result<void> checkRunningLab(const EnsembleArguments& arguments, const ensemble::EnsembleView& view) {
    if (std::ranges::none_of(view.servers, ensemble::isRunning, &ensemble::ServerView::state))
        return makeError(
            Core::tr("Another process has this lab open, but all of its servers are stopped. Start them, "
                     "or close the lab."));
    return checkOptionsInEffect(arguments, view);
}

} // namespace

std::optional<lab::Pass> passOf(const EnsembleArguments& arguments) {
    const auto directory = lab::SavedLabs(net::portIsFree).placeOf(arguments.lab.directory);
    return directory ? lab::readPass(*storage::systemDisk(), *directory) : std::nullopt;
}

Result<void> checkOptionsInEffect(const EnsembleArguments& arguments, const ensemble::EnsembleView& view) {
    if (arguments.processes && !passOf(arguments).value_or(lab::Pass()).hasProcesses)
        return inapplicableOption("--processes");

    const ensemble::LabOptions& wanted = arguments.lab;
    for (const auto& [key, value] : wanted.settings)
        if (!isSettingInEffect(view, key, value)) return inapplicableOption("The setting " + key);
    if (wanted.listenAddress && *wanted.listenAddress != ensemble::listenAddressOf(view))
        return inapplicableOption("--listen");
    if (wanted.clientPort.value_or(0) != 0 && wanted.clientPort != view.servers.front().clientPort)
        return inapplicableOption("--client-port");
    return {};
}

Result<void> CommandLab::open(const std::function<void()>& onShutDown) {
    const auto options = withRunDirectory(arguments_);
    if (!options) return options.error();
    do {
        auto opened = local::openLab(*options, onShutDown, memberFactoryOf(arguments_));
        if (!opened) return opened.error();
        lab_ = std::move(*opened);
    } while (lab_.attached && !local::joinLab(*lab_.attached, options->directory));

    const ensemble::EnsembleView view = ensemble().view();
    directory_ = view.directory.empty() ? options->directory : view.directory;
    const bool writesLog = options->data == ensemble::LabOptions::Data::Kept && !lab_.attached;
    const auto log = LabLog::follow(ensemble(), writesLog);
    if (!log) return log.error();
    log_ = *log;
    if (arguments_.keep && writesLog) keptDirectory_ = directory_;

    const auto startAll = [this](const auto& done) { ensemble().actOnAll(ensemble::Verb::Start, done); };
    const auto ready = lab_.attached ? checkRunningLab(arguments_, view) : local::askAndWait(startAll);
    if (ready) return {};
    if (lab_.hosting != nullptr && !arguments_.keep) lab_.hosting->markFailed();
    return Error{config::Errc::Contradiction,
                 withDamageAdvice(ready.error().sentence(), arguments_, ensemble().view())};
}

Result<void> CommandLab::start(bool isQuiet, const std::function<void()>& onShutDown) {
    if (auto opened = open(onShutDown); !opened) return opened;
    if (!isQuiet) printLabNotices(arguments_, ensemble().view());
    if (auto ready = awaitQuorum(ensemble(), kServingTimeout); !ready) return ready;

    std::ostringstream discarded;
    const bool overwrites = arguments_.isNew || arguments_.overwrite;
    const bool sharesImports = lab_.attached && !arguments_.definition.imports.empty();
    const auto lock = sharesImports ? awaitTurn(arguments_) : nullptr;
    if (auto imported = importFixtures(ensemble(), arguments_, overwrites, isQuiet ? discarded : std::cerr);
        !imported)
        return imported;
    if (lab_.hosting != nullptr) lab_.hosting->markStarted();
    return {};
}

std::vector<std::string> CommandLab::stop() {
    std::vector<std::string> warnings;
    if (log_) warnings = std::exchange(log_, nullptr)->finish();
    lab_ = {};
    return warnings;
}

launch::UserCommand CommandLab::command() const {
    return {arguments_.command,
            {{ensemble::kConnectVariable, ownConnectString(ensemble().view())},
             {kLabVariable, directory_},
             {kRunVariable, directory_}}};
}

std::string evidenceText(const std::vector<std::string>& warnings, const std::string& keptDirectory) {
    std::string text = warnings.empty() ? "" : "Warnings of the lab's servers:\n";
    for (const std::string& warning : warnings)
        text += "  " + warning + "\n";
    if (keptDirectory.empty()) return text;

    const std::string directory = ensemble::commandWord(keptDirectory);
    text += "The lab's log and data were kept. Log: " + keptDirectory + "/" + kLabLogName + "\n";
    text += "  To list its transactions: viv inspect log " + directory + "\n";
    return text + "  To start it in the console: vivarium --dir " + directory + "\n";
}

} // namespace zk::viv
