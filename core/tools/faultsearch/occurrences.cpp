#include "faultsearch/occurrences.h"

#include <algorithm>

namespace zk::faultsearch {

namespace {

struct Occurrence {
    std::size_t znode = 0; // Names can be random, so znodes are numbered in the order in which they appear.
    std::optional<jute::ErrorCode> result; // It is empty if the server did not respond.
};

bool isAlike(const Occurrence& one, const Occurrence& other) {
    return one.znode == other.znode && (!one.result || !other.result || one.result == other.result);
}

std::vector<Occurrence> occurrencesIn(const History& run, const Injection& injection,
                                      const Selection& selection) {
    RequestFinder finder(injection);
    std::map<std::string, std::size_t> znodes;
    std::vector<Occurrence> occurrences;
    for (const Step& step : run) {
        if (step.type != Step::Type::Request) continue;
        const std::string& path = injection.covers(step.path) ? step.path : step.created;
        if (injection.covers(path)) znodes.emplace(path, znodes.size());

        const bool isAnswered = step.result != jute::ErrorCode::ConnectionLoss;
        if (finder.isOccurrence(step, selection.selects(step)))
            occurrences.push_back({znodes.at(step.path), isAnswered ? step.result : std::nullopt});
        if (step.fault) break;
    }
    return occurrences;
}

} // namespace

bool mayHaveHitAnotherOccurrence(const Injection& injection, const Selection& selection, const History& first,
                                 const History& second, const History& faulted) {
    std::vector<Occurrence> planned = occurrencesIn(second, injection, selection);
    if (!std::ranges::equal(planned, occurrencesIn(first, injection, selection), isAlike)) return true;

    planned.resize(static_cast<std::size_t>(injection.occurrence));
    return !std::ranges::equal(planned, occurrencesIn(faulted, injection, selection), isAlike);
}

} // namespace zk::faultsearch
