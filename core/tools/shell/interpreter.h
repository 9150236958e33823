// Interpreter: what a shell does by itself, whoever reads its lines and shows its texts: history, redo,
// printwatches, help. A line goes in; out comes what to print, or the command that it means, for the session
// or for the place that the shell stands in. Knows no session; one thread.
#pragma once

#include "shell/run.h"

#include <atomic>
#include <memory>
#include <variant>

namespace zk::shell {

class Interpreter {
  public:
    explicit Interpreter(bool json) : json_(json) {}

    // A command is for Runner, but for Connect (whose address has been understood), Close and Quit, which
    // mean what the place makes of them.
    using Step = std::variant<Outcome, Command>;
    // A line that somebody typed: it goes into the history.
    Step read(const std::string& line);
    // A command that stands alone.
    Step read(const std::vector<std::string>& words);

    // Makes `help` wrap its text for a terminal with this many columns.
    void setHelpWidth(std::size_t columns) { helpWidth_ = columns; }

    std::size_t linesRead() const { return history_.size(); }
    // Hands `print` the text of each event while printwatches is on. May be called on any thread, and outlive
    // this.
    client::Watcher watcher(std::function<void(const std::string&)> print) const;

  private:
    Outcome describe(const Command& command) const;
    Outcome listHistory() const;
    Outcome printWatches(const Command& command);
    Step redo(const Command& command);

    const bool json_;
    std::size_t helpWidth_ = 0; // It is 0 unless the output is a terminal.
    std::vector<std::string> history_;
    std::shared_ptr<std::atomic<bool>> printsWatches_ = std::make_shared<std::atomic<bool>>(true);
};

} // namespace zk::shell
