// TerminalProgress shows that a long command is still working, on one line of a terminal that it erases at
// the end. It draws on a thread of its own, because the command may block its caller. All members are
// thread-safe.
#pragma once

#include <chrono>
#include <condition_variable>
#include <functional>
#include <iosfwd>
#include <memory>
#include <mutex>
#include <string>
#include <thread>

namespace zk::viv {

class TerminalProgress {
  public:
    static constexpr std::chrono::milliseconds kDelay{500}, kInterval{200};

    // After kDelay, calls `describe` on its own thread at each interval, and shows the result unless it is
    // empty.
    TerminalProgress(std::ostream& terminal, std::function<std::string()> describe);
    // Erases the line.
    ~TerminalProgress();

    // Shows this line at once, instead of the description. An empty line restores the description.
    void show(const std::string& line);
    // Erases the line, and draws nothing while `ask` uses the terminal. Returns its result.
    bool suspendFor(const std::function<bool()>& ask);

  private:
    void draw(const std::string& line);
    void keepDrawing(const std::function<std::string()>& describe);

    std::ostream& terminal_;
    std::mutex mutex_; // Guards the members below.
    std::condition_variable ended_;
    std::size_t width_ = 0; // The length of the line on the terminal.
    bool hasEnded_ = false, isSuspended_ = false, hasOwnLine_ = false;
    std::thread thread_;
};

// Shows progress on standard error until the result is destroyed. Returns null if that is not a terminal.
std::unique_ptr<TerminalProgress> progressOnTerminal(std::function<std::string()> describe);
// Like progressOnTerminal(), with a line such as "Starting the servers (3 s)".
std::unique_ptr<TerminalProgress> elapsedTimeOnTerminal(std::string activity);

} // namespace zk::viv
