#include "shell/interpreter.h"

#include "base/encoding.h"
#include "base/parse.h"
#include "client/target.h"
#include "shell/print.h"
#include "shell/task.h"
#include "shell/terminal_help.h"
#include "shell/words.h"

#include <boost/json/array.hpp>

namespace zk::shell {

namespace {

constexpr std::size_t kHistoryShown = 11;

} // namespace

Interpreter::Step Interpreter::read(const std::string& line) {
    if (const std::size_t first = line.find_first_not_of(" \t");
        first != std::string::npos && line[first] == '#')
        return Outcome();
    if (const auto valid = checkUtf8(line); !valid)
        return misunderstood(
            {Errc::Malformed, Core::tr("The command was not run: %1 In a terminal, select the UTF-8 "
                                       "encoding. To store other bytes, use -file.",
                                       valid.error())},
            json_);
    const auto words = splitWords(line);
    if (!words) return misunderstood(words.error(), json_);
    if (words->empty()) return Outcome();
    if (words->front() != "redo") history_.push_back(line);
    return read(*words);
}

Interpreter::Step Interpreter::read(const std::vector<std::string>& words) {
    auto command = parseCommand(words);
    if (!command) return misunderstood(command.error(), json_);
    switch (command->spec->verb) {
    case Verb::Help: return describe(*command);
    case Verb::Version: return version(json_);
    case Verb::History: return listHistory();
    case Verb::PrintWatches: return printWatches(*command);
    case Verb::Redo: return redo(*command);
    case Verb::Connect:
        if (command->arguments.empty()) break;
        if (const auto address = client::parseServers(command->arguments[0]); !address)
            return misunderstood(address.error(), json_);
        break;
    default: break;
    }
    return std::move(*command);
}

Outcome Interpreter::describe(const Command& command) const {
    if (json_ || helpWidth_ == 0) return help(command, json_);
    if (command.arguments.empty()) return {kStatusOk, wrappedCommandList(helpWidth_), {}};

    const Spec* const spec = findSpec(command.arguments[0]);
    if (spec == nullptr) return help(command, json_);
    return {kStatusOk, wrappedCommandHelp(*spec, helpWidth_), {}};
}

Outcome Interpreter::listHistory() const {
    std::string text;
    boost::json::array lines;
    const std::size_t first = history_.size() > kHistoryShown ? history_.size() - kHistoryShown : 0;
    for (std::size_t index = first; index < history_.size(); ++index) {
        const std::string line = withoutSecrets(history_[index]);
        text += std::to_string(index) + " - " + line + "\n";
        lines.push_back(boost::json::object{{"number", index}, {"line", line}});
    }
    return done(text, {{"history", lines}}, json_);
}

Outcome Interpreter::printWatches(const Command& command) {
    if (command.arguments.empty())
        return done(*printsWatches_ ? "printwatches is on\n" : "printwatches is off\n",
                    {{"printwatches", printsWatches_->load()}}, json_);
    const std::string& word = command.arguments[0];
    if (word != "on" && word != "off")
        return misunderstood({GrammarErrc::Usage, Sentence::data(usageLine(*command.spec))}, json_);
    *printsWatches_ = word == "on";
    return done("", {{"printwatches", word == "on"}}, json_);
}

Interpreter::Step Interpreter::redo(const Command& command) {
    const auto number = parseInteger<std::size_t>(command.arguments[0]);
    if (!number || *number >= history_.size())
        return misunderstood({GrammarErrc::Usage, Core::tr("Command index out of range")}, json_);
    return read(std::string(history_[*number]));
}

client::Watcher Interpreter::watcher(std::function<void(const std::string&)> print) const {
    return [print = std::move(print), json = json_,
            prints = printsWatches_](const client::WatchEvent& event) {
        if (!*prints) return;
        print(json ? jsonLine({{"event", jute::name(event.type)}, {"path", event.path}}) : eventText(event));
    };
}

} // namespace zk::shell
