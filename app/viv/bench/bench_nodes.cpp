#include "viv/bench/bench_nodes.h"

#include "viv/bench/bench_report.h"
#include "viv/commands.h"
#include "viv/common/terminal_progress.h"

#include "host/process_memory.h"

#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <iostream>

namespace zk::viv {

namespace {

std::string text(const BenchNodes& bench, const load::NodeResult& result, std::optional<double> memory) {
    std::string said = fmt::format("Znodes: {} of {} each, created under {} in {:.2f} s", bench.load.count,
                                   Core::tr("%1 {byte|bytes}", bench.load.valueBytes).english(),
                                   bench.load.root, result.createSeconds);
    said += result.refused > 0 ? fmt::format(" (failed: {})\n", result.refused) : "\n";
    if (memory) said += fmt::format("Resident memory of the server: {:.1f} MB\n", *memory);
    said += fmt::format("Listing all znodes with getChildren: {:.1f} MB in {:.0f} ms\n",
                        static_cast<double>(result.listBytes) / 1e6, result.listSeconds * 1000);
    said += fmt::format(
        "Maximum read latency in another session: {:.1f} ms during the listing, {:.1f} ms before it\n",
        milliseconds(result.listWait), milliseconds(result.quietWait));
    return said;
}

} // namespace

int runBenchNodes(const BenchNodes& bench) {
    auto progress = elapsedTimeOnTerminal("Creating and listing the znodes");
    const auto result = load::loadNodes(bench.load);
    progress.reset();
    if (!result) return fail(result.error().message());
    std::optional<double> memory;
    if (bench.pid != 0) {
        memory = host::residentMegabytes(bench.pid);
        if (!memory)
            return fail("--pid: cannot read the memory usage of process " + std::to_string(bench.pid));
    }
    if (bench.json) {
        boost::json::object object{{"count", bench.load.count},
                                   {"createSeconds", result->createSeconds},
                                   {"refused", result->refused},
                                   {"listMs", result->listSeconds * 1000},
                                   {"listBytes", result->listBytes},
                                   {"waitMs", milliseconds(result->listWait)},
                                   {"quietWaitMs", milliseconds(result->quietWait)}};
        if (memory) object["residentMb"] = *memory;
        std::cout << boost::json::serialize(object) << "\n";
    } else {
        std::cout << text(bench, *result, memory) << std::flush;
    }
    if (!bench.keep) {
        progress = elapsedTimeOnTerminal("Deleting the znodes");
        const auto removed = load::removeNodes(bench.load);
        progress.reset();
        if (!removed) return fail(removed.error().message());
    }
    if (result->refused == 0) return 0;

    return fail(
        "Some znodes were not created, so the result is not valid. Check the ACLs, quotas and existing "
        "children of " +
        bench.load.root + ".");
}

} // namespace zk::viv
