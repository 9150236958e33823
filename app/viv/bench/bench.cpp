// viv bench: how much a ZooKeeper server carries, and how far the measuring client itself reaches.
#include "viv/commands.h"

#include "viv/bench/bench_nodes.h"
#include "viv/bench/bench_outage.h"
#include "viv/bench/bench_report.h"
#include "viv/common/auth_arguments.h"
#include "viv/common/tls_arguments.h"

#include "load/ceiling.h"
#include "load/load.h"

#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <iostream>

namespace zk::viv {

namespace {

struct BenchArguments {
    explicit BenchArguments(const ensemble::AddressFilter& filter) : mayDial(filter) {}

    const ensemble::AddressFilter& mayDial;
    std::string servers = "127.0.0.1:2181", workload = "read", root = "/viv-bench";
    int sessions = 8, inFlight = 64, keys = 1000, rounds = 5;
    std::size_t valueSize = 100;
    double seconds = 5, warmUp = 2;
    bool json = false;
    bool steps = false; // of an outage
    std::uint16_t port = 0;
    TlsArguments tls;
    std::string jaasFile;
};

Duration seconds(double count) {
    return std::chrono::duration_cast<Duration>(std::chrono::duration<double>(count));
}

// Runs a benchmark that cannot use TLS, unless an option or the environment requires TLS.
int runWithoutTls(const BenchArguments& arguments, const std::string& name,
                  const std::function<int(const std::optional<SaslOptions>&)>& run) {
    const auto settings = clientSettingsOf(arguments.tls, arguments.jaasFile);
    if (!settings) return fail(settings.error().message());
    if (!settings->tls) return run(settings->sasl);
    return fail("viv bench " + name +
                " does not support TLS. To connect without encryption, remove the TLS options and unset "
                "zookeeper.client.secure.");
}

// Returns the servers for a benchmark whose sessions never reconnect. It omits a lab's stopped servers.
Result<client::ConnectString> serversToLoad(const BenchArguments& arguments) {
    auto connect = client::parseConnectString(arguments.servers);
    if (!connect || !arguments.mayDial) return connect;

    std::erase_if(connect->servers, std::not_fn(arguments.mayDial));
    if (connect->servers.empty())
        return makeError(
            Sentence::data("All servers of the lab are stopped. Start them with viv ensemble start."));
    return connect;
}

int runBench(const BenchArguments& arguments) {
    auto connect = serversToLoad(arguments);
    if (!connect) return fail(connect.error().message());
    load::Options options;
    options.servers = connect->servers;
    options.root = connect->chroot + arguments.root;
    options.sessions = arguments.sessions;
    options.inFlight = arguments.inFlight;
    options.keys = arguments.keys;
    options.valueBytes = arguments.valueSize;
    options.writes = arguments.workload == "write" ? 1 : arguments.workload == "mixed" ? 0.1 : 0;
    auto settings = clientSettingsOf(arguments.tls, arguments.jaasFile);
    if (!settings) return fail(settings.error().message());
    if (const auto usable = checkTlsFiles(arguments.tls, settings->tls); !usable)
        return fail(usable.error().message());
    options.tls = std::move(settings->tls);
    options.sasl = std::move(settings->sasl);
    load::Load load(options);
    if (const auto opened = load.open(); !opened)
        return fail(withTlsOptionNames(opened.error().sentence(), arguments.tls).english());
    if (arguments.warmUp > 0)
        if (const auto warm = load.run(seconds(arguments.warmUp)); !warm) return fail(warm.error().message());
    std::vector<BenchRound> rounds;
    for (int number = 1; number <= arguments.rounds; ++number) {
        const auto round = load.run(seconds(arguments.seconds));
        if (!round) return fail(round.error().message());
        rounds.push_back({round->perSecond(), round->operations, round->refused, round->median, round->p99,
                          round->longest});
        if (!arguments.json) std::cout << roundText(number, rounds.back()) << std::flush;
    }
    if (const auto closed = load.close(); !closed) return fail(closed.error().message());
    if (arguments.json)
        std::cout << boost::json::serialize(roundsJson(rounds)) << "\n";
    else
        std::cout << summaryText(rounds);

    const bool hasErrors =
        std::ranges::any_of(rounds, [](const BenchRound& round) { return round.refused > 0; });
    return hasErrors
               ? fail("The server rejected some requests, so the result is not valid. Check the ACLs and "
                      "quotas of " +
                      options.root + ".")
               : 0;
}

int runCeiling(const BenchArguments& arguments) {
    net::Loop loop;
    const auto ceiling = load::Ceiling::open(loop, arguments.port, arguments.valueSize);
    if (!ceiling) return fail(ceiling.error().message());
    std::cout << "Listening on 127.0.0.1:" << (*ceiling)->port()
              << " (pass this address to viv bench --server). Press Ctrl+C to stop.\n"
              << std::flush;
    loop.run([] {});
    return 0;
}

int runOutage(const BenchArguments& arguments, const std::optional<SaslOptions>& sasl) {
    if (arguments.steps && !arguments.jaasFile.empty())
        return fail("The temporary servers of --steps do not use SASL. Remove --jaas.");
    const auto connect = client::parseConnectString(arguments.servers);
    if (!connect) return fail(connect.error().message());
    const auto measure = [&]() -> Result<DissectedOutage> {
        if (arguments.steps) return dissectOutage(arguments.root, seconds(arguments.seconds));
        auto outage =
            measureOutage(*connect, sasl, arguments.root, seconds(arguments.seconds), arguments.mayDial);
        if (!outage) return outage.error();
        return DissectedOutage{*outage, {}};
    };
    const auto measured = measure();
    if (!measured) return fail(measured.error().message());
    const Outage& outage = measured->outage;
    if (arguments.json) {
        boost::json::object all{{"longestMs", milliseconds(outage.longest)},
                                {"writes", outage.writes},
                                {"failed", outage.failed}};
        for (const OutageStep& step : measured->steps)
            all[step.name] = milliseconds(step.after);
        std::cout << boost::json::serialize(all) << "\n";
        return 0;
    }
    std::cout << "Longest time without a successful write: " << milliseconds(outage.longest)
              << " ms (writes: " << outage.writes << " succeeded, " << outage.failed << " failed)\n";
    if (arguments.steps) std::cout << "Time since the leader was killed:\n";
    for (const OutageStep& step : measured->steps)
        std::cout << fmt::format("{:8.1f} ms  {}\n", milliseconds(step.after), step.what);
    return 0;
}

void addNodes(CLI::App& bench, const std::shared_ptr<BenchArguments>& common, Action& chosen) {
    const auto arguments = std::make_shared<BenchNodes>();
    CLI::App* const nodes =
        bench.add_subcommand("nodes", "Create many znodes under one parent, then measure how much listing "
                                      "them delays reads in another session");
    nodes->add_option("--server", common->servers, "Servers to benchmark, as HOST:PORT,...[/chroot]")
        ->capture_default_str();
    addLabNameOption(*nodes);
    nodes->add_option("--count", arguments->load.count, "Number of znodes to create")
        ->check(CLI::Range(1, 100000000))
        ->capture_default_str();
    nodes->add_option("--value-size", arguments->load.valueBytes, "Size of each znode's value, in bytes")
        ->check(CLI::Range(0, 1000000))
        ->capture_default_str();
    nodes->add_option("--sessions", arguments->load.sessions, "Number of sessions that create znodes")
        ->check(CLI::Range(1, 10000))
        ->capture_default_str();
    nodes
        ->add_option("--in-flight", arguments->load.inFlight,
                     "Number of requests that each session keeps in flight")
        ->check(CLI::Range(1, 100000))
        ->capture_default_str();
    nodes->add_option("--pid", arguments->pid,
                      "Report the resident memory of the local server with this process ID");
    nodes->add_flag("--keep", arguments->keep, "Do not delete the znodes at the end");
    nodes->add_flag("--json", common->json, "Print the result as one line of JSON");
    addJaasOption(*nodes, common->jaasFile);
    nodes->footer("The benchmark creates its znodes under /viv-nodes and deletes them at the end, unless you "
                  "pass --keep.");
    nodes->callback([arguments, common, &chosen] {
        chosen = [arguments, common] {
            auto connect = serversToLoad(*common);
            if (!connect) return fail(connect.error().message());
            arguments->load.servers = connect->servers;
            arguments->load.root = connect->chroot + arguments->load.root;
            arguments->json = common->json;
            return runWithoutTls(*common, "nodes", [&](const std::optional<SaslOptions>& sasl) {
                arguments->load.sasl = sasl;
                return runBenchNodes(*arguments);
            });
        };
    });
}

void addCeiling(CLI::App& bench, const std::shared_ptr<BenchArguments>& arguments, Action& chosen) {
    CLI::App* const ceiling =
        bench.add_subcommand("ceiling", "Run a stub server that returns fixed responses, to measure the "
                                        "maximum throughput of the benchmark client");
    ceiling->add_option("--port", arguments->port, "Port to listen on (loopback only); 0 picks a free port")
        ->capture_default_str();
    ceiling->add_option("--value-size", arguments->valueSize, "Size of the value in each response, in bytes")
        ->check(CLI::Range(0, 1000000))
        ->capture_default_str();
    ceiling->callback([arguments, &chosen] {
        chosen = [arguments] {
            const auto& tls = arguments->tls;
            if (tls.tls || !tls.trust.empty() || !tls.own.empty() || !tls.file.empty())
                return fail("viv bench ceiling does not support TLS. Remove the TLS options.");
            if (!arguments->jaasFile.empty())
                return fail("viv bench ceiling does not support SASL. Remove --jaas.");
            return runCeiling(*arguments);
        };
    });
}

// Adds --server, --lab and --json.
void addServerOptions(CLI::App& command, BenchArguments& arguments) {
    command.add_option("--server", arguments.servers, "Servers to benchmark, as HOST:PORT,...[/chroot]")
        ->capture_default_str();
    addLabNameOption(command);
    command.add_flag("--json", arguments.json, "Print the result as one line of JSON");
}

void addOutage(CLI::App& bench, const std::shared_ptr<BenchArguments>& arguments, Action& chosen) {
    CLI::App* const outage = bench.add_subcommand(
        "outage", "Write continuously and report the longest time without a successful write");
    addServerOptions(*outage, *arguments);
    outage->add_option("--seconds", arguments->seconds, "Duration of the measurement, in seconds")
        ->check(CLI::Range(0.01, 600.0))
        ->capture_default_str();
    outage->add_flag("--steps", arguments->steps,
                     "Start three temporary servers instead of using --server, kill the leader, and time "
                     "each recovery step");
    addJaasOption(*outage, arguments->jaasFile);
    outage->callback([arguments, &chosen] {
        chosen = [arguments] {
            return runWithoutTls(*arguments, "outage", [&](const std::optional<SaslOptions>& sasl) {
                return runOutage(*arguments, sasl);
            });
        };
    });
}

} // namespace

void addBenchCommand(CLI::App& program, Action& chosen, const ensemble::AddressFilter& mayDial) {
    const auto arguments = std::make_shared<BenchArguments>(mayDial);
    CLI::App* const bench = program.add_subcommand("bench", "Benchmark a ZooKeeper server");
    bench->require_subcommand(0, 1);
    addServerOptions(*bench, *arguments);
    bench
        ->add_option("--workload", arguments->workload,
                     "Request types to send; mixed is 90% reads and 10% writes")
        ->check(CLI::IsMember({"read", "write", "mixed"}))
        ->capture_default_str();
    bench
        ->add_option("--sessions", arguments->sessions,
                     "Number of sessions, distributed evenly over the servers")
        ->check(CLI::Range(1, 10000))
        ->capture_default_str();
    bench
        ->add_option("--in-flight", arguments->inFlight,
                     "Number of requests that each session keeps in flight")
        ->check(CLI::Range(1, 100000))
        ->capture_default_str();
    bench->add_option("--keys", arguments->keys, "Number of znodes to read and write")
        ->check(CLI::Range(1, 1000000))
        ->capture_default_str();
    bench->add_option("--value-size", arguments->valueSize, "Size of each znode's value, in bytes")
        ->check(CLI::Range(0, 1000000))
        ->capture_default_str();
    bench->add_option("--rounds", arguments->rounds, "Number of measured rounds")
        ->check(CLI::Range(1, 1000))
        ->capture_default_str();
    bench->add_option("--seconds", arguments->seconds, "Duration of each round, in seconds")
        ->check(CLI::Range(0.01, 600.0))
        ->capture_default_str();
    bench
        ->add_option("--warm-up", arguments->warmUp,
                     "Duration of the unmeasured warm-up before the first round, in seconds")
        ->check(CLI::Range(0.0, 600.0))
        ->capture_default_str();
    addJaasOption(*bench, arguments->jaasFile);
    addTlsOptions(*bench, arguments->tls);
    bench->callback([arguments, &chosen] {
        if (!chosen) chosen = [arguments] { return runBench(*arguments); };
    });

    addNodes(*bench, arguments, chosen);
    addCeiling(*bench, arguments, chosen);
    addOutage(*bench, arguments, chosen);
    // Set last, so that the subcommands do not inherit it.
    bench->footer("The benchmark creates its znodes under /viv-bench and deletes them at the end.");
}

} // namespace zk::viv
