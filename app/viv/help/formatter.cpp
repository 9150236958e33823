#include "viv/help/formatter.h"

#include "viv/common/terminal.h"
#include "viv/help/topics.h"

#include "base/characters.h"
#include "base/parse.h"
#include "config/environment.h"
#include "shell/columns.h"

#include <fmt/ranges.h>

#include <algorithm>

namespace zk::viv {

namespace {

constexpr std::size_t kNarrowestHelp = 40, kUsualHelpWidth = 100, kWidestLabel = 24;

struct HelpRow {
    std::string heading, label, text;
};

std::string wrappedHelp(const std::string& start, std::string_view words) {
    return shell::wrappedAfter(start, words, helpWidth());
}

// An indented line of a footer is a row of a table, whose last column is wrapped.
std::string wrappedFooter(std::string_view footer) {
    std::string text;
    while (!footer.empty()) {
        const std::string_view line = takeLine(footer);
        const std::size_t column = line.starts_with(' ') ? line.rfind("  ") + 2 : 0;
        text += wrappedHelp(std::string(line.substr(0, column)), line.substr(column));
    }
    return text;
}

// CLI11 joins the type and the descriptions of the validators with colons, as in "INT:INT in [1 - 99]".
std::string valueNameOf(const CLI::Option& option) {
    const std::string described = option.get_type_name(), name = option.get_name();
    std::string type = described.substr(0, described.find(':'));
    const bool isNumber = type == "INT" || type == "UINT" || type == "FLOAT";
    if (isNumber) return name.ends_with("port") ? "PORT" : "N";
    if (name == "--server") return "HOSTS";
    return type == "TEXT" ? uppered(name.substr(name.rfind('-') + 1)) : type;
}

// Returns a text such as "1 to 99" or "read, write or mixed", or an empty one if any value is valid.
std::string validValuesOf(const CLI::Option& option) {
    if (std::vector<std::string> choices = choicesOf(option); !choices.empty()) {
        const std::string last = choices.back();
        choices.pop_back();
        return fmt::format("{} or {}", fmt::join(choices, ", "), last);
    }

    const std::string type = option.get_type_name();
    std::string_view rest = type;
    takeUntil(rest, ':');
    if (rest == "POSITIVE") return "at least 1";
    if (rest.find(" to ") != std::string_view::npos) return std::string(rest);

    takeUntil(rest, '[');
    if (rest.empty()) return {};
    const std::string_view least = trimmed(takeUntil(rest, '-')), most = trimmed(takeUntil(rest, ']'));
    return most == std::to_string(INT32_MAX) ? fmt::format("at least {}", least)
                                             : fmt::format("{} to {}", least, most);
}

HelpRow rowOf(const CLI::Option& option) {
    std::vector<std::string> notes;
    if (std::string values = validValuesOf(option); !values.empty()) notes.push_back(std::move(values));
    const bool takesValue = option.get_items_expected_max() > 0;
    if (takesValue && !option.get_default_str().empty())
        notes.push_back("default " + option.get_default_str());
    for (const CLI::Option* const needed : option.get_needs())
        notes.push_back("requires " + needed->get_name());
    const std::string text =
        option.get_description() + (notes.empty() ? "" : fmt::format(" ({})", fmt::join(notes, "; ")));
    if (option.get_positional()) return {"Arguments", option.get_name(), text};

    std::vector<std::string> names;
    for (const std::string& name : option.get_snames())
        names.push_back("-" + name);
    for (const std::string& name : option.get_lnames())
        names.push_back("--" + name);
    const std::string heading = uppered(option.get_group()) == "OPTIONS" ? "Options" : option.get_group();
    return {heading, fmt::format("{}{}", fmt::join(names, ", "), takesValue ? " " + valueNameOf(option) : ""),
            text};
}

// Only the program itself lists --help.
std::vector<const CLI::Option*> visibleOptions(const CLI::App& command) {
    return command.get_options([&command](const CLI::Option* option) {
        return !option->get_group().empty() &&
               (option != command.get_help_ptr() || command.get_parent() == nullptr);
    });
}

std::string usageLine(const CLI::App& command) {
    std::string words;
    const std::vector<const CLI::Option*> options = visibleOptions(command);
    if (!std::ranges::all_of(options, &CLI::Option::get_positional)) words = "[OPTIONS]";
    for (const CLI::Option* const option : options) {
        const std::string name = option->get_name() + (option->get_items_expected_max() > 1 ? "..." : "");
        if (option->get_positional()) words += option->get_required() ? " " + name : " [" + name + "]";
    }

    if (command.get_prefix_command()) words += " [COMMAND...]";
    if (!visibleSubcommands(command).empty())
        words += command.get_require_subcommand_min() > 0 ? " COMMAND" : " [COMMAND]";
    return "Usage: " + std::string(trimmed(fullNameOf(command) + " " + std::string(trimmed(words)))) + "\n";
}

// The headings appear in the order of their first rows.
std::string tablesOf(const std::vector<HelpRow>& rows) {
    std::size_t width = 0;
    std::vector<std::string> headings;
    for (const HelpRow& row : rows) {
        if (row.label.size() <= kWidestLabel) width = std::max(width, row.label.size());
        if (std::ranges::count(headings, row.heading) == 0) headings.push_back(row.heading);
    }

    std::string text;
    for (const std::string& heading : headings) {
        text += "\n" + heading + ":\n";
        for (const HelpRow& row : rows) {
            if (row.heading != heading) continue;
            const bool fits = row.label.size() <= width;
            if (!fits) text += "  " + row.label + "\n";
            text += wrappedHelp(fmt::format("  {:<{}}  ", fits ? row.label : "", width), row.text);
        }
    }
    return text;
}

} // namespace

std::size_t helpWidth() {
    const auto columns = parseInteger<std::size_t>(config::processVariable("COLUMNS"));
    const std::size_t detected = std::min(terminalWidth().value_or(kUsualHelpWidth), kUsualHelpWidth);
    return std::max(columns.value_or(detected), kNarrowestHelp);
}

std::string fullNameOf(const CLI::App& command) {
    const CLI::App* const parent = command.get_parent();
    return parent == nullptr ? command.get_name() : fullNameOf(*parent) + " " + command.get_name();
}

std::vector<const CLI::App*> visibleSubcommands(const CLI::App& command) {
    return command.get_subcommands([](const CLI::App* each) { return !each->get_group().empty(); });
}

const CLI::App* subcommandNamed(const CLI::App& command, const std::string& name) {
    const auto all = command.get_subcommands([&](const CLI::App* each) { return each->check_name(name); });
    return all.empty() ? nullptr : all.front();
}

// CLI11 lists them in the type's name: "TEXT:{mixed,read,write}".
std::vector<std::string> choicesOf(const CLI::Option& option) {
    const std::string type = option.get_type_name();
    std::string_view rest = type;
    takeUntil(rest, '{');
    const std::vector<std::string_view> choices = listItems(takeUntil(rest, '}'), ',');
    return {choices.begin(), choices.end()};
}

std::string helpText(const CLI::App& command) {
    std::vector<const CLI::App*> subcommands = visibleSubcommands(command);
    std::ranges::stable_sort(subcommands, {}, [](const CLI::App* each) { return topicPosition(*each); });
    std::vector<HelpRow> rows;
    rows.reserve(subcommands.size());
    for (const CLI::App* const subcommand : subcommands)
        rows.push_back({subcommand->get_group(), subcommand->get_name(), subcommand->get_description()});

    std::vector<const CLI::Option*> options = visibleOptions(command);
    std::ranges::stable_partition(options, &CLI::Option::get_positional);
    for (const CLI::Option* const option : options)
        rows.push_back(rowOf(*option));

    std::string text =
        wrappedHelp({}, command.get_description()) + "\n" + usageLine(command) + tablesOf(rows);
    if (!command.get_footer().empty()) text += "\n" + wrappedFooter(command.get_footer());

    // An example is not wrapped, so that it can be copied.
    text += "\nExample:\n";
    for (const std::string_view line : listItems(exampleOf(command), '\n'))
        text += fmt::format("  {}\n", line);
    return text;
}

} // namespace zk::viv
