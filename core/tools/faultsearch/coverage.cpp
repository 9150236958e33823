#include "faultsearch/coverage.h"

#include <fmt/format.h>

#include <algorithm>

namespace zk::faultsearch {

namespace {

using Effect = zk::Verdict::Omission::Effect;

void addOmission(zk::Verdict& verdict, const char* id, const std::string& reason,
                 Effect effect = Effect::Inconclusive) {
    verdict.omit({id, Sentence::data(reportable(reason)), {}, effect});
}

// Returns the number of faults that were not reached, unless a similar fault was injected in another run.
std::size_t untestedFaults(const Report& report) {
    std::set<std::string> injected;
    for (const Outcome& outcome : report.outcomes) {
        const bool hasMissed = outcome.verdict == Verdict::NotReached && !outcome.isAmbiguous;
        if (outcome.verdict != Verdict::NotRun && !hasMissed)
            injected.insert(idOf(outcome.injection.generalised()));
    }

    return static_cast<std::size_t>(std::ranges::count_if(report.outcomes, [&](const Outcome& outcome) {
        return outcome.verdict == Verdict::NotReached &&
               !injected.contains(idOf(outcome.injection.generalised()));
    }));
}

void addAmbiguousRequests(zk::Verdict& verdict, const Report& report) {
    std::map<std::string, std::size_t> ambiguous;
    for (const Outcome& outcome : report.outcomes)
        if (outcome.isAmbiguous)
            ++ambiguous[outcome.injection.operation + " " + outcome.injection.generalised().pattern];

    for (const auto& [request, faults] : ambiguous)
        addOmission(
            verdict, "varying-requests",
            fmt::format("The requests \"{}\" varied between runs in number, order or result. Faults that "
                        "may have hit another of them, and count as not reached: {}.",
                        request, faults),
            Effect::NarrowsScope);
}

} // namespace

std::size_t unrecordedRequests(const Report& report) {
    const std::size_t requests = report.baseline ? report.baseline->recording.requests : 0;
    return requests - std::min(requests, kRecordedRequestLimit);
}

zk::Verdict coverageOf(const Report& report) {
    zk::Verdict verdict;
    if (report.count(Verdict::Failed) > 0) verdict.setFound(Sentence::data("A run failed."));
    if (report.count(Verdict::Passed) > 0)
        verdict.setExamined(Sentence::data("Every run passed."), Sentence::data("No run failed."));

    const std::size_t notRun = report.count(Verdict::NotRun);
    if (const std::size_t unchecked = report.count(Verdict::Unchecked); unchecked > 0)
        addOmission(
            verdict, "unchecked",
            fmt::format(
                "Runs that sent no request after their fault, and therefore checked nothing: {} of {}.",
                unchecked, report.outcomes.size() - notRun));
    if (const std::size_t untested = untestedFaults(report); untested > 0)
        addOmission(
            verdict, "not-reached",
            fmt::format("Faults that were not reached at any similar request: {}. Make the command send "
                        "these requests in every run, or skip them with --exclude-path.",
                        untested));
    for (const std::string& path : report.unmatchedPaths)
        addOmission(
            verdict, "unmatched-path",
            fmt::format("--path {} selected no request. Check its spelling, and include the client's chroot.",
                        path));

    if (unrecordedRequests(report) > 0)
        addOmission(
            verdict, "unrecorded",
            fmt::format("Only the first {} of {} requests were considered. Select the others with --path.",
                        kRecordedRequestLimit, report.baseline.value().recording.requests),
            notRun > 0 ? Effect::NarrowsScope : Effect::Inconclusive);
    if (notRun > 0 && !report.error)
        addOmission(verdict, "max-runs",
                    "The search is incomplete. To try the remaining faults, raise --max-runs.",
                    Effect::NarrowsScope);
    addAmbiguousRequests(verdict, report);
    return verdict;
}

} // namespace zk::faultsearch
