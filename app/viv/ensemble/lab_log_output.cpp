#include "viv/ensemble/lab_log_output.h"

#include "viv/ensemble/lab_log.h"

#include "base/error_message.h"
#include "base/path.h"
#include "host/quit.h"
#include "lab/pass.h"
#include "shell/local_time.h"

#include <fmt/chrono.h>

#include <deque>
#include <fstream>
#include <future>
#include <iostream>
#include <mutex>
#include <sstream>

namespace zk::viv {

namespace {

void printLastLines(std::istream& text, std::optional<std::size_t> tail) {
    std::deque<std::string> last;
    for (std::string line; std::getline(text, line);) {
        if (!tail) {
            std::cout << line << "\n";
            continue;
        }
        last.push_back(line);
        if (last.size() > *tail) last.pop_front();
    }

    for (const std::string& line : last)
        std::cout << line << "\n";
    std::cout << std::flush;
}

// Formats an event as ServerLog does, but with the time at which it happened.
std::string pastLogLine(const trace::Event& event) {
    const trace::Severity severity = trace::severityOf(event);
    const char* level = "info";
    if (severity != trace::Severity::Info) level = severity == trace::Severity::Warning ? "warning" : "error";
    return fmt::format("{:%Y-%m-%d %H:%M:%S},{:03} {:<5} {}{}\n",
                       shell::localTime(static_cast<std::time_t>(event.wall.ms / 1000)), event.wall.ms % 1000,
                       level, labLogPrefix(event), trace::sentence(event).english());
}

Result<void> printRecentLog(control::AttachedEnsemble& running, std::optional<std::size_t> tail) {
    const auto response = std::make_shared<std::promise<Result<std::vector<trace::Event>>>>();
    running.recentLog([response](auto events) { response->set_value(std::move(events)); });
    const auto events = response->get_future().get();
    if (!events) return events.error();

    std::stringstream text;
    for (const trace::Event& event : *events)
        text << pastLogLine(event);
    printLastLines(text, tail);
    return {};
}

} // namespace

Result<void> printLabLog(const std::string& directory, control::AttachedEnsemble* running,
                         std::optional<std::size_t> tail) {
    const std::string path = directory + "/" + kLabLogName;
    std::ifstream file(pathOf(path), std::ios::binary);
    // The console writes no file, so one that exists is from an earlier run.
    const bool isInConsole =
        lab::readPass(*storage::systemDisk(), directory).value_or(lab::Pass()).isInConsole;
    if (running != nullptr && (isInConsole || running->refusesShutDown() || !file))
        return printRecentLog(*running, tail);

    printLastLines(file, tail);
    if (file.eof()) return {};
    return makeError(Sentence::data(
        "Cannot read " + path + ". A stopped lab has this file only if it was started with viv ensemble."));
}

void followLabLog(const std::string& directory, control::AttachedEnsemble& running,
                  std::optional<std::size_t> tail) {
    constexpr std::chrono::milliseconds kExitCheckInterval{200};
    host::Quit quit;
    const host::EndSignals signals([&quit](int) { quit.request(); });
    const std::unique_ptr<ServerLog> output = ServerLog::toStandardOutput();

    std::mutex order; // Lines that arrive while the existing ones are printed wait for their end.
    EnsembleWatch watch([&](const trace::Event& event) {
        const std::lock_guard lock(order);
        output->event(event, labLogPrefix(event));
    });
    std::unique_lock printing(order);
    const ensemble::Subscription subscription = running.subscribe(watch);
    (void)printLabLog(directory, &running, tail); // The new lines are useful without the old ones.
    printing.unlock();

    while (!quit.wait(kExitCheckInterval) && !running.view().hostExited) {
    }
}

} // namespace zk::viv
