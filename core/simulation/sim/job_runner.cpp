#include "sim/job_runner.h"

#include <algorithm>
#include <atomic>
#include <mutex>
#include <thread>

namespace zk::sim {

std::vector<Outcome> runSeeds(std::uint64_t first, std::uint64_t last, const RunOptions& options,
                              const std::function<void(const Outcome&)>& done) {
    std::vector<Outcome> outcomes(last - first + 1);
    std::atomic<std::size_t> next = 0;
    std::mutex telling;
    const auto work = [&] {
        for (std::size_t index = next++; index < outcomes.size(); index = next++) {
            RunOptions own = options;
            own.seed = first + index;
            Outcome& outcome = outcomes[index];
            outcome = run(own);
            const std::lock_guard lock(telling);
            if (done) done(outcome);
        }
    };
    std::vector<std::thread> threads;
    for (unsigned count = std::max(1U, std::thread::hardware_concurrency()); count > 0; --count)
        threads.emplace_back(work);
    for (std::thread& each : threads)
        each.join();
    return outcomes;
}

} // namespace zk::sim
