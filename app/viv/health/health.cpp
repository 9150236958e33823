// viv health: checks an ensemble once, or watches it, and prints its members and findings.
#include "viv/commands.h"

#include "viv/common/auth_arguments.h"
#include "viv/common/terminal_progress.h"
#include "viv/common/tls_arguments.h"
#include "viv/common/verdict_status.h"
#include "viv/health/health_text.h"

#include "health/html.h"
#include "host/quit.h"
#include "launch/containers.h"
#include "monitor/service.h"
#include "storage/disk.h"

#include <algorithm>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <random>

namespace zk::viv {

namespace {

constexpr std::chrono::seconds kSurveyWait{15}; // How much longer a check waits for the survey.
constexpr std::size_t kQueuedReports = 16, kReportedEvents = 1000;

struct HealthArguments {
    std::string servers = "127.0.0.1:2181", reportFile;
    std::string adminScheme, adminTrust;
    double interval = 0, timeout = 4; // In seconds. The default interval depends on `watch`.
    int adminPort = 0;
    std::int64_t packetLimit = health::kDefaultPacketLimit;
    bool json = false, watch = false, noSurvey = false, isVerbose = false;
    AuthArguments auth;
    TlsArguments tls;
};

using SharedReport = std::shared_ptr<const health::Report>;

// Passes reports from the monitor's thread to the main thread. If the output blocks, the oldest are dropped.
class ReportQueue {
  public:
    // A null report asks the reader to stop.
    void put(SharedReport report) {
        const std::lock_guard lock(mutex_);
        stopped_ = stopped_ || !report;
        if (reports_.size() == kQueuedReports) reports_.pop_front();
        reports_.push_back(std::move(report));
        changed_.notify_one();
    }
    // Waits for the next report. Returns null once the reader should stop.
    SharedReport take() {
        std::unique_lock lock(mutex_);
        changed_.wait(lock, [this] { return stopped_ || !reports_.empty(); });
        if (stopped_) return nullptr;
        SharedReport report = std::move(reports_.front());
        reports_.pop_front();
        return report;
    }

  private:
    std::mutex mutex_;
    std::condition_variable changed_;
    std::deque<SharedReport> reports_;
    bool stopped_ = false;
};

Result<health::MonitorOptions> monitorOptionsOf(const HealthArguments& arguments) {
    const auto duration = [](double seconds) {
        return std::chrono::round<std::chrono::milliseconds>(std::chrono::duration<double>(seconds));
    };

    health::MonitorOptions options;
    auto connect = client::parseServers(arguments.servers, true);
    if (!connect) return connect.error();
    options.connection.connect = std::move(*connect);
    options.connection.seed = std::random_device()();

    auto settings = clientSettingsOf(arguments.tls, arguments.auth.jaasFile);
    if (!settings) return settings.error();
    options.connection.tls = std::move(settings->tls);
    options.connection.sasl = std::move(settings->sasl);

    auto identities = identitiesOf(arguments.auth);
    if (!identities) return identities.error();
    options.connection.identities = std::move(*identities);

    options.isSingleCheck = !arguments.watch;
    if (!arguments.watch) options.interval = std::chrono::seconds(1);
    if (arguments.interval > 0) options.interval = duration(arguments.interval);
    options.timeout = duration(arguments.timeout);

    if (arguments.adminPort != 0) options.adminPort = static_cast<std::uint16_t>(arguments.adminPort);
    const auto transport = health::parseAdminTransport(arguments.adminScheme, arguments.adminTrust);
    if (!transport)
        return Error{Errc::Malformed, Core::tr("%1: %2", std::string("--admin-scheme"), transport.error())};
    options.adminTransport = *transport;

    options.packetLimit = arguments.packetLimit;
    options.survey = !arguments.noSurvey;
    return options;
}

// Returns true if a single check can end with this report. It does not wait for three timeouts of a hung
// member. Znode counts that seem to differ need more polls.
bool endsCheck(const health::Report& report, const health::MonitorOptions& options, Duration elapsed) {
    const Duration enough = options.timeout + 2 * options.interval + std::chrono::seconds(1);
    const bool hasDoubtfulCounts = std::ranges::any_of(report.gaps, [](const health::Gap& gap) {
        return gap.omission && gap.omission->id == "znode-counts" &&
               gap.omission->effect == Verdict::Omission::Effect::Inconclusive;
    });
    const bool isWaiting = (report.timing && !report.timing->isComplete) || hasDoubtfulCounts;
    const bool polled =
        (report.rounds >= health::kRoundsOfACheck && !isWaiting) || (report.rounds > 0 && elapsed >= enough);
    const bool hasRead = report.surveyed && !report.awaitsSession;
    return (polled && (hasRead || !report.quorum.exists)) || elapsed >= enough + kSurveyWait;
}

int checkStatus(const health::Report& report) {
    const auto isUnreachable = [](const health::Member& member) {
        return member.state == health::State::Down || member.state == health::State::NotResponding;
    };

    if (std::ranges::all_of(report.members, isUnreachable)) {
        const auto denied = std::ranges::find_if(report.members, &health::Member::noAccess);
        if (denied != report.members.end())
            std::cerr << "No server is reachable: " << withoutControls(denied->problem.english()) << ".\n";
        else
            std::cerr << "No server is reachable. Check the addresses in --server, and that the servers are "
                         "running. If they require TLS, add --trust or --tls.\n";
        return kStatusNoConnection;
    }

    return reportStatus(report.verdict(), kStatusProblem);
}

// Returns false, after printing the cause, if the file cannot be written.
bool saveHtmlReport(const std::string& file, const health::HtmlReportInput& input) {
    const auto saved = storage::replaceFile(*storage::systemDisk(), file, health::htmlReport(input));
    if (!saved) std::cerr << "--report: " << saved.error().message() << ". Choose another location.\n";
    return saved.has_value();
}

health::Report reportWithOptionNames(health::Report report, const TlsArguments& tls) {
    for (health::Member& member : report.members)
        member.problem = withTlsOptionNames(member.problem, tls);
    for (health::Finding& finding : report.findings)
        finding.evidence = withTlsOptionNames(finding.evidence, tls);
    return report;
}

int runHealth(const HealthArguments& arguments, const ensemble::AddressFilter& mayDial) {
    auto options = monitorOptionsOf(arguments);
    if (!options) {
        std::cerr << options.error().message() << "\n";
        return kStatusUsage;
    }
    options->mayDial = mayDial;

    if (const auto usable = checkTlsFiles(arguments.tls, options->connection.tls); !usable) {
        std::cerr << usable.error().message() << "\n";
        return kStatusNoConnection;
    }
    if (const auto found = launch::completeTarget(options->connection.connect, *launch::makeFinder());
        !found) {
        std::cerr << "Cannot connect to " << arguments.servers << ": " << found.error().message() << ".\n";
        return kStatusNoConnection;
    }

    ReportQueue queue;
    std::optional<host::EndSignals> signals;
    if (arguments.watch) signals.emplace([&queue](int) { queue.put(nullptr); });
    const bool isTarget = client::targetOf(options->connection.connect.servers).has_value();
    auto started = std::chrono::steady_clock::now();
    const auto service = monitor::makeService(launch::makeContainerTunnels());
    const auto running =
        service->start(*options, [&queue](SharedReport report) { queue.put(std::move(report)); });

    health::HtmlReportInput page;
    page.title = arguments.servers;
    bool printed = false;
    const auto save = [&] {
        return arguments.reportFile.empty() || saveHtmlReport(arguments.reportFile, page);
    };

    // While kubectl opens its forwards, its login plug-in may be using the terminal.
    const auto showProgress = [] { return elapsedTimeOnTerminal("Checking the ensemble"); };
    auto progress = isTarget ? nullptr : showProgress();

    while (const SharedReport report = queue.take()) {
        // The time that kubectl takes to open its forwards does not count.
        if (isTarget && report->rounds == 0) started = std::chrono::steady_clock::now();
        page.report = reportWithOptionNames(*report, arguments.tls);
        page.events.insert(page.events.begin(), report->events.rbegin(), report->events.rend());
        page.events.resize(std::min(page.events.size(), kReportedEvents));

        if (!arguments.watch && !endsCheck(*report, *options, std::chrono::steady_clock::now() - started)) {
            if (!progress && report->rounds > 0) progress = showProgress();
            continue;
        }

        progress.reset();
        std::cout << (arguments.json ? healthJson(page.report)
                                     : (printed ? "\n" : "") + healthText(page.report, arguments.isVerbose))
                  << std::flush;
        if (!std::cout) return kStatusFailed; // main() prints the error.
        // The first report is saved even with --watch, so that an unwritable file is noticed at once.
        if (!std::exchange(printed, true) && !save()) return kStatusFailed;
        if (!arguments.watch) return checkStatus(page.report);
    }
    return !printed || save() ? kStatusOk : kStatusFailed;
}

// CLI::Range would accept "nan".
CLI::Validator secondsBetween(double least, double most, const std::string& range) {
    const auto check = [least, most, range](const std::string& text) {
        double seconds = 0;
        const bool valid = CLI::detail::lexical_cast(text, seconds) && seconds >= least && seconds <= most;
        return valid ? std::string() : text + " is not a number of seconds from " + range;
    };
    return CLI::Validator(check, range);
}

} // namespace

std::vector<std::string> withLongHealthOptions(std::vector<std::string> words) {
    if (words.empty() || words[0] != "health") return words;
    for (std::string& word : words)
        if (word == "-server" || word == "-client-configuration") word.insert(0, "-");
    return words;
}

void addHealthCommand(CLI::App& program, Action& chosen, const ensemble::AddressFilter& mayDial) {
    const auto arguments = std::make_shared<HealthArguments>();
    CLI::App& command = *program.add_subcommand(
        "health", "Check an ensemble, and report its problems with causes and remedies");

    command
        .add_option("--server", arguments->servers,
                    "Servers to check, as HOST:PORT,...[/chroot], kubernetes:NAME[.NAMESPACE][@CONTEXT], "
                    "docker:NAME or podman:NAME; -server is also accepted")
        ->capture_default_str();
    addLabNameOption(command);
    command.add_flag("--watch", arguments->watch, "Print a report after every poll, until Ctrl+C is pressed");
    command.add_flag("--json", arguments->json, "Print each report as one line of JSON");
    command.add_flag("--verbose", arguments->isVerbose,
                     "Also print all information, and what was not checked");
    command.add_option("--report", arguments->reportFile, "Also save the last report in this HTML file")
        ->type_name("FILE");

    command
        .add_option("--interval", arguments->interval,
                    "Time between polls, in seconds. The default is 1, or 5 with --watch")
        ->check(secondsBetween(0.05, 3600, "0.05 to 3600"));
    command
        .add_option("--timeout", arguments->timeout,
                    "Time after which a silent server is reported as not responding, in seconds")
        ->check(secondsBetween(0.05, 600, "0.05 to 600"))
        ->capture_default_str();

    command
        .add_option("--admin-port", arguments->adminPort,
                    "Use the AdminServer on this port for four-letter words that the servers do not allow")
        ->check(CLI::Range(1, 65535));
    command
        .add_option(
            "--admin-scheme", arguments->adminScheme,
            "The AdminServer's scheme, http or https. The default is https if the client port uses TLS")
        ->needs("--admin-port");
    command
        .add_option("--admin-trust", arguments->adminTrust,
                    "Use HTTPS for the AdminServer and trust the certificate authorities in this file")
        ->type_name("FILE")
        ->check(CLI::ExistingFile)
        ->needs("--admin-port");

    command.add_option("--packet-limit", arguments->packetLimit, "The ensemble's jute.maxbuffer, in bytes")
        ->check(CLI::Range(std::int64_t{1}, std::int64_t{INT32_MAX}))
        ->capture_default_str();
    command.add_flag("--no-survey", arguments->noSurvey,
                     "Do not search the tree for large values, long child lists and high sequence numbers");
    addAuthOptions(command, arguments->auth);
    addTlsOptions(command, arguments->tls);

    command.footer(R"(Exit status:
  0  every server was checked and there is no warning, or --watch was stopped
  1  the output or the report cannot be written
  2  invalid options
  3  no server is reachable
  4  there is a warning or a critical finding
  5  evidence is missing, for example because --server does not lead to every server)");
    command.callback([arguments, &chosen, &mayDial] {
        chosen = [arguments, &mayDial] { return runHealth(*arguments, mayDial); };
    });
}

} // namespace zk::viv
