// viv server: one server, in the foreground, started and stopped as zkServer.sh does, or as a service.
#include "base/path.h"
#include "commands.h"

#include "background.h"
#include "server_config.h"
#include "server_log.h"
#include "server_state.h"
#include "service.h"

#include "examine/ask.h"
#include "host/host.h"
#include "host/process_status.h"
#include "host/quit.h"
#include "host/running_servers.h"
#include "storage/disk.h"

#include <csignal>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <optional>
#include <thread>

namespace zk::viv {

using namespace std::chrono_literals;

namespace {

constexpr auto kStopPatience = 30s;
constexpr auto kStopPoll = 20ms;
constexpr auto kNamePatience = 5s, kNamePause = 1s;

std::string pidFile(const config::ServerConfig& config) {
    return config.dataDir + "/zookeeper_server.pid";
}

std::string wholePath(const std::string& path) {
    return std::filesystem::absolute(pathOf(path)).string();
}

// Of a server without a terminal. Whoever reads it later has another working directory.
std::string logFileOf(const ServerArguments& arguments, const config::ServerConfig& config) {
    return wholePath(arguments.logFile.empty() ? config.dataDir + "/viv-server.log" : arguments.logFile);
}

std::optional<long> processIn(const std::string& pidFile) {
    std::ifstream file(pidFile);
    long process = 0;
    return file >> process && process > 0 ? std::optional(process) : std::nullopt;
}

// The server that was started in the background with this data directory, while it runs. The file outlives a
// crash, and then the process that it names may be anybody's: a server has its directory locked.
std::optional<long> runningServer(const config::ServerConfig& config) {
    const auto process = processIn(pidFile(config));
    return process && process == storage::lockOwner(config.dataDir) ? process : std::nullopt;
}

// Its directory may be that of another server, whose zoo.cfg this one was copied from.
std::string whoRuns(const config::ServerConfig& config, long process) {
    const std::string number = std::to_string(process);
    std::error_code unknown;
    for (const host::RunningServer& server : host::runningServers())
        if (std::filesystem::equivalent(pathOf(server.dataDir), pathOf(config.dataDir), unknown) &&
            !std::filesystem::equivalent(pathOf(server.configFile), pathOf(config.file), unknown))
            return config.dataDir + " is in use by process " + number + ", which runs on " +
                   server.configFile + ". Each server needs a dataDir of its own.";
    return "The server is already running as process " + number + ".";
}

// A machine of a cluster may learn its own name some seconds after its servers start: it is looked up again,
// as often as electionPortBindRetry says. False: the server is to end meanwhile.
bool awaitOwnName(const config::ServerConfig& config, ServerLog& log, host::Quit& quit) {
    if (config.standalone() || config.quorumListenOnAllIPs) return true;
    const std::string& host = config.servers.at(*config.self).election.host;
    const int tries = config.electionPortBindRetry;
    for (int tried = 1; !examine::isKnownHost(host, kNamePatience); ++tried) {
        if (tries != 0 && tried >= tries) return true; // what binds the port says what is wrong
        if (tried == 1)
            log.say(trace::Severity::Warning,
                    host + ", which is this server, is not known here yet; looking it up again");
        if (quit.wait(kNamePause)) return false;
    }
    return true;
}

// Runs the server until SIGTERM, SIGINT or its own end.
int serve(const config::Parsed& parsed, ServerLog& log, const Report& report) {
    for (const Sentence& warning : parsed.warnings)
        log.say(trace::Severity::Warning, warning.english());
    host::Quit quit;
    const host::StopDeadline deadline(quit);
    const host::EndSignals signals([&](int number) {
        log.say(trace::Severity::Info, number == SIGINT ? "Interrupted: stopping" : "Asked to end: stopping");
        quit.request();
    });
    if (!awaitOwnName(parsed.config, log, quit)) {
        report("it was asked to end before its name was known");
        return 0;
    }
    host::Host host(parsed.config.self.value_or(0), log, [&] {
        if (host.view().state == trace::ServerState::Crashed) quit.request();
    });
    if (const std::string problem = askAndWait([&](const auto& done) { host.start(parsed.config, done); });
        !problem.empty()) {
        report(problem); // the log has it from the host
        return 1;
    }
    log.say(trace::Severity::Info,
            "viv " VIV_VERSION " takes clients on port " + std::to_string(host.view().clientPort));
    report({});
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

int runServer(const ServerArguments& arguments) {
    const auto parsed = readConfig(arguments);
    if (!parsed) return noConfig(parsed.error());
    auto log = ServerLog::toStandardOutput();
    if (!arguments.logFile.empty()) {
        auto file = ServerLog::toFile(arguments.logFile);
        if (!file) return fail(file.error().message());
        log = std::move(*file);
    }
    return serve(*parsed, *log, [&](const std::string& problem) {
        if (!problem.empty() && !arguments.logFile.empty())
            std::cerr << "The server cannot start: " << problem << "\n";
    });
}

int serveInBackground(const config::Parsed& parsed, const std::string& logFile, const Report& report) {
    auto log = ServerLog::toFile(logFile);
    if (!log) {
        report(log.error().message());
        return 1;
    }
    const std::string file = pidFile(parsed.config);
    const int status = serve(parsed, **log, [&](const std::string& problem) {
        if (problem.empty()) std::ofstream(file) << host::processId() << "\n";
        report(problem);
    });
    std::error_code ignored;
    if (processIn(file) == host::processId()) std::filesystem::remove(pathOf(file), ignored);
    return status;
}

int startServer(const ServerArguments& arguments) {
    const auto parsed = readConfig(arguments);
    if (!parsed) return noConfig(parsed.error());
    const config::ServerConfig& config = parsed->config;
    if (const auto process = runningServer(config)) return fail(whoRuns(config, *process));
    std::error_code problem;
    std::filesystem::create_directories(pathOf(config.dataDir), problem);
    if (problem)
        return fail("The data directory " + config.dataDir + " cannot be made: " + problem.message());
    const std::string logFile = logFileOf(arguments, config);
    const auto process =
        runInBackground([&](const Report& report) { return serveInBackground(*parsed, logFile, report); });
    if (!process)
        return fail("The server cannot start: " + process.error().message() + "\nIts log is " + logFile);
    std::cout << "STARTED as process " << *process << ", log in " << logFile << "\n";
    return 0;
}

int stopServer(const ServerArguments& arguments) {
    const auto parsed = readConfigToFindServer(arguments);
    if (!parsed) return noConfig(parsed.error());
    const std::string file = pidFile(parsed->config);
    const auto process = runningServer(parsed->config);
    if (!process) {
        std::cout << "No server to stop: " << file << " names no running server.\n";
        return 0;
    }
    if (!host::askToEnd(*process))
        return fail("Process " + std::to_string(*process) + " may not be stopped by you.");
    const auto until = std::chrono::steady_clock::now() + kStopPatience;
    while (isRunning(*process) && std::filesystem::exists(pathOf(file))) {
        if (std::chrono::steady_clock::now() > until)
            return fail("Process " + std::to_string(*process) + " is still running.");
        std::this_thread::sleep_for(kStopPoll);
    }
    std::cout << "STOPPED\n";
    return 0;
}

int restartServer(const ServerArguments& given) {
    ServerArguments arguments = given;
    // A server that could not start again is left running.
    const auto parsed = readConfig(arguments);
    if (!parsed) return noConfig(parsed.error());
    arguments.config = parsed->config.file;
    const int status = stopServer(arguments);
    return status == 0 ? startServer(arguments) : status;
}

std::string serviceName(const ServerArguments& arguments) {
    return "vivarium-" + arguments.service;
}

int installServer(const ServerArguments& arguments) {
    const auto parsed = readConfig(arguments);
    if (!parsed) return noConfig(parsed.error());
    const config::ServerConfig& config = parsed->config;
    const std::string file = wholePath(config.file), logFile = logFileOf(arguments, config);
    Service service{serviceName(arguments),
                    "ZooKeeper server on " + file,
                    {"server", "service", file, "--log-file", logFile, "--in", wholePath(".")},
                    {file},
                    {config.dataDir}};
    if (!config.dataLogDir.empty()) service.writes.push_back(config.dataLogDir);
    for (const config::Property& definition : outsideOf(arguments, config.file).definitions) {
        if (const std::string& name = definition.key; config::isSecret(name))
            return fail("-D" + name + " is a secret, and every user can read how a service is started. " +
                        "Write it into " + file + " instead, and take it out of the command or of JVMFLAGS.");
        service.arguments.push_back("-D" + definition.key + "=" + definition.value);
    }
    if (const auto done = installService(service); !done) {
        const bool hasRun = done.error().code == boost::system::errc::operation_canceled;
        return fail(done.error().message() + (hasRun ? "\nIts log is " + logFile : ""));
    }
    for (const Sentence& warning : accessWarnings(service))
        std::cerr << "Warning: " << warning << "\n";
    std::cout << "STARTED as service " << service.name << ", log in " << logFile << "\n";
    return 0;
}

int uninstallServer(const ServerArguments& arguments) {
    if (const auto done = removeService(serviceName(arguments)); !done) return fail(done.error().message());
    std::cout << "REMOVED service " << serviceName(arguments) << "; its data stays\n";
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
            (*log)->say(trace::Severity::Warning,
                        "Relative paths cannot begin in " + arguments.folder + ": " + closed.message());
        const auto parsed = readConfig(arguments);
        if (parsed) return serve(*parsed, **log, report);
        (*log)->say(trace::Severity::Error, parsed.error().message());
        return 1;
    });
    return status ? *status : fail(status.error().message());
}

} // namespace

void addServerCommand(CLI::App& program, Action& chosen) {
    CLI::App* const server = program.add_subcommand("server", "One server on a zoo.cfg");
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
                            "The zoo.cfg; without it that of ZOOCFGDIR, of ZK_HOME/conf or of ./conf");
        command
            ->add_option("-D", arguments->definitions,
                         "A property, as -Dzookeeper.snapCount=1000; the zoo.cfg goes before it")
            ->type_name("NAME=VALUE")
            ->allow_extra_args(false);
        return command;
    };
    const auto addWithLog = [&](const char* name, const char* what, int (*work)(const ServerArguments&)) {
        CLI::App* const command = addWithConfig(name, what, work);
        command->add_option("--log-file", arguments->logFile,
                            "Write the log there, rotated at 10 MB, five old files kept");
        return command;
    };
    addWithLog("run", "Run in the foreground, until Ctrl-C or SIGTERM", runServer)->alias("start-foreground");
    addWithLog("start", "Start in the background; the process id goes to <dataDir>/zookeeper_server.pid",
               startServer);
    addWithConfig("stop", "Stop what start has started, cleanly", stopServer);
    addWithLog("restart", "stop, then start", restartServer);
    addWithConfig("status", "Print Mode: leader, follower, observer, standalone or looking", printStatus);
    addWithConfig("check", "Print what a zoo.cfg says as it is understood, and warnings; start nothing",
                  checkConfig);
    add("list", "Print your servers that run on this machine, those of labs too", printServers)
        ->add_flag("--json", arguments->json, "Print them as one line of JSON");
    for (CLI::App* const command :
         {addWithConfig("install", "Windows: make it a service that starts now and with the machine",
                        installServer),
          add("uninstall", "Windows: stop the service and remove it; its data stays", uninstallServer)})
        command->add_option("--name", arguments->service, "The service is vivarium-NAME; main, if not said")
            ->type_name("NAME");
    addWithLog("service", "What Windows starts", serveAsService)
        ->group("")
        ->add_option("--in", arguments->folder);
    server->footer("Exit status: 0 done, and for stop also where nothing ran; 1 not: the server cannot start "
                   "or serves nobody.");
}

} // namespace zk::viv
