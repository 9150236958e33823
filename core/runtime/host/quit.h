// How a program that runs until it is told to end learns of it: Quit, where it waits, and EndSignals, which
// tells it of Ctrl-C.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <thread>

namespace zk::host {

// Where a program waits until it is to end.
class Quit {
  public:
    Quit();
    ~Quit();
    void request(); // any thread, any number of times
    void wait();
    // True as soon as it is requested, false after so long.
    bool wait(std::chrono::milliseconds most);

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

// Guarantees that a program ends once it has been asked to. If this object still exists `limit` after the
// request, it prints a message and ends the process with status 1. Acknowledged writes are already on the
// disk. Create it directly after the Quit, so that it outlives everything that has to stop.
// `log` receives the message first, on another thread, and must not block for long.
class StopDeadline {
  public:
    static constexpr std::chrono::seconds kLimit{25};

    explicit StopDeadline(Quit& quit, std::chrono::milliseconds limit = kLimit,
                          std::function<void(const char* message)> log = {});
    ~StopDeadline();

  private:
    Quit& quit_;
    Quit stopped_;
    std::thread thread_;
};

// While it lives, the first of SIGINT and SIGTERM calls `arrived` with its number, on a thread of its own;
// neither ends the process by itself. Destroying it waits for a call that is under way. On Windows Ctrl-C
// counts as SIGINT, and the end of the console's window or of the session as SIGTERM. One lives at a time.
class EndSignals {
  public:
    explicit EndSignals(std::function<void(int number)> arrived);
    ~EndSignals();

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

// Gives SIGTERM to the EndSignals of a process, which may be this one. False where it cannot be asked.
bool askToEnd(long process);

} // namespace zk::host
