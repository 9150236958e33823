#include "viv/completion/completion.h"

#include "viv/completion/bash_words.h"
#include "viv/completion/command_words.h"
#include "viv/completion/lab_words.h"
#include "viv/completion/scripts.h"
#include "viv/help/formatter.h"
#include "viv/shell/shell_options.h"

#include "lesson/shipped.h"

#include <algorithm>
#include <iostream>
#include <memory>
#include <span>

namespace zk::viv {

namespace {

constexpr int kNoFileFits = 3;

std::vector<Candidate> optionsOf(const CLI::App& command) {
    std::vector<Candidate> options;
    for (const CLI::Option* const option : command.get_options())
        for (const auto& [dashes, names] :
             {std::pair("--", &option->get_lnames()), std::pair("-", &option->get_snames())})
            for (const std::string& name : *names)
                options.push_back({dashes + name, option->get_description()});
    return options;
}

std::vector<Candidate> subcommandsOf(const CLI::App& command) {
    std::vector<Candidate> subcommands;
    for (const CLI::App* const subcommand : visibleSubcommands(command)) {
        subcommands.push_back({subcommand->get_name(), subcommand->get_description()});
        for (const std::string& alias : subcommand->get_aliases())
            subcommands.push_back({alias, subcommand->get_description()});
    }
    return subcommands;
}

// What the words before the cursor have selected.
struct CompletionContext {
    const CLI::App* command = nullptr;
    const CLI::Option* unfinished = nullptr; // The option whose value comes next.
    std::vector<std::string> positionals = {};
    bool isHelp = false;                            // True after the word "help".
    bool hasOptionsEnded = false;                   // True after "--", or in a command that viv passes on.
    std::map<std::string, std::string> values = {}; // The key is the name of an option.
};

// Splits --seconds=5 into the option and its value.
std::vector<std::string> withoutEqualsSigns(const std::vector<std::string>& words) {
    std::vector<std::string> split;
    for (const std::string& word : words) {
        const std::size_t equals = word.starts_with("--") ? word.find('=') : std::string::npos;
        split.push_back(word.substr(0, equals));
        if (equals != std::string::npos) split.push_back(word.substr(equals + 1));
    }
    return split;
}

CompletionContext contextOf(const CLI::App& program, std::span<const std::string> words) {
    CompletionContext context{&program};
    for (const std::string& word : words) {
        const CLI::App& command = *context.command;
        const bool expectsSubcommand = context.positionals.empty() && !visibleSubcommands(command).empty();
        const CLI::App* const subcommand = expectsSubcommand ? subcommandNamed(command, word) : nullptr;
        if (context.unfinished != nullptr) {
            context.values[std::exchange(context.unfinished, nullptr)->get_name()] = word;
        } else if (!context.hasOptionsEnded && word.starts_with('-')) {
            const CLI::Option* const option = command.get_option_no_throw(word);
            if (option != nullptr && option->get_items_expected_max() > 0) context.unfinished = option;
            context.hasOptionsEnded = word == "--";
        } else if (subcommand != nullptr) {
            context.command = subcommand;
        } else if (expectsSubcommand && word == "help") {
            context.isHelp = true;
        } else {
            context.positionals.push_back(word);
            if (command.get_prefix_command() || command.get_positionals_at_end())
                context.hasOptionsEnded = true;
        }
    }
    return context;
}

// Returns the option or argument to which the next word belongs, or null.
const CLI::Option* nextParameter(const CompletionContext& context) {
    if (context.unfinished != nullptr) return context.unfinished;

    const auto positionals =
        context.command->get_options([](const CLI::Option* each) { return each->get_positional(); });
    if (context.positionals.size() < positionals.size()) return positionals[context.positionals.size()];
    return !positionals.empty() && positionals.back()->get_items_expected_max() > 1 ? positionals.back()
                                                                                    : nullptr;
}

std::vector<Candidate> lessonNames() {
    std::vector<Candidate> names;
    for (const lesson::Shipped& each : lesson::shipped())
        names.push_back({std::string(each.name), {}});
    return names;
}

std::vector<Candidate> valuesFor(const CLI::Option& parameter, CompletionContext context,
                                 const std::string& typed) {
    const std::string name = parameter.get_name();
    const bool isLabCommand = context.command->get_option_no_throw("--dir") != nullptr;
    if (name == "--lab") return labNames();
    if (isLabCommand && (name == "SID" || name == "FROM" || name == "TO"))
        return serverWords(parameter, context.values.contains("--lab")
                                          ? labChoiceOf(context.values["--lab"])
                                          : LabChoice{{}, context.values["--dir"]});
    if (name == "--faults") return faultKinds(typed);
    if (name == "--set") return labSettings();
    if (name == "LESSON" || name == "EXERCISE") return lessonNames();
    if (name == "COMMAND" && context.positionals.empty()) return programNames(typed);

    std::vector<Candidate> choices;
    for (const std::string& choice : choicesOf(parameter))
        choices.push_back({choice, {}});
    return choices;
}

Completions completionsIn(CompletionContext context, const std::string& typed) {
    const CLI::App& command = *context.command;
    if (context.isHelp) return {subcommandsOf(command), false};
    if (context.unfinished == nullptr && !context.hasOptionsEnded && typed.starts_with('-'))
        return {optionsOf(command), false};
    if (const CLI::Option* const parameter = nextParameter(context))
        return {valuesFor(*parameter, context, typed)};
    if (command.get_prefix_command()) {
        context.positionals.push_back(typed);
        return shellCommandWords(context.positionals);
    }

    Completions found{context.positionals.empty() ? subcommandsOf(command) : std::vector<Candidate>(), false};
    if (!found.candidates.empty()) found.candidates.push_back({"help", "Print the help of a command"});
    return found;
}

// Bash passes the command line and the text that it will replace, instead of the words.
int printCompletions(const CLI::App& program, std::vector<std::string> words, bool isForBash) {
    BashWord last;
    if (isForBash) {
        words.resize(2);
        const std::vector<BashWord> line = parseBashLine(words[0], words[1]);
        last = line.back();
        words.clear();
        for (const BashWord& word : std::span(line).subspan(1))
            words.push_back(word.text);
    }

    const Completions found = completionsOf(program, words);
    for (const Candidate& each : found.candidates)
        if (isForBash)
            std::cout << bashReplacement(last, each.word) << '\n';
        else
            std::cout << each.word << '\t' << each.meaning.substr(0, each.meaning.find('\n')) << '\n';
    return found.candidates.empty() && !found.acceptsFile ? kNoFileFits : 0;
}

void addScriptCommand(CLI::App& program, std::function<int()>& chosen) {
    const auto shell = std::make_shared<std::string>();
    CLI::App* const command = program.add_subcommand("completion", "Print the script for tab completion");
    command->add_option("SHELL", *shell, "Your shell")
        ->required()
        ->check(CLI::IsMember({"bash", "zsh", "fish"}));
    command->footer("To enable completion, add a line to your shell's startup file:\n"
                    "  bash  eval \"$(viv completion bash)\"\n"
                    "  zsh   eval \"$(viv completion zsh)\", after compinit\n"
                    "  fish  viv completion fish | source");
    command->callback([&chosen, shell] {
        chosen = [shell] {
            std::cout << completionScripts().at(*shell);
            return 0;
        };
    });
}

} // namespace

Completions completionsOf(const CLI::App& program, const std::vector<std::string>& words) {
    if (words.empty()) return {};
    std::vector<std::string> before = withoutEqualsSigns(words);
    const std::string typed = before.back();
    before.pop_back();

    Completions found = completionsIn(contextOf(program, withLongOptions(before)), typed);
    std::erase_if(found.candidates, [&](const Candidate& each) { return !each.word.starts_with(typed); });

    // A candidate replaces the shell's whole word, which may begin with the option.
    for (Candidate& each : found.candidates)
        each.word.insert(0, words.back(), 0, words.back().size() - typed.size());
    return found;
}

void addCompletionCommands(CLI::App& program, std::function<int()>& chosen) {
    addScriptCommand(program, chosen);

    const auto words = std::make_shared<std::vector<std::string>>();
    CLI::App* const complete = program.add_subcommand("complete", "Print candidates for tab completion");
    complete->group({}); // Hides the subcommand from --help.
    const CLI::Option* const bash = complete->add_flag("--bash");
    complete->add_option("WORD", *words);
    complete->callback([&program, &chosen, words, bash] {
        chosen = [&program, words, bash] { return printCompletions(program, *words, bash->count() > 0); };
    });
}

} // namespace zk::viv
