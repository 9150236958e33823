#include "viv/ensemble/start_failure.h"

#include "inspect/check.h"
#include "inspect/directory.h"
#include "inspect/files.h"

#include <algorithm>
#include <string>
#include <utility>

namespace zk::viv {

namespace {

// Distinguishes damaged files from other causes, such as a port that is in use.
bool hasDamagedData(const ensemble::ServerView& server) {
    if (ensemble::isRunning(server.state) || server.directory.empty()) return false;
    auto files = inspect::findFiles({server.directory});
    if (!files) return false;
    const auto directory = inspect::DataDirectory::open(std::move(*files), {});
    if (!directory) return false;

    const auto preventsStart = [](const inspect::StartPrediction& prediction) {
        return prediction.server == inspect::StartPrediction::Server::Vivarium && prediction.member &&
               prediction.outcome == inspect::StartPrediction::Outcome::Fails;
    };
    const auto report = inspect::check(**directory);
    return report && std::ranges::any_of(report->predictions, preventsStart);
}

bool startedServersFormQuorum(const ensemble::EnsembleView& view) {
    int voters = 0, started = 0;
    for (const ensemble::ServerView& server : view.servers) {
        if (server.observer) continue;
        ++voters;
        if (ensemble::isRunning(server.state)) ++started;
    }
    return 2 * started > voters;
}

} // namespace

Sentence withDamageAdvice(const Sentence& problem, const EnsembleArguments& arguments,
                          const ensemble::EnsembleView& view) {
    if (!problem || !startedServersFormQuorum(view)) return problem;

    std::string text = problem.english();
    for (const ensemble::ServerView& server : view.servers) {
        if (!hasDamagedData(server)) continue;
        const std::string sid = std::to_string(server.sid);
        text += "\nThe data of server " + sid +
                " is damaged. To delete it, so that the server copies the data of the others when it next "
                "starts, run: viv ensemble wipe " +
                sid + labSelector(arguments);
    }
    return Sentence::data(text);
}

} // namespace zk::viv
