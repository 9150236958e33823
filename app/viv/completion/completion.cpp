#include "viv/completion/completion.h"

#include "viv/completion/lab_words.h"
#include "viv/help/formatter.h"

#include <algorithm>
#include <iostream>
#include <memory>
#include <span>

namespace zk::viv {

namespace {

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
    for (const CLI::App* const subcommand : visibleSubcommands(command))
        subcommands.push_back({subcommand->get_name(), subcommand->get_description()});
    return subcommands;
}

// What the words before the cursor have selected.
struct CompletionContext {
    const CLI::App* command = nullptr;
    const CLI::Option* unfinished = nullptr; // The option whose value comes next.
    std::size_t positionals = 0;
    std::map<std::string, std::string> values = {}; // The key is the name of an option.
};

// Bash splits --seconds=5 into three words. This splits it in the same way for the other shells.
std::vector<std::string> withoutEqualsSigns(const std::vector<std::string>& words) {
    std::vector<std::string> split;
    for (const std::string& word : words) {
        const std::size_t equals = word.starts_with("--") ? word.find('=') : std::string::npos;
        if (word != "=") split.push_back(word.substr(0, equals));
        if (equals != std::string::npos) split.push_back(word.substr(equals + 1));
    }
    if (words.back() == "=") split.emplace_back();
    return split;
}

CompletionContext contextOf(const CLI::App& program, std::span<const std::string> words) {
    CompletionContext context{&program};
    for (const std::string& word : words) {
        const CLI::App* const subcommand =
            context.positionals > 0 ? nullptr : subcommandNamed(*context.command, word);
        if (context.unfinished != nullptr) {
            context.values[std::exchange(context.unfinished, nullptr)->get_name()] = word;
        } else if (word.starts_with('-')) {
            const CLI::Option* const option = context.command->get_option_no_throw(word);
            if (option != nullptr && option->get_items_expected_max() > 0) context.unfinished = option;
        } else if (subcommand != nullptr) {
            context.command = subcommand;
        } else {
            ++context.positionals;
        }
    }
    return context;
}

// Returns the option or argument to which the next word belongs, or null.
const CLI::Option* nextParameter(const CompletionContext& context) {
    if (context.unfinished != nullptr) return context.unfinished;

    const auto positionals =
        context.command->get_options([](const CLI::Option* each) { return each->get_positional(); });
    if (context.positionals < positionals.size()) return positionals[context.positionals];
    return !positionals.empty() && positionals.back()->get_items_expected_max() > 1 ? positionals.back()
                                                                                    : nullptr;
}

std::vector<Candidate> valuesFor(CompletionContext context, const std::string& typed) {
    const CLI::Option* const parameter = nextParameter(context);
    if (parameter == nullptr)
        return context.positionals == 0 ? subcommandsOf(*context.command) : std::vector<Candidate>();

    const std::string name = parameter->get_name();
    const bool isLabCommand = context.command->get_option_no_throw("--dir") != nullptr;
    if (name == "--lab" || (isLabCommand && name == "--name")) return labNames();
    if (isLabCommand && (name == "SID" || name == "FROM" || name == "TO"))
        return serverWords(*parameter, context.values["--name"], context.values["--dir"]);
    if (name == "--faults") return faultKinds(typed);
    if (name == "--set") return labSettings();

    std::vector<Candidate> choices;
    for (const std::string& choice : choicesOf(*parameter))
        choices.push_back({choice, {}});
    return choices;
}

} // namespace

std::vector<Candidate> candidates(const CLI::App& program, const std::vector<std::string>& words) {
    if (words.empty()) return {};
    const std::vector<std::string> split = withoutEqualsSigns(words);
    const std::string& typed = split.back();
    const CompletionContext context = contextOf(program, std::span(split).first(split.size() - 1));

    const bool isOption = context.unfinished == nullptr && typed.starts_with('-');
    std::vector<Candidate> found = isOption ? optionsOf(*context.command) : valuesFor(context, typed);
    std::erase_if(found, [&](const Candidate& each) { return !each.word.starts_with(typed); });

    // A candidate replaces the shell's whole word, which may begin with the option.
    if (words.back().ends_with(typed) && words.back() != "=")
        for (Candidate& each : found)
            each.word.insert(0, words.back(), 0, words.back().size() - typed.size());
    return found;
}

void addCompleteCommand(CLI::App& program, std::function<int()>& chosen) {
    const auto words = std::make_shared<std::vector<std::string>>();
    CLI::App* const complete = program.add_subcommand("complete", "Print candidates for tab completion");
    complete->group({}); // Hides the subcommand from --help.
    complete->add_option("WORD", *words);
    complete->callback([&program, &chosen, words] {
        chosen = [&program, words] {
            for (const Candidate& each : candidates(program, *words))
                std::cout << each.word << '\t' << each.meaning.substr(0, each.meaning.find('\n')) << '\n';
            return 0;
        };
    });
}

} // namespace zk::viv
