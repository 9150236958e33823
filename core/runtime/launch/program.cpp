#include "launch/program.h"

#include "launch/process_group.h"
#include "net/clock.h"

#include <boost/asio/io_context.hpp>

#include <algorithm>
#include <array>
#include <mutex>
#include <optional>

namespace zk::launch {

namespace {

namespace errc = boost::system::errc;

constexpr std::chrono::milliseconds kProgramPoll{10}, kSlowestProgramPoll{1000};
// If a child keeps the pipes open, they are read for this many more polls after the program's exit.
constexpr int kPollsAfterExit = 10;

struct RunningProgram : Program, std::enable_shared_from_this<RunningProgram> {
    RunningProgram(net::Loop& loop, Events given)
        : events(std::move(given)), out(loop.context()), err(loop.context()), timer(loop) {}

    void read(process::async_pipe& pipe) {
        const auto buffer = std::make_shared<std::array<char, 16384>>();
        pipe.async_read_some(boost::asio::buffer(*buffer), [this, weak = weak_from_this(), buffer,
                                                            &pipe](const auto& error, std::size_t size) {
            const auto held = weak.lock();
            if (!held) return;
            if (!events.ended) return;
            if (error) {
                --openPipes;
                return awaitExit(kProgramPoll);
            }
            read(pipe);
            (&pipe == &out ? events.out : events.err)({buffer->data(), size});
        });
    }

    // A closed pipe suggests that the exit is near. Otherwise the polls become rare.
    void awaitExit(std::chrono::milliseconds pause) {
        std::error_code ignored;
        if (!group.value().child().running(ignored)) {
            if (openPipes == 0 || ++pollsAfterExit > kPollsAfterExit) {
                timer.cancel();
                return std::exchange(events.ended, nullptr)(group.value().child().exit_code());
            }
            pause = kProgramPoll;
        }
        timer.at(net::now() + pause, [this, pause] { awaitExit(std::min(2 * pause, kSlowestProgramPoll)); });
    }

    void killSparingChildren() override { group.value().killProgram(); }

    Events events;
    process::async_pipe out, err;
    net::Timer timer;
    std::optional<ProcessGroup> group;
    int openPipes = 2, pollsAfterExit = 0;
};

} // namespace

Result<std::shared_ptr<Program>> Program::start(net::Loop& loop, const std::string& name,
                                                const std::vector<std::string>& arguments, Events events,
                                                const std::map<std::string, std::string>& variables) {
    // On Windows, a child would inherit the pipes of another one that starts at the same time.
    static std::mutex starting;
    const std::lock_guard lock(starting);

    process::environment environment = boost::this_process::environment();
    for (const auto& [variable, value] : variables)
        environment[variable] = value;
    const std::string path =
        name.find('/') == std::string::npos ? ProcessGroup::locate(name, environment) : name;
    if (path.empty()) return Error{make_error_code(errc::no_such_file_or_directory), {}};

    std::error_code error;
    std::shared_ptr<RunningProgram> program;
    try {
        program = std::make_shared<RunningProgram>(loop, std::move(events));
        program->group.emplace(path, arguments, environment, program->out, program->err, error);
    } catch (const std::system_error& failure) { // A pipe could not be created.
        error = failure.code();
    }
    if (error) return Error{{error.value(), boost::system::system_category()}, {}};

    program->read(program->out);
    program->read(program->err);
    program->timer.at(net::now() + kSlowestProgramPoll,
                      [running = program.get()] { running->awaitExit(kSlowestProgramPoll); });
    return std::shared_ptr<Program>(program);
}

void appendTail(std::string& text, std::string_view bytes) {
    text += bytes;
    if (text.size() > kPrintedMax) text.erase(0, text.size() - kPrintedMax);
}

Result<ProgramOutput> runProgram(const std::string& name, const std::vector<std::string>& arguments,
                                 Duration timeout, const std::function<bool()>& proceed,
                                 const std::map<std::string, std::string>& variables, KeptErrors kept) {
    net::Loop loop;
    std::string out, err;
    const auto takeError = [&](std::string_view bytes) {
        if (kept == KeptErrors::All)
            err += bytes;
        else
            appendTail(err, bytes);
    };
    std::optional<int> status;
    const auto program = Program::start(
        loop, name, arguments,
        {[&](std::string_view bytes) { out += bytes; }, takeError, [&](int code) { status = code; }},
        variables);
    if (!program) return program.error();

    const auto giveUp = [&program](errc::errc_t code) {
        (*program)->killSparingChildren();
        return Error{make_error_code(code), {}};
    };
    for (const Instant deadline = net::now() + timeout; !status; loop.turn(net::now() + kProgramPoll)) {
        if (proceed && !proceed()) return giveUp(errc::operation_canceled);
        if (net::now() > deadline) return giveUp(errc::timed_out);
        if (std::max(out.size(), err.size()) > kOutputMax) return giveUp(errc::value_too_large);
    }
    return ProgramOutput{std::move(out), std::move(err), *status};
}

} // namespace zk::launch
