#include "viv/common/foreground.h"

#include "host/quit.h"
#include "launch/boost_process.h"

#include <csignal>
#include <iostream>

namespace zk::viv {

ForegroundCommand::ForegroundCommand() = default;

int ForegroundCommand::run(const std::vector<std::string>& words, const Variables& variables) const {
    namespace process = launch::process;
    const std::string& name = words.front();
    const std::string path =
        name.find_first_of("/\\") == std::string::npos ? process::search_path(name).string() : name;
    if (path.empty()) {
        std::cerr << "Cannot run " << name << ": it is not on the PATH\n";
        return 127;
    }
    process::environment environment = boost::this_process::environment();
    for (const auto& [variable, value] : variables)
        environment[variable] = value;
    std::error_code error;
    const std::vector<std::string> arguments(words.begin() + 1, words.end());
    process::child child(process::exe = path, process::args = arguments, environment, error);
    if (error) {
        std::cerr << "Cannot run " << name << ": " << error.message() << "\n";
        return 126;
    }
    // The terminal sends Ctrl+C to the command itself. Windows cannot pass on any other request to stop.
    host::Quit stop;
    const host::EndSignals signals([&stop](int number) {
        if (number == SIGTERM) stop.request();
    });
    while (child.running(error)) {
        if (!stop.wait(std::chrono::milliseconds(10))) continue;
        child.terminate(error);
        return 128 + SIGTERM;
    }
    return child.exit_code();
}

} // namespace zk::viv
