#include "shell/terminal_help.h"

#include "shell/columns.h"

#include <fmt/format.h>

namespace zk::shell {

std::string wrappedCommandList(std::size_t width) {
    constexpr std::size_t kNameColumns = 13; // A longer name gets its own line.
    std::string text;
    for (const Spec& spec : specs()) {
        const bool fits = spec.name.size() <= kNameColumns;
        if (!fits) text += fmt::format("  {}\n", spec.name);

        const std::size_t end = spec.summary.find(". ");
        const std::string_view sentence =
            spec.summary.substr(0, end == std::string_view::npos ? end : end + 1);
        text += wrappedAfter(fmt::format("  {:<{}}  ", fits ? spec.name : "", kNameColumns), sentence, width);
    }
    return text + "\n" +
           wrappedAfter({}, "For the arguments and options of a command, type: help COMMAND", width);
}

std::string wrappedCommandHelp(const Spec& spec, std::size_t width) {
    const std::string usage = spec.usage.empty()
                                  ? std::string(spec.name) + "\n"
                                  : wrappedAfter(std::string(spec.name) + " ", spec.usage, width);
    return usage + "\n" + wrappedAfter("  ", spec.summary, width);
}

} // namespace zk::shell
