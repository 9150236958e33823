#include "viv/help/usage_errors.h"

#include "viv/help/formatter.h"

#include "base/bytes.h"
#include "config/protection.h"
#include "ensemble/lab_clients.h"
#include "matching/replacer.h"
#include "shell/grammar.h"

#include <fmt/format.h>

#include <algorithm>

namespace zk::viv {

namespace {

// The names that other programs have for a command or an option.
constexpr std::pair<std::string_view, std::string_view> kOtherNames[] = {
    {"delete", "rm"},       {"remove", "rm"},     {"destroy", "rm"},  {"ls", "list"},  {"ps", "status"},
    {"create", "up"},       {"new", "up"},        {"copy", "clone"},  {"cp", "clone"}, {"crash", "kill"},
    {"partition", "split"}, {"--force", "--yes"}, {"--name", "--lab"}};

// Each regular expression matches a message of CLI11, and is followed by its replacement.
constexpr std::pair<const char*, const char*> kRewordings[] = {
    {R"(^Could not convert: (\S+) = (.*))", R"("$2" is not a valid value for $1)"},
    {R"(^(\S+): \d+ required .* missing$|^(\S+): At least \d+ required.*)", "$1$2 requires a value"},
    {R"(^(\S+): At [Mm]ost 1 required.*)", "$1 can be given only once"},
    {R"(^(\S+) excludes (\S+)$)", "$1 cannot be used with $2"},
    {R"(^(\S+): Value (.*) not in range \[?([\d.]+?)(?:\.?0{4,6})? (?:to|-) ([\d.]+?)(?:\.0{6})?\]?$)",
     R"($1 must be a number from $3 to $4, but is "$2")"},
    {R"(^(\S+): (.*) not in \{(.*)\}$)", R"($1 must be one of $3, but is "$2")"}};

std::optional<std::string> nearestOf(const std::string& word, const std::vector<std::string>& names) {
    for (const auto& [other, own] : kOtherNames)
        if (word == other && std::ranges::count(names, own) > 0) return std::string(own);

    // Swapped letters count as two edits, which would be too many in a short name.
    for (const std::string& name : names)
        if (std::ranges::is_permutation(name, word)) return name;
    if (const auto nearest = config::nearestName(word, {names.begin(), names.end()}))
        return std::string(*nearest);

    const auto longer =
        std::ranges::find_if(names, [&](const std::string& name) { return name.starts_with(word); });
    return word.size() >= 3 && longer != names.end() ? std::optional(*longer) : std::nullopt;
}

std::optional<std::string> nearestOption(const CLI::App& command, const std::string& word) {
    std::vector<std::string> names;
    for (const CLI::Option* const option : command.get_options())
        for (const std::string& name : option->get_lnames())
            names.push_back("--" + name);
    return nearestOf(word, names);
}

// The user may also have omitted a word, as in "viv up".
std::optional<std::string> nearestCommand(const CLI::App& command, const std::string& word) {
    std::vector<std::string> names;
    std::optional<std::string> nested;
    if (subcommandNamed(command, "shell") != nullptr && shell::findSpec(word) != nullptr)
        nested = "shell " + word;

    for (const CLI::App* const subcommand : visibleSubcommands(command)) {
        names.push_back(subcommand->get_name());
        if (subcommandNamed(*subcommand, word) != nullptr &&
            (!nested || subcommand->get_name() == "ensemble"))
            nested = subcommand->get_name() + " " + word;
    }
    return nested ? nested : nearestOf(word, names);
}

std::string rewordedError(const CLI::Error& error) {
    std::string text = withoutControls(error.what());
    for (const auto& [expression, replacement] : kRewordings)
        if (const auto replaced =
                matching::Replacer::compile({expression, true}, replacement).value().replace(text))
            text = replaced->text;
    return text.ends_with('.') ? text : text + ".";
}

// After "--dir=", CLI11 takes the next word for the value.
bool hasEmptyValue(const CLI::Option& option, const std::vector<std::string>& words) {
    const auto isValue = [&](const std::string& word) {
        return std::ranges::count(option.results(), word) > 0;
    };
    const auto tookNextWord = [&](const std::string& word, const std::string& next) {
        return word == option.get_name() + "=" && isValue(next);
    };
    return isValue("") || std::ranges::adjacent_find(words, tookNextWord) != words.end();
}

} // namespace

void rejectEmptyValues(const CLI::App& command, const std::vector<std::string>& words) {
    for (const CLI::Option* const option : command.get_options()) {
        const std::string name = option->get_name();
        if (name != "COMMAND" && name != "WORD" && hasEmptyValue(*option, words))
            throw CLI::ValidationError(name +
                                       " is empty. If its value is a shell variable, check that it is set");
    }
    for (const CLI::App* const subcommand : command.get_subcommands())
        rejectEmptyValues(*subcommand, words);
}

const CLI::App& innermostCommand(const CLI::App& program) {
    return program.get_subcommands().empty() ? program : innermostCommand(*program.get_subcommands().front());
}

std::string unknownWordText(const CLI::App& command, const std::string& word) {
    const auto unknown = [&](const char* kind, const std::string& typed,
                             const std::optional<std::string>& nearest) {
        return fmt::format("{}: unknown {} \"{}\".{}", fullNameOf(command), kind, withoutControls(typed),
                           nearest ? " Did you mean \"" + *nearest + "\"?" : "");
    };
    if (word.starts_with('-')) {
        const std::string name = word.substr(0, word.find('='));
        return unknown("option", name, nearestOption(command, name));
    }
    if (!visibleSubcommands(command).empty()) return unknown("command", word, nearestCommand(command, word));

    const bool selectsLab = command.get_option_no_throw("--dir") != nullptr && command.count("--lab") == 0;
    return fmt::format("{}: unexpected argument \"{}\".{}", fullNameOf(command), withoutControls(word),
                       selectsLab ? " To select a lab, use --lab " +
                                        ensemble::commandWord(withoutControls(word)) + "."
                                  : "");
}

// A mistyped word often causes another error, which the parser reports first.
std::string usageErrorText(const CLI::App& program, const CLI::Error& error) {
    const CLI::App* command = &innermostCommand(program);
    std::string text = fullNameOf(*command) + ": " + rewordedError(error);
    if (error.get_name() == "RequiredError" && command->get_option_no_throw("SID") != nullptr)
        text += " " + command->get_option("SID")->get_description() + ". " + command->get_footer();
    const std::string hint = fmt::format("\nRun \"{} --help\" for usage.\n", fullNameOf(*command));

    for (; command != nullptr; command = command->get_parent()) {
        std::vector<std::string> unknown = command->remaining();
        std::erase(unknown, "--");
        if (!unknown.empty() && !command->get_prefix_command())
            return unknownWordText(*command, unknown.front()) + hint;
    }
    return text + hint;
}

} // namespace zk::viv
