// ShellLoop: the shell of the terminal: an Interpreter whose lines come from a LineReader and whose commands
// a session of its own carries out; connect, close and quit are about that session.
#pragma once

#include "client/target.h"
#include "viv/common/terminal.h"
#include "viv/shell/line_reader.h"
#include "viv/shell/shell_session.h"

#include "health/monitor.h"
#include "shell/interpreter.h"

#include <mutex>

namespace zk::viv {

// Where text goes. Any thread: watch events come while a command is being written.
class Printer {
  public:
    Printer(std::ostream& out, std::ostream& err, Terminals terminals = {})
        : out_(out), err_(err), terminals_(terminals) {}
    void print(const std::string& out, const std::string& err = {});
    // Prints a long output, without events between its pieces.
    void printStream(const shell::Outcome::Stream& stream);
    // Returns true if any output could not be written.
    bool hasLostOutput();
    // What comes by itself, in the middle of a line that is being typed.
    void interrupt(const std::string& text);
    // Likewise, for a person only: nothing is printed where no terminal is read.
    void remark(const std::string& text);
    // The terminal that is read; null: none.
    void reads(LineReader* terminal);

  private:
    void say(const std::string& text);
    static void write(std::ostream& to, const std::string& text, bool toTerminal);

    std::mutex mutex_;
    std::ostream& out_;
    std::ostream& err_;
    const Terminals terminals_;
    LineReader* terminal_ = nullptr;
};

// What happens to the remaining lines of a script, or of a paste, after a command ends with another status
// than 0.
enum class OnFailure {
    Stop,
    KeepGoing,
    AsZkCli, // They run only if the command is one of the znode commands of Apache's shell.
};

class ShellLoop {
  public:
    // The printer outlives the dialer, and the dialer this.
    ShellLoop(ensemble::Dialer& dialer, client::Options options, bool json, Printer& printer,
              std::chrono::milliseconds patience = shell::kConnectPatience,
              ShellSession::Explain explain = {});

    // Sets the function that creates the service for four-letter words and AdminServer commands. It is called
    // when the first of them is run.
    using MakeMonitors = std::function<std::unique_ptr<health::MonitorService>()>;
    void setMonitors(MakeMonitors make) { makeMonitors_ = std::move(make); }
    // Sets the function that returns the filter for the four-letter words that are sent to these servers.
    using FilterFor = std::function<ensemble::AddressFilter(const client::ConnectString&)>;
    void setMonitorFilter(FilterFor filterFor) { monitorFilter_ = std::move(filterFor); }
    // Sets the decoder of `get --decode`. See shell::Environment::decode.
    void setCodecs(shell::Decode decode, shell::Encode encode) {
        decode_ = std::move(decode);
        encode_ = std::move(encode);
    }
    // Sets the function that asks the user a command's question. By default, commands do not ask.
    void setConfirm(shell::Confirm confirm) { confirm_ = std::move(confirm); }
    // Sets the function that ties the target of a `connect` command to the engine that is current then.
    using PinTarget = std::function<client::Target(const client::Target&)>;
    void setPinTarget(PinTarget pin) { pinTarget_ = std::move(pin); }

    // Sets shell::ServerRequest::reword.
    void setRewording(std::function<Sentence(const Sentence&)> reword) { reword_ = std::move(reword); }
    // See shell::Interpreter::setHelpWidth().
    void setHelpWidth(std::size_t columns) { interpreter_.setHelpWidth(columns); }

    // One command; its exit status.
    int runWords(const std::vector<std::string>& words);
    // Runs lines until quit, the end of the input, or a failure that stops a script. Returns the status of
    // the last line that failed. A terminal's session outlasts failures, and its status is 0.
    int runLines(LineReader& reader, OnFailure onFailure = OnFailure::Stop);
    // For the reader's completer.
    std::vector<std::string> complete(const std::string& line);

  private:
    std::string prompt() const;
    int carryOut(const shell::Interpreter::Step& step);
    int connect(const shell::Command& command);
    int close();
    shell::Outcome askServers(const shell::Command& command);
    void open();
    int tell(shell::Outcome outcome);

    ensemble::Dialer& dialer_;
    client::Options options_;
    const bool json_;
    Printer& printer_;
    const std::chrono::milliseconds patience_;
    const ShellSession::Explain explain_;
    std::function<Sentence(const Sentence&)> reword_;
    shell::Interpreter interpreter_;
    std::unique_ptr<ShellSession> session_; // null: closed
    MakeMonitors makeMonitors_;
    FilterFor monitorFilter_;
    shell::Decode decode_;
    shell::Encode encode_;
    PinTarget pinTarget_;
    shell::Confirm confirm_;
    std::unique_ptr<health::MonitorService> monitors_;
    std::unique_ptr<health::Monitor> monitor_; // It is kept between commands, to remember the members.
    std::size_t scriptLine_ = 0;               // The number of the script's line that is running, or 0.
    bool quit_ = false;
    bool readsLines_ = false; // False if the program runs a single command.
};

} // namespace zk::viv
