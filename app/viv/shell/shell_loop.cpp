#include "viv/shell/shell_loop.h"

#include "base/parse.h"
#include "client/target.h"
#include "shell/complete.h"
#include "shell/print.h"
#include "shell/servers.h"
#include "shell/task.h"

#include <boost/json/parse.hpp>

#include <algorithm>
#include <future>
#include <ostream>

namespace zk::viv {

namespace {

constexpr std::chrono::milliseconds kPromptPatience{500}; // a server that is there answers sooner

std::string_view stateWord(client::SessionState state) {
    switch (state) {
    case client::SessionState::Connecting: return "CONNECTING";
    case client::SessionState::Connected: return "CONNECTED";
    case client::SessionState::AuthFailed: return "AUTH_FAILED";
    case client::SessionState::Expired: return "EXPIRED";
    case client::SessionState::Closed: return "CLOSED";
    }
    return "UNKNOWN";
}

// Returns the kind of command that a line names, even if the line is invalid, or null.
const shell::Spec* specOf(std::string_view line, const shell::Interpreter::Step& step) {
    if (const auto* const command = std::get_if<shell::Command>(&step)) return command->spec;

    line = trimmed(line);
    return shell::findSpec(line.substr(0, line.find_first_of(" \t")));
}

// Returns true if Apache's shell has this command with these options, and it works on znodes.
bool isApacheZnodeCommand(const shell::Spec* spec, const shell::Interpreter::Step& step) {
    if (spec == nullptr || shell::isExtension(spec->verb)) return false;
    if (spec->verb == shell::Verb::Config || spec->verb == shell::Verb::Reconfig) return true;

    // Apache's options for these commands are single letters, and it has no create -p.
    const auto isOwn = [](const auto& option) { return option.first.size() > 1 || option.first == "p"; };
    const auto* const command = std::get_if<shell::Command>(&step);
    return spec->path && (command == nullptr || std::ranges::none_of(command->options, isOwn));
}

// Returns true if the lines after a failed one may run.
bool continuesAfter(int status, bool isApacheCommand, OnFailure onFailure) {
    if (status == kStatusInterrupted) return false;
    if (onFailure == OnFailure::AsZkCli) return isApacheCommand && status != kStatusNoConnection;
    return onFailure == OnFailure::KeepGoing;
}

// Adds the line number to the error for an invalid command. The errors of a server name the znode instead,
// and keep the wording of zkCli.sh, on which scripts depend.
void addLineNumber(shell::Outcome& outcome, std::size_t line) {
    if (outcome.status != kStatusUsage && outcome.status != kStatusUnknownCommand) return;
    if (!outcome.err.empty()) outcome.err.insert(0, "Line " + std::to_string(line) + ": ");
    boost::system::error_code notJson;
    boost::json::value error = boost::json::parse(outcome.out, notJson);
    if (!error.is_object() || !error.get_object().contains("error")) return;
    error.get_object()["line"] = line;
    outcome.out = shell::jsonLine(error.get_object());
}

} // namespace

// Values and names are others' words, and a terminal obeys what stands in them.
void Printer::write(std::ostream& to, const std::string& text, bool toTerminal) {
    if (!text.empty()) to << (toTerminal ? withoutControls(text, "\n\t") : text) << std::flush;
}

void Printer::print(const std::string& out, const std::string& err) {
    const std::lock_guard lock(mutex_);
    write(out_, out, terminals_.out);
    write(err_, err, terminals_.err);
}

void Printer::printStream(const shell::Outcome::Stream& stream) {
    const std::lock_guard lock(mutex_);
    stream([this](std::string_view piece) {
        write(out_, std::string(piece), terminals_.out);
        return out_.good();
    });
}

bool Printer::hasLostOutput() {
    const std::lock_guard lock(mutex_);
    return !out_.good();
}

void Printer::say(const std::string& text) {
    write(out_, text, terminals_.out);
    if (terminal_ != nullptr) terminal_->redraw();
}

void Printer::interrupt(const std::string& text) {
    const std::lock_guard lock(mutex_);
    say(text);
}

void Printer::remark(const std::string& text) {
    const std::lock_guard lock(mutex_);
    if (terminal_ != nullptr) say(text);
}

void Printer::reads(LineReader* terminal) {
    const std::lock_guard lock(mutex_);
    terminal_ = terminal;
}

ShellLoop::ShellLoop(ensemble::Dialer& dialer, client::Options options, bool json, Printer& printer,
                     std::chrono::milliseconds patience, ShellSession::Explain explain)
    : dialer_(dialer), options_(std::move(options)), json_(json), printer_(printer), patience_(patience),
      explain_(std::move(explain)), interpreter_(json) {
    open();
}

void ShellLoop::open() {
    // The printer and not this loop: an event may still come while a session is being closed in the
    // background.
    const auto watched =
        interpreter_.watcher([&printer = printer_](const std::string& text) { printer.interrupt(text); });
    const auto linked = [&printer = printer_, json = json_](std::string_view state) {
        printer.remark(shell::linkText(state, json));
    };
    session_ = std::make_unique<ShellSession>(dialer_, options_, json_, watched, patience_, explain_, linked);
}

int ShellLoop::tell(shell::Outcome outcome) {
    if (scriptLine_ > 0) addLineNumber(outcome, scriptLine_);
    if (outcome.stream) printer_.printStream(outcome.stream);
    printer_.print(outcome.out, outcome.err);
    return outcome.status;
}

int ShellLoop::runWords(const std::vector<std::string>& words) {
    shell::Interpreter::Step step = interpreter_.read(words);
    // Standard input holds no commands in this mode, so "-" can read an export or a value from it.
    if (auto* const command = std::get_if<shell::Command>(&step)) {
        std::vector<std::string>& arguments = command->arguments;
        if (command->spec->verb == shell::Verb::Diff)
            std::ranges::replace(arguments, std::string("-"), std::string("file:/dev/stdin"));
        if (command->spec->verb == shell::Verb::Import && arguments[0] == "-") arguments[0] = "/dev/stdin";
        const bool writes =
            command->spec->verb == shell::Verb::Create || command->spec->verb == shell::Verb::Set;
        if (writes && command->text("file") == "-") command->options["file"] = "/dev/stdin";
    }
    return carryOut(step);
}

int ShellLoop::runLines(LineReader& reader, OnFailure onFailure) {
    int status = kStatusOk;
    readsLines_ = true;
    if (reader.isTerminal()) printer_.reads(&reader);
    if (session_ && reader.isTerminal()) session_->awaitServer(std::min(patience_, kPromptPatience));
    while (!quit_) {
        const auto line = reader.read(reader.isTerminal() ? prompt() : std::string());
        if (!line) break;
        if (!reader.isTerminal()) ++scriptLine_;
        const shell::Interpreter::Step step = interpreter_.read(*line);
        const int result = carryOut(step);
        if (result == kStatusOk) continue;

        status = result;
        const shell::Spec* const spec = specOf(*line, step);
        if (continuesAfter(status, isApacheZnodeCommand(spec, step), onFailure)) {
            // The next lines are meant for other servers than those of the current session.
            if (spec != nullptr && spec->verb == shell::Verb::Connect) session_.reset();
        } else if (!reader.isTerminal()) {
            const char* const advice =
                status == kStatusInterrupted ? "\n" : " To continue after failures, add --keep-going.\n";
            printer_.print({}, "The script stopped at line " + std::to_string(scriptLine_) + "." + advice);
            break;
        } else if (reader.discardWaitingLines()) {
            printer_.print({}, "The remaining lines were not run, because this command failed.\n");
        }
    }
    scriptLine_ = 0;
    printer_.reads(nullptr);
    if (const Sentence problem = reader.problem())
        return tell(shell::misunderstood({Errc::Malformed, problem}, json_));
    return reader.isTerminal() ? kStatusOk : status;
}

int ShellLoop::carryOut(const shell::Interpreter::Step& step) {
    if (const auto* const outcome = std::get_if<shell::Outcome>(&step)) return tell(*outcome);
    const auto& command = std::get<shell::Command>(step);
    switch (command.spec->verb) {
    case shell::Verb::Connect: return connect(command);
    case shell::Verb::Close: return close();
    case shell::Verb::Quit: quit_ = true; return kStatusOk;
    case shell::Verb::Word:
    case shell::Verb::Admin: return tell(askServers(command));
    default: break;
    }
    if (!session_)
        return tell(shell::notConnected(
            Core::tr("Not connected: the session is closed. Use \"connect\" to open a new session."),
            json_ || command.has("json")));

    session_->setCodecs(decode_, encode_);
    session_->setConfirm(confirm_);
    shell::Outcome outcome = session_->run(command, readsLines_ && scriptLine_ == 0);
    const client::Status status = session_->status();
    // After a lost connection the session reconnects by itself, so the advice waits until that has timed out.
    const bool hasTimedOut = outcome.status == kStatusNoConnection && status.session != 0;
    const bool isLost = status.state == client::SessionState::Expired || hasTimedOut;
    if (outcome.status != kStatusOk && isLost && readsLines_ && !json_ && !command.has("json"))
        outcome.err += "Use \"connect\" to open a new session.\n";

    // The program fails with 1 if its output is lost, but for diff that would mean that the subtrees differ.
    const int result = tell(std::move(outcome));
    const bool hasCompared = command.spec->verb == shell::Verb::Diff && result <= shell::kStatusDifferent;
    return hasCompared && printer_.hasLostOutput() ? shell::kStatusNotCompared : result;
}

shell::Outcome ShellLoop::askServers(const shell::Command& command) {
    const auto parsed = shell::serverRequest(command, json_, options_.readOnly);
    if (const auto* const refusal = std::get_if<shell::Outcome>(&parsed)) return *refusal;
    auto request = std::get<shell::ServerRequest>(parsed);
    request.reword = reword_;
    if (command.spec->verb == shell::Verb::Admin && !request.command.adminPort)
        return shell::misunderstood(
            {shell::GrammarErrc::Usage,
             Core::tr("The AdminServer's port is required, as in: admin -p 8080 %1", request.command.name)},
            request.json);
    if (!monitors_) monitors_ = makeMonitors_();
    if (!monitor_) {
        health::MonitorOptions options;
        options.connection = options_;
        if (monitorFilter_) options.mayDial = monitorFilter_(options_.connect);
        options.interval = {};
        options.survey = false;
        monitor_ = monitors_->start(std::move(options), [](const std::shared_ptr<const health::Report>&) {});
    }
    const InterruptScope interrupts;
    const auto promise = std::make_shared<std::promise<shell::Outcome>>();
    auto outcome = promise->get_future();
    shell::askServers(*monitor_, request, InterruptScope::requested,
                      [promise](shell::Outcome result) { promise->set_value(std::move(result)); });
    while (outcome.wait_for(kInterruptPoll) != std::future_status::ready) {
        if (!InterruptScope::requested()) continue;
        monitor_.reset(); // This drops the requests that have not been sent.
        return shell::interrupted(request.json);
    }
    return outcome.get();
}

// Identities stay with the servers that they were given for.
int ShellLoop::connect(const shell::Command& command) {
    std::string remark;
    if (!command.arguments.empty()) {
        client::ConnectString next = *client::parseServers(command.arguments[0]);
        if (const auto target = client::targetOf(next.servers); target && pinTarget_)
            next.servers.front().host = toString(pinTarget_(*target));

        const auto& known = options_.connect.servers;
        const bool elsewhere =
            std::any_of(next.servers.begin(), next.servers.end(), [&](const client::Address& server) {
                return std::find(known.begin(), known.end(), server) == known.end();
            });
        if (elsewhere && !std::exchange(options_.identities, {}).empty())
            remark = "The credentials of the previous session are not sent to other servers. Use addauth to "
                     "authenticate.\n";
        options_.connect = std::move(next);
    }
    session_.reset();
    monitor_.reset();
    open();
    boost::json::object result{{"connecting", toString(options_.connect.servers.front())}};
    if (!remark.empty()) result["identitiesDropped"] = true;
    shell::Outcome outcome = shell::done(remark, std::move(result), json_);
    if (json_) outcome.err += remark;
    return tell(outcome);
}

int ShellLoop::close() {
    session_.reset();
    monitor_.reset();
    return tell(shell::done("", {{"closed", true}}, json_));
}

std::string ShellLoop::prompt() const {
    const client::Status status = session_ ? session_->status() : client::Status();
    const auto state = session_ ? status.state : client::SessionState::Closed;
    const client::Address server = status.server.value_or(options_.connect.servers.front());
    return "[zk: " + toString(server) + "(" + std::string(stateWord(state)) + ") " +
           std::to_string(interpreter_.linesRead()) + "] ";
}

std::vector<std::string> ShellLoop::complete(const std::string& line) {
    shell::CompletionQuery query = shell::completionQuery(line);
    if (query.parent.empty() || !session_) return std::move(query.commands);
    return shell::matchingPaths(query, session_->children(query.parent));
}

} // namespace zk::viv
