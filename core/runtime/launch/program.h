// Program runs ssh, kubectl, docker or podman, and reports its output. Arguments are never interpreted by a
// shell. Destroying the object kills the program. Use it on the loop's thread.
#pragma once

#include "net/sockets.h"

#include <map>

namespace zk::launch {

class Program {
  public:
    // All three callbacks must be set. Each of them may destroy the program.
    struct Events {
        std::function<void(std::string_view)> out, err;
        // Called after the last output, even if a child of the program keeps the pipes open.
        std::function<void(int status)> ended;
    };

    // Starts the program with additional environment variables. A name without a slash is looked up in PATH.
    // The error has only a code, which is no_such_file_or_directory if the program is not installed.
    static Result<std::shared_ptr<Program>> start(net::Loop& loop, const std::string& name,
                                                  const std::vector<std::string>& arguments, Events events,
                                                  const std::map<std::string, std::string>& variables = {});
    virtual ~Program() = default;
    // Kills the program, but not its children, such as a browser that a login has opened.
    virtual void killSparingChildren() = 0;
};

struct ProgramOutput {
    std::string out, err;
    int status = 0;
};
inline constexpr std::size_t kOutputMax = 128 * 1024 * 1024; // The limit of ProgramOutput::out, in bytes.
inline constexpr std::size_t kPrintedMax = 16 * 1024;        // appendTail() keeps this many bytes.

// Appends the bytes, and keeps only the last kPrintedMax of the text.
void appendTail(std::string& text, std::string_view bytes);
// How much of a program's standard error runProgram() keeps: the last kPrintedMax bytes, or everything.
enum class KeptErrors { Tail, All };
// Runs a program to its end, on any thread. Fails like Program::start(), with timed_out, with
// value_too_large, or with operation_canceled if `proceed` returns false. It then kills the program, but not
// its children.
Result<ProgramOutput> runProgram(const std::string& name, const std::vector<std::string>& arguments,
                                 Duration timeout, const std::function<bool()>& proceed = {},
                                 const std::map<std::string, std::string>& variables = {},
                                 KeptErrors kept = KeptErrors::Tail);

} // namespace zk::launch
