#include "faultsearch/search.h"

#include "faultsearch/occurrences.h"
#include "launch/program.h"
#include "net/clock.h"

#include <algorithm>
#include <future>
#include <span>

namespace zk::faultsearch {

namespace {

constexpr std::size_t kMostHarmlessLines = 100'000;

bool hasReachedFault(const Run& run) {
    return run.recording.faultedStep() != nullptr;
}

// `faultless` has the histories of the runs without faults that are known.
Verdict verdictOf(const Run& run, const Trial& trial, std::span<const History> faultless) {
    if (run.hasFailed()) return Verdict::Failed;
    if (!hasReachedFault(run)) return Verdict::NotReached;
    if (run.recording.continuesAfterFault()) return Verdict::Passed;

    const Injection& injection = trial.injection.value();
    const auto endsWithIt = [&](const History& history) {
        return isLastRequest(injection, trial.selection, history);
    };
    const bool isComplete = injection.kind == Kind::Expire && std::ranges::any_of(faultless, endsWithIt);
    return isComplete ? Verdict::Passed : Verdict::Unchecked;
}

// A correct command may wait for an abandoned session to expire, and parallel runs slow each other down.
Duration derivedTimeout(const Run& baseline, int jobs) {
    const Duration recovery =
        std::max<Duration>(2 * baseline.recording.sessionTimeout, std::chrono::seconds(10));
    return std::chrono::ceil<std::chrono::seconds>((2 + jobs) * baseline.took + recovery);
}

Result<Run> runOnce(const Search& search, const Trial& trial) {
    auto run = search.run(trial);
    if (!run) return run;

    run->lines = notableLines(run->output);
    run->output = run->output.substr(run->output.size() - std::min(run->output.size(), launch::kPrintedMax));
    return run;
}

Result<Run> runUntilReached(const Search& search, const Trial& trial) {
    for (int attempt = 1;; ++attempt) {
        auto run = runOnce(search, trial);
        if (!run || run->hasFailed() || hasReachedFault(*run) || attempt == kAttemptsToReach) return run;
    }
}

void setEnding(Outcome& outcome, const LineCounts& harmless) {
    if (outcome.verdict == Verdict::Failed)
        outcome.ending = endingOf(outcome.run.status, outcome.run.lines, harmless);
}

std::vector<std::string> unmatchedPaths(const Selection& selection, const History& run) {
    std::vector<std::string> unmatched;
    for (const std::string& path : selection.paths) {
        const Selection subtree{selection.kinds, {path}, selection.excludedPaths};
        if (std::ranges::none_of(run, [&](const Step& step) { return subtree.selects(step); }))
            unmatched.push_back(path);
    }
    return unmatched;
}

// A connection error that reached the caller is rarely a bug, so only the first one is repeated.
std::vector<FailureGroup> groupsToRepeat(const Report& report) {
    std::vector<FailureGroup> groups;
    for (const EndingGroup& ending : report.endings()) {
        const Outcome& example = *ending.front().front();
        if (!hasReachedFault(example.run)) break;

        groups.push_back(ending.front());
        if (example.ending.kind == Ending::Kind::ConnectionError) break;
        groups.insert(groups.end(), ending.begin() + 1, ending.end());
    }
    return groups;
}

// Performs one search. Use each object once.
class Searcher {
  public:
    explicit Searcher(const Search& search) : search_(search) { report_.timeout = search.timeout; }

    Report run() {
        auto& [first, second] = faultless_;
        // The second run reveals random names, and a command that cannot be repeated.
        if (!recordBaseline(first) || !recordBaseline(second)) return std::move(report_);
        for (Injection& injection : planInjections(second, first, search_.selection))
            report_.outcomes.push_back({std::move(injection)});
        report_.unmatchedPaths = unmatchedPaths(search_.selection, second);

        tryFaults();
        repeatFailures();
        return std::move(report_);
    }

  private:
    Trial trialOf(std::optional<Injection> injection) const {
        return {search_.selection, std::move(injection), report_.timeout, search_.isCancelled};
    }

    void noteHarmless(const Run& passed) {
        LineCounts counts;
        for (const OutputLine& line : passed.lines)
            ++counts[line.key];

        for (const auto& [key, count] : counts)
            if (harmless_.size() < kMostHarmlessLines) harmless_[key] = std::max(harmless_[key], count);
    }

    // Runs the command without faults. Returns true if it has passed and has sent a selected request.
    bool recordBaseline(History& history) {
        auto run = runOnce(search_, trialOf(std::nullopt));
        if (!run) {
            report_.error = run.error();
            return false;
        }

        ++report_.baselineRuns;
        const Run& baseline = report_.baseline.emplace(std::move(*run));
        if (baseline.hasFailed()) return false;

        noteHarmless(baseline);
        history = baseline.recording.history;
        if (!search_.timeout)
            report_.timeout =
                std::max(report_.timeout.value_or(Duration()), derivedTimeout(baseline, search_.jobs));
        return baseline.recording.requests > 0;
    }

    // Calls `work` for each index below `count`, on all jobs, until a call fails.
    void inParallel(std::size_t count, const std::function<Result<void>(std::size_t)>& work) {
        std::size_t next = 0;
        const auto job = [&] {
            for (std::unique_lock lock(mutex_); next < count && !report_.error;) {
                const std::size_t index = next++;
                lock.unlock();
                const auto done = work(index);
                lock.lock();
                if (!done) report_.error = done.error();
            }
        };

        std::vector<std::future<void>> jobs;
        for (int started = 0; started < search_.jobs; ++started)
            jobs.push_back(std::async(std::launch::async, job));
        for (std::future<void>& each : jobs)
            each.get();
    }

    void tryFaults() {
        started_ = net::now();
        progress_.total = std::min(report_.outcomes.size(), search_.maxRuns);
        progress_.left = report_.baseline.value().took * static_cast<int>(progress_.total) / search_.jobs;
        search_.progressed(report_, progress_);
        inParallel(progress_.total, [this](std::size_t index) { return tryFault(report_.outcomes[index]); });

        // Later runs may have shown that more lines are harmless.
        for (Outcome& outcome : report_.outcomes)
            setEnding(outcome, harmless_);
    }

    Result<void> tryFault(Outcome& outcome) {
        const Trial trial = trialOf(outcome.injection);
        auto run = runOnce(search_, trial);
        if (!run) return run.error();

        const Verdict verdict = verdictOf(*run, trial, faultless_);
        const bool isAmbiguous =
            verdict == Verdict::Passed &&
            mayHaveHitAnotherOccurrence(outcome.injection, search_.selection, faultless_[0], faultless_[1],
                                        run->recording.history);

        const std::lock_guard lock(mutex_);
        outcome.isAmbiguous = isAmbiguous;
        outcome.verdict = isAmbiguous ? Verdict::NotReached : verdict;
        if (!run->hasFailed()) noteHarmless(*run);
        outcome.run = run->hasFailed() ? std::move(*run) : Run{run->status, run->took};
        setEnding(outcome, harmless_);

        ++progress_.done;
        if (outcome.verdict == Verdict::Failed) ++progress_.failed;
        // The other jobs have been working on their current runs too.
        const int paid = std::max(static_cast<int>(progress_.done), search_.jobs);
        progress_.left = (net::now() - started_) / paid * static_cast<int>(progress_.total - progress_.done);
        search_.progressed(report_, progress_);
        return {};
    }

    void repeatFailures() {
        const std::vector<FailureGroup> groups = groupsToRepeat(report_);
        if (groups.empty() || report_.error) return;
        progress_.toRepeat = groups.size();
        search_.progressed(report_, progress_);

        inParallel(groups.size(), [&](std::size_t index) -> Result<void> {
            for (Outcome& outcome : report_.outcomes) {
                if (std::ranges::count(groups[index], &outcome) == 0) continue;
                if (auto repeated = repeat(outcome); !repeated || outcome.recurrences > 0) return repeated;
            }
            return {};
        });
    }

    Result<void> repeat(Outcome& failure) const {
        Trial trial = trialOf(failure.injection);
        trial.isRepetition = true;
        while (failure.repetitions < kRepetitions) {
            const auto again = runUntilReached(search_, trial);
            if (!again) return again.error();

            ++failure.repetitions;
            if (again->hasFailed() && hasReachedFault(*again)) ++failure.recurrences;
        }
        return {};
    }

    const Search& search_;
    std::array<History, 2> faultless_; // The two runs without faults.
    Instant started_;
    std::mutex mutex_; // Guards the fields below while the jobs run.
    Report report_;
    Progress progress_;
    LineCounts harmless_; // The lines that passing runs have printed.
};

// Returns the element of `groups` for this key, and adds one if the key is new.
template <class Group>
Group& groupFor(const std::string& key, std::map<std::string, std::size_t>& positions,
                std::vector<Group>& groups) {
    const auto [position, isNew] = positions.emplace(key, groups.size());
    return isNew ? groups.emplace_back() : groups[position->second];
}

} // namespace

std::size_t Report::count(Verdict verdict) const {
    return static_cast<std::size_t>(std::ranges::count(outcomes, verdict, &Outcome::verdict));
}

bool Report::wasInterrupted() const {
    return error && error->code == boost::system::errc::operation_canceled;
}

std::vector<EndingGroup> Report::endings() const {
    std::vector<const Outcome*> failures;
    for (const Outcome& outcome : outcomes)
        if (outcome.verdict == Verdict::Failed) failures.push_back(&outcome);
    std::ranges::stable_sort(failures, {}, [](const Outcome* each) {
        return std::tuple(!hasReachedFault(each->run), each->ending.kind, -each->recurrences);
    });

    std::vector<EndingGroup> groups;
    std::map<std::string, std::size_t> endingPositions;
    std::map<std::string, std::map<std::string, std::size_t>> faultPositions;
    for (const Outcome* const failure : failures) {
        const bool isReached = hasReachedFault(failure->run);
        const std::string ending = (isReached ? "after " : "before ") + failure->ending.key;
        const std::string fault = isReached ? idOf(failure->injection.generalised()) : "";
        groupFor(fault, faultPositions[ending], groupFor(ending, endingPositions, groups)).push_back(failure);
    }
    return groups;
}

Report searchFaults(const Search& search) {
    return Searcher(search).run();
}

Report repeatFault(const Search& search, const Injection& injection) {
    Report report;
    report.timeout = search.timeout;
    Outcome& outcome = report.outcomes.emplace_back(Outcome{injection});

    const Trial trial{search.selection, injection, search.timeout, search.isCancelled};
    auto run = runUntilReached(search, trial);
    if (!run) {
        report.error = run.error();
        return report;
    }

    outcome.run = std::move(*run);
    outcome.verdict = verdictOf(outcome.run, trial, {});
    setEnding(outcome, {});
    if (outcome.verdict != Verdict::Unchecked || injection.kind != Kind::Expire) return report;

    const auto faultless =
        runOnce(search, {search.selection, std::nullopt, search.timeout, search.isCancelled});
    if (!faultless)
        report.error = faultless.error();
    else if (!faultless->hasFailed())
        outcome.verdict = verdictOf(outcome.run, trial, {&faultless->recording.history, 1});
    return report;
}

} // namespace zk::faultsearch
