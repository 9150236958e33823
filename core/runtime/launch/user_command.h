// Runs a command that the user has typed. It is found and started as this system's shell would do it, but its
// arguments are never interpreted.
//
// A command's status is its exit status, 128 + N if signal N ended it, 127 if it was not found, or 126 if it
// could not be run. In the last two cases, the cause is written to the command's standard error.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace zk::launch {

struct UserCommand {
    std::vector<std::string> words;               // The program, followed by its arguments.
    std::map<std::string, std::string> variables; // These are added to this process's environment.
};

// Gives a command this process's terminal, standard streams and process group. Only one object may exist at a
// time.
class Foreground {
  public:
    struct End {
        int status = 0;
        bool isFromInterrupt = false; // True if SIGINT ended the command.
    };

    // Records the files that are open now. The command inherits those, but none that is opened later.
    Foreground();

    // Runs the command and waits for it. From then on, signals that would end this process are passed to the
    // command instead.
    End run(const UserCommand& command) const;
    // Returns true if this process has received SIGINT since run() was called. Any thread may be handling
    // that signal when run() returns, so join the other threads first.
    static bool wasInterrupted();

  private:
    std::set<int> inherited_;
};

// Runs a command without input or a terminal, and passes both of its output streams to `print`. Returns its
// status, or nothing if `proceed`, which is called regularly, returned false first. In both cases, and if
// this process is killed, all processes that the command has started are killed. On macOS, those that have
// left its process group survive. Except on Windows, a command that is still running first gets SIGINT, and
// five seconds to clean up. Several threads may call this function at the same time.
//
// Until the first call of `proceed`, a child may hold this process's sockets and locks open.
std::optional<int> runUnattended(const UserCommand& command,
                                 const std::function<void(std::string_view)>& print,
                                 const std::function<bool()>& proceed);

// Ends this process as if it had not handled the signal, so that a shell also ends the loop that runs it. If
// that is impossible, as on Windows, it returns the status with which to exit.
int endWithSignal(int number);

} // namespace zk::launch
