#include "viv/bench/bench_report.h"

#include "base/assert.h"

#include <boost/json/array.hpp>
#include <fmt/format.h>

#include <algorithm>

namespace zk::viv {

namespace {

Spread ratesOf(const std::vector<BenchRound>& rounds) {
    std::vector<double> rates;
    for (const BenchRound& round : rounds)
        rates.push_back(round.perSecond);
    return spreadOf(std::move(rates));
}

} // namespace

Spread spreadOf(std::vector<double> values) {
    ZK_ASSERT(!values.empty());
    std::ranges::sort(values);
    const std::size_t half = values.size() / 2;
    const double median = values.size() % 2 == 1 ? values[half] : (values[half - 1] + values[half]) / 2;
    return {median, values.front(), values.back()};
}

std::string roundText(int number, const BenchRound& round) {
    std::string text = fmt::format(
        "Round {}: {:.0f} ops/s, {} operations; latency: median {:.2f} ms, p99 {:.2f} ms, max {:.2f} ms",
        number, round.perSecond, round.operations, milliseconds(round.median), milliseconds(round.p99),
        milliseconds(round.longest));
    if (round.refused > 0) text += fmt::format("; FAILED operations: {}", round.refused);
    return text + "\n";
}

std::string summaryText(const std::vector<BenchRound>& rounds) {
    const Spread spread = ratesOf(rounds);
    return fmt::format("Throughput: median {:.0f} ops/s, min {:.0f}, max {:.0f} (rounds: {})\n",
                       spread.median, spread.least, spread.most, rounds.size());
}

boost::json::object roundsJson(const std::vector<BenchRound>& rounds) {
    boost::json::array each;
    for (const BenchRound& round : rounds)
        each.push_back(boost::json::object{{"perSecond", round.perSecond},
                                           {"operations", round.operations},
                                           {"refused", round.refused},
                                           {"medianMs", milliseconds(round.median)},
                                           {"p99Ms", milliseconds(round.p99)},
                                           {"longestMs", milliseconds(round.longest)}});
    const Spread spread = ratesOf(rounds);
    return {{"rounds", std::move(each)},
            {"median", spread.median},
            {"least", spread.least},
            {"most", spread.most}};
}

} // namespace zk::viv
