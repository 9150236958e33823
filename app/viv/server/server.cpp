// viv server: one server, in the foreground, started and stopped as zkServer.sh does, or as a service.
#include "base/path.h"
#include "viv/commands.h"

#include "viv/common/background.h"
#include "viv/common/server_log.h"
#include "viv/common/state_report.h"
#include "viv/common/terminal.h"
#include "viv/container/entry_point.h"
#include "viv/server/server_config.h"
#include "viv/server/server_readiness.h"
#include "viv/server/server_state.h"
#include "viv/server/service.h"
#include "viv/server/start_options.h"

#include "config/environment.h"
#include "examine/queries.h"
#include "host/apache_server.h"
#include "host/data_access.h"
#include "host/host.h"
#include "host/host_signals.h"
#include "host/process_status.h"
#include "host/quit.h"
#include "host/running_servers.h"
#include "sasl/jaas.h"
#include "storage/data_disk.h"
#include "storage/discarded_files.h"
#include "storage/disk.h"

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <optional>
#include <set>
#include <thread>
#include <vector>

namespace zk::viv {

using namespace std::chrono_literals;

namespace {

constexpr auto kStopPatience = 30s;
constexpr auto kStopPoll = 20ms;
constexpr auto kNamePatience = 5s, kNamePause = 1s;

std::string pidFile(const ServerArguments& arguments, const config::ServerConfig& config) {
    return arguments.pidFile.empty() ? config.dataDir + "/zookeeper_server.pid" : arguments.pidFile;
}

// Returns true if the file can be written. The check leaves the file as it was.
bool canWritePidFile(const std::string& file) {
    std::error_code ignored;
    const bool existed = std::filesystem::exists(pathOf(file), ignored);
    const bool opened = std::ofstream(pathOf(file), std::ios::app).is_open();
    if (opened && !existed) std::filesystem::remove(pathOf(file), ignored);
    return opened;
}

std::string wholePath(const std::string& path) {
    return std::filesystem::absolute(pathOf(path)).string();
}

// Of a server without a terminal. Whoever reads it later has another working directory.
std::string logFileOf(const ServerArguments& arguments, const config::ServerConfig& config) {
    return wholePath(arguments.logFile.empty() ? config.dataDir + "/viv-server.log" : arguments.logFile);
}

// In a backup made of hard links, the existing file is also that of the original server.
void writePidFile(const std::string& file) {
    std::error_code ignored;
    if (std::filesystem::hard_link_count(pathOf(file), ignored) > 1) std::filesystem::remove(pathOf(file), ignored);
    std::ofstream(file) << host::processId() << "\n";
}

std::optional<long> processIn(const std::string& pidFile) {
    std::ifstream file(pidFile);
    long process = 0;
    return file >> process && process > 0 ? std::optional(process) : std::nullopt;
}

// The server that was started in the background with this data directory, while it runs. The file outlives a
// crash, and then the process that it names may be anybody's: a server has its directory locked.
std::optional<long> runningServer(const ServerArguments& arguments, const config::ServerConfig& config) {
    const std::string file = pidFile(arguments, config);
    const auto owner = storage::lockOwner(config.dataDir);

    // On a full volume, the server can create the file, but cannot write its ID.
    std::error_code unknown;
    const bool isEmpty = std::filesystem::file_size(pathOf(file), unknown) == 0;
    return isEmpty || processIn(file) == owner ? owner : std::nullopt;
}

// Fails if a server still runs on files that are no longer in its data directory. Neither the lock nor the
// process ID in that directory then describes it.
Result<void> checkNoDetachedServer(const config::ServerConfig& config) {
    std::error_code unknown;
    const auto directory = std::filesystem::weakly_canonical(wholePath(config.dataDir), unknown);
    for (const host::RunningServer& server : host::runningServers())
        if (pathOf(server.dataDir) == directory && storage::lockOwner(server.dataDir) != server.process)
            return Error{
                storage::Errc::Locked,
                Sentence::data("The server is still running as process " + std::to_string(server.process) +
                               ", but its files in " + server.dataDir +
                               " were deleted, moved or replaced, so "
                               "its writes can be lost. Stop that process before you restore any data.")};
    return {};
}

// Its directory may be that of another server, whose zoo.cfg this one was copied from.
std::string whoRuns(const config::ServerConfig& config, long process) {
    const std::string number = std::to_string(process);
    std::error_code unknown;
    for (const host::RunningServer& server : host::runningServers())
        if (std::filesystem::equivalent(pathOf(server.dataDir), pathOf(config.dataDir), unknown) &&
            !std::filesystem::equivalent(pathOf(server.configFile), pathOf(config.file), unknown))
            return config.dataDir + " is in use by process " + number + ", which was started with " +
                   server.configFile + ". Each server needs its own dataDir.";
    return "The server is already running as process " + number + ".";
}

// A machine of a cluster may learn its own name some seconds after its servers start: it is looked up again,
// as often as electionPortBindRetry says. False: the server is to end meanwhile.
bool awaitOwnName(const config::ServerConfig& config, ServerLog& log, host::Quit& quit) {
    if (config.standalone() || config.quorumListenOnAllIPs) return true;
    const std::string& host = config.servers.at(*config.self).election.host;
    const int tries = config.electionPortBindRetry;
    for (int tried = 1; !examine::isKnownHost(host, kNamePatience); ++tried) {
        if (tries != 0 && tried >= tries) { // Binding the port reports the error.
            log.say(trace::Severity::Warning,
                    "If the name " + host +
                        " resolves only after the server has started, as on Kubernetes, " +
                        "set electionPortBindRetry=0 to keep trying");
            return true;
        }
        if (tried == 1)
            log.say(trace::Severity::Warning,
                    "Cannot resolve this server's host name " + host + " yet; retrying");
        if (quit.wait(kNamePause)) return false;
    }
    return true;
}

// Runs the server until SIGTERM, SIGINT or its own end.
int serve(const ServerArguments& arguments, const config::Parsed& parsed, ServerLog& log,
          const Report& report) {
    // A terminal and a container's log show both output streams, so one copy of a warning is enough there.
    const bool inContainer = config::runsInImage();
    const bool isLogOnScreen =
        arguments.logFile.empty() && (inContainer || (terminals().out && terminals().err));
    const auto warn = [&](const Sentence& warning) {
        if (!isLogOnScreen) printWarning(warning);
        log.say(trace::Severity::Warning, warning.english());
    };
    if (!parsed.config.standalone())
        log.say(trace::Severity::Info, "Starting the server, myid=" + std::to_string(*parsed.config.self));
    std::ranges::for_each(parsed.warnings, warn);
    host::Quit quit;
    const host::StopDeadline deadline(quit, host::StopDeadline::kLimit, [&log](const char* message) {
        log.say(trace::Severity::Error, message);
        log.flush();
    });
    const host::EndSignals signals([&](int number) {
        log.say(trace::Severity::Info,
                number == SIGINT ? "Interrupted; shutting down" : "Received a stop request; shutting down");
        quit.request();
    });
    ReadinessLog readiness(log, parsed.config);
    host::Host host(parsed.config.self.value_or(0), readiness, [&] {
        const host::HostView view = host.view();
        if (arguments.readinessLines) readiness.update(view);
        if (view.state == trace::ServerState::Crashed) quit.request();
    }, storage::dataDisk);
    const auto otherSignals = log.logSignals([&] {
        logStateRequest(log);
        host.status([&log](const std::optional<admin::NodeStatus>& status) { logState(log, {}, status); });
    });
    if (!awaitOwnName(parsed.config, log, quit)) {
        report({.problem = "the server was stopped before its host name could be resolved"});
        return 0;
    }
    if (const Sentence warning = hostNameWarning(parsed.config)) warn(warning);
    if (const auto unused = host::checkNoApacheServer(parsed.config); !unused) {
        log.say(trace::Severity::Error, unused.error().message());
        report({.problem = unused.error().message()});
        return 1;
    }
    // This comes before the start, because the mode of a new file depends on that of its directory.
    for (const std::string& directory : {parsed.config.dataDir, parsed.config.dataLogDir})
        if (!directory.empty() && storage::restrictExistingData(directory))
            warn(Core::tr("%1/version-2 is no longer readable by other users; add backup users to its group",
                          directory));
    if (const std::string problem = askAndWait([&](const auto& done) { host.start(parsed.config, done); });
        !problem.empty()) {
        report({.problem = problem}); // The host has already logged it.
        return 1;
    }
    log.say(trace::Severity::Info,
            "viv " VIV_VERSION " is listening for clients on port " + std::to_string(host.view().clientPort));
    log.flush();
    report({.warning = host.view().warning.english()});
    quit.wait();
    int status = 0;
    if (const host::HostView view = host.view(); view.state == trace::ServerState::Crashed) {
        log.say(trace::Severity::Error, "The server has crashed: " + view.problem.english());
        status = 1;
    }
    if (const std::string problem = askAndWait([&](const auto& done) { host.stop(done); });
        !problem.empty() && status == 0) {
        log.say(trace::Severity::Error, problem);
        status = 1;
    }
    log.say(trace::Severity::Info, "Stopped");
    return status;
}

// "viv explain" needs the time of a failed start, and recognises these words.
void logConfigError(ServerLog& log, const Error& error) {
    log.say(trace::Severity::Error, "Cannot start the server with this configuration: " + error.message());
}

int runServer(const ServerArguments& arguments) {
    container::reapOrphans();
    host::surviveFailedWrites();
    const auto parsed = readConfig(arguments);
    if (!parsed) {
        logConfigError(*ServerLog::toStandardError(), parsed.error());
        if (!arguments.logFile.empty())
            if (const auto file = ServerLog::toFile(arguments.logFile))
                logConfigError(**file, parsed.error());
        return configErrorStatus(parsed.error());
    }

    auto log = ServerLog::toStandardOutput();
    if (!arguments.logFile.empty()) {
        auto file = ServerLog::toFile(arguments.logFile);
        if (!file) return fail(file.error().message());
        log = std::move(*file);
    }
    const int status = serve(arguments, *parsed, *log, [&](const StartOutcome& outcome) {
        if (arguments.logFile.empty()) return;
        if (!outcome.problem.empty()) std::cerr << "Cannot start the server: " << outcome.problem << "\n";
        if (!outcome.warning.empty()) printWarning(Sentence::data(outcome.warning));
    });

    // The exit status describes the server, and not its log. A normal exit would wait for a blocked output.
    if (!log->flush()) std::_Exit(status);
    std::clearerr(stdout);
    return status;
}

int serveInBackground(const ServerArguments& arguments, const config::Parsed& parsed,
                      const std::string& logFile, const Report& report) {
    auto log = ServerLog::toFile(logFile);
    if (!log) {
        report({.problem = log.error().message()});
        return 1;
    }
    const std::string file = pidFile(arguments, parsed.config);
    bool hasStarted = false;
    const int status = serve(arguments, parsed, **log, [&](const StartOutcome& outcome) {
        hasStarted = outcome.problem.empty();
        if (hasStarted) writePidFile(file);
        report(outcome);
    });

    (*log)->flush(); // viv server stop returns when the file is deleted.
    std::error_code ignored;
    if (hasStarted && processIn(file).value_or(host::processId()) == host::processId())
        std::filesystem::remove(pathOf(file), ignored);
    return status;
}

std::vector<std::string> discardedLogsOf(const config::ServerConfig& config) {
    const std::string& directory = config.dataLogDir.empty() ? config.dataDir : config.dataLogDir;
    return storage::discardedLogs(*storage::systemDisk(), directory + "/version-2");
}

// A background server reports a repair only in its log. `known` lists the discarded logs before its start.
void warnAboutRepairs(const config::ServerConfig& config, const std::vector<std::string>& known) {
    for (const std::string& path : discardedLogsOf(config))
        if (!std::ranges::binary_search(known, path))
            printWarning(Sentence::data("The server has moved the end of a transaction log to " + path +
                                        ". To see whether data is missing, run viv inspect check on " +
                                        config.file + "."));
}

int startServer(const ServerArguments& arguments) {
    const auto parsed = readConfig(arguments);
    if (!parsed) return reportConfigError(parsed.error());
    const config::ServerConfig& config = parsed->config;
    if (const auto none = checkNoDetachedServer(config); !none) return fail(none.error().message());
    if (const auto process = runningServer(arguments, config)) return fail(whoRuns(config, *process));
    std::ranges::for_each(parsed->warnings, printWarning);
    if (const auto made = storage::dataDisk()->makeDirectories(config.dataDir); !made)
        return fail("Cannot create the data directory " + config.dataDir + ": " + made.error().message());
    if (!arguments.pidFile.empty() && !canWritePidFile(arguments.pidFile))
        return fail("Cannot write the process ID to " + arguments.pidFile +
                    ". Check that its directory exists and is writable.");
    const std::string logFile = logFileOf(arguments, config);
    const std::vector<std::string> discarded = discardedLogsOf(config);
    for (const std::string& directory : std::set{config.dataDir, config.dataLogDir})
        if (const Sentence warning = host::dataAccessWarning(directory)) printWarning(warning);
    const auto process = runInBackground(
        [&](const Report& report) { return serveInBackground(arguments, *parsed, logFile, report); });
    printWarning(hostNameWarning(config)); // A lookup starts a thread, which must not precede the fork.
    warnAboutRepairs(config, discarded);
    if (!process)
        return fail("Cannot start the server: " + process.error().message() + "\nSee the log: " + logFile);
    if (!process->warning.empty()) printWarning(Sentence::data(process->warning));
    if (const auto saved = saveStartOptions(arguments, config); !saved)
        printWarning(Sentence::data("Cannot store the options of this start, so repeat them when you restart "
                                    "the server: " + saved.error().message()));
    std::cout << "STARTED as process " << process->id << ", log in " << logFile << "\n";
    return 0;
}

// Only the lock on the data directory shows whether a server is running.
Result<void> checkLockIsReadable(const config::ServerConfig& config) {
    const auto lock = storage::systemDisk()->openToRead(config.dataDir + "/vivarium.lock");
    if (lock || lock.error().code == storage::Errc::Missing || storage::lockOwner(config.dataDir)) return {};
    return Error{lock.error().code, Core::tr("Cannot find out whether the server is running: %1. Run this command as the server's user.", lock.error())};
}

int stopServer(const ServerArguments& arguments) {
    const auto server = findServer(arguments);
    std::error_code unknown;
    const bool isMissing =
        !arguments.config.empty() && !std::filesystem::exists(pathOf(arguments.config), unknown);
    if (!server && !(arguments.missingOk && isMissing)) return reportConfigError(server.error());
    if (server)
        if (const auto none = checkNoDetachedServer(server->config); !none)
            return fail(none.error().message());
    const std::string file = server ? pidFile(arguments, server->config) : arguments.config;
    const auto process = server ? runningServer(arguments, server->config) : std::nullopt;
    if (!process) {
        if (const auto known = server ? checkLockIsReadable(server->config) : Result<void>(); !known)
            return fail(known.error().message());

        std::cout << "No server to stop: " << file << " does not refer to a running Vivarium server.\n";
        if (const auto owner = server ? storage::lockOwner(server->config.dataDir) : std::nullopt)
            std::cerr << "However, process " << *owner << " holds its data directory, and keeps running.\n";
        return 0;
    }
    if (!host::askToEnd(*process))
        return fail("You do not have permission to stop process " + std::to_string(*process) + ".");
    const auto until = std::chrono::steady_clock::now() + kStopPatience;
    while (isRunning(*process) && std::filesystem::exists(pathOf(file))) {
        if (std::chrono::steady_clock::now() > until)
            return fail("Timed out waiting for process " + std::to_string(*process) +
                        " to exit. It is still running. Check its disk, because it exits only when its "
                        "writes have completed.");
        std::this_thread::sleep_for(kStopPoll);
    }
    std::cout << "STOPPED\n" << std::flush;
    warnIfInvalid(*server);
    return 0;
}

int restartServer(const ServerArguments& given) {
    const auto server = findServer(given);
    if (!server) return reportConfigError(server.error());
    const auto complete = withStartOptions(given, server->config);
    if (!complete) return fail(complete.error().message());
    ServerArguments arguments = *complete;
    arguments.config = server->config.file;

    // A server that could not start again is left running.
    const auto parsed = readConfig(arguments);
    if (!parsed) return reportConfigError(parsed.error());
    if (const auto usable = checkAuditDirectory(parsed->config); !usable)
        return reportConfigError(usable.error());
    const int status = stopServer(arguments);
    if (status == 0) return startServer(arguments);

    std::cerr << "The server was not restarted. When it has exited, run \"viv server start\".\n";
    return status;
}

std::string serviceName(const ServerArguments& arguments) {
    return "vivarium-" + arguments.service;
}

int installServer(const ServerArguments& arguments) {
    const auto parsed = readConfig(arguments);
    if (!parsed) return reportConfigError(parsed.error());
    const config::ServerConfig& config = parsed->config;
    std::ranges::for_each(parsed->warnings, printWarning);
    printWarning(hostNameWarning(config));
    const std::string file = wholePath(config.file), logFile = logFileOf(arguments, config);
    Service service{serviceName(arguments),
                    "ZooKeeper server configured by " + file,
                    {"server", "service", file, "--log-file", logFile, "--in", wholePath(".")},
                    {file},
                    {config.dataDir}};
    if (!config.dataLogDir.empty()) service.writes.push_back(config.dataLogDir);
    if (config.reconfigEnabled && !config.standalone())
        service.writes.push_back(pathOf(file).parent_path().string());
    if (config.audit.enabled && !config.audit.file.empty())
        service.writes.push_back(pathOf(wholePath(config.audit.file)).parent_path().string());
    if (const auto jaas = sasl::jaasPath(config.jaasFile); jaas && !config.jaasFile.empty())
        service.reads.push_back(wholePath(*jaas));
    for (const config::Property& definition : externalSettingsOf(arguments, config.file).definitions) {
        if (const std::string& name = definition.key; config::isSecret(name))
            return fail("-D" + name + " is a secret, and all users can read a service's command line. " +
                        "Put the setting in " + file +
                        " instead, and remove it from the command line or JVMFLAGS.");
        service.arguments.push_back("-D" + definition.key + "=" + definition.value);
    }
    if (const auto done = installService(service); !done) {
        const bool hasRun = done.error().code == boost::system::errc::operation_canceled;
        return fail(done.error().message() + (hasRun ? "\nSee the log: " + logFile : ""));
    }
    std::ranges::for_each(accessWarnings(service), printWarning);
    std::cout << "STARTED as service " << service.name << ", log in " << logFile << "\n";
    return 0;
}

int uninstallServer(const ServerArguments& arguments) {
    if (const auto done = removeService(serviceName(arguments)); !done) return fail(done.error().message());
    std::cout << "REMOVED service " << serviceName(arguments) << "; its data was kept\n";
    return 0;
}

// Nobody reads what a service prints: a zoo.cfg that has become wrong is told in the log, too.
int serveAsService(const ServerArguments& arguments) {
    const auto status = runAsService([&](const Report& report) {
        const auto log = ServerLog::toFile(arguments.logFile);
        if (!log) return 1;
        std::error_code closed;
        std::filesystem::current_path(pathOf(arguments.folder), closed);
        if (closed)
            (*log)->say(trace::Severity::Warning, "Cannot change the working directory to " +
                                                      arguments.folder + ": " + closed.message());
        const auto parsed = readConfig(arguments);
        if (parsed) return serve(arguments, *parsed, **log, report);
        logConfigError(**log, parsed.error());
        return 1;
    });
    return status ? *status : fail(status.error().message());
}

// Adds the options that zkServer.sh needs to the subcommands of `server`.
void addWrapperOptions(CLI::App& server, ServerArguments& arguments) {
    for (const char* const name : {"run", "start", "restart"})
        server.get_subcommand(name)->add_flag("--readiness-lines", arguments.readinessLines,
                                              "Also log the Apache ZooKeeper messages that test harnesses "
                                              "wait for, such as \"binding to port\"");
    for (const char* const name : {"start", "stop", "restart"})
        server.get_subcommand(name)
            ->add_option("--pid-file", arguments.pidFile,
                         "Use this file for the process ID instead of <dataDir>/zookeeper_server.pid")
            ->type_name("FILE");
    server.get_subcommand("stop")->add_flag(
        "--missing-ok", arguments.missingOk,
        "Succeed if CONFIG does not exist and no server was started with it");
}

} // namespace

void addServerCommand(CLI::App& program, Action& chosen) {
    CLI::App* const server =
        program.add_subcommand("server", "Run and manage a single server from a zoo.cfg file");
    server->require_subcommand(1);
    const auto arguments = std::make_shared<ServerArguments>();
    const auto add = [&](const char* name, const char* what, int (*work)(const ServerArguments&)) {
        CLI::App* const command = server->add_subcommand(name, what);
        command->callback(
            [arguments, work, &chosen] { chosen = [arguments, work] { return work(*arguments); }; });
        return command;
    };
    const auto addWithConfig = [&](const char* name, const char* what, int (*work)(const ServerArguments&)) {
        CLI::App* const command = add(name, what, work);
        command->add_option("CONFIG", arguments->config,
                            "Path of the zoo.cfg file (default: the first one found in $ZOOCFGDIR, "
                            "$ZK_HOME/conf, $ZOOKEEPER_HOME/conf or ./conf)");
        command
            ->add_option(
                "-D", arguments->definitions,
                "Set a system property, such as -Dzookeeper.snapCount=1000; settings in zoo.cfg override it")
            ->type_name("NAME=VALUE")
            ->allow_extra_args(false);
        command
            ->add_option("--jaas", arguments->jaas,
                         "Read the credentials for SASL from this JAAS file; stop and status ignore it")
            ->type_name("FILE");
        return command;
    };
    const auto addWithLog = [&](const char* name, const char* what, int (*work)(const ServerArguments&)) {
        CLI::App* const command = addWithConfig(name, what, work);
        command->add_option(
            "--log-file", arguments->logFile,
            "Write the log to this file; it is rotated at 10 MB, and five old files are kept");
        return command;
    };
    addWithLog("run", "Run the server in the foreground until Ctrl+C or SIGTERM", runServer)
        ->alias("start-foreground");
    addWithLog(
        "start",
        "Start the server in the background and write its process ID to <dataDir>/zookeeper_server.pid",
        startServer);
    addWithConfig("stop", "Shut down a server that was started with viv server start", stopServer);
    addWithLog("restart", "Stop the server and start it again in the background", restartServer);
    addWithConfig("status", "Print the server's mode: leader, follower, observer, standalone or looking",
                  printStatus);
    addWithConfig("check",
                  "Validate a zoo.cfg file and print the effective configuration, without starting a server",
                  checkConfig);
    add("list", "List the Vivarium servers that you are running on this machine, including lab servers",
        printServers)
        ->add_flag("--json", arguments->json, "Print the result as one line of JSON");
    for (CLI::App* const command :
         {addWithConfig("install",
                        "Install and start the server as a Windows service that also starts at boot",
                        installServer),
          add("uninstall", "Stop and remove the Windows service, keeping its data", uninstallServer)})
        command
            ->add_option("--name", arguments->service,
                         "Name the service vivarium-NAME (default: vivarium-main)")
            ->type_name("NAME");
    addWithLog("service", "Entry point for the Windows service manager", serveAsService)
        ->group("")
        ->add_option("--in", arguments->folder);
    addWrapperOptions(*server, *arguments);
    server->footer("Exit status:\n  0  success (for stop, also if no server was running)\n  1  failure, such "
                   "as a server that cannot start or is not serving clients\n  2  invalid command line, or "
                   "no zoo.cfg was given or found");
}

} // namespace zk::viv
